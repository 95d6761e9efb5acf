import type { EventTime } from '../../story/timeline/timeline-data'

/** The usual speed, where 1 is real time. */
const usualSpeed = 0.05
/**
 * A gap between two events counts as no more than this, in microseconds of world time. It is about a message's flight,
 * so the wait for a timeout doesn't take up the whole play.
 */
const longestGap = 15_000
/** The gaps before a step are shortened so that they add up to no more than this. */
const longestPlay = 75_000

/**
 * Plays events at a speed, without the long waits. The returned function gives the event and the world time to show after some real
 * milliseconds, or null once the last event is due. Events without any time between them are over at once.
 */
export function paceOf(
  times: readonly EventTime[],
  speed = usualSpeed,
): (realMs: number) => EventTime | null {
  const gaps = times.slice(0, -1).map((before, i) => {
    const length = (times[i + 1]?.at ?? before.at) - before.at
    return { before, length, weight: Math.min(length, longestGap) }
  })
  const total = gaps.reduce((sum, { weight }) => sum + weight, 0)
  const weightPerMs = speed * 1000 * Math.max(1, total / longestPlay)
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
