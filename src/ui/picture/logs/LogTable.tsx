import {
  useEffect,
  useEffectEvent,
  type ComponentProps,
  type CSSProperties,
  type KeyboardEvent,
  type ReactNode,
} from 'react'

import { logIndex, serverId } from '../../../core/raft/index'
import type { Selection } from '../../../runtime/recording/shared-run'
import { rem } from '../../parts/text-scale'
import type { Size } from '../../parts/use-size'
import styles from './LogGrid.module.css'
import { LogAxis } from './LogAxis'
import { columnsBefore, LogRow } from './LogRow'
import { leastHeight, variablesOf } from './log-layout'
import type { LogsModel } from './logs-model'
import { useGrid, type Grid } from './use-grid'

/** In a lower row, a mark below a cell would cover its text. */
const lowRowHeight = 54

interface TableProps {
  /** It is scrolled into view. */
  readonly selection: Selection | null
  readonly marked: readonly Selection[]
  readonly onPick: (picked: Selection) => void
  /** With it, the table is one tab stop. */
  readonly onKey?: ((event: KeyboardEvent, grid: Grid) => void) | undefined
  /** Draws a server's role in the place of its log. Then the model has no columns. */
  readonly roleOf?: ((id: string) => ReactNode) | undefined
  /** Whether the logs change faster than they are drawn. */
  readonly isBusy?: boolean
}

export interface LogTableProps extends TableProps, ComponentProps<'section'> {
  readonly modelIn: (room: Size) => LogsModel
  /** The line below the logs. It is passed in, so that a lesson doesn't load it. */
  readonly foot?: (grid: Grid) => ReactNode
  /** The lines above and below the table. The model counts them in `linesAround`. */
  readonly above?: ((grid: Grid) => ReactNode) | undefined
  readonly below?: ((grid: Grid) => ReactNode) | undefined
}

/**
 * The one drawing of logs: aligned by index, and as large as their box allows. Only the visible columns are drawn, so the
 * length of a log doesn't matter.
 */
export function LogTable({
  modelIn,
  foot,
  above,
  below,
  roleOf,
  selection,
  marked,
  onPick,
  onKey,
  isBusy = false,
  ...attributes
}: LogTableProps) {
  const { box, scroller, grid } = useGrid(modelIn)
  const { layout, scroll, model } = grid
  return (
    <section
      {...attributes}
      ref={box}
      className={styles.logs}
      style={{
        ...variablesOf(layout, grid.lineHeight),
        minHeight: model.isSlide ? undefined : rem(leastHeight(model.content)),
      }}
      data-size={model.isSlide ? 'slide' : 'table'}
      data-busy={isBusy}
      data-form={layout.form}
      data-compact={layout.isCompact}
      data-low={layout.rowHeight < lowRowHeight}
      data-scrolled={!scroll.isFollowing}
      data-names={model.content.head}
      aria-label="Logs"
    >
      {above?.(grid)}
      <div
        className={styles.scroll}
        ref={scroller}
        tabIndex={onKey ? undefined : 0}
        onScroll={scroll.onScroll}
      >
        {/* A table that is wider than its box needs that room too, or its names would scroll out. */}
        <div style={{ width: `calc(max(100%, ${rem(grid.width)}) + ${scroll.overflow}px)` }}>
          <Table {...{ grid, selection, marked, onPick, onKey, roleOf, isBusy }} />
        </div>
      </div>
      {below?.(grid)}
      {foot?.(grid)}
    </section>
  )
}

function Table({
  grid,
  selection,
  marked,
  onPick,
  onKey,
  roleOf,
  isBusy = false,
}: TableProps & { readonly grid: Grid }) {
  const show = useEffectEvent(grid.show)
  useEffect(() => {
    if (selection?.type === 'entry') show(selection.index)
  }, [selection])
  const isSelectionInView = selection?.type === 'entry' && grid.isInView(selection.index)
  const others = [grid.aside, grid.layout.notes, grid.layout.values].filter((width) => width > 0)
  return (
    <table
      className={styles.table}
      style={{
        ...({ '--table-width': rem(grid.width) } as CSSProperties),
        width: rem(grid.width),
        marginInline: grid.model.isCentred && !grid.scroll.overflow ? 'auto' : 0,
      }}
      role="grid"
      aria-label="Logs of all servers, one column an index"
      aria-rowcount={grid.rows.length + 1}
      aria-colcount={grid.end + columnsBefore(grid) + others.length + Number(roleOf !== undefined)}
      aria-activedescendant={
        isSelectionInView ? `log-${selection.server}-${selection.index}` : undefined
      }
      tabIndex={onKey && 0}
      onKeyDown={(event) => onKey?.(event, grid)}
      onClick={({ target, detail, currentTarget }) => {
        // After a click with a pointer, the arrow keys step through the run as before.
        if (detail > 0) currentTarget.blur()
        const isOn = (part: string) => target instanceof Element && target.closest(part) !== null
        if (isOn('[data-fold]')) grid.openFold()
        if (isOn('[data-newer]')) grid.showLater()
        const picked = pick(target)
        if (picked !== null) onPick(picked)
      }}
    >
      <LogAxis grid={grid} isBare={roleOf !== undefined} />
      <tbody>
        {grid.rows.map((row) => (
          <LogRow
            key={row.id}
            grid={grid}
            row={row}
            isBusy={isBusy}
            role={roleOf?.(row.id)}
            selected={[selection, ...marked].map((each) => selectedIn(each, row.id))}
          />
        ))}
      </tbody>
    </table>
  )
}

function selectedIn(selection: Selection | null, id: string): 'row' | number | null {
  if (selection?.type === 'server' && selection.server === id) return 'row'
  return selection?.type === 'entry' && selection.server === id ? selection.index : null
}

/** The selection for a click: an entry, or a server if the click is on its name. */
function pick(target: EventTarget): Selection | null {
  const cell = target instanceof Element && target.closest<HTMLElement>('[data-entry], [data-row]')
  const { row, server, column } = cell ? cell.dataset : {}
  if (row !== undefined) return { type: 'server', server: serverId(row) }
  if (server === undefined) return null
  return { type: 'entry', server: serverId(server), index: logIndex(Number(column)) }
}
