import { useRef } from 'react'

import { useScaledSize, type Size } from '../../parts/use-size'
import {
  asideWidth,
  columnAround,
  columnsWithTexts,
  foldWidth,
  followedColumn,
  lastPage,
  placesFrom,
  shareWidth,
  wishesOf,
  type Place,
  type Wish,
} from './log-columns'
import { foldsOf } from './log-folds'
import { fitLogs, lineHeightIn, valueLetter, widthBeside, type LogLayout } from './log-layout'
import type { Column, LogsModel, Piece, RowModel } from './logs-model'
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
  /** Shows folded entries beside the newest ones. Without room for more, it scrolls back by a page. */
  readonly openFold: () => void
  /** Scrolls on until the entry after the last one in view is the first. */
  readonly showLater: () => void
}

/** How many columns are in view: at most, at least, and if the font can be chosen for it, before and after scrolling back. */
const maxSeen = 24
const leastSeen = 2
const wantedSeen = 4
const wantedOpened = 9
/** The size before the first layout, and the space beside the table. */
const firstSize = { width: 360, height: 220 }
const sideMargins = 16
/** A vote has room in two lines of this width. */
const leastWordsWidth = 70

/** Chooses the columns that are drawn, and their widths. The logs fill the element `box`, and scroll in `scroller`. */
export function useGrid(modelIn: (room: Size) => LogsModel) {
  const [box, size] = useScaledSize<HTMLElement>()
  const scroller = useRef<HTMLDivElement>(null)
  const measured = size === null || size.width === 0 ? firstSize : size
  const room = { width: measured.width - sideMargins, height: measured.height }
  const model = modelIn(room)
  const folded = planGrid(model, room)
  const { span, columnOf, indexOf } = folded
  const { start, end } = span

  const { conflict, focus } = model
  const conflicting = conflict == null ? null : columnOf(conflict.first)
  const pinned = [conflict?.first, model.stepIndex].flatMap((index) =>
    index === undefined ? [] : Math.min(end, Math.max(start, columnOf(index))),
  )
  const newest = Math.max(columnOf(conflict?.newest ?? model.end), ...pinned)
  const followed =
    focus == null ? followedColumn(span, conflicting, newest) : columnAround(span, columnOf(focus))
  const step = folded.layout.narrow
  const scroll = useColumnScroll(scroller, { min: start, max: lastPage(span), followed, step })
  const planOpened = () => planGrid(opened(model), room, Math.min(span.seen, wantedSeen))
  const plan = scroll.isFollowing ? folded : planOpened()
  const places = scroll.isFollowing
    ? placesFrom(span, scroll.first, pinned)
    : placesFrom(plan.spanFrom(scroll.first), scroll.first, [])
  const { columns, rows, wishesIn } = plan.drawnIn(places)
  const forColumns = room.width - widthBeside(plan.layout) - plan.aside
  const widths = shareWidth(wishesIn(plan.layout), forColumns, plan.layout.narrow)
  const spare = forColumns - sumOf(widths)
  const layout = widenValues(plan.layout, model, spare)
  const taken = widths.reduce((sum, width) => sum + width, widthBeside(layout))
  // The words get what the entries leave.
  const aside = model.isCentred === true ? plan.aside : Math.max(plan.aside, room.width - taken)
  const lineHeight = lineHeightIn(model.content, room)

  const isInView = (index: number) => places.includes(columnOf(index))
  const scrollToEndAt = (column: number) => {
    const { spanFrom } = planOpened()
    let first = Math.max(start, column - maxSeen)
    while (first < column && !placesFrom(spanFrom(first), first, []).includes(column)) first++
    scroll.scrollTo(first)
  }
  const show = (index: number) => {
    if (isInView(index)) return
    const column = columnOf(index)
    if (column < scroll.first) scroll.scrollTo(column)
    else scrollToEndAt(column)
  }
  const openFold = () => {
    const withNewest = lastPage(planOpened().span)
    if (withNewest < scroll.first) scroll.scrollTo(withNewest)
    else scrollToEndAt(scroll.first - 1)
  }
  const centre = (index: number) =>
    scroll.scrollTo(columnOf(index) - Math.floor(planOpened().span.seen / 2))
  const seen = {
    firstSeen: indexOf(scroll.first),
    lastSeen: columns.findLast((column) => column.type === 'entries')?.last ?? 0,
    end: indexOf(end + 1) - 1,
  }
  const sizes = { layout, width: taken + aside, widths, aside, hasNotes: plan.hasNotes, lineHeight }
  const showLater = () => scroll.scrollTo(columnOf(seen.lastSeen) + 1)
  const moves = { show, centre, openFold, showLater }
  const grid: Grid = { ...sizes, ...seen, ...moves, model, scroll, columns, rows, isInView }
  return { box, scroller, grid }
}

/** A user who scrolls back wants to read entries, so these take the room of the words, and a smaller font. */
function opened(model: LogsModel): LogsModel {
  // A slide has no Follow, which would bring the words back.
  if (model.isSlide === true) return model
  const wantedColumns = Math.max(wantedOpened, model.content.wantedColumns ?? 0)
  return { ...model, content: { ...model.content, wordsWidth: 0, wantedColumns } }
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

/** All that doesn't depend on where the user has scrolled to: the rows, their columns, and the size of the font. */
function planGrid(model: LogsModel, room: Size, keptTexts = maxSeen) {
  const { columnOf, indexOf } = model.folds ?? foldsOf([])
  const [start, end] = [columnOf(model.start), columnOf(model.end)]
  const drawnIn = (places: readonly Place[]) => {
    const columns = places.map((place): Column => {
      if (typeof place !== 'number') return { type: place }
      return { type: 'entries', first: indexOf(place), last: indexOf(place + 1) - 1 }
    })
    const rows = model.rows.map((row) => ({ ...row, pieces: row.piecesIn(columns) }))
    const pieces = rows.flatMap((row) => row.pieces)
    const wishesIn = (layout: LogLayout) => wishesOf(columns, pieces, layout, model)
    return { columns, rows, wishesIn }
  }
  const drawnFrom = (first: number) =>
    drawnIn(Array.from({ length: Math.min(maxSeen, end - first + 1) }, (_, i) => first + i))
  const newest = drawnFrom(Math.max(start, end - maxSeen + 1))
  const isAll = end - start < maxSeen
  const fit = model.isSlide === true && isAll ? fitWhole : fitNewest
  const { layout, hasNotes } = fit(model, room, newest.wishesIn)
  const wishes = newest.wishesIn(layout)
  // A slide has no strip to scroll with, so it gives up commands to show every entry.
  const least = wishes.map(({ width }) =>
    model.isSlide === true ? Math.min(width, layout.narrow) : width,
  )
  const { wordsWidth = 0 } = model.content
  const besideAll = room.width - widthBeside(layout) - sumOf(least)
  // Its words take more lines, if that is enough.
  const areWrapped = fit === fitWhole && besideAll >= leastWordsWidth
  const forWords = areWrapped ? Math.min(wordsWidth, besideAll) : wordsWidth
  const aside = Math.max(forWords, asideWidth(model.rows, layout, hasNotes))
  const forColumns = room.width - widthBeside(layout) - aside
  const fitsAll = isAll && sumOf(least) <= forColumns
  const fold = foldWidth(model.end, layout)
  const seenOf = (some: readonly Wish[], width: number) =>
    Math.max(leastSeen, columnsWithTexts(width, isAll ? some : asOverview(some, keptTexts, layout)))
  const span = {
    start,
    end,
    seen: fitsAll ? end - start + 1 : seenOf(wishes.toReversed(), forColumns - fold),
  }
  const spanFrom = (first: number) => {
    if (first >= lastPage(span)) return span
    const width = forColumns - (first > start ? 2 : 1) * fold
    // One more column stands for all later ones.
    const seen = seenOf(drawnFrom(first).wishesIn(layout), width) + 1
    return { ...span, seen: Math.min(seen, end - first) }
  }
  return { layout, span, spanFrom, aside, hasNotes, columnOf, indexOf, drawnIn }
}

/** In a long log, a user looks for terms and differences. So the columns that opening adds have only their terms. */
function asOverview(
  wishes: readonly Wish[],
  keptTexts: number,
  { narrow }: LogLayout,
): readonly Wish[] {
  return wishes.map((wish, i) =>
    i < keptTexts ? wish : { ...wish, width: Math.min(wish.width, narrow) },
  )
}

type WishesIn = (layout: LogLayout) => readonly Wish[]

/** A run's font stays while its logs grow. It leaves room for a few commands, and older ones are folded. */
function fitNewest({ content, rows, end }: LogsModel, room: Size) {
  const { wordsWidth = 0, wantedColumns = wantedSeen } = content
  const layout = fitLogs(
    content,
    room,
    // The column of voters comes and goes, and the font does not give way to it.
    (each) =>
      foldWidth(end, each) + wantedColumns * each.wide + Math.max(0, wordsWidth - each.notes),
  )
  return { layout, hasNotes: asideWidth(rows, layout, true) <= wordsWidth }
}

/** A slide's font gets smaller until all entries have their texts. No-ops and sessions give way only to a ghost. */
function fitWhole({ content, rows }: LogsModel, room: Size, wishesIn: WishesIn) {
  const { wordsWidth = 0 } = content
  const layout = fitLogs(content, room, (each) => {
    const wishes = wishesIn(each)
    const withoutQuiet = wishes.map(({ rank, width }) => (rank === 'quiet' ? each.narrow : width))
    return Math.max(
      sumOf(wishes.map(({ width }) => width)) + wordsWidth,
      sumOf(withoutQuiet) + asideWidth(rows, each, false),
    )
  })
  const spare = room.width - widthBeside(layout) - sumOf(wishesIn(layout).map(({ whole }) => whole))
  return { layout, hasNotes: asideWidth(rows, layout, true) <= Math.max(wordsWidth, spare) }
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, each) => sum + each, 0)
}
