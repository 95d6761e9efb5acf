/**
 * A distribution of durations as plain data of a fixed size. Durations are counted in classes that
 * grow by a fifth, so a quantile is accurate to a tenth. Microseconds.
 */
export interface Latencies {
  readonly count: number
  readonly sum: number
  readonly longest: number
  readonly classes: readonly number[]
}

export const noLatencies: Latencies = { count: 0, sum: 0, longest: 0, classes: [] }

/** Adds a duration, `times` times. */
export function withLatency(before: Latencies, micros: number, times = 1): Latencies {
  const place = classOf(micros)
  const classes = before.classes.slice()
  while (classes.length <= place) classes.push(0)
  classes[place] = (classes[place] ?? 0) + times
  return {
    count: before.count + times,
    sum: before.sum + micros * times,
    longest: Math.max(before.longest, micros),
    classes,
  }
}

/**
 * The duration that this share of all did not exceed, 0.5 for the median; null if nothing was
 * measured.
 */
export function quantile({ count, longest, classes }: Latencies, share: number): number | null {
  if (count === 0) return null
  let left = Math.max(1, Math.ceil(count * share))
  const place = classes.findIndex((n) => (left -= n) <= 0)
  return Math.min(longest, Math.round(Math.max(1, growth ** (place - 0.5))))
}

const growth = 1.2
/** Covers 1 µs to more than a day. */
const mostClasses = 140

function classOf(micros: number): number {
  const place = micros <= 1 ? 0 : Math.ceil(Math.log(micros) / Math.log(growth))
  return Math.min(place, mostClasses - 1)
}
