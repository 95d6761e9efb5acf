import type { RecordedStep } from '../../../runtime/cluster/cluster'
import type { DebugState } from '../debugger'
import type { StoryStep } from '../../story/story-step'
import { mainOf } from './stopping-places'

/**
 * The single event that the user has moved to after `step`, the last step of the story that has happened. Returns null
 * if the user didn't choose the shown event, so that the step still describes the moment. `recent` are the last events
 * up to the shown one.
 */
export function eventBetweenSteps(
  { moment, ranOn, live, shown, isJustPaused }: DebugState,
  step: StoryStep | undefined,
  recent: readonly RecordedStep[],
): RecordedStep | null {
  const main = mainOf(recent)
  if (main === undefined || main.event <= (step?.event ?? 0)) return null
  const { record, applied } = main
  if (record.type === 'hash') return null
  // A run may end on any event while time runs, or while the servers of a new branch start.
  const isAtEnd = moment === null || (moment.isEnd && shown !== live)
  // The user has only paused time, or changed its speed.
  if ((isAtEnd && record.type === 'speed') || (isJustPaused && moment === null)) return null
  if (isAtEnd && (applied.world.perMille > 0 || isBookkeeping(record))) return null
  if (isAtEnd && moment !== null && trailsPause(main)) return null
  // Next has made these events happen, on its way to a step.
  if (moment === null && main.event <= (ranOn?.event ?? 0)) return null
  return main
}

/** Whether a record only completes a pause: a step that was reported after it, or the time that has passed until then. */
function trailsPause({ record, applied }: RecordedStep): boolean {
  if (record.type === 'step' || record.type === 'clientStep') return record.at < applied.world.at
  return record.type === 'advance'
}

const settingInputs: ReadonlySet<string> = new Set(['servers', 'links', 'configure'])

/** Whether a server or a client only starts, or takes over a setting. Such events follow an act of the user. */
function isBookkeeping(record: RecordedStep['record']): boolean {
  if (record.type === 'step' || record.type === 'clientStep')
    return record.inputs.every(({ type }) => settingInputs.has(type))
  return record.type === 'boot' || record.type === 'clientBoot'
}
