import type { BrowserContext, Page, Request, Route } from '@playwright/test'

import type { ServerState } from '../../src/playground/api/snapshot'
import { branchesIn, continueBranch, until } from './calls'
import type { Connection } from './connection'
import type { Gate } from './hold'
import { Ledger } from './ledger'
import { planOf, startLoad, type Load, type LoadOptions } from './load'
import { connectToPage } from './page-connection'
import { beforePageLeaves } from './page-leaving'
import type { TestStep } from './steps'

/** A fault that waits for routed requests. */
export interface RequestFault {
  readonly type: 'loseNextReply' | 'failNextRequests' | 'holdNextRequest' | 'holdNextReply'
  /** Only a hold has one. */
  readonly gate?: Gate
  readonly method?: string
  /** The requests whose address matches the fault's `url`, if it has one. */
  readonly chosen?: WeakSet<Request>
  readonly status?: number
  /** How many more requests it affects. */
  left: number
  isUsed: boolean
}

/**
 * What is routed. Only Playwright knows how a pattern matches, so a fault's `url` is a route too, which marks the request
 * and passes it on. Later routes are asked first.
 */
export interface Routed {
  readonly targets: Set<Page | BrowserContext>
  readonly markers: {
    readonly url: Parameters<Page['route']>[0]
    readonly mark: (route: Route) => Promise<void>
  }[]
}

/** One cluster of a test, through all the pages that run it: what the fixture checks at the end. */
export class Watched {
  readonly ledger: Ledger
  readonly timeoutMs: number
  /** To the page that ran the cluster last, or to the simulator. */
  connection: Connection
  /** Whether the test expected an invariant to break. Others may then break, too. */
  mayBreak = false
  /** Failures of checks that had to run before the end of the test. */
  readonly problems: Error[] = []
  readonly steps: TestStep[] = []
  /** Whether the final check is done, and the run is kept. */
  isFinished = false
  /** The methods that the routes can answer. Empty until a page of the test is routed. */
  readonly routedMethods = new Set<string>()
  readonly routed: Routed = { targets: new Set(), markers: [] }
  readonly routedPages: Page[] = []
  requestCount = 0
  probeCount = 0
  readonly requestFaults: RequestFault[] = []
  /** The loads that are not checked yet, with the branch that each ran in. */
  private loads: { readonly load: Load; readonly branch: string }[] = []
  private loadCount = 0
  private loadAddress = ''

  constructor(connection: Connection, site: string, timeoutMs: number) {
    this.ledger = new Ledger(site)
    this.connection = connection
    this.timeoutMs = timeoutMs
  }

  async attach(connection: Connection): Promise<void> {
    this.connection = connection
    await this.ledger.attach(connection)
    if (connection.page === null) return
    beforePageLeaves(connection.page, async (isForGood) => {
      if (this.connection === connection && !this.isFinished) await this.beforeLeaving(isForGood)
    })
  }

  async startLoad(options: LoadOptions): Promise<Load> {
    const { connection } = this
    const plan = planOf(options, this.loadCount === 0 ? '' : `load-${this.loadCount + 1}-`)
    this.loadCount++
    const branch = (await branchesIn(connection)).live
    const load = await startLoad(connection, plan)
    this.loads.push({ load, branch })
    this.loadAddress = connection.page?.url().replace(/#.*/, '') ?? ''
    return load
  }

  hasLoads(): boolean {
    return this.loads.length > 0
  }

  /** Saves what the page is about to forget. `isForGood`: no later page continues the databases. */
  async beforeLeaving(isForGood: boolean): Promise<void> {
    try {
      await (isForGood ? this.checkLoads() : this.checkLoadsBesideDisks())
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
      if (!(await this.connection.isRunning())) await this.reopen()
      for (const [branch, group] of Map.groupBy(loads, (each) => each.branch)) {
        await continueBranch(this.connection, branch)
        await letTimeRun(this.connection)
        await Promise.all(group.map(({ load }) => load.stop()))
        const servers = await heal(this.connection, this.timeoutMs)
        for (const { load } of group) await load.expectExactlyOnce(servers)
      }
    } catch (error) {
      this.problems.push(error as Error)
    }
  }

  /** The next page knows only the branch that has the disks, so a load of any other branch must be checked now. */
  private async checkLoadsBesideDisks(): Promise<void> {
    if (this.loads.length === 0 || !(await this.connection.isRunning())) return
    const { own, ids } = await branchesIn(this.connection)
    const branchOf = (branch: string) => (ids.includes(branch) ? branch : ids[0])
    if (this.loads.every(({ branch }) => branchOf(branch) === own)) return
    await this.checkLoads()
    await continueBranch(this.connection, own)
  }

  private async reopen(): Promise<void> {
    const page = await pageOf(this.connection, 'A closed cluster').context().newPage()
    await this.attach(connectToPage(page, this.ledger.site))
    await page.goto(this.loadAddress)
    await untilReady(this.connection)
  }
}

/** The tab of a cluster. Throws for a simulated one, with a sentence about `what`. */
export function pageOf({ page }: Connection, what: string): Page {
  if (page !== null) return page
  throw new Error(
    `${what} needs a real page, and this cluster is simulated: leave \`simulated\` out.`,
  )
}

/** Waits until the page has its cluster, and every server has started or refused to. */
export async function untilReady(connection: Connection): Promise<void> {
  await connection.page?.waitForFunction(() => 'raft' in window)
  await until(
    connection,
    ({ servers }) => servers.every(({ status }) => status !== 'starting'),
    null,
    60_000,
  )
}

function letTimeRun(connection: Connection): Promise<void> {
  return connection.evaluate(async ({ raft }) => {
    if (raft.state().speed > 0) return
    await raft.setSpeed(1)
    await raft.play()
  }, null)
}

/** Ends cuts, loss, crashes and freezes, waits until every member has everything, and returns the members. */
async function heal(connection: Connection, timeoutMs: number): Promise<readonly ServerState[]> {
  await connection.evaluate(async ({ raft }) => {
    await raft.heal()
    await raft.link({ type: 'servers' }, { ...raft.state().links.servers, lossPercent: 0 })
    for (const { id, isUp, status } of raft.state().servers) {
      if (!isUp && status !== 'starting') await raft.restart(id)
      if (status === 'frozen') await raft.thaw(id)
    }
  }, null)
  // A removed server has no progress at the leader.
  const { servers } = await until(
    connection,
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
