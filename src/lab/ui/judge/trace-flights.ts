import { count } from '../../../core/explain/words'
import { micros, serverId } from '../../../core/raft/index'
import type { Content, Mark, TraceMessage } from '../../judge/trace-run/trace-run'
import { clip, commandText, labelOf } from '../../judge/trace-run/trace-words'
import type { RingFlight, Tag } from '../../../ui/picture/layout/ring-model'
import { briefTitles, cellsOf, emptyTag } from '../../../ui/picture/links/tag'
import { rangeText } from '../../../ui/picture/logs/log-texts'
import { placeName, type Cursor } from './use-cursor'

/** A message of a trace on its link. */
export interface TraceFlight {
  readonly message: TraceMessage
  readonly mark: Mark | 'current' | null
}

/** The most messages that are drawn: in all, and in one direction of a link unless they are evidence. */
const maxDrawn = { inAll: 24, onLane: 3 }

const marksByImportance = ['forbidden', 'current', 'proof', null]

/** The messages at a cursor. One whose words have no room is compact. */
export function traceFlights(cursor: Cursor): readonly RingFlight[] {
  const { scale, goTo } = cursor
  return flightsAt(cursor).map((flight) => {
    const { message, mark } = flight
    const { content, sent } = message
    const label = content.type === 'other' ? '' : `, ${labelOf(message)}`
    const tip = `${placeName(scale, sent)}: ${clip(message.name, 24)}${label}`
    return {
      id: String(sent),
      type: content.type,
      from: serverId(message.from),
      to: serverId(message.to),
      sentAt: micros(0),
      due: micros(0),
      place: sent,
      term: 'term' in content ? content.term : null,
      isReply: content.type.endsWith('Response') || message.request !== null,
      tags: [traceTagOf(flight), compactTagOf(flight)].filter((tag) => tag !== null),
      spoken: `${tip}, ${message.from} to ${message.to}`,
      tip,
      mark,
      number: message.mark === null ? null : scale.numberOf(sent),
      onPick: () => goTo(sent),
    }
  })
}

/**
 * The messages of the current steps. With them, at the verdict its evidence, and elsewhere the messages on their way.
 * The most important come first.
 */
function flightsAt({ run, step, current }: Cursor): readonly TraceFlight[] {
  const isShown = ({ mark, sent, received: [first = 0] }: TraceMessage) =>
    step.mark === 'forbidden' ? mark !== null : sent < step.event && first > step.event
  const own = new Set(current.flatMap(({ message }) => message ?? []))
  const others = run.messages.filter((each) => !own.has(each) && isShown(each))
  const all = [...others.slice(-maxDrawn.inAll), ...own]
  const flights = all.flatMap((message): TraceFlight | readonly [] => {
    const { from, to } = message
    const hasLane = from !== to && (run.servers.includes(from) || run.servers.includes(to))
    const queue = all.filter((each) => each.from === from && each.to === to).slice(-maxDrawn.onLane)
    if (!hasLane || (!queue.includes(message) && message.mark === null)) return []
    return { message, mark: message.mark ?? (own.has(message) ? 'current' : null) }
  })
  return marksByImportance.flatMap((mark) => flights.filter((flight) => flight.mark === mark))
}

/** What is written in a message, as in the sandbox. A heartbeat and its yes are dots, unless they are marked. */
export function traceTagOf({ message, mark }: Pick<TraceFlight, 'message' | 'mark'>): Tag | null {
  const { content, name, request } = message
  if (content.type === 'other') return { ...emptyTag, title: clip(name, 10) }
  const tag = { ...emptyTag, title: briefTitles[content.type] }
  if (content.type === 'RequestVoteResponse') return { ...tag, isYes: content.voteGranted }
  if (content.type === 'AppendEntriesResponse') {
    const isQuiet = content.success && isHeartbeat(request?.content) && mark === null
    return isQuiet ? null : { ...tag, isYes: content.success }
  }
  if (content.type !== 'AppendEntries') return tag
  if (isHeartbeat(content)) return mark === null ? null : { ...tag, title: 'heartbeat' }
  const cells = cellsOf(content.firstEntries, ({ command }) =>
    clip(commandText(command ?? '?'), 60),
  )
  if (cells.length === 0) return { ...tag, title: count(content.entryCount, 'entry', 'entries') }
  return { ...tag, cells, more: content.entryCount - cells.length }
}

/** For a message that has no room for its words: only its answer, or the indexes of its entries. */
export function compactTagOf(flight: Pick<TraceFlight, 'message' | 'mark'>): Tag | null {
  const { content } = flight.message
  const tag = traceTagOf(flight)
  if (tag === null || isHeartbeat(content)) return null
  if (tag.isYes !== null) return { ...emptyTag, isYes: tag.isYes }
  if (content.type === 'AppendEntries' && content.prevLogIndex !== null) {
    const { prevLogIndex, entryCount } = content
    return { ...emptyTag, title: `#${rangeText(prevLogIndex + 1, prevLogIndex + entryCount)}` }
  }
  return { ...emptyTag, title: content.type === 'RequestVote' ? '?' : '…' }
}

function isHeartbeat(content: Content | undefined): boolean {
  return content?.type === 'AppendEntries' && content.entryCount === 0
}
