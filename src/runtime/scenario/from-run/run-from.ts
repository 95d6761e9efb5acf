import type { RecordedStep } from '../../cluster/cluster'
import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { queueOf } from '../../cluster/paused'
import { shortened } from '../../../core/explain/words'
import { emptyMap, entries, get, set } from '../../../core/lib/persistent-map'
import { micros, serverId, type ServerId } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import { newWorld } from '../../../core/world/new-world'
import type { Recorded } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'
import { inSlices } from '../../recording/in-slices'
import { lastEventOf } from '../../recording/run-codec'
import { settingsBetween } from '../language/options'
import type { ScenarioLine, Statement } from '../language/syntax'
import { scenarioHeader } from '../run/first-world'
import { recordingLines, replayTo } from '../run/recording'
import { startScenario, type RunningScenario } from '../run/run'
import { looksAlike, looksOf } from './from-run-expect'
import { headOf } from './from-run-head'
import { isUnsaidFault, lineOf } from './from-run-lines'
import { createPaper, type Paper, type WrittenScenario } from './from-run-paper'
import { createRequestWriter, type RequestWriter } from './from-run-requests'
import { createTextWriter } from './from-run-texts'
import { piecesOf, rename } from './rename'
import { isCommandCutOff, requestReader } from './requests-in'
import { asksForSnapshot, isStandIn } from './stand-in'

/** A scenario has at most five thousand lines, and few events become less than one. */
const maxEvents = 40_000

/**
 * Writes a run as a scenario. The simulator carries out each line as it is written, so that
 * messages have the ids that they get there, and the file ends with `expect` lines that hold when
 * it is run. Where commands can't repeat the run, they end, and the scenario goes on with the run's
 * recording. If that is too long too, notes say how the commands differ. A long run takes a while,
 * so `breathe` is awaited every few steps, with the progress from 0 to 1.
 */
export async function scenarioOf(
  run: Recorded,
  breathe: (part: number) => Promise<void> = async () => {},
): Promise<WrittenScenario> {
  const [first, last] = [newWorld(run.header), lastEventOf(run)]
  const steps: RecordedStep[] = []
  await inSlices(replayTo(run, first, first.count + maxEvents, (step) => steps.push(step)))
  const { paper, world, recorded } = await repeatRun(first, steps, breathe)
  const isRepeated = recorded.count === last && paper.isExact() && looksAlike(world, recorded)
  const recording = isRepeated ? null : await recordingLines(run)
  const carried = recording && paper.withRecording(recording, last)
  if (carried !== null) return carried
  expectAll(paper, world, recorded)
  return paper.written()
}

/** The lines of a run, the world that they lead to, and the recorded world at that step. */
interface Repeated {
  readonly paper: Paper
  readonly world: World
  readonly recorded: World
}

/** Writes and carries out the lines of each step, for as long as they fit. */
async function repeatRun(
  first: World,
  steps: readonly RecordedStep[],
  breathe: (part: number) => Promise<void>,
): Promise<Repeated> {
  const paper = createPaper()
  const texts = createTextWriter(paper.remark)
  const head = headOf(first, steps, texts)
  for (const note of head.notes) paper.note(note)
  const cluster = openSimulatedCluster(scenarioHeader)
  const requests = createRequestWriter(texts)
  const declared = declaredLines(head.statements, requests.clientsOf(first, steps))
  const running = startScenario({ lines: declared }, cluster)
  const writing: Writing = {
    paper,
    running,
    requests,
    taken: new Set(steps.flatMap(({ applied }) => applied.taken.map(({ id }) => id))),
    record: null,
    before: first,
    passed: 0,
  }
  const read = requestReader()
  try {
    for (const statement of head.statements) await write(writing, statement)
    paper.repeatsUpTo(first.count)
    for (const [i, step] of steps.entries()) {
      if (paper.isFull()) break
      if (i % stepsABreath === 0) await breathe(i / steps.length)
      writing.record = step.record
      const length = paper.length()
      for (const request of read(step, writing.before)) await writeRequest(writing, request, step)
      await writeFates(writing, step)
      writing.before = step.applied.world
      if (paper.length() > length) paper.comment(step)
      // A recorded server's state may be ahead of its disk, so the two may agree again a few events later.
      if (paper.isExact() && looksAlike(stageWorld(running), writing.before))
        paper.repeatsUpTo(step.event)
    }
    return { paper, world: stageWorld(running), recorded: writing.before }
  } finally {
    running.end()
    await cluster.close()
  }
}

/** A scenario that is being written. Each line on the paper has been carried out. */
interface Writing {
  readonly paper: Paper
  readonly running: RunningScenario
  readonly requests: RequestWriter
  /** The messages that arrive or are discarded at some step of the run. */
  readonly taken: ReadonlySet<MessageId>
  /** The record of the step that is written now; null during the declarations. */
  record: RecordedStep['record'] | null
  /** The recorded world before the step that is written now. */
  before: World
  /** Microseconds that have passed in the recording since the last line. Negative if the scenario is ahead. */
  passed: number
}

/** Writes a line if it can be carried out. */
async function write(writing: Writing, statement: Statement, wasRefused = false): Promise<void> {
  const { failures } = await writing.running.take(lineWith(statement))
  const [failure] = failures
  const { paper, record } = writing
  if (failure === undefined) paper.line(statement, record !== null && isStandIn(statement, record))
  else if (!wasRefused) paper.pass(failure.sentence)
}

async function writeRequest(writing: Writing, request: Request, step: RecordedStep): Promise<void> {
  if (request.type === 'advance') {
    writing.passed += Math.round(request.ms * 1000)
    return
  }
  if (request.type === 'deliver' || request.type === 'drop') {
    const meant = get(writing.before.inFlight, request.message)
    const pieces =
      meant === undefined || meant.isHeld ? [] : piecesOf(meant, stageWorld(writing.running))
    if (pieces.length > 0) {
      await writeWait(writing, step)
      return writeEach(writing, request.type, pieces)
    }
  }
  if (isCommandCutOff(step)) return
  const isHeld = await letGo(writing, request)
  const statement = statementFor(writing, request, step)
  if (statement === null) return
  await writeWait(writing, step)
  const wasRefused = step.applied.decisions.some(
    (decision) => decision.type === 'asked' && decision.outcome.type === 'refused',
  )
  await write(writing, statement, wasRefused)
  if (isHeld && request.type === 'duplicate') await writeFor(writing, { ...request, type: 'hold' })
}

/**
 * The language can only release a message that is held. So it is released first, and then dropped
 * or copied.
 */
async function letGo(writing: Writing, request: Request): Promise<boolean> {
  if (request.type !== 'drop' && request.type !== 'duplicate') return false
  const flying = get(writing.before.inFlight, request.message)
  if (flying?.isHeld !== true) return false
  await writeFor(writing, { ...request, type: 'release' })
  writing.before = {
    ...writing.before,
    inFlight: set(writing.before.inFlight, flying.id, { ...flying, isHeld: false }),
  }
  return true
}

async function writeFor(writing: Writing, request: Request): Promise<void> {
  const statement = asStatement(writing, request, stageWorld(writing.running))
  if (statement !== null) await write(writing, statement)
}

/**
 * Writes the time that has passed: exactly if the user advanced it, to the millisecond if it ran.
 */
async function writeWait(writing: Writing, { applied }: RecordedStep): Promise<void> {
  const isByHand = applied.world.perMille === 0
  const duration = isByHand ? writing.passed : Math.floor(writing.passed / 1000) * 1000
  if (duration <= 0) return
  writing.passed -= duration
  for (let left = duration; left > 0 && !writing.paper.isFull(); left -= maxAtOnce)
    await write(writing, { type: 'wait', duration: micros(Math.min(left, maxAtOnce)) })
}

function statementFor(writing: Writing, request: Request, step: RecordedStep): Statement | null {
  const world = stageWorld(writing.running)
  switch (request.type) {
    case 'setOptions':
    case 'setRule':
    case 'setDisk': {
      const settings = settingsBetween(world, step.applied.world)
      return settings.length === 0 ? null : { type: 'opt', settings }
    }
    case 'disk': {
      const { server, isFull, delayMs } = request
      if (delayMs > 0)
        writing.paper.remark(
          `The disk of ${server} was slow in the run. The writes of commands take no time.`,
        )
      const wasFull = world.servers[server]?.diskSetting?.isFull === true
      return isFull === wasFull ? null : { type: 'disk', server, isFull }
    }
    case 'crash':
      // The server failed in the recording, and has already failed here too.
      if (isByItself(step) && world.servers[request.server]?.server === null) return null
      if (isUnsaidFault(request.fault))
        writing.paper.note(
          `The disk of ${request.server} is damaged in a way that a scenario cannot say.`,
        )
      return asStatement(writing, request, world)
    default:
      return writing.requests.line(request, writing.before) ?? asStatement(writing, request, world)
  }
}

function asStatement(writing: Writing, request: Request, world: World): Statement | null {
  const renamed = rename(request, writing.before, world)
  if (renamed === null) {
    const meant = 'message' in request ? get(writing.before.inFlight, request.message) : undefined
    if (meant !== undefined && isServer(meant.to))
      writing.paper.pass('No message in flight matches.')
    return null
  }
  const written = lineOf(renamed, world)
  if (written?.type !== 'unsaid') return written
  writing.paper.note(`Left out: ${written.why}.`)
  return null
}

/**
 * Writes what happened by itself: messages that a link copied or lost, a log compaction, and in a
 * running cluster the messages that were lost with a crashed server.
 */
async function writeFates(writing: Writing, step: RecordedStep): Promise<void> {
  const { record, applied } = step
  for (const flying of applied.sent) {
    if (!isBetweenServers(flying) || !flying.id.endsWith('+1')) continue
    await writeFate(writing, { type: 'duplicate', message: flying.id }, flying)
  }
  for (const flying of applied.lost)
    if (isBetweenServers(flying))
      await writeFate(writing, { type: 'drop', message: flying.id }, flying)
  // The scenario has the same threshold, but takes a batch one by one, so it may not have reached it.
  if (
    record.type === 'step' &&
    isCompactedByItself(step) &&
    snapshotIndex(stageWorld(writing.running), record.server) <
      snapshotIndex(applied.world, record.server)
  )
    await write(writing, { type: 'snapshot', server: record.server })
  const isBirthOrDeath = record.type === 'crash' || record.type === 'boot'
  if (isBirthOrDeath && applied.world.perMille !== 0)
    await dropStrays(writing, record.server, applied.world)
}

/**
 * Drops the messages to a server that has crashed or started. One that was sent just before the start may still
 * arrive in the run, and the leader's next messages depend on its answer, so that one stays.
 */
async function dropStrays(writing: Writing, to: ServerId, recorded: World): Promise<void> {
  const world = stageWorld(writing.running)
  const kept = [...entries(recorded.inFlight)].flatMap(([, flying]) => {
    if (flying.to !== to || !writing.taken.has(flying.id)) return []
    const renamed = rename({ type: 'deliver', message: flying.id }, recorded, world)
    return renamed !== null && 'message' in renamed ? [renamed.message] : []
  })
  const waiting = queueOf(world).filter((flying) => flying.to === to)
  // A recorded server sends after its write, when the receiver is up. Here it has sent already.
  const isEarly = ({ from }: InFlight) =>
    recorded.servers[to]?.server != null &&
    recorded.servers[serverId(from)]?.server?.writing != null
  const strays = waiting.filter((flying) => !kept.includes(flying.id) && !isEarly(flying))
  if (strays.length > 0 && strays.length === waiting.length) {
    const link = { from: '*', to: [to] } as const
    return write(writing, { type: 'drop', pattern: { types: '*', link, nth: null } })
  }
  await writeEach(writing, 'drop', strays)
}

/** These messages are those of the scenario, not of the recording. */
async function writeEach(
  writing: Writing,
  type: 'deliver' | 'drop',
  messages: readonly InFlight[],
): Promise<void> {
  for (const { id: message } of messages) {
    const line = lineOf({ type, message }, stageWorld(writing.running))
    if (line !== null && line.type !== 'unsaid') await write(writing, line)
  }
}

async function writeFate(writing: Writing, request: Request, flying: InFlight): Promise<void> {
  const sent = { ...writing.before, inFlight: only(flying) }
  const world = stageWorld(writing.running)
  const pieces = request.type === 'drop' ? piecesOf(flying, world) : []
  if (pieces.length > 0) return writeEach(writing, 'drop', pieces)
  const renamed = rename(request, sent, world)
  const written = renamed === null ? null : lineOf(renamed, world)
  if (written !== null && written.type !== 'unsaid') await write(writing, written)
}

function expectAll(paper: Paper, world: World, recorded: World): void {
  const wanted = looksOf(recorded)
  const seen = looksOf(world)
  paper.blank()
  for (const [i, look] of wanted.entries()) {
    const here = seen[i] ?? new Map<string, string>()
    const differing = [...look].filter(([key, value]) => here.get(key) !== value)
    paper.expect([...here].map(([key, value]) => `${key}=${value}`))
    for (const [key, value] of differing)
      paper.differ(
        `${key} is ${shortened(value || 'empty')}, here ${shortened(here.get(key) || 'empty')}`,
      )
  }
}

const stepsABreath = 25

/** The most microseconds in one `wait`. */
const maxAtOnce = 3_600_000_000

/**
 * The lines that declare the initial world: the declarations, and one read for each client that has
 * a session.
 */
function declaredLines(
  statements: readonly Statement[],
  clients: readonly string[],
): readonly ScenarioLine[] {
  const asking = clients.map((name): Statement => {
    return { type: 'read', name, key: 'x', server: serverId('S1'), mode: null }
  })
  return [...statements, ...asking].map(lineWith)
}

function lineWith(statement: Statement): ScenarioLine {
  return { number: 1, statement, columns: [], comment: null }
}

function stageWorld(running: RunningScenario): World {
  const world = running.world()
  if (world === null) throw new Error('the cluster sent no world to its subscriber')
  return world
}

function isCompactedByItself({ record, applied }: RecordedStep): boolean {
  return !asksForSnapshot(record) && applied.decisions.some(({ type }) => type === 'compacted')
}

function snapshotIndex({ servers }: World, server: ServerId): number {
  return servers[server]?.server?.raft.snapshot?.lastIncludedIndex ?? 0
}

function isByItself({ record }: RecordedStep): boolean {
  return record.type === 'crash' && record.failure !== null
}

function isBetweenServers({ from, to }: InFlight): boolean {
  return isServer(from) && isServer(to)
}

function only(flying: InFlight): World['inFlight'] {
  return set(emptyMap<InFlight>(), flying.id, flying)
}
