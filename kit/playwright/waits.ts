import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'

import { fromMs, micros } from '../../src/core/raft/index'
import { createVirtualTime } from '../../src/runtime/adapters/clock-virtual'
import type { RunningCluster } from '../../src/runtime/cluster/simulated/running-cluster'

/** The longest tick. It matters only if nothing is due, as when all servers have crashed. */
const maxTick = fromMs(1000)
const pausedPollMs = 10

/**
 * Decides when the time of a simulated cluster passes: while something waits for the cluster, and nothing holds it.
 *
 * The cluster moves by one instant in each turn of the event loop. All promises that an instant resolves have their
 * effects before the next one, so a load sends its next command at the instant of the last answer. Whatever may take real
 * time, such as writing a trace, happens under a hold. So the events don't depend on how fast the machine is.
 *
 * The surprise is a paused cluster. Its time can't pass, but the test may be about to resume it. So limits then run out in
 * real time, unless a broken rule or a breakpoint has paused it.
 */
export class Waits {
  private readonly cluster: RunningCluster
  private readonly isStopped: () => boolean
  /** The clock of the limits: the cluster's time, and the time that was waited while it was paused. */
  private readonly limits = createVirtualTime()
  private waitedInPause = 0
  private readonly pending = new Set<object>()
  private holds = 0
  private isPumping = false

  constructor(cluster: RunningCluster, isStopped: () => boolean) {
    this.cluster = cluster
    this.isStopped = isStopped
    // Steps by hand move time too.
    cluster.subscribe(({ type }) => type === 'records' && queueMicrotask(() => this.checkLimits()))
  }

  /** The time of the limits, in microseconds. */
  now(): number {
    return this.cluster.elapsed() + this.waitedInPause
  }

  /** Calls back after this much of the cluster's time. Returns a function that cancels this. */
  after(ms: number, onTime: () => void): () => void {
    const { alarm } = this.limits.clock()
    alarm(micros(this.now() + Math.min(fromMs(ms), Number.MAX_SAFE_INTEGER / 2)), onTime)
    return () => alarm(null, onTime)
  }

  /** Keeps time still during `act`, and until all that it has set off is done. */
  async hold<Result>(act: () => Result | Promise<Result>): Promise<Result> {
    this.holds++
    try {
      return await act()
    } finally {
      await nextTurn()
      this.holds--
    }
  }

  /** Inside a hold, suspends it during `act`. */
  async release<Result>(act: () => Result | Promise<Result>): Promise<Result> {
    this.holds--
    try {
      return await act()
    } finally {
      this.holds++
    }
  }

  /** Inside a hold, lets time pass during `act`. */
  async pass<Result>(act: () => Result | Promise<Result>): Promise<Result> {
    const wait = {}
    this.pending.add(wait)
    if (!this.isPumping) void this.pump()
    try {
      return await this.release(act)
    } finally {
      this.pending.delete(wait)
    }
  }

  abandon(): void {
    this.pending.clear()
  }

  private async pump(): Promise<void> {
    this.isPumping = true
    for (await nextTurn(); this.pending.size > 0; await nextTurn()) {
      if (this.holds > 0) continue
      const most = Math.min(maxTick, (this.limits.next() ?? Infinity) - this.now())
      if (!this.cluster.tick(micros(Math.max(0, most)))) await this.waitInPause(most)
      this.checkLimits()
    }
    this.isPumping = false
  }

  private async waitInPause(most: number): Promise<void> {
    const isHopeless = this.isStopped() && this.limits.next() !== null
    this.waitedInPause += isHopeless ? most : fromMs(pausedPollMs)
    if (!isHopeless) await sleep(pausedPollMs)
  }

  private checkLimits(): void {
    this.limits.advance(micros(this.now()))
  }
}
