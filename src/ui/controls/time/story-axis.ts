import type { StoryStep } from '../../../playground/story/story-step'
import { countThrough } from '../../../playground/story/timeline/event-list'
import { minQuietEvents } from '../../../playground/story/timeline/quiet'
import type { Timeline } from '../../../playground/story/timeline/timeline-data'
import { at } from '../../../core/lib/persistent-list'
import type { StoryAxis } from './StepSlider'
import type { View } from './timeline-view'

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
