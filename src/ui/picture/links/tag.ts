import { messageName, termOf } from '../../../core/explain/messages'
import { shortOperation } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import type { Message } from '../../../core/server/messages'
import type { Parts } from '../../parts/picture-context'
import { cellText, fitText } from '../logs/log-texts'

/** What is written in a message. With no text, mark or entry, it is a dot. */
export interface Tag {
  readonly title: string
  /** The second line. */
  readonly detail: string
  /** Of a reply: whether it agrees. */
  readonly isYes: boolean | null
  /** The first entries, each with its own term, and the number of the others. */
  readonly cells: readonly { readonly term: number; readonly text: string }[]
  readonly more: number
  /** Whether each entry's term is written in its cell. */
  readonly hasCellTerms?: boolean
}

export const emptyTag: Tag = { title: '', detail: '', isYes: null, cells: [], more: 0 }

/** More messages than this would cover each other with their names. */
export const maxTags = { usual: 5, onLowStage: 2 }

const maxCells = 2
const cellRoom = 8

/** A message with its name and its term, for a lesson that stands still. */
export function tagOf(message: Message, parts: Parts): Tag {
  const brief = briefTagOf(message)
  const term = parts.has('terms') ? termOf(message) : null
  if (termOf(message) === null) return brief
  const detail = term === null ? '' : `term ${term}`
  if (term === null && brief.cells.length > 0) return brief
  // A lesson that has not come to terms or roles has not named the messages either.
  const isEarly = !parts.has('roles') || (term === null && message.type === 'AppendEntries')
  const isUnnamed = isEarly && brief.isYes === null
  return { ...brief, title: isUnnamed ? 'update' : slideName(message), detail }
}

/** A message in motion: only what it carries or asks for. */
export function briefTagOf(message: Message): Tag {
  const entries = message.type === 'AppendEntries' ? message.entries : []
  const cells = cellsOf(entries, cellText)
  const more = entries.length - cells.length
  return { title: briefTitle(message), detail: '', isYes: answerOf(message), cells, more }
}

/** The entries that fit into a message. */
export function cellsOf<Entry extends { readonly term: number }>(
  entries: readonly Entry[],
  textOf: (entry: Entry) => string,
): Tag['cells'] {
  return entries
    .slice(0, entries.length > maxCells ? 1 : maxCells)
    .map((entry) => ({ term: entry.term, text: fitText(textOf(entry), cellRoom) }))
}

/** What is written in each message between servers, beside its mark or its entries. */
export const briefTitles = {
  RequestVote: 'vote?',
  RequestVoteResponse: 'vote',
  PreVote: 'pre-vote?',
  PreVoteResponse: 'pre-vote',
  AppendEntries: '',
  AppendEntriesResponse: '',
  InstallSnapshot: 'snapshot',
  InstallSnapshotResponse: 'reply',
  TimeoutNow: 'time out',
  ReadIndex: 'read?',
  ReadIndexResponse: 'reply',
} as const

function briefTitle(message: Message): string {
  if (message.type === 'ClientResponse') return ''
  if (message.type === 'ClientRead') return fitText(`get ${message.key}`, cellRoom)
  if (message.type !== 'ClientRequest') return briefTitles[message.type]
  const command = decodeCommand(message.command)
  if (command?.type !== 'operation') return 'session'
  return fitText(shortOperation(command.operation), cellRoom)
}

function answerOf(message: Message): boolean | null {
  if (message.type === 'ClientResponse') return message.outcome.type === 'done'
  if ('voteGranted' in message) return message.voteGranted
  return 'success' in message ? message.success : null
}

/** The name of a message in the words of the course. */
export function slideName(message: Message): string {
  const isReply =
    message.type === 'InstallSnapshotResponse' ||
    (message.type === 'AppendEntriesResponse' && message.success)
  return isReply ? 'reply' : messageName(message)
}
