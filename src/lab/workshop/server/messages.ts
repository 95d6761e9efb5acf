import type { JsonObject } from '../../judge/traces/trace'
import { limits } from '../limits'
import { type Entry, entryOf, misuse, wholeNumber } from './learner-values'

/** Figure 2's fields, and a reply's matchIndex. */
export type RaftMessage = { readonly term: number } & (
  | { readonly type: 'RequestVote'; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly type: 'RequestVoteReply'; readonly voteGranted: boolean }
  | {
      readonly type: 'AppendEntries'
      readonly prevLogIndex: number
      readonly prevLogTerm: number
      readonly entries: readonly Entry[]
      readonly leaderCommit: number
    }
  | { readonly type: 'AppendEntriesReply'; readonly success: boolean; readonly matchIndex?: number }
)

export type MessageOf<Type> = Extract<RaftMessage, { type: Type }>

/** What the checks understand of a message. */
export interface Reading {
  /** The message's `type`. */
  readonly name: string
  /** A pre-vote or a message of the learner's own type is only delivered. Its effects on the state are checked. */
  readonly message: RaftMessage | { readonly type: 'preVote' | 'own' }
  /** The learner's own fields in a message of Raft, which may change what it means. */
  readonly unread: readonly string[]
}

const fields: Readonly<Record<string, readonly string[]>> = {
  RequestVote: ['term', 'lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['term', 'voteGranted'],
  AppendEntries: ['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesReply: ['term', 'success'],
}

/** Checks a message. A field that only names one of `ends`, its sender and its receiver, counts as read. */
export function readMessage(sent: JsonObject, ends: readonly unknown[]): Reading {
  const name = sent.type
  if (!isName(name)) misuse("The message's type", "a name such as 'RequestVote'", name)
  const names = Object.hasOwn(fields, name) ? fields[name] : undefined
  if (names === undefined) return { name, message: { type: 'own' }, unread: [] }
  const message: Record<string, unknown> = { type: name }
  for (const field of names) message[field] = readField(field, name, sent[field])
  if (sent.preVote === true && name === 'RequestVote')
    return { name, message: { type: 'preVote' }, unread: [] }
  if (name === 'AppendEntriesReply' && Number.isSafeInteger(sent.matchIndex))
    message.matchIndex = sent.matchIndex
  const unread: string[] = []
  for (const field in sent) {
    const value = sent[field]
    const isRead = field in message || (field === 'preVote' && value === false)
    if (!isRead && value !== undefined && !ends.includes(value)) unread.push(field)
  }
  return { name, message: message as RaftMessage, unread }
}

/** False for a pre-vote and for a type of the learner's own. */
export function isRaftMessage(message: Reading['message']): message is RaftMessage {
  return 'term' in message
}

/** The index of a request's last entry, or its prevLogIndex if it has none. */
export function lastIndexOf({ prevLogIndex, entries }: MessageOf<'AppendEntries'>): number {
  return prevLogIndex + entries.length
}

/** Whether a message grants a vote or accepts an AppendEntries. */
export function isYes(message: Reading['message']): boolean {
  if (message.type === 'RequestVoteReply') return message.voteGranted
  return message.type === 'AppendEntriesReply' && message.success
}

export function isName(value: unknown): value is string {
  return typeof value === 'string' && value !== '' && value.length <= limits.nameCharacters
}

function readField(name: string, type: string, value: unknown): unknown {
  const what = `${name} in ${type}`
  if (name === 'entries') {
    if (!Array.isArray(value)) misuse(what, 'an array', value)
    return value.map((entry, at) => entryOf(`entries[${at}]`, entry))
  }
  if (name === 'success' || name === 'voteGranted') {
    if (typeof value !== 'boolean') misuse(what, 'true or false', value)
    return value
  }
  return wholeNumber(what, value)
}
