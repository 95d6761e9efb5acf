import { createStore, type StoreApi } from 'zustand/vanilla'

import { weakMemoize } from '../../core/lib/memoize'
import type { Request } from '../../core/world/request'
import type { RequestResult } from '../../runtime/cluster/cluster'
import { isInPast, type Debugger } from '../debug/debugger'
import { loadPut } from '../story/facts/load-put'

export interface LoadCounts {
  readonly asked: number
  readonly done: number
  /** The number of writes without an answer in time. They may have been executed. */
  readonly unknown: number
  readonly refused: number
}

interface LoadState {
  /** Puts a second, or 0. */
  readonly rate: number
  readonly counts: LoadCounts
}

/**
 * Many puts, so that there is something that could be lost. Load belongs to the run in which it was started. It goes
 * on there while its panel is closed or the past is shown, and ends when another run becomes the live one. Starting
 * it in the past begins a branch, as any other action does.
 */
class Load {
  readonly store: StoreApi<LoadState> = createStore(() => idle)
  readonly #cluster: Debugger
  /** The load of the live run. Late answers to that of an earlier run are not counted. */
  #batch = { waiting: 0, left: 0 }
  #sent = 0
  #isRunning = false
  #onLeft: (() => void) | undefined
  #timer: ReturnType<typeof setInterval> | undefined

  constructor(cluster: Debugger) {
    this.#cluster = cluster
    let branch = cluster.state().live
    cluster.subscribe((event) => {
      if ('world' in event) this.#isRunning = event.world.perMille > 0
      // The rest of a burst has waited at a breakpoint.
      if (event.type === 'records' && this.#isRunning) this.#pump()
    })
    cluster.watch(({ live, isClosed = false }) => {
      if (isClosed) clearInterval(this.#timer)
      if (live === branch) return
      branch = live
      clearInterval(this.#timer)
      if (this.store.getState().rate > 0) this.#onLeft?.()
      this.#batch = { waiting: 0, left: 0 }
      this.store.setState(idle)
    })
  }

  /** Sends puts at a steady rate while time runs, in place of a burst. 0 turns it off. `onLeft` is called if another run ends it. */
  async setRate(perSecond: number, onLeft?: () => void): Promise<void> {
    if (perSecond > 0 && isInPast(this.#cluster.state())) await this.#cluster.fork()
    clearInterval(this.#timer)
    this.#onLeft = onLeft
    this.store.setState({ rate: perSecond })
    this.#batch.left = 0
    if (perSecond === 0) return
    this.#timer = setInterval(() => {
      if (this.#isRunning && this.#hasRoom()) this.#put()
    }, 1000 / perSecond)
  }

  /** Sends a number of puts as fast as they are answered. */
  async burst(puts: number): Promise<void> {
    if (isInPast(this.#cluster.state())) await this.#cluster.fork()
    if (this.#batch.waiting === 0) this.store.setState({ counts: idle.counts })
    this.#batch.left += puts
    this.#pump()
  }

  /** Nothing is sent while a breakpoint pauses time, because the servers are then ahead of what the user sees. */
  #hasRoom(): boolean {
    const { stop, pausedAt } = this.#cluster.state()
    const isStopping = stop !== null && this.#isRunning
    return this.#batch.waiting < maxWaiting && pausedAt === null && !isStopping
  }

  #pump(): void {
    while (this.#batch.left > 0 && this.#hasRoom()) {
      this.#batch.left--
      this.#put()
    }
  }

  #put(): void {
    const batch = this.#batch
    const count = (what: keyof LoadCounts) =>
      this.store.setState(({ counts }) => ({ counts: { ...counts, [what]: counts[what] + 1 } }))
    const settle = (what: keyof LoadCounts) => {
      if (this.#batch !== batch) return
      batch.waiting--
      count(what)
      this.#pump()
    }
    batch.waiting++
    count('asked')
    this.#cluster.requestLive(putOf(this.#sent++)).then(
      (result) => settle(countOf(result)),
      () => settle('refused'),
    )
  }
}

export const loadOf = weakMemoize((cluster: Debugger): Load => new Load(cluster))

const idle: LoadState = { rate: 0, counts: { asked: 0, done: 0, unknown: 0, refused: 0 } }

/** The most writes that wait for an answer at the same time. */
const maxWaiting = 32

function putOf(n: number): Request {
  return { ...loadPut(n), server: null, mode: null, as: null }
}

function countOf({ type }: RequestResult): keyof LoadCounts {
  return type === 'done' || type === 'unknown' ? type : 'refused'
}
