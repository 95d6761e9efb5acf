import { useRef } from 'react'

import { useScaledSize, type Size } from '../../parts/use-size'
import { sumOf } from './grid-plan'
import { columnAround, followedColumn, lastPage, placesFrom, type ColumnKey } from './log-columns'
import { lineHeightIn, valueLetter, widthBeside, type LogLayout } from './log-layout'
import type { Column, LogsModel, Piece, RowModel } from './logs-model'
import { planSlide } from './slide-plan'
import { planTable } from './table-plan'
import { useColumnScroll, type ColumnScroll } from './use-column-scroll'

/** The part of the logs that is in view, and its measures. */
export interface Grid {
  readonly model: LogsModel
  readonly layout: LogLayout
  /** The width of the table, of each of its columns of entries, and of the column of ghosts and words. */
  readonly width: number
  readonly widths: readonly number[]
  readonly aside: number
  /** Whether there is room for the note beside a ghost. */
  readonly hasNotes: boolean
  readonly lineHeight: number
  readonly scroll: ColumnScroll
  readonly columns: readonly Column[]
  readonly rows: readonly (RowModel & { readonly pieces: readonly Piece[] })[]
  /** The first and the last index in view, and the last one that has a column. */
  readonly firstSeen: number
  readonly lastSeen: number
  readonly end: number
  readonly isInView: (index: number) => boolean
  /** Scrolls just far enough to show an index. */
  readonly show: (index: number) => void
  readonly centre: (index: number) => void
  /** Scrolls back until the last folded entry is the last in view. */
  readonly openFold: () => void
  /** Scrolls on until the entry after the last one in view is the first. */
  readonly showLater: () => void
}

/** The size before the first layout, and the space beside the table. */
const firstSize = { width: 360, height: 220 }
const sideMargins = 16

/** Chooses the columns that are drawn, and their widths. The logs fill the element `box`, and scroll in `scroller`. */
export function useGrid(modelIn: (room: Size) => LogsModel) {
  const [box, size] = useScaledSize<HTMLElement>()
  const scroller = useRef<HTMLDivElement>(null)
  const measured = size === null || size.width === 0 ? firstSize : size
  const room = { width: measured.width - sideMargins, height: measured.height }
  const model = modelIn(room)
  const plan = model.isSlide === true ? planSlide(model, room) : planTable(model, room)
  const { span, spanFrom } = plan
  const { start, end } = span

  const { conflict, focus } = model
  const pinned = [conflict?.first, model.stepIndex].flatMap((index) =>
    index === undefined ? [] : Math.min(end, Math.max(start, index)),
  )
  const newest = Math.max(conflict?.newest ?? end, ...pinned)
  const followed =
    focus == null
      ? followedColumn(span, conflict?.first ?? null, newest)
      : columnAround(span, focus)
  const step = plan.layout.narrow
  const scroll = useColumnScroll(scroller, { min: start, max: lastPage(span), followed, step })
  const places = scroll.isFollowing
    ? placesFrom(span, scroll.first, pinned)
    : placesFrom(spanFrom(scroll.first), scroll.first, [])
  const columns = places.map(columnAt)
  const rows = model.rows.map((row) => ({ ...row, pieces: row.piecesIn(columns) }))
  const pieces = rows.flatMap((row) => row.pieces)
  const widths = plan.widthsOf(columns, pieces)
  const spare = room.width - widthBeside(plan.layout) - plan.aside - sumOf(widths)
  const layout = widenValues(plan.layout, model, spare)
  const taken = widthBeside(layout) + sumOf(widths)
  // The words get what the entries leave.
  const aside = model.isCentred === true ? plan.aside : Math.max(plan.aside, room.width - taken)
  const lineHeight = lineHeightIn(model.content, room)

  const isInView = (index: number) => places.includes(index)
  function scrollToEndAt(index: number): void {
    let first = Math.max(start, index - 2 * span.seen)
    while (first < index && !placesFrom(spanFrom(first), first, []).includes(index)) first++
    scroll.scrollTo(first)
  }
  function show(index: number): void {
    if (isInView(index)) return
    if (index < scroll.first) scroll.scrollTo(index)
    else scrollToEndAt(index)
  }
  const lastSeen = columns.findLast((column) => column.type === 'entries')?.index ?? 0
  const moves = {
    show,
    centre: (index: number) => scroll.scrollTo(index - Math.floor(span.seen / 2)),
    openFold: () => scrollToEndAt(scroll.first - 1),
    showLater: () => scroll.scrollTo(lastSeen + 1),
  }
  const seen = { firstSeen: scroll.first, lastSeen, end }
  const sizes = { layout, width: taken + aside, widths, aside, hasNotes: plan.hasNotes, lineHeight }
  const grid: Grid = { ...sizes, ...seen, ...moves, model, scroll, columns, rows, isInView }
  return { box, scroller, grid }
}

function columnAt(place: ColumnKey): Column {
  return typeof place === 'number' ? { type: 'entries', index: place } : { type: place }
}

/** Gives the values the pixels that the entries leave, if they need them. */
function widenValues(layout: LogLayout, { valuesLengthIn }: LogsModel, spare: number): LogLayout {
  const letter = valueLetter(layout.font)
  const room = layout.valuesLength + Math.floor(spare / letter)
  if (layout.values === 0 || room <= layout.valuesLength) return layout
  const valuesLength = Math.max(layout.valuesLength, valuesLengthIn?.(room) ?? 0)
  const values = layout.values + Math.ceil((valuesLength - layout.valuesLength) * letter)
  return { ...layout, values, valuesLength }
}
