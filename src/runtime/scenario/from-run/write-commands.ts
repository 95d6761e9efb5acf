import type { RecordedStep } from '../../cluster/cluster'
import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { shortened } from '../../../core/explain/words'
import { entries, get } from '../../../core/lib/persistent-map'
import { micros } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import type { Request } from '../../../core/world/request'
import { singleFaultsOf } from '../../../core/world/suffered-fault'
import type { InFlight, World } from '../../../core/world/world'
import { settingsBetween } from '../language/options'
import { lineWith, type Statement } from '../language/syntax'
import { scenarioHeader } from '../run/first-world'
import { startScenario, type RunningScenario } from '../run/start-scenario'
import { counterpartOf } from './counterpart'
import { differences } from './from-run-expect'
import { headOf } from './from-run-head'
import { lineOf } from './from-run-lines'
import { Paper } from './from-run-paper'
import { createRequestWriter, type RequestWriter } from './from-run-requests'
import { createTextWriter } from './from-run-texts'
import { isCommandCutOff, requestReader } from './requests-in'

/**
 * Writes the commands of each step, for as long as they repeat the run. The simulator carries out each line as it is
 * written, so that messages have the ids that they get there, and a line that can't be carried out is noticed.
 */
export async function writeCommands(
  first: World,
  steps: readonly RecordedStep[],
  breathe: (part: number) => Promise<void>,
): Promise<Paper> {
  const paper = new Paper()
  const texts = createTextWriter((note) => paper.notes.add(note))
  const head = headOf(first, steps, texts)
  const cluster = openSimulatedCluster(scenarioHeader)
  const requests = createRequestWriter(texts)
  const declared = [...head.statements, ...requests.standIns(first, steps)]
  const running = startScenario({ lines: declared.map((each) => lineWith(each)) }, cluster)
  const writing: Writing = {
    paper,
    running,
    requests,
    taken: new Set(steps.flatMap(({ applied }) => applied.taken.map(({ id }) => id))),
    before: first,
    passed: 0,
  }
  const read = requestReader()
  try {
    for (const statement of head.statements) await write(writing, statement)
    paper.checkpoint(first.count)
    if (head.whyNot !== null) paper.stop(head.whyNot)
    for (const [i, step] of steps.entries()) {
      if (paper.isStopped) break
      if (i % stepsABreath === 0) await breathe(i / steps.length)
      const length = paper.lines.length
      for (const request of read(step, writing.before)) await writeRequest(writing, request, step)
      if (paper.lines.length > length) paper.comment(paper.lines.length - 1, step)
      await writeFates(writing, step)
      await writeCompaction(writing, step)
      writing.before = step.applied.world
      compare(writing, (word) => isSettled(writing) && !isOfLog(word))
    }
    compare(writing, () => true)
    return paper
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
  /** The recorded world before the step that is written now. */
  before: World
  /** Microseconds that have passed in the recording since the last line. Negative if the scenario is ahead. */
  passed: number
}

/** Notes a checkpoint if the lines lead to the recorded state. They end at a difference that `counts`. */
function compare({ paper, running, before }: Writing, counts: (word: string) => boolean): void {
  if (paper.isStopped) return
  const words = differences(before, running.world())
  const word = words.find(counts)
  if (words.length === 0) paper.checkpoint(before.count)
  if (word !== undefined)
    paper.stop(`After event ${before.count} the run has ${shortened(word)}, and commands don’t.`)
}

/** Logs may be compacted at other moments. Their entries come from messages, which are compared one by one. */
function isOfLog(word: string): boolean {
  return /\.(log|si)=/u.test(word)
}

/** In a scenario, servers start and write at once, and a new one starts when it is added. Until the run has done that too, the two may differ. */
function isSettled({ before, running }: Writing): boolean {
  const { servers } = running.world()
  return Object.values(before.servers).every(
    ({ id, status, server }) => id in servers && status !== 'starting' && server?.writing == null,
  )
}

/** Writes a line if it can be carried out. */
async function write(writing: Writing, statement: Statement, wasRefused = false): Promise<void> {
  const { failures } = await writing.running.take(lineWith(statement))
  const [failure] = failures
  const { paper } = writing
  if (failure === undefined) paper.line(statement)
  else if (!wasRefused) paper.stop(`The next command fails: ${failure.sentence}`)
}

async function writeRequest(writing: Writing, request: Request, step: RecordedStep): Promise<void> {
  if (request.type === 'advance') {
    writing.passed += Math.round(request.ms * 1000)
    return
  }
  if (isCommandCutOff(step)) return
  const statement = statementFor(writing, request, step)
  if (statement === null) return
  await writeWait(writing, step)
  const wasRefused = step.applied.decisions.some(
    (decision) => decision.type === 'asked' && decision.outcome.type === 'refused',
  )
  await write(writing, statement, wasRefused)
}

/**
 * Writes the time that has passed: exactly if the user advanced it, to the millisecond if it ran.
 */
async function writeWait(writing: Writing, { applied }: RecordedStep): Promise<void> {
  const isByHand = applied.world.perMille === 0
  const duration = isByHand ? writing.passed : Math.floor(writing.passed / 1000) * 1000
  if (duration <= 0) return
  writing.passed -= duration
  for (let left = duration; left > 0 && !writing.paper.isStopped; left -= maxAtOnce)
    await write(writing, { type: 'wait', duration: micros(Math.min(left, maxAtOnce)) })
}

function statementFor(writing: Writing, request: Request, step: RecordedStep): Statement | null {
  const world = writing.running.world()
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
        writing.paper.notes.add(
          `The disk of ${server} was slow in the run. The writes of commands take no time.`,
        )
      const wasFull = world.servers[server]?.diskSetting?.isFull === true
      return isFull === wasFull ? null : { type: 'disk', server, isFull }
    }
    case 'crash':
      // The server failed in the recording, and has already failed here too.
      if (isByItself(step) && world.servers[request.server]?.server === null) return null
      if (singleFaultsOf(request.fault).some(({ type }) => type === 'flipBit'))
        writing.paper.stop(
          `The disk of ${request.server} is damaged in a way that a scenario cannot say.`,
        )
      return asStatement(writing, request)
    default:
      return writing.requests.line(request, writing.before) ?? asStatement(writing, request)
  }
}

/** The line for a request of the run. The commands end if it is about a message between servers that they haven't sent. */
function asStatement(writing: Writing, request: Request): Statement | null {
  const world = writing.running.world()
  if (!('message' in request)) return lineOf(request, world)
  const meant = get(writing.before.inFlight, request.message)
  if (meant === undefined || !isBetweenServers(meant)) return null
  const found = counterpartOf(meant, world)
  if (found !== undefined) return lineOf({ ...request, message: found.id }, world)
  writing.paper.stop(
    `Commands can’t make ${meant.from} send the run’s next ${meant.message.type} to ${meant.to}.`,
  )
  return null
}

/** Writes what happened by itself: messages that a link copied or lost, or that were lost with a server. */
async function writeFates(writing: Writing, step: RecordedStep): Promise<void> {
  const { sent, lost } = step.applied
  for (const flying of sent)
    if (flying.id.endsWith('+1')) await writeFate(writing, 'duplicate', flying)
  for (const flying of [...lost, ...straysOf(step, writing.taken)])
    await writeFate(writing, 'drop', flying)
}

/** While time runs, the messages to a server that is down are lost without a record. Returns those that this step dooms. */
function straysOf({ record, applied }: RecordedStep, taken: Writing['taken']): readonly InFlight[] {
  const { perMille, inFlight, servers } = applied.world
  if (perMille === 0) return []
  const candidates =
    record.type === 'crash'
      ? [...entries(inFlight)].flatMap(([, flying]) => (flying.to === record.server ? flying : []))
      : applied.sent
  return candidates.filter(({ id, to }) => isServer(to) && !servers[to]?.server && !taken.has(id))
}

async function writeFate(
  writing: Writing,
  type: 'drop' | 'duplicate',
  flying: InFlight,
): Promise<void> {
  const world = writing.running.world()
  const found = counterpartOf(flying, world)
  const line = found && lineOf({ type, message: found.id }, world)
  if (line) await write(writing, line)
}

/** The threshold counts bytes, and a scenario's commands and sessions have other sizes, so it may compact later. */
async function writeCompaction(writing: Writing, { record, applied }: RecordedStep): Promise<void> {
  if (record.type !== 'step') return
  if (record.inputs.some((input) => input.type === 'ask' && input.ask.type === 'snapshot')) return
  if (!applied.decisions.some(({ type }) => type === 'compacted')) return
  const indexIn = ({ servers }: World) =>
    servers[record.server]?.server?.raft.snapshot?.lastIncludedIndex ?? 0
  if (indexIn(writing.running.world()) < indexIn(applied.world))
    await write(writing, { type: 'snapshot', server: record.server })
}

const stepsABreath = 25

/** The most microseconds in one `wait`. */
const maxAtOnce = 3_600_000_000

function isByItself({ record }: RecordedStep): boolean {
  return record.type === 'crash' && record.failure !== null
}

function isBetweenServers({ from, to }: InFlight): boolean {
  return isServer(from) && isServer(to)
}
