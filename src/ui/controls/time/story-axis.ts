import type { StoryStep } from '../../../playground/story/story-step'
import { countThrough } from '../../../playground/story/timeline/event-list'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { at } from '../../../core/lib/persistent-list'
import type { StoryAxis } from './StepSlider'

/** The highest term that a server had at an event. */
export function termAt({ lanes }: Pick<Timeline, 'lanes'>, event: number): number {
  const terms = Object.values(lanes).map((lane) => at(lane, countThrough(lane, event) - 1)?.term)
  return Math.max(0, ...terms.map((term) => term ?? 0))
}

/** The highest term before the first dot of an axis, and at each dot. */
export function termsOn(
  { first, count }: StoryAxis,
  steps: readonly Pick<StoryStep, 'event'>[],
  timeline: Timeline,
): readonly number[] {
  const eventOf = (i: number) => steps[first - 1 + i]?.event ?? timeline.first.event
  return Array.from({ length: count + 1 }, (_, i) => termAt(timeline, eventOf(i)))
}

/** The place of an event that comes after the step `current`, or null if it is that step's own. */
export function placeBetween(
  steps: readonly Pick<StoryStep, 'event'>[],
  current: number,
  event: number,
  { first }: Pick<Timeline, 'first'>,
): number | null {
  if (steps[current]?.event === event) return null
  const from = steps[current]?.event ?? first.event
  const to = steps[current + 1]?.event
  // The stretch after the last step grows with every heartbeat.
  if (to === undefined) return event === from ? current : current + 0.5
  return current + (event - from) / (to - from)
}
