import { count } from '../../../core/explain/words'
import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { RequestError } from '../../../core/lib/request-error'
import { newWorld } from '../../../core/world/new-world'
import { logOf, serversOf } from '../../../core/world/queries'
import { replayFrom, type Recorded } from '../../../core/world/replay'
import { recordedFrom } from '../../../runtime/recording/cut-run'
import type { World } from '../../../core/world/world'
import { inSlices } from '../../../runtime/recording/in-slices'
import { withoutQuiet } from '../../../runtime/recording/quiet-stretches'
import { firstEventOf, type Progress } from '../../../runtime/recording/shared-run'
import { isTooLong } from '../../../runtime/scenario/language/words'
import { recordingLines, replayTo } from '../../../runtime/scenario/run/recording'
import { inDetail, storyOf } from '../../story/story'
import type { StoryStep } from '../../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../../story/timeline/timeline'
import type { Timeline } from '../../story/timeline/timeline-data'
import { headLines, openingLine, sayLine, stepLines } from './lesson-lines'

/** The text of a lesson that was made from a run. */
interface RunLesson {
  readonly text: string
  /** The number of the story's first steps for which the lesson has no room. */
  readonly leftOut: number
}

const limits = {
  /** A page replays all events of a lesson before it shows the first picture. */
  events: 40_000,
  /** A longer run loses its quiet stretches, and its events get new numbers. */
  withHeartbeats: 5000,
  /** The events after the last step, which its author may want to show. */
  laterEvents: 200,
}

/**
 * Makes a lesson that carries a run, and has an `event` and a `say` line for each step or substep of its story. Of a run that is
 * too long for a lesson, it keeps the end. `onProgress` gets a number from 0 to 1.
 */
export async function lessonOf(
  whole: Recorded,
  onProgress: (part: Progress) => void = () => {},
  isDetailed = false,
): Promise<RunLesson> {
  const isLong = whole.records.length > limits.withHeartbeats
  const run = isLong ? await inSlices(withoutQuiet(whole)) : whole
  const { story: told, last } = await inSlices(storyOfRun(run), (part) => onProgress(part / 2))
  const story = isDetailed ? inDetail(told) : told
  const first = firstEventOf(run.header)
  // Logs that were set up are worth a slide before anything happens.
  const hasLogs = Object.values(last.servers).some((slot) => logOf(slot).entries.size > 0)
  const lastStep = story.at(-1)?.event ?? (hasLogs ? first : undefined)
  if (lastStep === undefined)
    throw new RequestError('Nothing has happened in this run yet, so there is no lesson to make.')
  const end = Math.min(last.count, lastStep + limits.laterEvents)
  for (const start of startsBetween(Math.max(first, end - limits.events), lastStep)) {
    const part = await inSlices(partOf(run, start, end))
    const recording = await recordingLines(part, (done) => onProgress((1 + done) / 2))
    if (recording === null) continue
    const steps = story.filter(({ event }) => event > start)
    const leftOut = story.length - steps.length
    const text = [
      ...Object.values(headLines),
      ...openingLines(part, steps, last, leftOut),
      ...steps.flatMap(stepLines),
      '',
      ...recording,
      '',
    ].join('\n')
    if (!isTooLong(text)) return { text, leftOut }
  }
  throw new RequestError('The servers of this run hold too much data for a lesson.')
}

/** The events at which a lesson may begin: the earliest, and then each time half of the way to the last step. */
function startsBetween(earliest: number, lastStep: number): readonly number[] {
  const next = Math.ceil((earliest + lastStep) / 2)
  return next < lastStep ? [earliest, ...startsBetween(next, lastStep)] : [earliest]
}

/** Folds a run in slices. Returns its story, with the invariants that it breaks, and its last world. */
export function* storyOfRun(
  run: Recorded,
): Generator<
  Progress,
  { readonly timeline: Timeline; readonly story: readonly StoryStep[]; readonly last: World }
> {
  const fold = createCheckedFold(newWorld(run.header), { stood: run.stood })
  let timeline = newTimeline(fold.world())
  for (const [i, record] of run.records.entries()) {
    timeline = extendTimeline(timeline, fold.add(record))
    yield i / run.records.length
  }
  for (const violation of fold.violations())
    timeline = withViolation(timeline, violation.event, violation.invariant, violation)
  return { timeline, story: storyOf(timeline), last: fold.world() }
}

/** The events of a run after `start`, up to `end`. */
function* partOf(run: Recorded, start: number, end: number): Generator<Progress, Recorded> {
  const first = firstEventOf(run.header)
  const records = run.records.slice(start - first, end - first)
  const stood = run.stood.filter((event) => event >= start && event < end)
  if (start === first) return { header: run.header, records, stood }
  const image = yield* replayTo(run, newWorld(run.header), start, () => {})
  return recordedFrom(run.header, image, { records, stood })
}

/** The servers that other lines may name, and the first picture. It shows them once they have started. */
function openingLines(
  run: Recorded,
  steps: readonly StoryStep[],
  last: World,
  leftOut: number,
): readonly string[] {
  let world = newWorld(run.header)
  for (const { event, applied } of replayFrom(world, run)) {
    const isStarting = Object.values(world.servers).some(({ status }) => status === 'starting')
    if (!isStarting || event >= (steps[0]?.from ?? 0)) break
    world = applied.world
  }
  const servers = serversOf(world)
  const added = serversOf(last).filter((id) => !servers.includes(id))
  return [
    `cluster ${servers.join(' ')}`,
    ...(added.length === 0 ? [] : [`spare ${added.join(' ')}`]),
    '',
    `event ${world.count}`,
    leftOut === 0
      ? openingLine(servers.length)
      : sayLine(`This is the run after its first ${count(leftOut, 'step')}.`),
  ]
}
