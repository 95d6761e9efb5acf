import type { StoryStep } from '../../../playground/story/story-step'
import { countThrough } from '../../../playground/story/timeline/event-list'
import { minQuietEvents } from '../../../playground/story/timeline/quiet'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { at } from '../../../core/lib/persistent-list'
import type { View } from './timeline-view'

/**
 * The part of a story that the time bar draws. Steps are equally far apart, however much happened between them, so
 * heartbeats don't change it. A place is the index of a step, or a fraction between two. The run begins at place -1.
 */
export interface StoryAxis {
  /** The index of the first step that is drawn, and how many are. */
  readonly first: number
  readonly count: number
}

/** The least distance between two dots, in pixels. */
const dotDistance = 26

/** All steps if they have room. Otherwise a part around the current one, which stays as it was while it can. */
export function axisOf(steps: number, current: number, width: number, before: number): StoryAxis {
  const count = Math.min(steps, Math.max(3, Math.floor(width / dotDistance) - 1))
  const stays = current > before && current < before + count - 1
  const wanted = stays ? before : current - Math.floor(count / 2)
  return { first: Math.max(0, Math.min(wanted, steps - count)), count }
}

/** The position of a place, from 0 at the left end to 1 at the right. */
export function partOf({ first, count }: StoryAxis, place: number): number {
  return (place - first + 1) / (count + 1)
}

/** The place that is nearest to a position: a step, or one of the two ends. */
export function placeAt({ first, count }: StoryAxis, part: number): number {
  return first - 1 + Math.round(Math.min(1, Math.max(0, part)) * (count + 1))
}

/** The highest term that a server had at an event. */
export function termAt({ lanes }: Pick<Timeline, 'lanes'>, event: number): number {
  const terms = Object.values(lanes).map((lane) => at(lane, countThrough(lane, event) - 1)?.term)
  return Math.max(0, ...terms.map((term) => term ?? 0))
}

/** The same axis for what is drawn by events. Each stretch between two steps is one fold. */
export function viewOfAxis(
  { first, count }: StoryAxis,
  steps: readonly StoryStep[],
  run: Pick<Timeline, 'first' | 'last'>,
): View {
  const events = [run.first.event, ...steps.map(({ event }) => event), run.last.event]
  const placeOf = (i: number) => run.first.event + i * minQuietEvents
  const folds = events
    .slice(0, -1)
    .map((from, i) => ({ from, to: events[i + 1] ?? from, place: placeOf(i) }))
  return { from: placeOf(first), to: placeOf(first + count + 1), folds }
}
