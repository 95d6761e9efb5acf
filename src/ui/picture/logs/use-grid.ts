import { useRef, type RefObject } from 'react'

import { lastIndex } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { usePicture, type PictureSpec } from '../../parts/picture-context'
import { useSize, type Size } from '../../parts/use-size'
import {
  columnsSeen,
  followedColumn,
  lastPage,
  placesFrom,
  shareWidth,
  type Place,
  type Wish,
} from './log-columns'
import { foldsOf } from './log-folds'
import {
  fitLogs,
  leastHeight,
  valueLetter,
  widthBeside,
  type LogContent,
  type LogLayout,
} from './log-layout'
import {
  asideWidth,
  piecesOf,
  rowsOf,
  wishesOf,
  type Column,
  type Piece,
  type Row,
} from './log-rows'
import { firstConflict } from './log-story'
import { textLengths } from './state-texts'
import type { LogsView } from './log-view'
import { logContent } from './slide-texts'
import { useColumnScroll, type ColumnScroll } from './use-column-scroll'

/** The part of the logs that is in view, and its measures. */
export interface Grid {
  readonly layout: LogLayout
  readonly content: LogContent
  /** The width of the table, of each of its columns of entries, and of the column of ghosts. */
  readonly width: number
  readonly widths: readonly number[]
  readonly aside: number
  /** Whether there is room for the note beside a ghost. */
  readonly hasNotes: boolean
  readonly minHeight: number
  readonly scroll: ColumnScroll
  readonly columns: readonly Column[]
  readonly rows: readonly (Row & { readonly pieces: readonly Piece[] })[]
  /** The first and the last index in view, and the last one that has a column. */
  readonly firstSeen: number
  readonly lastSeen: number
  readonly end: number
  /** The first index at which two logs differ, or null. */
  readonly conflict: number | null
  readonly isInView: (index: number) => boolean
  /** Scrolls just far enough to show an index. */
  readonly show: (index: number) => void
  readonly centre: (index: number) => void
}

interface MeasuredGrid {
  /** For the element that the logs fill, and for the one that scrolls. */
  readonly box: RefObject<HTMLElement | null>
  readonly scroller: RefObject<HTMLDivElement | null>
  readonly grid: Grid
}

/** Short logs have room for this many entries, so that the first ones don't change the scale. */
const minColumns = 4
/** In pixels. Narrower logs have no room for empty columns. */
const tightWidth = 340
/** More columns than this never show all their commands. */
const maxWhole = 24
/** The columns that shrink to their term before the font gets smaller. A lesson may speak of any entry. */
const givesWay = {
  story: { always: ['quiet'], forGhosts: ['quiet', 'command'] },
  lesson: { always: [], forGhosts: ['quiet'] },
} as const
/** The size before the first layout, and the space beside the table. */
const firstSize = { width: 360, height: 220 }
const sideMargins = 16
/** The height of a row with two lines of small print. */
const twoLinesHeight = 26

/** Chooses the columns that are drawn, and their widths. `before` is the world that changes are marked against. */
export function useGrid(
  world: World | null,
  before: World | null,
  view: LogsView,
  head: LogContent['head'],
): MeasuredGrid {
  const [box, size] = useSize<HTMLElement>()
  const scroller = useRef<HTMLDivElement>(null)
  const spec = usePicture()
  const measured = size === null || size.width === 0 ? firstSize : size
  const plan = planGrid({ world, before, view, spec, head }, measured)
  const { span, aside, hasNotes, conflict, columnOf, indexOf } = plan
  const { start, end } = span

  const pinned = conflict === null ? null : columnOf(conflict)
  // Voters compare the ends of their logs.
  const newest = spec.parts.has('tally') ? view.end : lastIndex(view.reference)
  const followed = followedColumn(span, pinned, columnOf(newest))
  const step = plan.layout.narrow
  const scroll = useColumnScroll(scroller, { min: start, max: lastPage(span), followed, step })
  const places = placesFrom(span, scroll.first, scroll.isFollowing ? pinned : null)
  const { columns, rows, wishesIn } = plan.drawnIn(places)
  const widths = shareWidth(wishesIn(plan.layout), plan.forColumns, step)
  const spare = widths.reduce((left, width) => left - width, plan.forColumns)
  const { layout, content } = widenValues(plan, world, spare)
  const natural = widths.reduce((sum, width) => sum + width, widthBeside(layout) + aside)
  const width = view.isLocal || layout.values === 0 ? natural : Math.max(natural, plan.fullWidth)

  const isInView = (index: number) => places.includes(columnOf(index))
  const show = (index: number) => {
    const column = columnOf(index)
    if (!isInView(index)) scroll.scrollTo(column < scroll.first ? column : column - span.seen + 2)
  }
  const centre = (index: number) => scroll.scrollTo(columnOf(index) - Math.floor(span.seen / 2))
  const seen = {
    firstSeen: indexOf(scroll.first),
    lastSeen: indexOf(scroll.first + span.seen) - 1,
    end: indexOf(end + 1) - 1,
  }
  const sizes = { layout, content, width, widths, aside, hasNotes, minHeight: leastHeight(content) }
  const grid = { ...sizes, ...seen, scroll, columns, rows, conflict, isInView, show, centre }
  return { box, scroller, grid }
}

/** Gives the values the pixels that the entries leave, if they need them. */
function widenValues(
  { layout, content }: Pick<Grid, 'layout' | 'content'>,
  world: World | null,
  spare: number,
): Pick<Grid, 'layout' | 'content'> {
  const letter = valueLetter(layout.font)
  const room = content.valuesLength + Math.floor(spare / letter)
  if (layout.values === 0 || room <= content.valuesLength) return { layout, content }
  const valuesLength = Math.max(content.valuesLength, textLengths(world, room).valuesLength)
  const values = layout.values + Math.ceil((valuesLength - content.valuesLength) * letter)
  return { layout: { ...layout, values }, content: { ...content, valuesLength } }
}

interface Pictured {
  readonly world: World | null
  readonly before: World | null
  readonly view: LogsView
  readonly spec: PictureSpec
  readonly head: LogContent['head']
}

/** All that doesn't depend on where the user has scrolled to: the rows, their columns, and the size of the font. */
function planGrid({ world, before, view, spec, head }: Pictured, box: Size) {
  const fullWidth = box.width - sideMargins
  const isSlide = view.isLocal
  const hasLowRows = box.height < (view.servers.length + 1) * twoLinesHeight
  const content = logContent(world, view, spec, head, fullWidth < 700 ? 11 : 16, hasLowRows)
  const logs = rowsOf(world, before, view, spec, fullWidth < 700 ? 1 : 3)
  const slots = Object.values(world?.servers ?? {})
  const conflict = firstConflict(logs.map(({ log }) => log))
  const lookedAt = spec.look?.type === 'entry' ? spec.look.index : null

  const { columnOf, indexOf } = foldsOf(logs)
  const start = columnOf(view.start)
  const lastEntry = Math.max(view.end, ...logs.map(({ log, lost }) => lastIndex(lost ?? log)))
  // Ghosts take the place of the empty columns. A lesson with little room needs it for its entries.
  const isTight = spec.before !== undefined && fullWidth < tightWidth
  const least = isTight || logs.some(({ aside }) => aside !== null) ? 1 : minColumns
  const end = Math.max(columnOf(lastEntry), start + least - 1)
  const count = end - start + 1
  const drawnIn = (places: readonly Place[]) => {
    const columns = places.map((place): Column => {
      if (typeof place !== 'number') return { type: place }
      return { type: 'entries', first: indexOf(place), last: indexOf(place + 1) - 1 }
    })
    const rows = logs.map((row) => ({ ...row, pieces: piecesOf(row, columns, slots, view, spec) }))
    const pieces = rows.flatMap((row) => row.pieces)
    const wishesIn = (layout: LogLayout) => wishesOf(columns, pieces, layout, conflict, lookedAt)
    return { columns, rows, wishesIn }
  }

  const whole =
    count > maxWhole ? null : drawnIn(placesFrom({ start, end, seen: count }, start, null))
  const sum = (layout: LogLayout, widthOf: (wish: Wish) => number) =>
    whole?.wishesIn(layout).reduce((total, wish) => total + widthOf(wish), 0) ?? Infinity
  const widthWithout = (layout: LogLayout, shrunk: readonly Wish['rank'][]) =>
    sum(layout, ({ rank, width }) => (shrunk.includes(rank) ? layout.narrow : width))
  // A frame is narrower than the sandbox, in which its author could read the commands.
  const keepsCommands = spec.before !== undefined || spec.isLikeSandbox === true
  const { always, forGhosts } = keepsCommands ? givesWay.lesson : givesWay.story
  const neededWidth = (each: LogLayout) =>
    Math.max(
      widthWithout(each, always),
      widthWithout(each, forGhosts) + asideWidth(logs, each, false),
    )
  const room = { width: fullWidth, height: box.height }
  const layout = fitLogs(content, room, neededWidth, isSlide ? 'readable' : 'steady')
  const forNotes = fullWidth - widthBeside(layout) - sum(layout, (wish) => wish.whole)
  const hasNotes = asideWidth(logs, layout, true) <= forNotes
  const aside = asideWidth(logs, layout, hasNotes)
  const forColumns = fullWidth - widthBeside(layout) - aside
  // A slide has no strip to scroll with, so it gives up commands to show every entry.
  const isAllSeen = isSlide && count * layout.narrow <= forColumns && count <= maxWhole
  const span = { start, end, seen: isAllSeen ? count : columnsSeen(forColumns, layout) }
  const sizes = { layout, content, span, aside, hasNotes, fullWidth, forColumns }
  return { ...sizes, conflict, columnOf, indexOf, drawnIn }
}
