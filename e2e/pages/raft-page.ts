import { expect, type Page } from '@playwright/test'

import type { Done } from '../../src/playground/api/commands'
import type { RaftState, ServerState } from '../../src/playground/api/snapshot'
import type { RaftApi } from '../../src/playground/api/window-raft'
import type { ClientResult } from '../../src/core/client/client'
import type { RaftOptions } from '../../src/core/raft/index'
import { ByHand } from './by-hand'
import { Debug } from './debug'
import { Disks } from './disks'
import { planOf, startLoad, type Load } from '../../kit/playwright/load'
import { connectToPage } from '../../kit/playwright/page-connection'
import { Screen } from './screen'
import { Share } from './share'
import { Storm } from './storm'

declare global {
  interface Window {
    readonly raft: RaftApi
  }
}

/** How long to wait for a state. Only there to catch a hang, since the machine may be busy. */
const patienceMs = 60_000

/** In real time a busy machine delays heartbeats. With the paper's Raft, each delay would cost an election. */
export const productionOptions = { preVote: true, checkQuorum: true, sticky: true }

/** A browser tab with the playground. Most methods call `window.raft`. */
export class RaftPage {
  readonly page: Page
  readonly byHand: ByHand
  readonly debug: Debug
  readonly share: Share
  readonly disks: Disks
  readonly storm: Storm
  readonly screen: Screen
  private readonly errors: string[] = []

  constructor(page: Page) {
    this.page = page
    this.debug = new Debug(page)
    this.share = new Share(page)
    this.byHand = new ByHand(page)
    this.disks = new Disks(page)
    this.storm = new Storm(page)
    this.screen = new Screen(page)
    page.on('pageerror', (error) => this.errors.push(error.message))
  }

  /**
   * Opens the page and waits until all servers run. Time is paused, so no timer fires, unless a speed is given: 1
   * is real time. If time runs, the servers have the options of production.
   */
  async open({ speed = 0 }: { readonly speed?: number } = {}): Promise<void> {
    await this.page.goto(`./?speed=${speed}`)
    await this.ready()
    if (speed > 0) await this.setOptions(productionOptions)
  }

  /**
   * Opens an address without waiting for a cluster. Runs in real time unless the address has parameters of its
   * own.
   */
  async visit(address = './'): Promise<void> {
    await this.page.goto(address.includes('?') ? address : `${address}?speed=1`)
    // A lesson's early page looks like the app, but takes no input. Its styles come before it, and go with it.
    await this.page.locator('#still-styles').waitFor({ state: 'detached' })
  }

  /** Waits for `window.raft`, which the page adds only after it has drawn itself. */
  async untilApi(): Promise<void> {
    await this.page.waitForFunction(() => 'raft' in window)
  }

  async close(): Promise<void> {
    await this.page.close()
  }

  /** Waits until no other tab holds this cluster. A closed tab holds it for a moment longer. */
  async untilFree(cluster = 'main'): Promise<void> {
    await this.page.evaluate(
      (lock) => navigator.locks.request(lock, () => {}),
      `raft/${cluster}/tab`,
    )
  }

  /** Reloads the page. Audits it first, because the next page may keep only a part of the run. */
  async reload(): Promise<void> {
    await this.reloadToBranch()
    await this.ready()
  }

  /** The same without waiting for all servers, since the branch that comes back may have crashed ones. */
  async reloadToBranch(): Promise<void> {
    await this.audit()
    await this.page.reload()
    await this.untilApi()
  }

  /** Reloads the page with `greeting=off`, so that the servers start from their disks and no recording is reopened. */
  async reloadFromDisks(): Promise<void> {
    await this.page.evaluate(() => {
      const address = new URL(location.href)
      address.searchParams.set('greeting', 'off')
      history.replaceState(history.state, '', address)
    })
    await this.reload()
  }

  async openWithLeader(): Promise<ServerState> {
    await this.open({ speed: 1 })
    return this.untilLeader()
  }

  /** The same for a page that was opened in another way, for example by a link. */
  async openedWithLeader(): Promise<ServerState> {
    await this.ready()
    await this.setOptions(productionOptions)
    return this.untilLeader()
  }

  /** The names of all servers except this one. */
  async othersThan(server: string): Promise<readonly string[]> {
    const { servers } = await this.state()
    return servers.flatMap(({ id }) => (id === server ? [] : [id]))
  }

  /**
   * Pauses time while a server leads, and returns that leader. On a busy machine there may be another election at
   * any time, but not before time goes on.
   */
  async pauseWithLeader(): Promise<ServerState> {
    for (;;) {
      await this.untilLeader()
      await this.pause()
      const leader = leaderOf(await this.state())
      if (leader !== undefined) return leader
      await this.play()
    }
  }

  /** Counts them by their names, because a thread may start from a copy of its script, which has another address. */
  async serverThreads(): Promise<number> {
    const names = this.page
      .workers()
      .map((worker) => worker.evaluate(() => self.name).catch(() => ''))
    return (await Promise.all(names)).filter((name) => name.startsWith('raft-server')).length
  }

  async state(): Promise<RaftState> {
    return this.page.evaluate(() => window.raft.state())
  }

  async server(id: string): Promise<ServerState> {
    const found = (await this.state()).servers.find((server) => server.id === id)
    if (found === undefined) throw new Error(`The page shows no server ${id}.`)
    return found
  }

  /** The state, including everything that the servers have reported so far. */
  async stateOnceSettled(): Promise<RaftState> {
    return this.page.evaluate(async () => {
      const { records } = await window.raft.verify()
      return window.raft.until(({ events }) => events >= records)
    })
  }

  /** Waits for a state and returns it. The predicate runs in the page, so it can only use its parameters. */
  async until<A>(
    predicate: (state: RaftState, argument: A) => boolean,
    argument: A,
  ): Promise<RaftState>
  async until(predicate: (state: RaftState) => boolean): Promise<RaftState>
  async until(
    predicate: (state: RaftState, argument: unknown) => boolean,
    argument?: unknown,
  ): Promise<RaftState> {
    const wanted = await this.page.evaluateHandle<{
      readonly predicate: (state: RaftState, argument: unknown) => boolean
    }>(`({ predicate: ${predicate.toString()} })`)
    return this.page.evaluate(
      ({ wanted: { predicate: holds }, argument: given, timeoutMs }) =>
        window.raft.until((state) => holds(state, given), { timeoutMs }),
      { wanted, argument, timeoutMs: patienceMs },
    )
  }

  /**
   * Waits until a majority of all servers follows the leader of the newest term, and returns that leader. With
   * `after`, its term must be newer than that.
   */
  async untilLeader({ after = 0 }: { readonly after?: number } = {}): Promise<ServerState> {
    const state = await this.until(({ servers }, old) => {
      const newest = Math.max(...servers.map(({ term }) => term))
      const leader = servers.find(({ role, term }) => role === 'leader' && term === newest)
      if (leader === undefined || leader.term <= old) return false
      const following = servers.filter((server) => server.leader === leader.id)
      return following.length > servers.length / 2
    }, after)
    const leader = leaderOf(state)
    if (leader === undefined) throw new Error('The state that was waited for has no leader.')
    return leader
  }

  /** Waits until all servers run, have equal logs, and have applied every entry. */
  async untilConverged(): Promise<RaftState> {
    return this.until(({ servers }) => {
      const [first] = servers
      if (first === undefined) return false
      // The last entry may be part of the snapshot.
      const endOf = ({ log, snapshot, lastIndex }: typeof first) =>
        `${lastIndex} of term ${log.at(-1)?.term ?? snapshot?.lastIncludedTerm}`
      return servers.every(
        (server) =>
          server.isUp &&
          server.leader === first.leader &&
          server.leader !== null &&
          endOf(server) === endOf(first) &&
          server.lastApplied === first.lastIndex,
      )
    })
  }

  put(key: string, value: string): Promise<Done> {
    return this.page.evaluate(([k, v]) => window.raft.put(k, v), [key, value] as const)
  }

  /** Puts a value and returns the result, whether it succeeded or not. Also works while time is paused. */
  askToPut(key: string, value: string, server?: string): Promise<ClientResult> {
    const wanted = [key, value, server] as const
    return this.page.evaluate(([k, v, s]) => window.raft.ask.put(k, v, s), wanted)
  }

  get(key: string): Promise<Done> {
    return this.page.evaluate((k) => window.raft.get(k), key)
  }

  async crash(...servers: readonly string[]): Promise<void> {
    await this.page.evaluate((all) => Promise.all(all.map((id) => window.raft.crash(id))), servers)
  }

  async restart(...servers: readonly string[]): Promise<void> {
    await this.page.evaluate(
      (all) => Promise.all(all.map((id) => window.raft.restart(id))),
      servers,
    )
  }

  async cut(from: string, to: string): Promise<void> {
    await this.page.evaluate(([a, b]) => window.raft.cut(a, b), [from, to] as const)
  }

  async partition(...groups: readonly (readonly string[])[]): Promise<void> {
    await this.page.evaluate((sides) => window.raft.partition(...sides), groups)
  }

  async heal(): Promise<void> {
    await this.page.evaluate(() => window.raft.heal())
  }

  async setOptions(options: Partial<RaftOptions>): Promise<void> {
    await this.page.evaluate((changed) => window.raft.setOptions(changed), options)
  }

  async pause(): Promise<void> {
    await this.page.evaluate(() => window.raft.pause())
  }

  async play(): Promise<void> {
    await this.page.evaluate(() => window.raft.play())
  }

  async setSpeed(speed: number): Promise<void> {
    await this.page.evaluate((wanted) => window.raft.setSpeed(wanted), speed)
  }

  /** Starts a load of writes in the background. */
  startLoad(options: { readonly commands: number; readonly inFlight: number }): Promise<Load> {
    const connection = connectToPage(this.page, new URL('.', this.page.url()).href)
    return startLoad(connection, planOf({ ...options, mix: { put: 1, append: 1, increment: 1 } }))
  }

  /**
   * Checks that the recording reproduces the servers' states, that no invariant was violated, and that the page
   * threw no error. Skips pages without a cluster.
   */
  async audit(): Promise<void> {
    if (this.page.isClosed()) return
    expect(this.errors).toEqual([])
    const audit = await this.page.evaluate(() =>
      'raft' in window ? window.raft.verify() : Promise.resolve(null),
    )
    if (audit === null) return
    expect(audit).toMatchObject({ divergence: null, violations: [] })
    const { isRecording, divergences } = await this.page.evaluate(() => {
      const { branches, live } = window.raft.debug.state()
      return {
        isRecording: branches.some(({ id, origin }) => id === live && origin === 'blank'),
        divergences: branches.flatMap(({ divergence }) => divergence ?? []),
      }
    })
    // A demo or a link that is only watched has no servers to compare with.
    if (isRecording) expect(divergences).toEqual([])
    else expect(audit.hashesCompared).toBeGreaterThan(0)
  }

  async ready(): Promise<void> {
    await this.untilApi()
    await this.until(({ servers }) => servers.every(({ isUp }) => isUp))
  }
}

/** The leader of the newest term that any server knows. */
function leaderOf({ servers }: RaftState): ServerState | undefined {
  const newest = Math.max(...servers.map(({ term }) => term))
  return servers.find(({ role, term }) => role === 'leader' && term === newest)
}
