import type { BrowserContext, Page } from '@playwright/test'

import type { ServerState } from '../../src/playground/api/snapshot'
import { hasOwnRun, parseRoute } from '../../src/route'
import type { Gate } from './hold'
import { branchesIn, continueBranch, until } from './in-page'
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
  /** The loads that are not checked yet, with the branch that each ran in. */
  private loads: { readonly load: Load; readonly branch: string }[] = []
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
      const isSameDocument = to.hash !== '' && to.href.split('#')[0] === from.href.split('#')[0]
      if (!isSameDocument)
        await leave(to.origin === from.origin && clusterName(to) !== clusterName(from))
      else if (bringsRun(from) || bringsRun(to)) await leave(true)
    })
  }

  async startLoad(options: LoadOptions): Promise<Load> {
    const prefix = ++this.loadCount === 1 ? '' : `load-${this.loadCount}-`
    const branch = (await branchesIn(this.page)).live
    const load = await Load.start(this.page, { prefix, ...options })
    this.loads.push({ load, branch })
    this.loadAddress = this.page.url().replace(/#.*/, '')
    return load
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
      if (!(await this.ledger.isRunning())) await this.reopen()
      for (const [branch, group] of Map.groupBy(loads, (each) => each.branch)) {
        await continueBranch(this.page, branch)
        await letTimeRun(this.page)
        await Promise.all(group.map(({ load }) => load.stop()))
        const servers = await heal(this.page, this.timeoutMs)
        for (const { load } of group) await load.expectExactlyOnce(servers)
      }
    } catch (error) {
      this.problems.push(error as Error)
    }
  }

  /** The next page knows only the branch that has the disks, so a load of any other branch must be checked now. */
  private async checkLoadsBesideDisks(): Promise<void> {
    if (this.loads.length === 0 || !(await this.ledger.isRunning())) return
    const { own, ids } = await branchesIn(this.page)
    const branchOf = (branch: string) => (ids.includes(branch) ? branch : ids[0])
    if (this.loads.every(({ branch }) => branchOf(branch) === own)) return
    await this.checkLoads()
    await continueBranch(this.page, own)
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

/** Whether an address is that of a demo, a lesson or a link, whose run takes the place of the test's cluster. */
function bringsRun({ hash }: URL): boolean {
  const page = parseRoute(hash)
  return page !== null && hasOwnRun(page)
}

function letTimeRun(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const { raft } = window
    if (raft.state().speed > 0) return
    await raft.setSpeed(1)
    await raft.play()
  })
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
