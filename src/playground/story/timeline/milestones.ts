import { at, type List } from '../../../core/lib/persistent-list'
import { between, countThrough, eventOf } from './event-list'
import { isMilestone, type TimelineMark } from './mark'
import type { Timeline, EventTime } from './timeline-data'

/** The first milestone after an event, or null. */
export function milestoneAfter(timeline: Timeline, event: number): number | null {
  const { marks, commits, violations } = timeline
  let next = at(commits, countThrough(commits, event)) ?? Infinity
  for (let i = countThrough(marks, event); i < marks.size; i++) {
    const mark = at(marks, i)
    if (mark === undefined || !isMilestone(mark)) continue
    next = Math.min(next, mark.event)
    break
  }
  const violation = violations.find((each) => each.event > event)
  return finite(Math.min(next, violation?.event ?? Infinity))
}

/** The last milestone before an event, or null. */
export function milestoneBefore(timeline: Timeline, event: number): number | null {
  const { marks, commits, violations } = timeline
  let last = at(commits, countThrough(commits, event - 1) - 1) ?? -Infinity
  for (let i = countThrough(marks, event - 1) - 1; i >= 0; i--) {
    const mark = at(marks, i)
    if (mark === undefined || !isMilestone(mark)) continue
    last = Math.max(last, mark.event)
    break
  }
  const violation = violations.findLast((each) => each.event < event)
  return finite(Math.max(last, violation?.event ?? -Infinity))
}

/** All marks from one event to another, both included, in order. */
export function marksBetween(
  timeline: Timeline,
  from: number,
  to: number,
): readonly TimelineMark[] {
  const ticks = (list: List<number>, type: 'commit' | 'asked' | 'answered') =>
    between(list, from, to).map((event): TimelineMark => ({ type, event }))
  const found = [
    ...between(timeline.marks, from, to),
    ...ticks(timeline.commits, 'commit'),
    ...ticks(timeline.asked, 'asked'),
    ...ticks(timeline.answered, 'answered'),
    ...timeline.violations.filter(({ event }) => event >= from && event <= to),
  ]
  return found.toSorted((a, b) => eventOf(a) - eventOf(b))
}

function finite(event: number): number | null {
  return Number.isFinite(event) ? event : null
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
  const next = countAt(samples, time)
  const before = at(samples, next - 1) ?? first
  const after = at(samples, next) ?? last
  if (time < before.at || after.at <= before.at) return before.event
  const part = (time - before.at) / (after.at - before.at)
  return Math.floor(before.event + part * (after.event - before.event))
}

/** The number of samples up to a world time. */
function countAt(samples: List<EventTime>, time: number): number {
  let low = 0
  let high = samples.size
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((at(samples, middle)?.at ?? Infinity) <= time) low = middle + 1
    else high = middle
  }
  return low
}
