import {
  entryAt,
  lastIndex,
  logIndex,
  termAt,
  type Entry,
  type Log,
  type ServerId,
} from '../../../../core/raft/index'
import type { ServerSlot, World } from '../../../../core/world/world'
import { isLesson, showsSerials, type PictureSpec } from '../../../parts/picture-context'
import { logChange, tearOf, type LogChange, type Tear } from './log-changes'
import type { CellText } from '../log-layout'
import { retriesIn } from '../log-story'
import {
  cellText,
  isSession,
  fitText,
  isQuiet,
  maxCommandLength,
  maxWholeLength,
  rangeText,
} from '../log-texts'
import { markedLeader, rowView, type LogsView, type RowView } from '../log-view'
import type { Aside, Column, Piece } from '../logs-model'
import { entryText, isCommand, serialText, snapshotTexts } from './slide-texts'

/** A server's log with all that is drawn on it. */
export interface Row extends RowView {
  /** The leader whose matchIndex and nextIndex it has. */
  readonly leader: ServerId | null
  readonly slot: ServerSlot
  /** The server in the world before. Undefined if there is no such world, and null if it did not run then. */
  readonly serverBefore: ServerSlot['server'] | undefined
  readonly change: LogChange
  /** The indexes at which the server has applied other entries than its log holds now, or null. */
  readonly overwritten: { readonly first: number; readonly last: number } | null
  readonly tear: Tear | null
  /** Its earlier log, if the entries that it has lost are drawn in their own columns. */
  readonly lost: Log | null
  /** What stands after its last cell, or null. */
  readonly aside: Aside | null
}

/** How many lost entries are read, so that their number doesn't matter. */
const maxGhostsRead = 256

/** So many columns fit on every screen. */
const shortLog = 3

/** The rows of a world, with what has changed since the world `before`. */
export function rowsOf(
  world: World | null,
  before: World | null,
  view: LogsView,
  spec: PictureSpec,
  maxGhosts: number,
): readonly Row[] {
  return view.servers.flatMap((id) => {
    const slot = world?.servers[id]
    if (world === null || slot === undefined) return []
    const leader = markedLeader(world, view.marked, id)
    const row = rowView(world, id, leader)
    const tear = tearOf(slot)
    const log = tear?.log ?? row.log
    const earlier = spec.overwrites?.[id] ?? null
    const applied = logChange(earlier, world, id).gone
    const overwritten = applied && { first: applied.first, last: rowView(earlier, id).lastApplied }
    const latest = logChange(before, world, id)
    const change = applied === null ? latest : { ...latest, gone: applied }
    const torn = tear && { ghosts: [], lines: tear.words }
    const { gone } = change
    const hasOwnColumns =
      gone !== null &&
      gone.first > lastIndex(log) &&
      lastIndex(gone.log) <= Math.max(view.end, gone.first + maxGhosts - 1, shortLog)
    const lost = hasOwnColumns ? gone.log : null
    const aside =
      (hasOwnColumns ? null : ghostsOf(change, spec, maxGhosts, overwritten?.last)) ?? torn
    const serverBefore = before === null ? undefined : (before.servers[id]?.server ?? null)
    return { ...row, log, slot, serverBefore, change, overwritten, tear, leader, lost, aside }
  })
}

/** One ghost for each entry that is gone. If there are too many, those of users are drawn. */
function ghostsOf(
  { gone }: LogChange,
  spec: PictureSpec,
  most: number,
  lastApplied = 0,
): Aside | null {
  if (gone === null) return null
  const { log, first } = gone
  const last = lastIndex(log)
  const read = Math.min(last - first + 1, maxGhostsRead)
  const all = Array.from({ length: read }, (_, i) => entryAt(log, logIndex(first + i))).flatMap(
    (entry) => {
      if (entry === undefined) return []
      return { ...ghostText(entry), term: spec.parts.has('terms') ? entry.term : null }
    },
  )
  const chosen = all.toSorted((a, b) => Number(a.isQuiet) - Number(b.isQuiet)).slice(0, most)
  const ghosts = all.filter((ghost) => chosen.includes(ghost))
  const more = last - first + 1 - ghosts.length
  const indexes = `index ${rangeText(first, last)}`
  if (more > 0)
    return {
      ghosts,
      lines: [`${last - first + 1} entries were`, `at ${indexes}`],
      more: `+${more}`,
    }
  if (last <= lastApplied) return { ghosts, lines: ['applied at', indexes] }
  return { ghosts, lines: [ghosts.length > 1 ? 'were at' : 'was at', indexes] }
}

function ghostText(entry: Entry): CellText {
  return { text: fitText(cellText(entry), maxCommandLength), isQuiet: !isCommand(entry) }
}

/** The indexes that the ghosts after the rows had, such as `4–12`. Empty if there are none. */
export function ghostIndexes(rows: readonly Row[]): string {
  const ends = rows.flatMap(({ change: { gone }, lost }) =>
    gone === null || lost !== null ? [] : [gone.first, lastIndex(gone.log)],
  )
  return ends.length === 0 ? '' : rangeText(Math.min(...ends), Math.max(...ends))
}

/** The pieces of a row in these columns. A snapshot is one piece. */
export function piecesOf(
  row: Row,
  columns: readonly Column[],
  slots: readonly ServerSlot[],
  view: LogsView,
  spec: PictureSpec,
): readonly Piece[] {
  const indexes = columns.flatMap((column) => (column.type === 'entries' ? column.index : []))
  const hasSessions = row.slot.server?.raft.rules.executeOnce !== false
  const retries = retriesIn(row.log, hasSessions ? indexes : [])
  const pieces: Piece[] = []
  columns.forEach((column, place) => {
    const before = pieces.at(-1)
    const plain = { place, span: 1, text: '', isQuiet: true }
    if (column.type !== 'entries') {
      const last = before?.last ?? 0
      pieces.push({ ...plain, type: column.type, first: last, last })
      return
    }
    const { index } = column
    const one = { ...plain, first: index, last: index }
    if (before?.type === 'snapshot' && index <= before.last) {
      pieces[pieces.length - 1] = { ...before, span: before.span + 1 }
    } else if (index <= row.snapshotIndex) {
      const text = snapshotTexts(row.slot, spec.parts)[0]
      pieces.push({ ...plain, type: 'snapshot', first: 1, last: row.snapshotIndex, text })
    } else if (index > lastIndex(row.log)) {
      const lost = row.lost && entryAt(row.lost, logIndex(index))
      if (lost) pieces.push({ ...one, ...ghostText(lost), type: 'ghost' })
      else pieces.push({ ...one, type: 'empty' })
    } else {
      const retryOf = retries.get(index)
      const entry = entryAt(row.log, logIndex(index))
      const textIn = (room: number): CellText => {
        const text = entryText(slots, { ...row.slot, log: row.log }, index, room)
        return {
          text: retryOf === undefined ? text : `${text} again`,
          short: shortText(entry, retryOf !== undefined),
          isQuiet: retryOf !== undefined || !isCommand(entry),
          serial: showsSerials(spec.parts) ? serialText(entry) : '',
        }
      }
      const whole = textIn(maxWholeLength)
      const texts = { ...textIn(maxCommandLength), whole }
      const piece: Piece = { ...one, ...texts, type: 'entry', term: entry?.term, retryOf }
      const isNew =
        isOutlined(piece, row.change, view, spec) && !isRetryInPassing(piece, row, view, spec)
      pieces.push({ ...piece, isNew })
    }
  })
  return pieces
}

function shortText(entry: Entry | undefined, isRetry: boolean): string | undefined {
  if (isRetry) return 'retry'
  return entry?.type === 'configuration' ? 'config' : undefined
}

/**
 * Whether the current step is about an entry. It leaves out what happens in passing: a follower learns of an
 * earlier commit, a client opens its session, or a no-op precedes the command. A lesson's step may be about just
 * that: if it shows sessions, or if it commits nothing new.
 */
function isOutlined(piece: Piece, change: LogChange, view: LogsView, spec: PictureSpec): boolean {
  const { first, last, text } = piece
  const [knew, knows] = change.committed
  const hasArrived = last >= change.firstNew
  const isCommitted = spec.parts.has('commit') && last > knew && first <= knows
  const isSmallStep = spec.parts.has('sessions') || view.commitIndex <= change.settled
  if (isLesson(spec) && isSmallStep) return hasArrived || isCommitted
  const isReplacement = change.gone !== null && !isLesson(spec)
  if (last <= change.settled || isReplacement) return hasArrived
  const isInPassing = isSession(text) || (isQuiet(text) && last < lastIndex(view.reference))
  return (hasArrived || isCommitted) && !isInPassing
}

/**
 * A waiting client retries whatever else happens. A step is only about a retry if it brings or commits the first attempt
 * too, if the server catches up, or if a lesson shows what clients do.
 */
function isRetryInPassing(
  piece: Piece,
  { log, change }: Row,
  view: LogsView,
  { parts }: PictureSpec,
): boolean {
  const { first, last, retryOf: attempt = first } = piece
  if (attempt === last || parts.has('sessions') || parts.has('history')) return false
  // An old leader has other entries at the committed indexes.
  const isCommitted = (index: number) =>
    index <= view.commitIndex &&
    termAt(log, logIndex(index)) === termAt(view.committed, logIndex(index))
  const isCommittedNow = attempt > change.settled && isCommitted(attempt)
  const isCatchUp = last >= change.firstNew && last <= change.settled && isCommitted(last)
  return attempt < change.firstNew && !isCommittedNow && !isCatchUp
}
