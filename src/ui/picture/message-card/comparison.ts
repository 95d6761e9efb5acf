import { messagePurpose } from '../../../core/explain/message-fields'
import type { VoteRequest } from '../../../core/explain/messages'
import { range } from '../../../core/explain/words'
import {
  entryAt,
  lastIndex,
  lastPosition,
  logIndex,
  stepRaft,
  termAt,
  type AppendEntries,
  type Decision,
  type Entry,
  type Log,
  type Micros,
  type Position,
  type RaftNode,
  type VoteRefusal,
} from '../../../core/raft/index'
import { isCut, isServer } from '../../../core/server/links'
import type { Message } from '../../../core/server/messages'
import { ownTime } from '../../../core/server/own-clock'
import { logOf } from '../../../core/world/queries'
import type { InFlight, World } from '../../../core/world/world'

/** A message's receiver at one moment. */
export interface Receiver {
  readonly log: Log
  /** Null while it is down. Then `log` is the one on its disk. */
  readonly node: RaftNode | null
  /** By its own clock. */
  readonly now: Micros
  /** Why the message will not reach it, as a sentence. */
  readonly loss: string | null
}

/** Null if the receiver is a client. */
export function receiverOf({ from, to, isStray }: InFlight, world: World): Receiver | null {
  const slot = isServer(to) ? world.servers[to] : undefined
  if (slot === undefined) return null
  const node = slot.server?.raft ?? null
  const loss = isStray
    ? `${to} was down, so the message is lost.`
    : isCut(world.links, from, to)
      ? 'The link is cut, so the message would be lost.'
      : node === null
        ? `${to} is down, so the message would be lost.`
        : null
  return { log: logOf(slot), node, now: ownTime(slot.clock, world.at), loss }
}

/** What one side has at an index. Without `entry`, only the term is known. */
export type Cell = { readonly term: number; readonly entry?: Entry } | 'snapshot' | 'none'

interface Column {
  readonly index: number
  readonly sent: Cell | null
  readonly stored: Cell | null
  /** Whether the receiver's check looks at it. */
  readonly isCompared: boolean
}

/** A message's entries and positions beside the receiver's log. */
export interface Comparison {
  readonly columns: readonly Column[]
  /** How many of the message's entries have no column. */
  readonly omitted: number
  /** The result of comparing the logs alone. Null without a receiver. */
  readonly result: { readonly isGood: boolean; readonly text: string } | null
}

/** Null for messages that say nothing about the sender's log. With `isPast`, `log` is an earlier one. */
export function compareLogs(message: Message, log: Log | null, isPast = false): Comparison | null {
  if (message.type === 'AppendEntries') return compareEntries(message, log, isPast)
  const isVote = message.type === 'RequestVote' || message.type === 'PreVote'
  return isVote && log !== null ? compareLastEntries(message, log) : null
}

const maxEntries = 8

function compareEntries(
  message: AppendEntries,
  log: Log | null,
  isPast: boolean,
): Comparison | null {
  const { prevLogIndex, prevLogTerm, entries } = message
  if (log === null && entries.length === 0) return null
  const sent = new Map<number, Cell>()
  if (prevLogIndex > 0) sent.set(prevLogIndex, { term: prevLogTerm })
  for (const [i, entry] of entries.slice(0, maxEntries).entries())
    sent.set(prevLogIndex + 1 + i, { term: entry.term, entry })
  const last = log === null ? 0 : lastIndex(log)
  // Also the end of a log that is too short, and the entry that follows the message's.
  const next = prevLogIndex + entries.length + 1
  const indexes = [
    ...(last > 0 && last < prevLogIndex ? [last] : []),
    ...sent.keys(),
    ...(next <= last && entries.length <= maxEntries ? [next] : []),
  ]
  return {
    columns: indexes.map((index) => ({
      index,
      sent: sent.get(index) ?? null,
      stored: log && cellAt(log, index),
      isCompared: log !== null && index === prevLogIndex,
    })),
    omitted: Math.max(0, entries.length - maxEntries),
    result: log && consistencyCheck(message, log, isPast ? 'had' : 'has'),
  }
}

function cellAt(log: Log, index: number): Cell {
  const entry = entryAt(log, logIndex(index))
  if (entry !== undefined) return { term: entry.term, entry }
  if (index === 0 || index > log.baseIndex) return 'none'
  return index === log.baseIndex ? { term: log.baseTerm } : 'snapshot'
}

/** §5.3. */
function consistencyCheck(message: AppendEntries, log: Log, has: string): Comparison['result'] {
  const { to, prevLogIndex: index, prevLogTerm } = message
  const term = termAt(log, index)
  const good = (text: string) => ({ isGood: true, text })
  const bad = (text: string) => ({ isGood: false, text })
  if (index === 0) return good('Match: every log matches at index 0.')
  if (index < log.baseIndex)
    return good(`Index ${index} is inside ${to}’s snapshot: committed, so it counts as a match.`)
  if (term === null) return bad(`Too short: ${to} ${has} no entry at index ${index}.`)
  return term === prevLogTerm
    ? good(`Match: ${to} ${has} term ${term} at index ${index} too.`)
    : bad(`Conflict: ${to} ${has} term ${term} at index ${index}, not term ${prevLogTerm}.`)
}

function compareLastEntries(message: VoteRequest, log: Log): Comparison {
  const theirs = { index: message.lastLogIndex, term: message.lastLogTerm }
  const mine = lastPosition(log)
  const indexes = [...new Set([theirs.index, mine.index])].toSorted((a, b) => a - b)
  const last = theirs.index === 0 ? 'none' : { term: theirs.term }
  return {
    columns: indexes.map((index) => ({
      index,
      sent: index === theirs.index ? last : null,
      stored: index === mine.index ? cellAt(log, index) : null,
      isCompared: false,
    })),
    omitted: 0,
    result: upToDateCheck(message, theirs, mine),
  }
}

/** §5.4.1. */
function upToDateCheck(
  { from, to }: VoteRequest,
  theirs: Position,
  mine: Position,
): Comparison['result'] {
  const lead = theirs.term - mine.term || theirs.index - mine.index
  if (lead === 0) return { isGood: true, text: 'Both logs are equally up-to-date.' }
  const why =
    theirs.term === mine.term
      ? `same last term, but ${lead > 0 ? 'longer' : 'shorter'}`
      : `its last term is ${theirs.term}, and ${to}’s is ${mine.term}`
  const text = `${from}’s log is ${lead > 0 ? 'more' : 'less'} up-to-date: ${why}.`
  return { isGood: lead > 0, text }
}

/**
 * What the receiver would do with the message now, in one sentence, or null if there is nothing to add to its
 * purpose. It is taken from a step of Raft itself, so it holds with every option and with rules switched off.
 */
export function outcomeOf(message: Message, { node, now, loss }: Receiver): string | null {
  if (loss !== null || node === null) return loss
  if (!('term' in message)) return null
  const { to } = message
  let decisions: readonly Decision[]
  try {
    decisions = stepRaft(node, now, [{ type: 'receive', message }]).decisions
  } catch {
    // After a disk fault, a message can break one of the core's assertions.
    return `${to} would stop, because the message contradicts its state.`
  }
  const actions = decisions.flatMap((decision) => actionOf(decision, to) ?? [])
  const isOlder = message.term < node.currentTerm
  const stale = isOlder ? `Old term: ${to} is in term ${node.currentTerm}.` : null
  if (actions.length === 0) return stale
  return `${stale === null ? to : `${stale} It`} would ${actions.join(' and ')}.`
}

/** What a message is for and what its receiver would do, without its fields. It speaks of logs only if they are shown. */
export function summaryOf(message: Message, receiver: Receiver | null, showsLogs: boolean): string {
  const purpose =
    message.type === 'AppendEntriesResponse' && !showsLogs
      ? `${message.from} ${message.success ? 'accepts' : 'refuses'} the message of ${message.to}.`
      : messagePurpose(message)
  if (receiver === null) return purpose
  const check = showsLogs ? compareLogs(message, receiver.log)?.result : null
  return [purpose, check?.isGood === false && check.text, outcomeOf(message, receiver)]
    .filter(Boolean)
    .join(' ')
}

/** The words after “would”. */
function actionOf(decision: Decision, self: string): string | null {
  switch (decision.type) {
    case 'heartbeatAccepted':
      return 'accept'
    case 'truncated':
      return `delete its log from index ${decision.fromIndex} on`
    case 'appended': {
      const { added, lastIndex: last } = decision
      if (added === 0) return 'accept, with nothing new to store'
      return `store ${added === 1 ? '' : 'entries '}${range(last - added + 1, last)}`
    }
    case 'appendRefused':
      return 'refuse'
    case 'voteGranted':
      return `grant its ${decision.isPreVote ? 'pre-vote' : 'vote'}`
    case 'voteRefused':
      return `refuse${refusalOf(decision.because, self)}`
    case 'voteRequestIgnored':
      return `ignore it${refusalOf({ type: 'leaderHeard', leaderId: decision.leaderId }, self)}`
    default:
      return null
  }
}

/** Empty for the reasons that are shown anyway. */
function refusalOf(because: VoteRefusal, self: string): string {
  if (because.type === 'voted') return `: it has voted for ${because.votedFor} in this term`
  if (because.type !== 'leaderHeard') return ''
  if (because.leaderId === null) return ': a leader may still hold a lease'
  return because.leaderId === self ? ': it leads' : `: it has just heard from ${because.leaderId}`
}
