import type { Cluster } from '../../../runtime/cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import type { Debugger, Point } from '../../../playground/debug/debugger'
import { openRecording } from '../../../playground/debug/open-recording'
import type { ScenarioLine } from '../../../runtime/scenario/language/syntax'
import { linesTo, movesPicture, type Lesson } from '../../../course/lesson/lesson'
import { startScenario, type RunningScenario } from '../../../runtime/scenario/run/run'
import type { Recorded } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'

/** A lesson on a cluster. Steps are counted from 0. */
export interface LessonRun {
  /**
   * Shows the picture of a step and resolves with its sentences. With a pacer, the motion that leads to it can be
   * watched. Rejects if a line can't be carried out, or if an expectation doesn't hold.
   */
  show(step: number, pacer?: Pacer): Promise<string>
  /** Null if the step was not reached yet. */
  picture(step: number): Picture | null
  /** Leaves the cluster as it is. A step that is being played rejects. */
  close(): void
}

/** Slows the motion of a step down. */
export interface Pacer {
  /** Awaited when the cluster shows the state that the motion starts from: after the step's last `fork` or `skip`. */
  begin(): Promise<void>
  before(request: Request): Promise<void>
}

/** A request, and the point at which it was made. */
interface Keyframe extends Point {
  readonly request: Request
  /** In a recording: the world time between this event and the next. */
  readonly at?: number
}

/** A picture that was reached, so that the learner can go back to it. */
export interface Picture extends Point {
  readonly world: World | null
  /** The world of the step before, or after a rewind the one that the motion starts from. Null in the first step. */
  readonly before: World | null
  readonly text: string
  /** The motion that led to it. */
  readonly keyframes: readonly Keyframe[]
}

interface Run {
  readonly lesson: Lesson
  readonly cluster: Debugger
  scenario: RunningScenario | null
  pictures: Picture[]
  /** Where the lesson is in its recording. Null while the servers have its state. */
  recorded: Point | null
  /** The motion that is being played. */
  motion: { readonly keyframes: Keyframe[]; readonly pacer: Pacer | undefined } | null
  isClosed: boolean
}

export function startLessonRun(lesson: Lesson, cluster: Debugger): LessonRun {
  const run: Run = {
    lesson,
    cluster,
    scenario: null,
    pictures: [],
    recorded: null,
    motion: null,
    isClosed: false,
  }
  return {
    show: (step, pacer) =>
      show(run, step, pacer).catch((error: unknown) => {
        reset(run)
        throw error
      }),
    picture: (step) => run.pictures[step] ?? null,
    close() {
      run.isClosed = true
      run.scenario?.end()
    },
  }
}

/** Whether the way to a step goes back in time. */
export function isRewind({ steps }: Lesson, step: number): boolean {
  return steps[step - 1]?.lines.some(isFork) === true
}

function isFork({ statement }: ScenarioLine): boolean {
  return statement?.type === 'fork'
}

async function show(run: Run, step: number, pacer: Pacer | undefined): Promise<string> {
  const { cluster } = run
  if (!areKept(cluster, run.pictures)) reset(run)
  const known = run.pictures[step]
  if (known !== undefined) {
    if (pacer !== undefined) await replay(run, known, pacer)
    if (await isAsLeft(cluster, known)) await showPresent(cluster)
    else await cluster.goTo(known.event, known.branch)
    return known.text
  }
  const last = run.pictures.at(-1)
  // The learner may have changed the cluster since the last picture.
  if (last !== undefined && run.recorded === null && !(await isAsLeft(cluster, last))) reset(run)
  await showLatest(run)
  while (run.pictures.length < step) await playNext(run, undefined)
  const { text } = await playNext(run, pacer)
  await showLatest(run)
  return text
}

async function playNext(run: Run, pacer: Pacer | undefined): Promise<Picture> {
  const { lesson, cluster, pictures } = run
  const next = lesson.steps[pictures.length]
  if (next === undefined) throw new RequestError('The lesson has no such step.')
  const scenario = (run.scenario ??= startScenario(lesson.scenario, pacedCluster(run), (...shown) =>
    showEvent(run, ...shown),
  ))
  const take = async (lines: readonly ScenarioLine[]) => {
    for (const line of lines) {
      throwIfClosed(run)
      const [failure] = (await scenario.take(line)).failures
      if (failure !== undefined)
        throw new RequestError(`Line ${failure.line} of the lesson: ${failure.sentence}`)
    }
  }
  const { unseen, played } = linesTo(lesson, pictures.length)
  const keyframes: Keyframe[] = []
  run.motion = null
  await take(unseen)
  const earlier = pictures.at(-1)?.world ?? null
  const before = isRewind(lesson, pictures.length) ? scenario.world() : earlier
  await pacer?.begin()
  run.motion = { keyframes, pacer }
  await take(played)
  const text = scenario.say(next.say)
  const point = run.recorded ?? present(cluster)
  const world = scenario.world()
  // The first picture of another recording doesn't follow from the one before.
  const isOtherRun = run.recorded !== null && before?.header.run !== world.header.run
  const picture = { ...point, world, before: isOtherRun ? null : before, text, keyframes }
  pictures.push(picture)
  return picture
}

/** Shows the motion of a step again, from its recording. */
async function replay(run: Run, { keyframes }: Picture, pacer: Pacer): Promise<void> {
  if (keyframes.length === 0) await pacer.begin()
  for (const [i, { event, branch, at, request }] of keyframes.entries()) {
    await run.cluster.goTo(event, branch, at)
    if (i === 0) await pacer.begin()
    await pacer.before(request)
    throwIfClosed(run)
  }
}

/** Shows an event of the lesson's recording. The events since an earlier one are its motion. */
async function showEvent(run: Run, recording: Recorded, { count: event }: World): Promise<void> {
  const { cluster, motion, recorded: from } = run
  const { framesBetween } = await import('./recorded-motion')
  throwIfClosed(run)
  const branch = await openRecording(cluster, recording)
  const isPlayed = motion !== null && from?.branch === branch && from.event < event
  for (const frame of isPlayed ? await framesBetween(cluster, branch, from.event, event) : []) {
    const keyframe = { ...frame, branch, request: { type: 'step' } } as const
    motion?.keyframes.push(keyframe)
    if (motion?.pacer === undefined) continue
    await cluster.goTo(frame.event, branch, frame.at)
    await motion.pacer.before(keyframe.request)
    throwIfClosed(run)
  }
  throwIfClosed(run)
  run.recorded = { branch, event }
  await showLatest(run)
}

function pacedCluster(run: Run): Cluster {
  const { cluster } = run
  return {
    ...cluster,
    load(image) {
      run.recorded = null
      return cluster.load(image)
    },
    async request(request) {
      const motion = movesPicture(request) ? run.motion : null
      motion?.keyframes.push({ ...present(cluster), request })
      await motion?.pacer?.before(request)
      throwIfClosed(run)
      await showPresent(cluster)
      return cluster.request(request)
    },
  }
}

function throwIfClosed({ isClosed }: Run): void {
  if (isClosed) throw new RequestError('The lesson was closed.')
}

function reset(run: Run): void {
  run.scenario?.end()
  run.scenario = null
  run.pictures = []
  run.recorded = null
}

/** Shows the state that the lesson's lines have led to. */
function showLatest({ cluster, recorded }: Run): Promise<void> {
  return recorded === null ? showPresent(cluster) : cluster.goTo(recorded.event, recorded.branch)
}

/** The learner may look at the past, and the page stops where a rule is broken. */
async function showPresent(cluster: Debugger): Promise<void> {
  if (cluster.state().moment !== null) await cluster.backToPresent()
}

export function pointShown(cluster: Debugger): Point {
  const { branch, event } = cluster.state().moment ?? present(cluster)
  return { branch, event }
}

function present(cluster: Debugger): Point {
  const { live, branches } = cluster.state()
  return { branch: live, event: branches.find(({ id }) => id === live)?.length ?? 0 }
}

/** A new cluster takes the old branches with it. */
function areKept(cluster: Debugger, pictures: readonly Picture[]): boolean {
  const { branches } = cluster.state()
  return pictures.every(({ branch }) => branches.some(({ id }) => id === branch))
}

/** Whether the servers are still as in a picture. The recorder adds hashes without any change. */
async function isAsLeft(cluster: Debugger, { branch, event }: Picture): Promise<boolean> {
  const now = present(cluster)
  if (now.branch !== branch) return false
  if (now.event === event) return true
  const since = await cluster.events(event + 1, now.event, branch)
  return since.every(({ record }) => record.type === 'hash')
}
