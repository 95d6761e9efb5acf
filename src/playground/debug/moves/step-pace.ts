import type { EventTime } from '../../story/timeline/timeline-data'

/** How long the events before a step are played at most, in real milliseconds. */
const playMs = 1000
/**
 * A gap between two events counts as no more than this, in microseconds of world time. It is about a message's flight,
 * so the wait for a timeout doesn't take up the whole play.
 */
const longestGap = 15_000

/**
 * Spreads events over about a second. The returned function gives the event and the world time to show after some real
 * milliseconds, or null once the last event is due. Events without any time between them are over at once.
 */
export function paceOf(times: readonly EventTime[]): (realMs: number) => EventTime | null {
  const gaps = times.slice(0, -1).map((before, i) => {
    const length = (times[i + 1]?.at ?? before.at) - before.at
    return { before, length, weight: Math.min(length, longestGap) }
  })
  const total = gaps.reduce((sum, { weight }) => sum + weight, 0)
  const weightPerMs = Math.max(total, longestGap) / playMs
  return (realMs) => {
    let left = realMs * weightPerMs
    for (const { before, length, weight } of gaps) {
      if (left < weight)
        return { event: before.event, at: before.at + Math.floor((left / weight) * length) }
      left -= weight
    }
    return null
  }
}
