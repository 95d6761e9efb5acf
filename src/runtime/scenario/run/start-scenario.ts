import { changedFields } from '../../../core/lib/changed-fields'
import type { Cluster, ClusterEvent, RecordedStep } from '../../cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { optionsConflict } from '../../cluster/reload/settings'
import { queueOf } from '../../cluster/paused'
import { inSlices } from '../../recording/in-slices'
import { newWorld } from '../../../core/world/new-world'
import type { Recorded } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import {
  defaultScenarioOptions,
  withOptions,
  type OptionSetting,
  type ScenarioOptions,
} from '../language/options'
import type { Expectation } from '../language/expectation'
import { isAction, traitsOf } from '../language/keywords'
import type { ScenarioError } from '../language/reading'
import {
  clientOf,
  expectationColumn,
  type Read,
  type Scenario,
  type ScenarioLine,
  type Statement,
  type Write,
} from '../language/syntax'
import { firstWorld } from './first-world'
import { LineError } from './line-error'
import { Observer, type AnswerKind } from './observer'
import { complaintAbout, seenFor, type Observed } from './observe'
import { act, membersRequest } from './run-action'

/** A line that was carried out, or failed. */
export interface TakenLine {
  readonly steps: readonly RecordedStep[]
  readonly failures: readonly ScenarioError[]
  /** Whether the run ends here. */
  readonly isEnd: boolean
}

/** A scenario that is being run. */
export interface RunningScenario {
  /** Carries out the next line. */
  take(line: ScenarioLine): Promise<TakenLine>
  /** The sentences of a `say` line, with the values of this moment. */
  say(line: Extract<Statement, { readonly type: 'say' }>): string
  /** The latest world that the cluster reported, or that an `event` line went to. */
  world(): World
  /** What the run has recorded besides the world; null before anything has happened. */
  observer(): Observer | null
  /** Unsubscribes from the cluster, which stays as it is. */
  end(): void
}

/** Shows a world of a scenario's recording. */
export type ShowEvent = (recording: Recorded, world: World) => Promise<void>

/**
 * Runs a scenario line by line on any cluster whose time can be paused. Each request is finished
 * before the next one. The initial world is declared by the scenario as a whole.
 */
export function startScenario(
  scenario: Scenario,
  cluster: Cluster,
  showEvent: ShowEvent = (_, world) => cluster.load(world),
): RunningScenario {
  const run: ScenarioProgress = {
    scenario,
    cluster,
    showEvent,
    marks: new Map(),
    options: defaultScenarioOptions,
    world: null,
    observer: null,
    steps: [],
    isInRecording: false,
    isLoading: false,
    isLeaving: false,
    isOver: false,
  }
  return {
    take: (line) => take(run, line),
    say: ({ text, values }) => {
      const seen = values.map((value) => seenFor(value, observedIn(run)))
      return text.replace(/\{[^{}]*\}/g, () => seen.shift() ?? '')
    },
    world: () => now(run),
    observer: () => run.observer,
    end: cluster.subscribe((event) => onClusterEvent(run, event)),
  }
}

/** A scenario, the cluster that it runs on, and how far it has come. */
interface ScenarioProgress {
  readonly scenario: Scenario
  readonly cluster: Cluster
  readonly showEvent: ShowEvent
  readonly marks: Map<string, MarkedRun>
  options: ScenarioOptions
  /** Null until the cluster has reported its first one. */
  world: World | null
  /** Null until the declared world is loaded. */
  observer: Observer | null
  /** The effects of the current line. */
  steps: RecordedStep[]
  /** Whether `world` is one of the scenario's recording, and not the cluster's. */
  isInRecording: boolean
  isLoading: boolean
  /** The old run still reports events until the new one begins. */
  isLeaving: boolean
  /** Another run has begun, so the world of this scenario is gone. */
  isOver: boolean
}

const otherRun = 'Another run has begun meanwhile.'

function onClusterEvent(run: ScenarioProgress, event: ClusterEvent): void {
  if (run.isInRecording) return
  if (event.type === 'world') {
    run.world = event.world
    run.isOver ||= event.isNewRun && run.observer !== null && !run.isLoading
    run.isLeaving &&= !event.isNewRun
  }
  if (event.type !== 'records' || run.isLeaving) return
  run.world = event.world
  for (const step of event.steps) {
    run.observer?.see(step)
    run.steps.push(step)
  }
}

async function take(run: ScenarioProgress, line: ScenarioLine): Promise<TakenLine> {
  run.steps = []
  let failures: readonly ScenarioError[]
  let isEnd = false
  try {
    if (run.isOver) throw new RequestError(otherRun)
    if (line.statement !== null) await carryOut(run, line.statement, line)
    failures = unmetExpectations(run, line)
  } catch (error) {
    if (!(error instanceof RequestError)) throw error
    const number = error instanceof LineError ? error.line : line.number
    failures = [{ line: number, column: 1, sentence: error.message }]
    isEnd = true
  }
  return { steps: run.steps, failures, isEnd }
}

async function carryOut(
  run: ScenarioProgress,
  statement: Statement,
  line: ScenarioLine,
): Promise<void> {
  if (statement.type === 'opt') return setOptions(run, statement.settings)
  if (isDeclaration(statement)) return
  if (statement.type === 'event') return goToEvent(run, line, statement.event)
  await begin(run)
  // `take` checks the expectations.
  if (statement.type === 'expect' || !isAction(statement)) return
  await leaveRecording(run)
  switch (statement.type) {
    case 'ready':
      return
    case 'read':
    case 'write':
      return operate(run, statement)
    case 'conf':
    case 'joint':
    case 'add':
    case 'promote':
    case 'demote':
    case 'remove':
      // A refusal is a result that the scenario can expect, so it does not fail the line.
      await refusalOf(run, 'conf', membersRequest(statement))
      return
    case 'transfer':
      return transfer(run, statement, line)
    case 'mark':
      run.marks.set(statement.name, {
        world: now(run),
        options: run.options,
        observer: observerOf(run).copy(),
      })
      return
    case 'fork':
      return fork(run, statement.name)
    default:
      return act(statement, { ask: (request) => ask(run, request), world: () => now(run) })
  }
}

/** Loads the declared world before the first line that does something. */
async function begin(run: ScenarioProgress): Promise<void> {
  if (run.observer !== null) return
  const misfit = optionsConflict(run.options.options)
  if (misfit !== null) throw new RequestError(misfit)
  const first = firstWorld(run.scenario, run.options)
  run.observer = new Observer(first)
  await load(run, first)
}

/** The recording's events are folded, and no server takes part in them. */
async function goToEvent(run: ScenarioProgress, line: ScenarioLine, event: number): Promise<void> {
  // Most scenarios have no recording, and need no code to read one.
  const { recordingWith, replayTo } = await import('./recording')
  const recording = await recordingWith(run.scenario, line.number, event)
  if (
    !run.isInRecording ||
    now(run).header.run !== recording.header.run ||
    event < now(run).count
  ) {
    run.world = newWorld(recording.header)
    run.observer = new Observer(run.world)
    run.isInRecording = true
  }
  const observer = observerOf(run)
  const world = await inSlices(replayTo(recording, now(run), event, (step) => observer.see(step)))
  run.world = world
  run.options = { options: world.options, rules: world.rules, disk: world.disk }
  await run.showEvent(recording, world)
}

/** Lets the servers continue from the event that the scenario is at. */
async function leaveRecording(run: ScenarioProgress): Promise<void> {
  if (!run.isInRecording) return
  run.isInRecording = false
  await load(run, now(run))
}

async function load(run: ScenarioProgress, image: World): Promise<void> {
  run.isLoading = run.isLeaving = true
  try {
    await run.cluster.load(image)
  } finally {
    run.isLoading = run.isLeaving = false
  }
}

async function setOptions(
  run: ScenarioProgress,
  settings: readonly OptionSetting[],
): Promise<void> {
  await leaveRecording(run)
  const before = run.options
  const after = withOptions(before, settings)
  run.options = after
  if (run.observer === null) return
  const changed = changedFields(before.options, after.options)
  if (Object.keys(changed).length > 0) await ask(run, { type: 'setOptions', options: changed })
  const rules = changedFields(before.rules, after.rules)
  for (const rule of Object.keys(after.rules) as (keyof typeof rules)[]) {
    const isOn = rules[rule]
    if (isOn !== undefined) await ask(run, { type: 'setRule', rule, isOn })
  }
  if (before.disk !== after.disk) await ask(run, { type: 'setDisk', disk: after.disk })
}

async function ask(run: ScenarioProgress, request: Request): Promise<void> {
  // The user may have gone back to their own cluster in the middle of a line.
  if (run.isOver) throw new RequestError(otherRun)
  await run.cluster.request(request)
}

async function operate(run: ScenarioProgress, statement: Read | Write): Promise<void> {
  const { name, server } = statement
  const operation =
    statement.type === 'read' ? ({ type: 'get', key: statement.key } as const) : statement.operation
  const client = clientOf(name)
  const isLost = now(run).servers[server]?.server == null
  const as = observerOf(run).invoke({ name, client, server, isLost }, statement.seq ?? null)
  if (isLost) return
  const { reads } = run.options.options
  const mode =
    statement.type === 'read' ? (statement.mode ? coreModes[statement.mode] : reads) : null
  await ask(run, { ...operation, server, mode, as })
}

/** Makes a request whose answer `expect` can ask for. Returns the server's refusal as a sentence, or null. */
async function refusalOf(
  run: ScenarioProgress,
  kind: AnswerKind,
  request: Request,
): Promise<string | null> {
  observerOf(run).answers[kind] = null
  try {
    await ask(run, request)
    return null
  } catch (error) {
    if (!(error instanceof RequestError) || observerOf(run).answers[kind] === null) throw error
    return error.message
  }
}

/** A refusal fails the line, unless a line before the next transfer asks for the answer. */
async function transfer(
  run: ScenarioProgress,
  { from, to }: Extract<Statement, { readonly type: 'transfer' }>,
  line: ScenarioLine,
): Promise<void> {
  const refusal = await refusalOf(run, 'transfer', { type: 'transfer', server: from, to })
  if (refusal === null) return
  for (const { number, statement } of run.scenario.lines) {
    if (number <= line.number) continue
    if (statement?.type === 'transfer') break
    if (statement?.type === 'expect' && statement.expectations.some(asksForTransfer)) return
  }
  const answer = observerOf(run).answers.transfer
  throw new RequestError(`${refusal} If that is meant, add: expect transfer=${answer}`)
}

const asksForTransfer = ({ key }: Expectation): boolean => key.type === 'transfer'

async function fork(run: ScenarioProgress, name: string): Promise<void> {
  const mark = run.marks.get(name)
  if (mark === undefined) throw new RequestError(`There is no mark ${name}.`)
  run.observer = null
  await load(run, mark.world)
  run.observer = mark.observer.copy()
  run.options = mark.options
}

function unmetExpectations(run: ScenarioProgress, line: ScenarioLine): readonly ScenarioError[] {
  if (line.statement?.type !== 'expect') return []
  return line.statement.expectations.flatMap((expected, i) => {
    const sentence = complaintAbout(expected, observedIn(run))
    const column = expectationColumn(line, i)
    return sentence === null ? [] : [{ line: line.number, column, sentence }]
  })
}

function observedIn(run: ScenarioProgress): Observed {
  return { world: now(run), queue: queueOf(now(run)), ...observerOf(run).observed() }
}

function now(run: ScenarioProgress): World {
  if (run.world === null) throw new Error('the cluster sent no world to its subscriber')
  return run.world
}

function observerOf(run: ScenarioProgress): Observer {
  if (run.observer === null) throw new Error('the run has begun')
  return run.observer
}

interface MarkedRun {
  readonly world: World
  readonly options: ScenarioOptions
  readonly observer: Observer
}

/** The language's names of the read modes, and the core's. */
const coreModes = { log: 'log', readindex: 'readIndex', lease: 'lease', local: 'local' } as const

export function isDeclaration({ type }: Statement): boolean {
  return traitsOf(type).role === 'declaration'
}
