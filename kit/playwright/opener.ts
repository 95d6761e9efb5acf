import { dirname } from 'node:path'

import type { Browser, BrowserContext, Page, TestInfo } from '@playwright/test'

import { seedOf } from '../../src/core/lib/seed-of'
import { begin } from './begin'
import { clusterIn, partsOf, type Cluster } from './cluster'
import { finish } from './finish'
import { checkClusterOptions, type Another, type ClusterOptions } from './options'
import { connectToPage } from './page-connection'
import { maxSeed, seedOfTest } from './seeds'
import { connectToSimulated } from './simulated-connection'
import type { TestStep } from './steps'
import { Watched } from './watched'

interface Surroundings {
  readonly raft: ClusterOptions
  readonly site: string
  readonly browser: Browser
  readonly timeoutMs: number
  readonly testInfo: TestInfo
}

/** Opens the clusters of one test, and checks them at its end. */
export class Opener {
  private readonly given: Surroundings
  private readonly opened: Watched[] = []
  private readonly ownContexts: BrowserContext[] = []
  private readonly simulatedNames = new Set<string>()
  private drawnSeed: number | null = null

  constructor(given: Surroundings) {
    this.given = given
  }

  async open(page: Page | null, wanted: Another, callers: TestStep['callers']): Promise<Cluster> {
    const { raft, testInfo } = this.given
    checkClusterOptions(raft)
    checkClusterOptions(wanted)
    const isSimulated = wanted.simulated ?? raft.simulated ?? false
    const watched = await (isSimulated ? this.simulate(wanted) : this.watch(page, wanted))
    const cluster = clusterIn(watched)
    const opening: TestStep = {
      type: 'call',
      title: 'the start of the cluster',
      callers,
      before: null,
      after: null,
      isPending: true,
    }
    watched.steps.push(opening)
    await begin(partsOf(cluster).plain, wanted, dirname(testInfo.file)).finally(() => {
      watched.steps.splice(watched.steps.indexOf(opening), 1)
    })
    return cluster
  }

  async close(): Promise<void> {
    const { raft, testInfo } = this.given
    try {
      await finish(this.opened, raft.keepRun ?? 'on-failure', testInfo, this.drawnSeed)
    } finally {
      for (const watched of this.opened) watched.isFinished = true
      for (const own of this.ownContexts) await closeWithoutSnapshot(own)
    }
  }

  private async simulate(wanted: Another): Promise<Watched> {
    const { name, servers = 5 } = wanted
    const { site, timeoutMs } = this.given
    if (name !== undefined && this.simulatedNames.has(name))
      throw new Error(
        `Going on with the cluster ${name} needs a real page: leave \`simulated\` out.`,
      )
    const connection = connectToSimulated(this.seedFor(wanted), servers, site)
    const watched = new Watched(connection, site, timeoutMs)
    this.opened.push(watched)
    this.simulatedNames.add(name ?? 'main')
    await watched.attach(connection)
    return watched
  }

  /** The first cluster has the seed of the test, and the others have seeds that follow from it. */
  private seedFor(wanted: Another): number {
    const { raft, testInfo } = this.given
    if (wanted !== raft && wanted.seed !== undefined) return wanted.seed
    const seed = raft.seed ?? (this.drawnSeed = seedOfTest(testInfo))
    const { length } = this.opened
    return length === 0 ? seed : 1 + (seedOf(seed, String(length)) % maxSeed)
  }

  /** A page that opens the databases of an earlier one continues its history. */
  private async watch(given: Page | null, { name = 'main' }: Another): Promise<Watched> {
    const { browser, site, timeoutMs } = this.given
    const page = given ?? (await pageInOwnContext(browser, this.ownContexts))
    const samePage = this.opened.find(({ connection }) => connection.page === page)
    if (samePage !== undefined) return samePage
    const earlier = this.opened.find(
      ({ connection, ledger }) =>
        connection.page?.context() === page.context() &&
        ledger.sessions.findLast((session) => session.name !== null)?.name === name,
    )
    if (await earlier?.connection.isRunning())
      throw new Error(`This cluster runs in another tab: close the page of ${name} first.`)
    const connection = connectToPage(page, site)
    const watched = earlier ?? new Watched(connection, site, timeoutMs)
    if (earlier === undefined) this.opened.push(watched)
    await watched.attach(connection)
    return watched
  }
}

/** A new context takes the options of `test.use`, but those that would stop a cluster are meant for the tester's page. */
async function pageInOwnContext(browser: Browser, contexts: BrowserContext[]): Promise<Page> {
  const context = await browser.newContext({ offline: false, javaScriptEnabled: true })
  contexts.push(context)
  // Playwright traces every context, and fails if a trace has ended early. So this one goes on, but without pictures.
  await context.tracing.stop()
  await context.tracing.start({ screenshots: false, snapshots: false })
  return context.newPage()
}

/** After a failure, Playwright takes its snapshot from the first context that closes with a page. */
async function closeWithoutSnapshot(context: BrowserContext): Promise<void> {
  for (const page of context.pages()) await page.close()
  await context.close()
}
