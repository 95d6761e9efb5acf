import type { BrowserContext, Page } from '@playwright/test'

import type { ServerState } from '../../src/playground/api/snapshot'
import type { Gate } from './hold'
import { until } from './in-page'
import { Ledger } from './ledger'
import { Load, type LoadOptions } from './load'
import type { TestStep } from './steps'

/** A fault that waits for routed requests. */
export interface RequestFault {
  readonly type: 'loseNextReply' | 'failNextRequests' | 'holdNextRequest' | 'holdNextReply'
  /** Only a hold has one. */
  readonly gate?: Gate
  readonly method?: string
  readonly status?: number
  /** How many more requests it affects. */
  left: number
  isUsed: boolean
}

/** One cluster of a test, through all the pages that run it: what the fixture checks at the end. */
export class Watched {
  readonly ledger: Ledger
  readonly timeoutMs: number
  /** The page that ran the cluster last. */
  page: Page
  /** Whether the test expected an invariant to break. Others may then break, too. */
  mayBreak = false
  /** Failures of checks that had to run before the end of the test. */
  readonly problems: Error[] = []
  readonly steps: TestStep[] = []
  /** Whether the final check is done, and the run is kept. */
  isFinished = false
  /** The methods that the routes can answer. Empty until a page of the test is routed. */
  readonly routedMethods = new Set<string>()
  readonly routedPages: Page[] = []
  requestCount = 0
  readonly requestFaults: RequestFault[] = []
  /** The loads that are not checked yet. `branch` is null for the own cluster, whose databases outlive the page. */
  private loads: { readonly load: Load; readonly branch: string | null }[] = []
  private loadCount = 0
  private loadAddress = ''

  constructor(page: Page, site: string, timeoutMs: number) {
    this.ledger = new Ledger(site)
    this.page = page
    this.timeoutMs = timeoutMs
  }

  /** Playwright has no event before a page goes away, so the methods that make it go are wrapped. */
  async attach(page: Page): Promise<void> {
    this.page = page
    await this.ledger.attach(page)
    const leave = async (isForGood: boolean) => {
      if (this.page === page && !this.isFinished) await this.beforeLeaving(isForGood)
    }
    runBefore(page, 'reload', () => leave(false))
    runBefore(page, 'close', () => leave(false))
    runBefore(page.context(), 'close', () => leave(true))
    runBefore(page, 'goto', async (address) => {
      const from = new URL(page.url())
      const to = URL.canParse(String(address), from)
        ? new URL(String(address), from)
        : new URL('about:blank')
      if (to.hash !== '' && to.href.split('#')[0] === from.href.split('#')[0]) return
      await leave(to.origin === from.origin && clusterName(to) !== clusterName(from))
    })
  }

  async startLoad(options: LoadOptions): Promise<Load> {
    const prefix = ++this.loadCount === 1 ? '' : `load-${this.loadCount}-`
    const branch = await liveBranch(this.page)
    const load = await Load.start(this.page, { prefix, ...options })
    this.loads.push({ load, branch })
    this.loadAddress = this.page.url().replace(/#.*/, '')
    return load
  }

  /** Saves what the page is about to forget. `isForGood`: the databases go too. */
  async beforeLeaving(isForGood: boolean): Promise<void> {
    try {
      if (isForGood || this.loads.some(({ branch }) => branch !== null)) await this.checkLoads()
      await Promise.all(this.loads.map(({ load }) => load.interrupt()))
      await this.ledger.update('final')
    } catch (error) {
      this.problems.push(error as Error)
    }
  }

  /** Ends the loads, heals the cluster, and checks what they wrote. Opens the cluster again if its page is gone. */
  async checkLoads(): Promise<void> {
    const { loads } = this
    if (loads.length === 0) return
    this.loads = []
    try {
      if (!(await this.ledger.isRunning())) await this.reopen()
      // Going back to the own cluster ends any other branch, so its loads come last.
      for (const isOwn of [false, true]) {
        const group = loads.filter(({ branch }) => (branch === null) === isOwn)
        if (group.length === 0) continue
        await resume(this.page, isOwn)
        const live = await liveBranch(this.page)
        if (group.some(({ branch }) => branch !== live))
          throw new Error(
            'A load cannot be checked, because the test left the branch that it ran in.',
          )
        await Promise.all(group.map(({ load }) => load.stop()))
        const servers = await heal(this.page, this.timeoutMs)
        for (const { load } of group) await load.expectExactlyOnce(servers)
      }
    } catch (error) {
      this.problems.push(error as Error)
    }
  }

  private async reopen(): Promise<void> {
    await this.attach(await this.page.context().newPage())
    await this.page.goto(this.loadAddress)
    await untilReady(this.page)
  }
}

/** Waits until the page has its cluster, and every server has started or refused to. */
export async function untilReady(page: Page): Promise<void> {
  await page.waitForFunction(() => 'raft' in window)
  await until(
    page,
    ({ servers }) => servers.every(({ status }) => status !== 'starting'),
    null,
    60_000,
  )
}

function runBefore<Owner extends Page | BrowserContext>(
  owner: Owner,
  method: keyof Owner,
  hook: (first: unknown) => Promise<void>,
): void {
  const original = owner[method] as (...values: readonly unknown[]) => Promise<unknown>
  Object.assign(owner, {
    async [method](...values: readonly unknown[]) {
      await hook(values[0])
      return original.apply(owner, [...values])
    },
  })
}

function clusterName({ searchParams }: URL): string {
  return searchParams.get('cluster') ?? 'main'
}

function liveBranch(page: Page): Promise<string | null> {
  return page.evaluate(() => {
    const { own, live } = window.raft.debug.state()
    return live === own ? null : live
  })
}

/** Shows the present, and lets time run. */
function resume(page: Page, isOwn: boolean): Promise<void> {
  return page.evaluate(async (toOwn) => {
    const { raft } = window
    await (toOwn ? raft.backToOwn() : raft.backToPresent())
    if (raft.state().speed > 0) return
    await raft.setSpeed(1)
    await raft.play()
  }, isOwn)
}

/** Ends cuts, loss, crashes and freezes, waits until every member has everything, and returns the members. */
async function heal(page: Page, timeoutMs: number): Promise<readonly ServerState[]> {
  await page.evaluate(async () => {
    const { raft } = window
    await raft.heal()
    await raft.link({ type: 'servers' }, { ...raft.state().links.servers, lossPercent: 0 })
    for (const { id, isUp, status } of raft.state().servers) {
      if (!isUp && status !== 'starting') await raft.restart(id)
      if (status === 'frozen') await raft.thaw(id)
    }
  })
  // Runs in the page, so it stands alone. A removed server has no progress at the leader.
  const { servers } = await until(
    page,
    ({ servers: all }) => {
      const [leader] = all
        .filter(({ role }) => role === 'leader')
        .toSorted((a, b) => b.term - a.term)
      if (leader === undefined) return false
      const isDone = (one: typeof leader) =>
        one.leader === leader.id &&
        one.lastIndex === leader.lastIndex &&
        one.lastApplied === one.lastIndex
      return all.every(
        (one) => isDone(one) || (one !== leader && !(one.id in (leader.matchIndex ?? {}))),
      )
    },
    null,
    timeoutMs,
  )
  const [leader] = servers
    .filter(({ role }) => role === 'leader')
    .toSorted((a, b) => b.term - a.term)
  return servers.filter((one) => one === leader || one.id in (leader?.matchIndex ?? {}))
}
