import { messageName, termOf } from '../../../core/explain/messages'
import { quoted, shortOperation } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import type { Message } from '../../../core/server/messages'
import { isLesson, type Parts, type PictureSpec } from '../../parts/picture-context'
import type { Size } from '../../parts/use-size'
import type { RingFlight, Tag } from '../layout/ring-model'
import { cellText, fitText, lengthOf } from '../logs/log-texts'

export const emptyTag: Tag = { title: '', detail: '', isYes: null, cells: [], more: 0 }

const maxCells = 2
const cellRoom = 8

export function envelopeOf(message: Message): Pick<RingFlight, 'term' | 'isReply'> {
  return { term: termOf(message), isReply: message.type.endsWith('Response') }
}

/** named: with its name and term. brief: with what it carries. */
type Form = 'named' | 'brief'

export function tagIn(message: Message, form: Form, spec: PictureSpec): Tag {
  const { parts } = spec
  const tag = form === 'named' ? tagOf(message, parts) : briefTagOf(message)
  const hasTerms = parts.has('terms') && (form === 'named' || isLesson(spec))
  return hasTerms ? withBothTerms(tag, termOf(message)) : tag
}

/** An estimate of a drawn tag's size on a stage with this font. A verdict's number stands beside it. */
export function sizeOfTag(tag: Tag, font: number, number?: number | null): Size {
  const words = 0.58 * Math.max(lengthOf(tag.title), lengthOf(tag.detail))
  const cells = tag.cells.reduce(
    (sum, { text }) =>
      sum + 0.64 * Math.max(tag.hasCellTerms === true ? 5 : 0, lengthOf(text)) + 0.9,
    0,
  )
  const signs = (tag.isYes === null ? 0 : 1.2) + (tag.more > 0 ? 3.8 : 0)
  const numbered = number == null ? 0 : 0.6 * String(number).length + 1.2
  const lines = tag.detail !== '' || tag.hasCellTerms === true ? 3 : tag.cells.length > 0 ? 2 : 1.6
  const em = Math.max(12, 0.9 * font)
  return { width: (words + cells + signs + numbered + 1) * em, height: lines * em }
}

/** An entry keeps its term in a message of a later one (§5.4.2). Colours alone would not tell which is whose. */
function withBothTerms(tag: Tag, term: number | null): Tag {
  if (tag.cells.every((cell) => cell.term === term)) return tag
  return { ...tag, title: tag.title || `term ${term}`, hasCellTerms: true }
}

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
function briefTagOf(message: Message): Tag {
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
  if (message.type === 'AppendEntriesResponse' && !message.success) {
    if (message.conflictTerm !== null) return 'logs differ'
    // A refusal for an old term has prevLogIndex 0, unless `echoOnlyWithinTerm` is off.
    const isShort = message.conflictIndex <= message.prevLogIndex
    return isShort ? `no index ${message.prevLogIndex}` : 'old term'
  }
  if (message.type === 'ClientResponse') {
    const { outcome } = message
    return outcome.type === 'redirect' && outcome.leaderId !== null ? `ask ${outcome.leaderId}` : ''
  }
  if (message.type === 'ClientRead') return fitText(`get ${quoted(message.key)}`, cellRoom)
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
