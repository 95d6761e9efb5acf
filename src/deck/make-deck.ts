import type { WorldRecord } from '../core/world/record'
import type { RecordedStep } from '../core/world/recorded-step'
import type { Recorded } from '../core/world/replay'
import type { Request } from '../core/world/request'
import type { World } from '../core/world/world'
import type { Cluster } from '../runtime/cluster/cluster'
import { openSimulatedCluster } from '../runtime/cluster/simulated/simulated-cluster'
import type { Statement } from '../runtime/scenario/language/syntax'
import { scenarioHeader } from '../runtime/scenario/run/first-world'
import { startScenario, type RunningScenario } from '../runtime/scenario/run/start-scenario'
import type { Cue, Deck, DeckPoint, DeckRecording, Slide } from './deck'
import { isRewind, movesPicture, type Lesson } from './lesson'

/** A deck that is being made. */
interface Draft {
  readonly recordings: DeckRecording[]
  readonly slides: Slide[]
  /** The place of each recording, by the name of its run. */
  readonly runs: Map<string, number>
  /** The records of the run that the simulator is in. */
  records: WorldRecord[]
  /** Null before the first world. */
  point: DeckPoint | null
  /** Where the motion to the next slide begins: at the last `say`, `fork` or `skip`. */
  start: DeckPoint | null
  cues: Cue[]
}

interface Options {
  /** How many slides are wanted. */
  readonly count?: number
  /** Sees each step in the simulator, while the scenario is still at that step. */
  readonly onStep?: (step: RecordedStep, running: RunningScenario) => void
}

/** Plays a file in the simulator. A line that fails ends the deck's pictures, and is its `problem`. */
export async function makeDeck(
  lesson: Lesson,
  { count = Infinity, onStep }: Options = {},
): Promise<Deck> {
  const { scenario, steps, goal, pace } = lesson
  const draft: Draft = {
    recordings: [],
    slides: [],
    runs: new Map(),
    records: [],
    point: null,
    start: null,
    cues: [],
  }
  const cluster = openSimulatedCluster(scenarioHeader)
  const running = startScenario(scenario, withCues(cluster, draft), async (recording, world) =>
    goToRecorded(draft, recording, world),
  )
  cluster.subscribe((event) => {
    // The simulator's own first run is no part of the deck.
    if (event.type === 'world' && event.world.header.run !== scenarioHeader.run)
      beginRun(draft, event.world)
    if (event.type !== 'records' || draft.point === null) return
    for (const step of event.steps) {
      draft.records.push(step.record)
      onStep?.(step, running)
    }
    draft.point = { ...draft.point, event: event.world.count }
  })

  let problem: string | null = null
  for (const line of scenario.lines) {
    const [failure] = (await running.take(line)).failures
    if (failure !== undefined) {
      problem = `Line ${failure.line} of the lesson: ${failure.sentence}`
      break
    }
    if (line.statement !== null) afterLine(draft, line.statement, lesson, running)
    if (draft.slides.length === count) break
  }
  const unreached = steps.slice(draft.slides.length, count).map(() => unreachedSlide)
  return {
    recordings: draft.recordings,
    slides: [...draft.slides, ...unreached],
    goal,
    pace,
    problem,
  }
}

const unreachedSlide: Slide = {
  point: null,
  sentence: '',
  question: null,
  before: null,
  banner: null,
  cues: [],
}

function afterLine(
  draft: Draft,
  statement: Statement,
  lesson: Lesson,
  running: RunningScenario,
): void {
  if (statement.type === 'say') {
    draft.slides.push(slideOf(draft, lesson, running.say(statement)))
    // The solution has a recording of its own, so that a page can show the puzzle without it.
    if (lesson.goal !== null && draft.slides.length === 1) splitRun(draft, running.world())
  }
  if (statement.type === 'say' || statement.type === 'fork' || statement.type === 'skip') {
    draft.start = draft.point
    draft.cues = []
  }
}

function slideOf(
  { slides, recordings, point, start, cues }: Draft,
  lesson: Lesson,
  sentence: string,
): Slide {
  const index = slides.length
  const { question = null, skip = null } = lesson.steps[index] ?? {}
  if (index === 0) return { ...unreachedSlide, point, sentence, question }
  const goesBack = isRewind(lesson, index)
  const rewind = skip === null ? '↺ Back in time' : `↺ Back in time. ${skip}`
  const before = goesBack ? start : (slides.at(-1)?.point ?? null)
  // The first picture of another pasted recording doesn't follow from the one before.
  const isUnrelated =
    point !== null && before?.run !== point.run && recordings[point.run]?.parent === null
  return {
    point,
    sentence,
    question,
    before: isUnrelated ? null : before,
    banner: goesBack ? rewind : skip && `Skipped: ${skip}`,
    cues,
  }
}

/** Notes a cue before each request that the reader sees. */
function withCues(cluster: Cluster, draft: Draft): Cluster {
  return {
    ...cluster,
    request(request) {
      if (draft.point !== null && movesPicture(request))
        draft.cues.push(cueOf(request, draft.point))
      return cluster.request(request)
    },
  }
}

function cueOf(request: Request, point: DeckPoint): Cue {
  if (request.type === 'timeout' && request.timer === 'election')
    return { ...point, type: 'timeout', server: request.server }
  return { ...point, type: request.type === 'step' ? 'step' : 'request' }
}

/** A load has begun a run. Its parent is the run of the world that was loaded. */
function beginRun(draft: Draft, world: World): void {
  const run = draft.runs.get(world.header.parent?.run ?? '')
  addRun(draft, world, run === undefined ? null : { run, event: world.count })
}

/** The simulator goes on in the same run, so a later mark is in the new recording. */
function splitRun(draft: Draft, world: World): void {
  addRun(draft, world, draft.point)
}

function addRun(draft: Draft, world: World, parent: DeckPoint | null): void {
  const run = draft.recordings.length
  draft.records = []
  draft.recordings.push({
    header: { ...world.header, image: world },
    records: draft.records,
    stood: [],
    parent,
  })
  draft.runs.set(world.header.run, run)
  draft.point = { run, event: world.count }
}

/** An `event` line goes to a world of a recording that the file contains. No server takes part. */
function goToRecorded(draft: Draft, recording: Recorded, { count: event }: World): void {
  const { recordings, runs, point: from } = draft
  const { header, records, stood } = recording
  const run = runs.get(header.run) ?? recordings.push({ header, records, stood, parent: null }) - 1
  runs.set(header.run, run)
  if (from?.run === run && from.event < event)
    draft.cues.push({ ...from, type: 'recorded', until: event })
  draft.point = { run, event }
}
