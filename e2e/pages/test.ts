import { test as base, chromium, type BrowserContext } from '@playwright/test'

import type { ByHand } from './by-hand'
import type { Debug } from './debug'
import { Hosting } from './hosting'
import { Learn } from './learn'
import { RaftPage } from './raft-page'
import { Scenario } from './scenario'
import type { Screen } from './screen'
import type { Share } from './share'
import { Stage } from './stage'

export { expect } from '@playwright/test'

export interface Options {
  /**
   * fresh: the databases are in the browser's memory, which is fast. kept: the browser has a profile on the
   * disk, for tests of durability.
   */
  readonly profile: 'fresh' | 'kept'
  /** new: the page shows its greeting. returning: it shows the whole screen. */
  readonly visitor: 'new' | 'returning'
}

export interface Fixtures {
  /** The page, not opened yet, since each test chooses the speed. */
  readonly raft: RaftPage
  readonly view: Screen
  readonly stage: Stage
  readonly debug: Debug
  /** The list of events that can happen next. */
  readonly byHand: ByHand
  readonly learn: Learn
  /** The scenario editor. */
  readonly scenario: Scenario
  /** Another tab of the same browser. */
  readonly otherTab: RaftPage
  /** A page in another browser that has never been here. */
  readonly elsewhere: RaftPage
  readonly share: Share
  readonly hosting: Hosting
  /** Closes the browser and starts it again with the same profile. */
  readonly restartBrowser: () => Promise<RaftPage>
}

/** The pages that a test opened. Those that still run a cluster are audited at its end. */
export interface Opened {
  readonly opened: RaftPage[]
  readonly launchKept: () => Promise<BrowserContext>
}

/**
 * Every test ends with an audit of each page it opened: the recording reproduces the servers' states, and no
 * invariant was violated.
 */
export const test = base.extend<Options & Fixtures & Opened>({
  profile: ['fresh', { option: true }],
  visitor: ['returning', { option: true }],

  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern: it depends on no fixture.
  opened: async ({}, provide) => {
    const opened: RaftPage[] = []
    await provide(opened)
  },

  launchKept: async ({ launchOptions, viewport, baseURL }, provide, testInfo) => {
    const launched: BrowserContext[] = []
    await provide(async () => {
      const options = { ...launchOptions, viewport, ...(baseURL === undefined ? {} : { baseURL }) }
      const context = await chromium.launchPersistentContext(
        testInfo.outputPath('profile'),
        options,
      )
      launched.push(context)
      return context
    })
    await Promise.all(launched.map((context) => context.close()))
  },

  context: async ({ context, profile, launchKept, visitor }, provide) => {
    const used = profile === 'kept' ? await launchKept() : context
    if (visitor === 'returning') await used.addInitScript(returnOnce)
    await provide(used)
  },

  raft: async ({ page, opened }, provide) => {
    const raft = new RaftPage(page)
    opened.push(raft)
    await provide(raft)
    await auditAll(opened)
  },

  view: async ({ raft }, provide) => {
    await provide(raft.screen)
  },

  stage: async ({ page }, provide) => {
    await provide(new Stage(page))
  },

  byHand: async ({ raft }, provide) => {
    await provide(raft.byHand)
  },

  debug: async ({ raft }, provide) => {
    await provide(raft.debug)
  },

  learn: async ({ raft }, provide) => {
    await provide(new Learn(raft.page))
  },

  scenario: async ({ raft }, provide) => {
    await provide(new Scenario(raft.page))
  },

  otherTab: async ({ context, opened }, provide) => {
    const other = new RaftPage(await context.newPage())
    opened.push(other)
    await provide(other)
  },

  elsewhere: async ({ browser, viewport, opened }, provide) => {
    const context = await browser.newContext({ viewport })
    const raft = new RaftPage(await context.newPage())
    opened.push(raft)
    await provide(raft)
    await context.close()
  },

  share: async ({ raft }, provide) => {
    await provide(raft.share)
  },

  hosting: async ({ context, baseURL }, provide) => {
    // By default a page lists only 250 of the files that it has loaded.
    await context.addInitScript(() => performance.setResourceTimingBufferSize(2000))
    await provide(new Hosting(context, baseURL ?? ''))
    // Requests may still be pending when a test ends.
    await context.unrouteAll({ behavior: 'ignoreErrors' })
  },

  restartBrowser: async ({ context, launchKept, opened }, provide) => {
    await provide(async () => {
      await auditAll(opened)
      await context.close()
      const again = await launchKept()
      const raft = new RaftPage(await again.newPage())
      opened.push(raft)
      return raft
    })
  },
})

async function auditAll(opened: readonly RaftPage[]): Promise<void> {
  for (const raft of opened) await raft.audit()
}

/** Marks the browser as one that has been here before. */
function returnOnce(): void {
  // The workshop's sandboxed frame has no storage.
  if (origin === 'null') return
  const key = 'raft-view/view'
  if (localStorage.getItem(key) === null) localStorage.setItem(key, '{"hasStarted":true}')
}
