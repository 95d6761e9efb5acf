/** A store to measure. */
export interface Subject {
  /** Resolves once a majority has the value on disk. Rejects if that isn't certain. */
  put(key: string, value: string): Promise<void>
  /** Ends its threads and deletes its databases. */
  close(): Promise<void>
}

export interface Load {
  /** The number of puts in flight. Each answer is followed by the next put. */
  readonly inFlight: number
  readonly warmUpMs: number
  readonly measuredMs: number
}

export interface Measured {
  readonly medianMs: number
  readonly p95Ms: number
  readonly perSecond: number
}

/** 64 bytes. */
const value = 'x'.repeat(64)
const keys = 1000

/** Sends puts in a closed loop, and returns the latencies and the number of answers. */
export async function measureLoop({ put }: Subject, load: Load): Promise<Measured> {
  const latencies: number[] = []
  const from = performance.now() + load.warmUpMs
  const until = from + load.measuredMs
  let asked = 0

  async function askOn(): Promise<void> {
    for (;;) {
      const askedAt = performance.now()
      if (askedAt >= until) return
      asked++
      await put(`key-${asked % keys}`, value)
      const answeredAt = performance.now()
      if (answeredAt >= from && answeredAt < until) latencies.push(answeredAt - askedAt)
    }
  }

  await Promise.all(Array.from({ length: load.inFlight }, askOn))
  return {
    medianMs: quantile(latencies, 0.5),
    p95Ms: quantile(latencies, 0.95),
    perSecond: (latencies.length * 1000) / load.measuredMs,
  }
}

/** The value that this share of all values does not exceed; NaN if there are none. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b)
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? Number.NaN
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5)
}
