import type { World } from '../../core/world/world'
import type { ChaosSample } from './report'

export const sampleMs = 400

/** Collects measurements by world time, because a busy page folds a commit long after the client has its answer. */
export interface Meter {
  addWorld(world: World): void
  addLatency(atMs: number, latencyMs: number): void
  /** The samples that are complete. */
  samples(): readonly ChaosSample[]
}

export function createMeter(): Meter {
  const rates: number[] = []
  const latencies = new Map<number, number>()
  let committed = 0
  return {
    addWorld({ at, committed: { index } }) {
      // Several samples end at once if the page has skipped events.
      const ended = Math.floor(at / 1000 / sampleMs) - rates.length
      if (ended <= 0) return
      const rate = Math.round(((index - committed) * 1000) / (ended * sampleMs))
      for (let i = 0; i < ended; i++) rates.push(rate)
      committed = index
    },
    addLatency(atMs, latencyMs) {
      const i = Math.floor(atMs / sampleMs)
      latencies.set(i, Math.max(latencyMs, latencies.get(i) ?? 0))
    },
    samples: () =>
      rates.map((commitsPerSecond, i) => ({
        fromMs: i * sampleMs,
        toMs: (i + 1) * sampleMs,
        commitsPerSecond,
        latencyMs: latencies.get(i) ?? null,
      })),
  }
}
