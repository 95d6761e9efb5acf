import type { Size } from '../../parts/use-size'
import { leastSeen, sumOf, type Plan } from './grid-plan'
import {
  asideWidth,
  columnsWithTexts,
  foldWidth,
  lastPage,
  shareWidth,
  wishesOf,
  type Span,
  type Wish,
} from './log-columns'
import { fitLogs, widthBeside, type LogLayout } from './log-layout'
import type { Column, LogsModel } from './logs-model'

/** How many columns are in view at most, and how many the font of a longer log leaves room for. */
const maxSeen = 24
const wantedSeen = 4
/** A vote has room in two lines of this width. */
const leastWordsWidth = 70

type WishesIn = (layout: LogLayout) => readonly Wish[]

/** The logs of a demo or a lesson. Each column is as wide as its command, because the sentence may speak of it. */
export function planSlide(model: LogsModel, room: Size): Plan {
  const { start, end } = model
  const newest = wishesFrom(model, Math.max(start, end - maxSeen + 1))
  const isAll = end - start < maxSeen
  const { layout, hasNotes } = isAll ? fitWhole(model, room, newest) : fitNewest(model, room)
  const wishes = newest(layout)
  // A slide has no strip to scroll with, so it gives up commands to show every entry.
  const least = sumOf(wishes.map(({ width }) => Math.min(width, layout.narrow)))
  const { wordsWidth = 0 } = model.content
  const besideAll = room.width - widthBeside(layout) - least
  // Its words take more lines, if that is enough.
  const areWrapped = isAll && besideAll >= leastWordsWidth
  const forWords = areWrapped ? Math.min(wordsWidth, besideAll) : wordsWidth
  const aside = Math.max(forWords, asideWidth(model.rows, layout, hasNotes))
  const forColumns = room.width - widthBeside(layout) - aside
  const fold = foldWidth(end, layout)
  const seenOf = (some: readonly Wish[], width: number) =>
    Math.max(leastSeen, columnsWithTexts(width, some))
  const fitsAll = isAll && least <= forColumns
  const seen = fitsAll ? end - start + 1 : seenOf(wishes.toReversed(), forColumns - fold)
  const span = { start, end, seen }

  function spanFrom(first: number): Span {
    if (first >= lastPage(span)) return span
    const width = forColumns - (first > start ? 2 : 1) * fold
    // One more column stands for all later ones.
    const withMore = seenOf(wishesFrom(model, first)(layout), width) + 1
    return { ...span, seen: Math.min(withMore, end - first) }
  }
  const widthsOf: Plan['widthsOf'] = (columns, pieces) =>
    shareWidth(wishesOf(columns, pieces, layout, model), forColumns, layout.narrow)
  return { layout, span, spanFrom, aside, hasNotes, widthsOf }
}

function wishesFrom(model: LogsModel, first: number): WishesIn {
  const length = Math.min(maxSeen, model.end - first + 1)
  const columns = Array.from({ length }, (_, i): Column => ({ type: 'entries', index: first + i }))
  const pieces = model.rows.flatMap((row) => row.piecesIn(columns))
  return (layout) => wishesOf(columns, pieces, layout, model)
}

/** The font of a long log stays while it grows. It leaves room for a few commands, and older ones are folded. */
function fitNewest({ content, rows, end }: LogsModel, room: Size) {
  const { wordsWidth = 0 } = content
  const layout = fitLogs(
    content,
    room,
    // The column of voters comes and goes, and the font does not give way to it.
    (each) => foldWidth(end, each) + wantedSeen * each.wide + Math.max(0, wordsWidth - each.notes),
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
