import { smallWidth, widthOfCell, type LogLayout } from './log-layout'
import { isQuiet, isSession } from './log-texts'
import type { Aside, Column, LogsModel, Piece, RowModel } from './logs-model'

/** The columns that there are, and how many of them are in view. */
export interface Span {
  readonly start: number
  readonly end: number
  readonly seen: number
}

/** Short logs have room for this many entries, so that the first ones don't change the scale. */
export const minColumns = 2
/** How many of these columns, from the first on, fit into `room` pixels with their texts. */
export function columnsWithTexts(room: number, wishes: readonly Wish[]): number {
  const widthOf = (some: readonly Wish[]) => some.reduce((sum, { width }) => sum + width, 0)
  return wishes.filter((_, last) => widthOf(wishes.slice(0, last + 1)) <= room).length
}

/** The first column in view when the grid is scrolled to its end. */
export function lastPage({ start, end, seen }: Span): number {
  return Math.max(start, end - seen + 1)
}

/**
 * The first column in view unless the user scrolls: the newest entries, but while logs conflict, the conflict and
 * the end of the leader's log (`newest`).
 */
export function followedColumn(span: Span, conflict: number | null, newest: number): number {
  if (conflict === null) return lastPage(span)
  return Math.min(lastPage(span), Math.max(span.start, conflict - 1, newest - span.seen + 2))
}

/** The first column in view while `focus` is a third of the way in. */
export function columnAround(span: Span, focus: number): number {
  return Math.max(span.start, Math.min(lastPage(span), focus - Math.floor(span.seen / 3)))
}

/** The index of a column. fold: stands for those before the first one. gap: for those between its neighbours. more: for all after the last one. */
export type ColumnKey = number | 'fold' | 'gap' | 'more'

/**
 * The columns from `first` on, with older ones folded. Those that are `pinned` are always shown. If one is before `first`,
 * they take the room of the oldest others, and gaps stand for what is left out.
 */
export function placesFrom(
  span: Span,
  first: number,
  pinned: readonly number[],
): readonly ColumnKey[] {
  const length = Math.min(span.seen, span.end - first + 1)
  const more: readonly ColumnKey[] = first < lastPage(span) ? ['more'] : []
  const inView = columnsFrom(first, length - more.length)
  const oldest = Math.min(...pinned)
  if (oldest >= first)
    return first > span.start ? ['fold', ...inView, ...more] : [...inView, ...more]
  const kept = new Set([...pinned, ...columnsFrom(oldest, Math.floor(length / 4))])
  const shown = [...new Set([...kept, ...inView.toReversed()])]
    .slice(0, Math.max(kept.size, inView.length))
    .toSorted((a, b) => a - b)
  const withGaps = shown.flatMap((column, i): ColumnKey[] =>
    i === 0 || shown[i - 1] === column - 1 ? [column] : ['gap', column],
  )
  return [...withGaps, ...more]
}

function columnsFrom(first: number, length: number): readonly number[] {
  return Array.from({ length }, (_, i) => first + i)
}

/** The width in which a column shows its texts, and how much that matters. */
export interface Wish {
  readonly width: number
  /** The width in which none of them is shortened. */
  readonly whole: number
  /**
   * changed: a command that the step is about. urgent: a conflict or a snapshot. quiet: no-ops and sessions.
   * fold: it stands for other columns. none: it has no text.
   */
  readonly rank: 'changed' | 'urgent' | 'command' | 'quiet' | 'fold' | 'none'
}

/** The width of a column that stands for others, in logs that end at an index. */
export function foldWidth(end: number, layout: LogLayout): number {
  return smallWidth(`to ${Math.max(10, end)}`, layout) + layout.gap
}

/** How wide each column of a slide would like to be. */
export function wishesOf(
  columns: readonly Column[],
  pieces: readonly Piece[],
  layout: LogLayout,
  { conflict, lookedAt, end }: LogsModel,
): readonly Wish[] {
  return columns.map((column, at): Wish => {
    if (column.type !== 'entries') {
      const width = foldWidth(end, layout)
      return { width, whole: width, rank: 'fold' }
    }
    const own = pieces.filter(
      ({ place, span, text }) => text !== '' && place <= at && at < place + span,
    )
    const needs = own.map((piece) => Math.ceil(widthOfCell(piece, layout) / piece.span))
    const label = smallWidth(String(column.index), layout) + layout.gap
    const isLookedAt = own.length > 0 && column.index === lookedAt
    const isShared = own.length > 0 && own.every(({ span }) => span > 1)
    const width = Math.max(isShared ? layout.narrow : layout.wide, label, ...needs)
    const wholes = own.map((piece) => widthOfCell(piece.whole ?? piece, layout) / piece.span)
    const whole = Math.ceil(Math.max(width, ...wholes))
    const isUrgent = column.index === conflict?.first
    return { width, whole, rank: isLookedAt ? 'changed' : rankOf(own, isUrgent) }
  })
}

/** How much the texts of a column's pieces matter. */
function rankOf(pieces: readonly Piece[], isUrgent: boolean): Wish['rank'] {
  if (pieces.length === 0) return 'none'
  const changed = pieces.filter(({ type, isNew }) => isNew === true || type === 'ghost')
  if (changed.some(({ text }) => !isQuiet(text))) return 'changed'
  // A snapshot over several columns has room for its name anyway.
  if (isUrgent || pieces.some(({ type, span }) => type === 'snapshot' && span < 3)) return 'urgent'
  const areQuiet = pieces.every(({ type, text }) => type === 'snapshot' || isQuiet(text))
  return areQuiet && changed.every(({ text }) => isSession(text)) ? 'quiet' : 'command'
}

/** The order in which wishes are fulfilled. */
const turns = [
  ['fold', 'width'],
  ['changed', 'width'],
  ['urgent', 'width'],
  ['changed', 'whole'],
  ['command', 'width'],
  ['urgent', 'whole'],
  ['command', 'whole'],
  ['quiet', 'width'],
] as const

/**
 * Shares `room` pixels among the columns. Each has room for a term. What is left fulfils wishes, by their rank and
 * the newest first. The other columns share the rest evenly.
 */
export function shareWidth(wishes: readonly Wish[], room: number, narrow: number): number[] {
  const granted = new Map<Wish, number>()
  let left = room - wishes.length * narrow
  const hasShrunk = (wish: Wish) => !granted.has(wish) && !['quiet', 'none'].includes(wish.rank)
  // If every command fits, none of them gives way to another's whole text.
  const needed = wishes.filter(hasShrunk).reduce((sum, { width }) => sum + width - narrow, 0)
  const first =
    needed <= left ? turns.filter(([rank, size]) => size === 'width' && rank !== 'quiet') : []
  for (const [rank, size] of [...first, ...turns]) {
    // A no-op or a session never has its text while a command lacks its own.
    if (rank === 'quiet' && wishes.some(hasShrunk)) break
    for (const wish of wishes.filter((each) => each.rank === rank).toReversed()) {
      const more = wish[size] - (granted.get(wish) ?? narrow)
      if (more > 0 && more > left) continue
      granted.set(wish, wish[size])
      left -= more
    }
  }
  const even = narrow + Math.max(0, Math.floor(left / (wishes.length - granted.size)))
  return wishes.map((wish) => granted.get(wish) ?? Math.min(wish.width, even))
}

/** The note in two lines, or in one where rows are too low for two. */
export function noteLines({ lines }: Aside, { rowHeight }: LogLayout): readonly string[] {
  return rowHeight < 25 ? [lines.join(' ')] : lines
}

/** Whether the note is all there is to see of a fault. */
export function needsNote({ ghosts }: Aside): boolean {
  return ghosts.length === 0
}

/** The width of the widest ghosts after the entries, or 0 if no row has any. */
export function asideWidth(
  rows: readonly Pick<RowModel, 'aside'>[],
  layout: LogLayout,
  hasNotes: boolean,
): number {
  const widths = rows.map(({ aside }) => {
    if (aside == null) return 0
    const more = aside.more === undefined ? [] : [` ${aside.more}`]
    const lines = hasNotes || needsNote(aside) ? noteLines(aside, layout) : more
    const note = Math.max(0, ...lines.map((line) => smallWidth(line, layout)))
    const margins = (note === 0 ? 1 : 2) * layout.gap
    return aside.ghosts.reduce((sum, ghost) => sum + widthOfCell(ghost, layout), note + margins)
  })
  return Math.max(0, ...widths)
}
