import type { ClientResult } from '../../../core/client/client'
import type { ClientStepReport } from '../../../core/client/report'
import { decodeCommand } from '../../../core/kv/command'
import type { Operation } from '../../../core/kv/operation'
import {
  commitRules,
  entryAt,
  readRules,
  termAt,
  type LogIndex,
  type RaftNode,
  type ReadMode,
  type ServerId,
} from '../../../core/raft/index'
import {
  addressOf,
  type ClientOutcome,
  type ClientRead,
  type ClientRequest,
  type ClientResponse,
} from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import {
  atCommit,
  committedCopiesOf,
  copiesAmong,
  copiesOf,
  isCommitWeak,
  positionAt,
  tooFewCopiesOf,
} from './copies'
import type { Command, Counts, EpisodeOf, Obstacle, ReadBasis } from './episode'
import { placeInLoad } from './load-put'
import {
  advance,
  countOf,
  countsOf,
  isAutomatic,
  joinSums,
  tally,
  total,
  type OpenCommand,
  type Plot,
} from './plot'
import { reachOf } from './reach'

/** This many commands in a row, each within `gapMs` of real time, are a load. They are only counted. */
const load = { commands: 8, gapMs: 1200 }
/** The most commands that are followed at a time. Older ones are only counted when they end. */
const maxOpenCommands = 16

type Sent = Pick<OpenCommand, 'id' | 'operation' | 'mode' | 'server' | 'asked'>
type Named = Pick<OpenCommand, 'id' | 'operation'>
type Execution = Extract<ServerDecision, { readonly type: 'applied' }>

/** The commands that a client sends in a step, and those that end in it. */
export function afterClientStep(before: Plot, record: ClientStepReport, applied: Applied): Plot {
  const { world, settled } = applied
  const { client, inputs } = record
  let plot = before
  if (inputs.some(({ type }) => type === 'submit')) {
    const given = inputs.flatMap((input) => (input.type === 'submit' ? [input.operation] : []))
    const latest = world.clients[client]?.pending.slice(-given.length) ?? []
    for (const { serial, operation, pinned: server, lastAsked, request } of latest) {
      const mode = request.type === 'read' ? (request.mode ?? world.options.reads) : null
      const sent = {
        id: `${client} ${serial}`,
        operation,
        mode,
        server,
        asked: server ?? lastAsked,
      }
      if (given.includes(operation)) plot = send(plot, world, sent)
    }
  }
  if (plot.commands.length > 0) plot = followAttempts(plot, world, client)
  const counts: Counts[] = []
  for (const { serial, operation, result } of settled) {
    const command = find(plot, client, serial)
    if (command === undefined) counts.push(countOf(operation, result))
    else plot = end(plot, world, { ...command, answeredBy: answererOf(applied, serial) }, result)
  }
  return tally(plot, world.count, total(counts))
}

/** The server whose reply a client has used in a step. A result counts for more than a refusal. */
export function answererOf({ taken }: Applied, serial: number): ServerId | null {
  const replies = taken
    .map(({ message }) => message)
    .filter((message) => message.type === 'ClientResponse')
    .filter((message) => message.serial === serial)
  return (replies.find(({ outcome }) => outcome.type === 'done') ?? replies.at(-1))?.from ?? null
}

/** Follows a client from server to server, until one of them takes its command. */
function followAttempts(before: Plot, world: World, client: ClientStepReport['client']): Plot {
  let plot = before
  for (const { serial, lastAsked: asked } of world.clients[client]?.pending ?? []) {
    const command = find(plot, client, serial)
    if (command?.server !== null || asked === null || asked === command.asked) continue
    const next = { ...command, asked }
    const obstacle = obstacleFor(world, next)
    // Without a leader, it is no news which server the client tries.
    if (obstacle !== 'noLeader') plot = progress(plot, world.count, { ...next, obstacle })
  }
  return plot
}

/** Counts a write that is not told by itself, when the first server executes it. */
export function countWrite(before: Plot, event: number, execution: Execution): Plot {
  const { kind, index, client, serial, isRetry } = execution
  if (kind !== 'write' || index <= before.lastExecuted) return before
  const plot = { ...before, lastExecuted: index }
  const isCounted = plot.isCounting && !isRetry && find(plot, client, serial) === undefined
  return isCounted ? tally(plot, event, { writes: 1 }) : plot
}

/** A command that the user hands to a server, without a client. */
export function afterRequest(plot: Plot, world: World, request: ClientRequest | ClientRead): Plot {
  const { from, to: server, serial } = request
  const operation: Operation | undefined =
    request.type === 'ClientRead'
      ? { type: 'get', key: request.key }
      : sentIn(request.command)?.operation
  if (operation === undefined || find(plot, from, serial) !== undefined) return plot
  const mode = request.type === 'ClientRead' ? (request.mode ?? world.options.reads) : null
  return send(plot, world, { id: `${from} ${serial}`, operation, mode, server, asked: server })
}

/** A command without a client ends when the server replies. */
export function afterReplies(before: Plot, { world, sent, decisions }: Applied): Plot {
  let plot = before
  for (const { message } of sent) {
    if (message.type !== 'ClientResponse' || message.to in world.clients) continue
    const { from, to, serial, outcome } = message
    const command = find(plot, to, serial)
    if (command !== undefined)
      plot = end(plot, world, { ...command, answeredBy: from }, resultOf(outcome))
    else if (serial > 0) plot = tally(plot, world.count, countOfReply(message, decisions))
  }
  return plot
}

/** Follows the open commands through one decision of a server. */
export function followCommands(
  plot: Plot,
  { world, decisions }: Applied,
  raft: RaftNode,
  decision: ServerDecision,
): Plot {
  const { count: event } = world
  switch (decision.type) {
    case 'proposed': {
      // The entry may have been replaced later in the same step.
      if (termAt(raft.log, decision.index) !== decision.term) return plot
      const id = commandAt(raft, decision.index)?.id
      const command = plot.commands.find((each) => each.id === id)
      // A retry in the same term adds a copy of the entry, which is no news.
      if (command?.committedAt !== null || command.entry?.term === decision.term) return plot
      const entry = { index: decision.index, term: decision.term }
      const obstacle = reachOf(world, raft.id, commitRules(raft.rules)).isQuorum
        ? null
        : 'noMajority'
      const copies = copiesOf(world, raft, entry)
      const isSentAgain = command.entry !== null && command.server !== raft.id
      const stored = { ...command, server: raft.id, entry, copies, isReplaced: false, isSentAgain }
      const isWeak = isCommitWeak(raft, copies.configuration)
      return progress(plot, event, { ...stored, obstacle, isCommitWeak: isWeak })
    }
    case 'appended':
      return plot.commands.reduce((next, command) => {
        const { entry, committedAt } = command
        const isNew = entry !== null && entry.index > decision.lastIndex - decision.added
        if (!isNew || committedAt !== null || termAt(raft.log, entry.index) !== entry.term)
          return next
        return progress(next, event, { ...command, copies: copiesOf(world, raft, entry) })
      }, plot)
    case 'applied':
      if (raft.role.type !== 'leader') return plot
      return afterCommit(plot, world, atCommit(raft, decisions), decision)
    case 'readNoted':
      return afterLeaseMissed(plot, world, raft)
    case 'readAnswered': {
      const command = find(plot, decision.client, decision.serial)
      if (command === undefined) return plot
      const basis = basisOfRead(decision.mode, raft, decisions)
      // If a server answers twice in different ways, either reply may be the one that arrives.
      const isSame = !(raft.id in command.readBy) || command.readBy[raft.id] === basis
      const readBy = { ...command.readBy, [raft.id]: isSame ? basis : null }
      return remember(plot, { ...command, server: raft.id, readBy })
    }
    case 'truncated': {
      const isCut = ({ entry }: OpenCommand) =>
        entry !== null && entry.index >= decision.fromIndex && entry.term === decision.oldTerm
      const replaced = plot.commands.filter(isCut)
      return replaced.reduce((next, each) => remember(next, { ...each, isReplaced: true }), plot)
    }
    default:
      return plot
  }
}

/** A lease read needs a majority only once the leader has found that it has no lease. */
function afterLeaseMissed(plot: Plot, world: World, { id, rules }: RaftNode): Plot {
  if (!rules.confirmReads || reachOf(world, id, readRules(rules)).isQuorum) return plot
  return plot.commands
    .filter(({ mode, asked, readBy }) => mode === 'lease' && asked === id && !(id in readBy))
    .filter(({ obstacle }) => obstacle === null)
    .reduce((next, each) => progress(next, world.count, { ...each, obstacle: 'noMajority' }), plot)
}

/**
 * What the reply to a read relied on. Null if this step doesn't show it, or if a rule is off that a confirmation by a
 * majority needs.
 */
function basisOfRead(
  mode: ReadMode,
  raft: RaftNode,
  decisions: readonly ServerDecision[],
): ReadBasis | null {
  if (mode === 'local' || mode === 'log') return mode
  const isLeased = decisions.some(({ type }) => type === 'leaseRead')
  const isConfirmed = decisions.some(({ type }) => type === 'readConfirmed')
  // With both decisions or neither, it is not known which of them this read has used.
  if (mode === 'lease' && isLeased === isConfirmed) return null
  if (mode === 'lease' && isLeased) return 'lease'
  const { confirmReads, confirmByNewRounds, echoOnlyWithinTerm, bothHalvesDecide } = raft.rules
  if (!confirmReads && isConfirmed) return 'unconfirmed'
  const isSound = confirmReads && confirmByNewRounds && echoOnlyWithinTerm && bothHalvesDecide
  return isSound === true ? 'readIndex' : null
}

/** Moves the latest write's moment on while the followers learn of its commit, so that it shows on all of them. */
export function afterCommitLearned(plot: Plot, world: World, raft: RaftNode, from: number): Plot {
  const last = plot.episodes.at(-1)
  if (last?.type !== 'command') return plot
  const { entry, committedAt, tooFew } = last.command
  // A commit without a majority is shown when it happens, together with what it breaks.
  if (entry === null || committedAt === null || tooFew !== null) return plot
  if (entry.index < from || entry.index > raft.commitIndex) return plot
  return advance(plot, { ...last, command: recounted(world, last.command) }, world.count)
}

/** A committed command with the copies that it has now, among the members that committed it. */
function recounted(world: World, command: Command): Command {
  const { entry, copies } = command
  if (entry === null || copies === null) return command
  return { ...command, ...copiesAmong(world, copies.configuration, entry) }
}

/** The command in an entry, with its client and serial number as an id. */
export function commandAt({ log }: Pick<RaftNode, 'log'>, index: LogIndex): Named | undefined {
  const entry = entryAt(log, index)
  return entry?.type === 'command' ? sentIn(entry.command) : undefined
}

function sentIn(text: string): Named | undefined {
  const command = decodeCommand(text)
  if (command?.type !== 'operation') return undefined
  return { id: `${addressOf(command.client)} ${command.serial}`, operation: command.operation }
}

/** Counts a command towards a load, or tells it by itself. */
function send(plot: Plot, world: World, sent: Sent): Plot {
  const place = sent.server === null ? placeInLoad(sent.operation) : -1
  if (place < 0) return addToStreak(plot, world, sent)
  const next = { ...plot, nextInLoad: place + 1 }
  // The sandbox's load stays one step, even if a pause or a change of speed makes its gaps long.
  const isLoad = plot.isCounting && place >= load.commands && place === (plot.nextInLoad ?? place)
  return isLoad ? next : addToStreak(next, world, sent)
}

function addToStreak(before: Plot, world: World, sent: Sent): Plot {
  const { count: event, at, perMille } = world
  const last = before.streak
  const isPinned = sent.server !== null
  const gapMs = (at - last.at) / (perMille === 0 ? 1000 : perMille)
  const isSoon = last.count > 0 && gapMs <= load.gapMs
  const isUnderLoad = isSoon && last.count >= load.commands && !last.isPinned
  // A command to a certain server is the user's own.
  if (isUnderLoad && isPinned) return tell(before, world, sent)
  const hasActed = () =>
    before.episodes.some(
      (each) => each.event > last.event && each.type !== 'command' && !isAutomatic(each),
    )
  // A load goes on through faults, except while time is paused.
  const goesOn = (isUnderLoad && perMille > 0) || (isSoon && !hasActed())
  const streak = goesOn
    ? { ...last, count: last.count + 1, event, at, isPinned: last.isPinned && isPinned }
    : { count: 1, from: event, event, at, isPinned }
  const plot = { ...before, streak }
  if (streak.count < load.commands) return tell(plot, world, sent)
  return streak.count === load.commands ? beginLoad(plot) : plot
}

function tell(plot: Plot, world: World, sent: Sent): Plot {
  const { count: event } = world
  const key = `command ${event} ${sent.id}`
  const command: OpenCommand = {
    ...sent,
    key,
    from: event,
    entry: null,
    copies: null,
    isWritten: false,
    tooFew: null,
    obstacle: obstacleFor(world, sent),
    committedAt: null,
    reply: null,
    isRepeat: false,
    isReplaced: false,
    isSentAgain: false,
    isCommitWeak: false,
    isInherited: false,
    readBy: {},
    answeredBy: null,
    overlapping: null,
    result: null,
  }
  const commands = [...plot.commands.slice(1 - maxOpenCommands), command]
  const facts = { type: 'command', command, isOutcome: false, waiting: null } as const
  const isCounting = plot.isCounting || plot.commands.length >= maxOpenCommands
  return advance({ ...plot, commands, isCounting }, { ...facts, key, from: event, event }, event)
}

/** Replaces the episodes of the streak's first commands by a sum. */
function beginLoad(plot: Plot): Plot {
  const { from, event } = plot.streak
  const own = plot.episodes.filter((each) => each.type === 'command' && each.command.from >= from)
  const rest = {
    ...plot,
    episodes: joinSums(plot.episodes.filter((each) => !own.includes(each))),
    commands: plot.commands.filter((each) => each.from < from),
    isCounting: true,
  }
  const counts = total(own.map(countsOf))
  if (rest.episodes.at(-1)?.type === 'sum') return tally(rest, event, counts)
  return advance(rest, { type: 'sum', key: `load ${from}`, from, event, counts }, event)
}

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

/** Tells how far a command has come, unless the story has moved on since it was told. */
function progress(before: Plot, event: number, command: OpenCommand): Plot {
  const plot = remember(before, command)
  const episode = episodeOf(plot, command)
  if (episode === undefined || episode.command.result !== null) return plot
  const { entry, obstacle } = episode.command
  const isOtherEntry = entry !== null && entry !== command.entry
  const isTold = (entry !== null || obstacle !== null) && hasTurned(plot, episode)
  return isTold || isOtherEntry ? plot : advance(plot, { ...episode, command }, event)
}

function afterCommit(
  plot: Plot,
  world: World,
  raft: RaftNode,
  { client, serial, index, isRetry, reply }: Execution,
): Plot {
  const open = find(plot, client, serial)
  if (open?.committedAt !== null || open.entry === null) return plot
  const entry = positionAt(world, raft, index) ?? { index, term: raft.currentTerm }
  const command = {
    ...open,
    server: raft.id,
    entry,
    ...committedCopiesOf(world, raft, entry),
    tooFew: tooFewCopiesOf(world, raft, entry),
    obstacle: null,
    committedAt: world.count,
    reply,
    isRepeat: isRetry,
    isInherited: entry.term < raft.currentTerm && raft.rules.commitOnlyOwnTerm,
  }
  const told = conclude(plot, world.count, command)
  return command.result === null ? told : forget(told, command)
}

function end(plot: Plot, world: World, open: OpenCommand, result: ClientResult): Plot {
  const { count: event } = world
  const overlapping = replacingWrite(plot, open, result)
  const command = { ...open, result, overlapping }
  const episode = episodeOf(plot, command)
  const isDone = result.type === 'done'
  if (isDone && episode !== undefined && episode.command.committedAt !== null) {
    // A step that stays at its commit does not tell the later reply. A get has nothing else to tell, so it moves.
    const isLatest = episode === plot.episodes.at(-1) && command.tooFew === null
    if (!isLatest && command.operation.type !== 'get') return forget(plot, command)
    const answered = recounted(world, {
      ...episode.command,
      result,
      answeredBy: open.answeredBy,
      overlapping,
    })
    return forget(advance(plot, { ...episode, command: answered }, event), command)
  }
  // An entry that is still in some log may be committed after its client has given up.
  const mayHappen = !isDone && command.entry !== null && command.committedAt === null
  if (!mayHappen) return forget(conclude(plot, event, command), command)
  // The replacement has told how the command ended.
  return command.isReplaced ? remember(plot, command) : conclude(plot, event, command)
}

/**
 * The write that has replaced the value which a read returns, if it was committed after the read was sent. Null
 * otherwise, and for writes that don't report the value before them.
 */
function replacingWrite({ episodes }: Plot, read: Command, result: ClientResult): Operation | null {
  if (read.operation.type !== 'get' || result.type !== 'done' || result.reply.type !== 'ok')
    return null
  const { value } = result.reply
  const write = episodes
    .flatMap((each) => (each.type === 'command' ? [each.command] : []))
    .filter(({ committedAt, isRepeat }) => !isRepeat && (committedAt ?? 0) > read.from)
    .filter(
      ({ operation }) => operation.key === read.operation.key && changesValue(operation, value),
    )
    .find(({ reply }) => reply?.type === 'ok' && reply.value === value)
  return write?.operation ?? null
}

function changesValue(operation: Operation, value: string | null): boolean {
  return operation.type === 'put'
    ? operation.value !== value
    : operation.type === 'delete' && value !== null
}

/** Tells an outcome: in the command's own episode if it came at once, else in a new one. */
function conclude(plot: Plot, event: number, open: OpenCommand): Plot {
  const told = episodeOf(plot, open)
  const isOwn = told !== undefined && !hasWaited(plot, told, open)
  const span = isOwn ? told : { key: `outcome ${event} ${open.id}`, from: event, isOutcome: true }
  const command = { ...open, key: span.key }
  const other = plot.commands.find(
    (each) => each.id !== open.id && isStored(each) && each.result === null && !each.isReplaced,
  )
  const facts = { type: 'command', command, waiting: other?.operation ?? null } as const
  return advance(remember(plot, command), { ...span, ...facts, event }, event)
}

function hasWaited(plot: Plot, told: EpisodeOf<'command'>, { result }: OpenCommand): boolean {
  const { entry, obstacle } = told.command
  if (told.command.result !== null || isStored(told.command)) return true
  if (obstacle !== null) return told !== plot.episodes.at(-1) || result?.type === 'unknown'
  return entry !== null && hasTurned(plot, told)
}

/** Whether a command is in the log of a leader that can't commit it. */
function isStored({ entry, obstacle }: Pick<OpenCommand, 'entry' | 'obstacle'>): boolean {
  return entry !== null && obstacle !== null
}

/** Whether a fault, an election or another change of the cluster has been told since a command's episode. */
function hasTurned({ episodes }: Plot, since: EpisodeOf<'command'>): boolean {
  return episodes.some(
    ({ type, event }) => event > since.event && type !== 'command' && type !== 'sum',
  )
}

function find({ commands }: Plot, client: string, serial: number): OpenCommand | undefined {
  return commands.find(({ id }) => id === `${client} ${serial}`)
}

function episodeOf({ episodes }: Plot, { key }: OpenCommand): EpisodeOf<'command'> | undefined {
  const found = episodes.findLast((each) => each.key === key)
  return found?.type === 'command' ? found : undefined
}

function remember(plot: Plot, command: OpenCommand): Plot {
  const commands = plot.commands.map((each) => (each.id === command.id ? command : each))
  return { ...plot, commands }
}

function forget(plot: Plot, { id }: OpenCommand): Plot {
  return { ...plot, commands: plot.commands.filter((each) => each.id !== id) }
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
