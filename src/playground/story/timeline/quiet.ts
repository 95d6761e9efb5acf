import { at, type List } from '../../../core/lib/persistent-list'
import { addBounded, countThrough, lastOf } from './event-list'
import type { Quiet, Timeline } from './timeline-data'

/** The fewest events that are left out. Shorter stretches are shown. */
export const minQuietEvents = 24
/** From this many events on, diagrams show that something is left out. */
export const minGapEvents = 2 * minQuietEvents
const maxQuiets = 20_000

/** Call this before adding a mark at an event, since the mark ends a quiet stretch. */
export function endQuiet(timeline: Timeline, event: number): List<Quiet> {
  const from = lastMarkedEvent(timeline)
  if (event - from <= minQuietEvents) return timeline.quiets
  return addBounded(timeline.quiets, { from, event }, maxQuiets, 'olderHalf')
}

/** The last event with a mark; the first event if there is none. */
export function lastMarkedEvent({ first, marks, commits, asked, answered }: Timeline): number {
  return Math.max(
    first.event,
    lastOf(marks)?.event ?? 0,
    lastOf(commits) ?? 0,
    lastOf(asked) ?? 0,
    lastOf(answered) ?? 0,
  )
}

/** The quiet stretch that contains an event, after its first one; null if there is none. */
export function quietAt(timeline: Timeline, event: number): Quiet | null {
  const { quiets, last } = timeline
  const from = lastMarkedEvent(timeline)
  if (event > from) return last.event - from > minQuietEvents ? { from, event: last.event } : null
  const next = at(quiets, countThrough(quiets, event))
  return next !== undefined && next.from < event ? next : null
}

/**
 * The other end of the quiet stretch that begins or ends at an event; the event itself if there is
 * none.
 */
export function acrossQuiet(timeline: Timeline, event: number, way: -1 | 1): number {
  const quiet = quietAt(timeline, event + way)
  if (quiet === null || quiet.from === lastMarkedEvent(timeline)) return event
  return way < 0 ? quiet.from : quiet.event
}

/** The event itself, or the nearer end of the quiet stretch that contains it. */
export function nearestShownEvent(timeline: Timeline, event: number): number {
  const quiet = quietAt(timeline, event)
  if (quiet === null) return event
  const isLasting = quiet.from === lastMarkedEvent(timeline)
  return isLasting || event - quiet.from < quiet.event - event ? quiet.from : quiet.event
}
