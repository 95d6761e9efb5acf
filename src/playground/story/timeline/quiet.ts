import type { List } from '../../../core/lib/persistent-list'
import { addBounded, lastOf } from './event-list'
import type { Quiet, Timeline } from './timeline-data'

/** The fewest events that are left out. Shorter stretches are shown. */
export const minQuietEvents = 24
const maxQuiets = 20_000

/** Call this before adding a mark at an event, since the mark ends a quiet stretch. */
export function endQuiet(timeline: Timeline, event: number): List<Quiet> {
  const from = lastMarkedEvent(timeline)
  if (event - from <= minQuietEvents) return timeline.quiets
  return addBounded(timeline.quiets, { from, event }, maxQuiets, 'olderHalf').list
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
