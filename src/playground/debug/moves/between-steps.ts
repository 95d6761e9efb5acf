import type { RecordedStep } from '../../../runtime/cluster/cluster'
import type { DebugState } from '../debugger'
import type { StoryStep } from '../story/story-step'
import { mainOf } from './stopping-places'

/**
 * The event that the user has moved to between two steps of the story, or null if the moment still stands for `step`.
 * It does on the step's own event, while time runs, and where time was only paused. `recent` are the last events up to
 * the shown moment.
 */
export function eventBetweenSteps(
  { moment, ranOn, live, shown }: Pick<DebugState, 'moment' | 'ranOn' | 'live' | 'shown'>,
  step: StoryStep | undefined,
  recent: readonly RecordedStep[],
): RecordedStep | null {
  const main = mainOf(recent)
  if (main === undefined || main.event <= (step?.event ?? 0)) return null
  const { record, applied } = main
  if (record.type === 'speed') return null
  // The servers of a new branch start, and a run that was shared while time ran ends on any event.
  const isArbitrary =
    applied.world.perMille > 0 || record.type === 'boot' || record.type === 'clientBoot'
  if (isArbitrary && (moment === null || (moment.isEnd && shown !== live))) return null
  return moment === null && main.event <= (ranOn?.event ?? 0) ? null : main
}
