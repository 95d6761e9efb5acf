import type { ClientResult } from '../../../core/client/client'
import type { ClientStepReport } from '../../../core/client/report'
import { definitionOf, type Operation, type Reply } from '../../../core/kv/operation'
import { get } from '../../../core/lib/persistent-map'
import { commitRules, readRules, type ReadMode } from '../../../core/raft/index'
import type {
  ClientOutcome,
  ClientRead,
  ClientRequest,
  ClientResponse,
  Message,
} from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import { commandId, operationOf } from '../../../core/server/sent-command'
import type { Applied } from '../../../core/world/applied'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { appendOf, hasEntry, isRead, isWrite } from './command-kinds'
import { findCommand, isInFlight, isOver, newWrite, noteCommand, rememberCommand } from './commands'
import { recounted } from './copies'
import { noteDetail } from './details'
import type { Command, Counts, Obstacle, Read, Write } from './fact'
import { joinsLoad } from './load'
import { note, noteCounts, remember, type Observer, type StepObserver } from './observer'
import { reachOf } from './reach'
import { newRead } from './reads'

/** The most commands that are followed at a time. Older ones are only counted when they end. */
const maxOpenCommands = 16
/** A copy of a command may be committed after its client has got the reply. */
const maxEndedCommands = 4

interface Sent extends Pick<Command, 'id' | 'operation' | 'server' | 'asked'> {
  /** How a get is to be answered; null for other commands. */
  readonly mode: ReadMode | null
}

/** The commands that a client sends in a step, sends again, and ends. */
export function afterClientStep(
  observer: Observer,
  { client, inputs }: ClientStepReport,
  applied: Applied,
): void {
  const { world, settled } = applied
  const pending = world.clients[client]?.pending ?? []
  const given = inputs.flatMap((input) => (input.type === 'submit' ? [input.operation] : []))
  const latest = given.length === 0 ? [] : pending.slice(-given.length)
  for (const { serial, operation, pinned: server, lastAsked, request } of latest) {
    const mode = request.type === 'read' ? (request.mode ?? world.options.reads) : null
    const asked = request.type === 'queued' ? null : (server ?? lastAsked)
    const sent = { id: commandId(client, serial), operation, mode, server, asked }
    if (given.includes(operation)) send(observer, sent)
  }
  if (observer.known.commands.length > 0)
    for (const { message } of [...applied.sent, ...applied.lost]) afterAttempt(observer, message)
  for (const { serial, operation, result, answer = null } of settled) {
    const command = findCommand(observer, client, serial)
    if (command === undefined) noteCounts(observer, countOf(operation, result))
    else end(observer, { ...command, answer, result })
  }
}

/** How an operation that has ended is counted. A write is counted when it is committed, not when it is answered. */
export function countOf(operation: Operation, { type }: ClientResult): Counts {
  if (type !== 'done') return { failed: 1 }
  return definitionOf(operation).isRead ? { reads: 1 } : {}
}

/** Follows a client from server to server, until one of them takes its command. */
function afterAttempt(observer: Observer, message: Message): void {
  if (message.type !== 'ClientRequest' && message.type !== 'ClientRead') return
  const { from, to: asked, serial } = message
  const command = findCommand(observer, from, serial)
  const { count: event, clients } = observer.world
  if (command === undefined || command.from === event) return
  const pending = clients[from]?.pending.find((each) => each.serial === serial)
  const isResent = (pending?.attempts ?? 0) > 1
  const since = Math.max(appendOf(command) ?? 0, command.lostAt ?? 0)
  const isTimeout = pending?.isInDoubt === true && (command.timeout?.event ?? 0) <= since
  const timeout = isTimeout ? { event, server: command.asked } : command.timeout
  const isNews = isTimeout || !command.isResent
  const retriedAt = { ...command.retriedAt, [asked]: event }
  const tried = isResent ? { ...command, isResent, timeout, retriedAt } : command
  if (isResent) noteDetail(observer, command.id, asked, { type: isNews ? 'resent' : 'askedNext' })
  const isFirst = command.asked === null && !hasEntry(command)
  if ((command.server === null || isFirst) && asked !== command.asked) {
    const next = { ...tried, asked }
    const obstacle = obstacleFor(observer.world, { ...next, mode: isRead(next) ? next.mode : null })
    // Without a leader, it is no news which server the client tries.
    if (obstacle !== 'noLeader') return noteCommand(observer, 'asked', { ...next, obstacle })
  }
  if (isResent) rememberCommand(observer, tried)
}

/** A command that the user hands to a server, without a client. It may be a retry of an earlier one. */
export function afterRequest(observer: Observer, request: ClientRequest | ClientRead): void {
  const { from, to: server, serial } = request
  const operation = operationOf(request)
  if (operation === null) return
  const mode = request.type === 'ClientRead' ? (request.mode ?? observer.world.options.reads) : null
  send(observer, { id: commandId(from, serial), operation, mode, server, asked: server })
}

/** A command without a client ends when the server replies. */
export function afterReplies(observer: StepObserver): void {
  const { world, sent, decisions } = observer
  for (const { message } of sent) {
    if (message.type !== 'ClientResponse' || message.to in world.clients) continue
    const { from, to, serial, outcome } = message
    const command = findCommand(observer, to, serial)
    const result = resultOf(outcome)
    if (command?.result === null)
      end(observer, { ...command, result, answer: { server: from, result } })
    else if (command === undefined && serial > 0)
      noteCounts(observer, countOfReply(message, decisions))
  }
}

/** Remembers a lost reply, or a lost request that has no duplicate in flight. */
export function afterClientLoss(observer: Observer, message: Message): void {
  if (!('serial' in message)) return
  const outcome = message.type === 'ClientResponse' ? message.outcome.type : null
  const client = outcome === null ? message.from : message.to
  const command = findCommand(observer, client, message.serial)
  if (command?.result !== null || (outcome === null && isInFlight(observer, command))) return
  // If the client already retries a command that has an entry, a lost request or redirect only delays that.
  if (outcome !== 'done' && (command.timeout?.event ?? 0) > (appendOf(command) ?? Infinity)) return
  const isRefusal = outcome === 'failed' && command.refusedBy === message.from
  rememberCommand(observer, {
    ...command,
    lostAt: observer.world.count,
    isReplyLost: command.isReplyLost || (outcome === 'done' && !command.isResent),
    refusedBy: isRefusal ? null : command.refusedBy,
  })
}

function send(observer: Observer, sent: Sent): void {
  const first = observer.known.commands.find(({ id }) => id === sent.id)
  // Only the first retry at a server is news, while the command waits there.
  if (first?.result === null && first.isResent && first.asked === sent.asked) return
  if (first === undefined && joinsLoad(observer, sent)) return
  const { known } = observer
  const command = commandOf(observer, sent, first)
  const others = known.commands.filter((each) => each !== first)
  const open = others.filter((each) => !isOver(each))
  const ended = others.filter(isOver).slice(-maxEndedCommands)
  remember(observer, {
    commands: [...ended, ...open.slice(1 - maxOpenCommands), command],
    isCounting: known.isCounting || open.length >= maxOpenCommands,
  })
  note(observer, { type: 'command', stage: 'sent', command }, true)
}

/** A command as it is sent. `first` is the same command, if it was sent before. */
function commandOf(observer: Observer, sent: Sent, first: Command | undefined): Command {
  const { world, known } = observer
  const { mode, ...request } = sent
  const isResent = first !== undefined && (mode === null || first.result === null)
  const obstacle = obstacleFor(world, sent)
  const exchange = { ...unanswered, ...request, from: world.count, obstacle, isResent }
  if (mode === null || mode === 'log') {
    const entry = first?.kind === 'write' && first.committedAt === null ? first.entry : null
    return { ...exchange, ...newWrite, entry }
  }
  const ordinal = first?.kind === 'read' ? first.ordinal : ordinalOf(sent, known.commands)
  const latest = latestValue(observer, sent.operation.key)
  return { ...exchange, ...newRead, mode, ordinal, latest }
}

/** Numbers the ReadIndex and lease reads of a key. The count starts again at 1 once all of them have ended. */
function ordinalOf(sent: Sent, commands: readonly Command[]): number {
  const isAlike = ({ mode, operation }: Sent) =>
    (mode === 'readIndex' || mode === 'lease') && operation.key === sent.operation.key
  const alike = commands.filter(isRead).filter(isAlike)
  const since = alike.find((each) => !isOver(each))?.from
  if (!isAlike(sent) || since === undefined) return 1
  return Math.max(...alike.filter(({ from }) => from >= since).map(({ ordinal }) => ordinal)) + 1
}

const unanswered = {
  isReplyLost: false,
  lostAt: null,
  timeout: null,
  retriedAt: {},
  refusedBy: null,
  answer: null,
  result: null,
  overlapping: null,
} as const

/** A key's committed value: that of the server that has applied the most, or of a later write whose leader has crashed. */
function latestValue({ world, known }: Observer, key: string): Read['latest'] {
  const running = Object.values(world.servers).flatMap(({ server }) => server ?? [])
  const [ahead] = running.toSorted((a, b) => b.lastApplied - a.lastApplied)
  if (ahead === undefined) return null
  const { operation, entry, reply, result } = executedWrites(known.commands, key).at(-1) ?? {}
  const written = operation === undefined ? null : valueAfter(operation, reply ?? null)
  const index = Math.max(ahead.lastApplied, entry?.index ?? 0)
  const value = index > ahead.lastApplied ? written : (get(ahead.store.values, key) ?? null)
  return { index, value, isPending: result === null && written === value }
}

/** The value that a write leaves under its key. */
function valueAfter(operation: Operation, reply: Reply | null): string | null {
  if (operation.type === 'put') return operation.value
  return reply?.type === 'ok' && operation.type !== 'delete' ? reply.value : null
}

/** The commands that have written a key, in the order of the log. */
function executedWrites(commands: readonly Command[], key: string): readonly Write[] {
  return commands
    .filter(isWrite)
    .filter(({ operation }) => operation.key === key && !definitionOf(operation).isRead)
    .filter(({ reply, repeat }) => reply?.type === 'ok' && repeat !== 'only')
    .toSorted((a, b) => (a.entry?.index ?? 0) - (b.entry?.index ?? 0))
}

/** The fault that keeps a command from the server that is asked, or that server from a majority. */
function obstacleFor(world: World, { mode, server, asked }: Sent): Obstacle | null {
  if (server === null && mode !== 'local' && leaderOf(world) === null) return 'noLeader'
  if (asked === null) return null
  const slot = world.servers[asked]
  if (slot?.status !== 'up') return slot?.status === 'frozen' ? 'frozen' : 'down'
  const isLeader = slot.server?.raft.role.type === 'leader'
  const { rules } = world
  const isLogged = mode === null || mode === 'log'
  if (!isLogged && (mode !== 'readIndex' || !rules.confirmReads)) return null
  const { isQuorum } = reachOf(world, asked, isLogged ? commitRules(rules) : readRules(rules))
  return isLeader && !isQuorum ? 'noMajority' : null
}

function end(observer: Observer, command: Command): void {
  const overlapping = missedWrite(observer, command)
  const ended = isWrite(command) ? recounted(observer.world, command) : command
  noteCommand(observer, 'ended', { ...ended, overlapping })
}

/** The first write that a read misses, of those that were committed after it was sent. */
function missedWrite({ known }: Observer, read: Command): Operation | null {
  const { operation, from, result, answer } = read
  if (operation.type !== 'get' || result?.type !== 'done' || result.reply.type !== 'ok') return null
  const { value } = result.reply
  const seen =
    (isWrite(read) ? read.entry?.index : answer && read.readBy[answer.server]?.applied) ?? 0
  const missed = executedWrites(known.commands, operation.key)
    .filter(({ committedAt, entry }) => (committedAt ?? 0) > from && (entry?.index ?? 0) > seen)
    .find((each) => changesValue(each.operation, value))
  return missed?.operation ?? null
}

function changesValue(operation: Operation, value: string | null): boolean {
  if (operation.type === 'put') return operation.value !== value
  return operation.type !== 'delete' || value !== null
}

function resultOf(outcome: ClientOutcome): ClientResult {
  if (outcome.type === 'redirect') return { type: 'redirected', leaderId: outcome.leaderId }
  return outcome.type === 'malformed' ? { type: 'unknown' } : outcome
}

/** The reply doesn't name its operation. The decision does, unless the reply had to wait for the disk. */
function countOfReply(
  { to, serial, outcome }: ClientResponse,
  all: readonly ServerDecision[],
): Counts {
  if (outcome.type !== 'done') return { failed: 1 }
  const isLoggedRead = all.some(
    (each) =>
      each.type === 'applied' &&
      each.kind === 'read' &&
      each.client === to &&
      each.serial === serial,
  )
  return outcome.mode !== 'log' || isLoggedRead ? { reads: 1 } : {}
}
