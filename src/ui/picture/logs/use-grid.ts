import type { RefObject } from 'react'

import { lastIndex } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { usePicture } from '../../parts/picture-context'
import { useMedia } from '../../parts/use-media'
import { useSize, type Size } from '../../parts/use-size'
import {
  columnsSeen,
  evenColumns,
  followedIndex,
  lastPage,
  placesFrom,
  shareWidth,
  type Column,
  type LogWithRetries,
  type Span,
} from './log-columns'
import { fitLogs, minColumns, paneLogs, widthOfLogs, type LogLayout } from './log-layout'
import { firstConflict, retriesIn } from './log-story'
import { textLengths } from './log-texts'
import { rowView, type LogsView, type RowView } from './log-view'
import { slideContent } from './slide-texts'
import { useColumnScroll, type ColumnScroll } from './use-column-scroll'

/** The part of the logs that is in view, and its measures. */
export interface Grid {
  readonly layout: LogLayout
  readonly width: number
  readonly valuesLength: number
  readonly span: Span
  readonly scroll: ColumnScroll
  readonly columns: readonly Column[]
  readonly rows: readonly (LogWithRetries & { readonly row: RowView })[]
  /** The first index at which two logs differ, or null. */
  readonly conflict: number | null
  readonly isInView: (index: number) => boolean
  /** Scrolls just far enough to show an index. */
  readonly show: (index: number) => void
}

interface MeasuredGrid {
  /** For the element that the logs fill, and for the one that scrolls. */
  readonly box: RefObject<HTMLElement | null>
  readonly scroller: RefObject<HTMLDivElement | null>
  readonly grid: Grid
}

/** Chooses the columns that are drawn, and their widths. */
export function useGrid(
  world: World | null,
  view: LogsView,
  isSlide: boolean,
  hasNames: boolean,
): MeasuredGrid {
  const [box, boxSize] = useSize<HTMLElement>()
  const [scroller, scrollerSize] = useSize<HTMLDivElement>()
  const isLow = useMedia('(max-height: 879px)') && view.servers.length > 5
  const { start } = view
  const end = Math.max(view.end, isSlide ? start + minColumns - 1 : 0)
  const lengths = textLengths(world, (boxSize?.width ?? 0) < (isSlide ? 480 : 600) ? 11 : 16)
  const spec = usePicture()
  const usual = {
    ...lengths,
    rows: view.servers.length,
    columns: end - start + 1,
    indexLength: String(view.end).length,
  }
  const content = isSlide ? slideContent(usual, world, spec) : usual
  const layout = isSlide
    ? fitLogs(content, slideRoom(boxSize, hasNames), hasNames ? nameWidth : 0)
    : paneLogs(content, isLow)
  const fullWidth = scrollerSize?.width ?? 0
  const room = fullWidth - widthOfLogs(layout, 0)
  const span = { start, end, seen: columnsSeen(room, layout) }

  const logs = view.servers.map((id) => rowView(world, id, view.marked))
  const conflict = firstConflict(logs.map(({ log }) => log))
  const followed = followedIndex(span, conflict, lastIndex(view.reference))
  const step = layout.narrow
  const scroll = useColumnScroll(scroller, { min: start, max: lastPage(span), followed, step })
  const places = placesFrom(span, scroll.first, scroll.isFollowing ? conflict : null)
  const indexes = places.filter((place) => typeof place === 'number')
  const rows = logs.map((row) => ({ row, log: row.log, retries: retriesIn(row.log, indexes) }))
  const columns = isSlide
    ? evenColumns(places, layout)
    : shareWidth(places, rows, { room, narrow: step, conflict })
  const natural = columns.reduce((sum, { width }) => sum + width, widthOfLogs(layout, 0))
  const width = isSlide || layout.values === 0 ? natural : Math.max(natural, fullWidth)

  const isInView = (index: number) => indexes.includes(index)
  const show = (index: number) => {
    if (!isInView(index)) scroll.scrollTo(index < scroll.first ? index : index - span.seen + 2)
  }
  const { valuesLength } = content
  const grid = { layout, width, valuesLength, span, scroll, columns, rows, conflict }
  return { box, scroller, grid: { ...grid, isInView, show } }
}

/** The width of a server's name without its commit index. */
const nameWidth = 52

/** A single log has a height of its own. Before the first layout, the logs have about their natural size. */
function slideRoom(box: Size | null, hasNames: boolean): Size {
  const { width, height } = box === null || box.width === 0 ? { width: 360, height: 220 } : box
  return { width, height: hasNames ? height : 90 }
}
