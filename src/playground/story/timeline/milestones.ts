import { at } from '../../../core/lib/persistent-list'
import { between, countThrough, countWhile } from './event-list'
import { isMilestone, type TimelineMark } from './mark'
import type { Timeline } from './timeline-data'

/** The first milestone after an event, or null. */
export function milestoneAfter(timeline: Timeline, event: number): number | null {
  const { commits } = timeline
  // A commit is a milestone, so the search ends at the next one.
  const commit = at(commits, countThrough(commits, event)) ?? Infinity
  return marksBetween(timeline, event + 1, commit).find(isMilestone)?.event ?? null
}

/** The last milestone before an event, or null. */
export function milestoneBefore(timeline: Timeline, event: number): number | null {
  const { commits } = timeline
  const commit = at(commits, countThrough(commits, event - 1) - 1) ?? 0
  return marksBetween(timeline, commit, event - 1).findLast(isMilestone)?.event ?? null
}

/** All marks from one event to another, both included, in order. */
export function marksBetween(
  timeline: Timeline,
  from: number,
  to: number,
): readonly TimelineMark[] {
  const found = [
    ...between(timeline.marks, from, to),
    ...between(timeline.commits, from, to).map((event) => ({ type: 'commit', event }) as const),
    ...timeline.violations.filter(({ event }) => event >= from && event <= to),
  ]
  return found.toSorted((a, b) => a.event - b.event)
}

/** The world time of an event in microseconds, interpolated between two samples. */
export function atOf({ samples, first, last }: Timeline, event: number): number {
  const next = countThrough(samples, event)
  const before = at(samples, next - 1) ?? first
  const after = at(samples, next) ?? last
  if (event <= before.event || after.event <= before.event) return before.at
  const part = Math.min(1, (event - before.event) / (after.event - before.event))
  return Math.round(before.at + part * (after.at - before.at))
}

/** The last event at or before a world time. While time is paused, many events have the same time. */
export function eventAt({ samples, first, last }: Timeline, time: number): number {
  if (time >= last.at) return last.event
  const next = countWhile(samples, (sample) => sample.at <= time)
  const before = at(samples, next - 1) ?? first
  const after = at(samples, next) ?? last
  if (time < before.at || after.at <= before.at) return before.event
  const part = (time - before.at) / (after.at - before.at)
  return Math.floor(before.event + part * (after.event - before.event))
}
