import { useEffect, useEffectEvent, type ComponentType, type KeyboardEvent } from 'react'

import { lastIndex, logIndex, serverId, type ServerId } from '../../../core/raft/index'
import { select, type Selection } from '../../../playground/store/selection-store'
import type { World } from '../../../core/world/world'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LogGrid.module.css'
import { LogRow, LogAxis, LogCopies, type Shared } from './LogRow'
import { copiesOf } from './copies'
import { moveInGrid } from './grid-keys'
import { variablesOf } from './log-layout'
import { disksOf, logsView, type LogsView } from './log-view'
import { notesColumn } from './slide-texts'
import { useGrid, type Grid } from './use-grid'
import { useLogsWorld, useSelectedLeader } from './use-logs'

/** In a lower row, a mark below a cell would cover its text. */
const lowRowHeight = 54

export interface LogsProps {
  /** On a slide the logs are centred, have no line below them, and tell nothing that a row's server doesn't know. */
  readonly size?: 'slide'
  /** Whether each server's term stands below its name, on a slide that may have no ring. */
  readonly showsTerms?: boolean
  /** Shows the log of this server only, and not its name. */
  readonly only?: ServerId
  /** What differs from this earlier world is marked. Null marks nothing, and undefined means that it is loading. */
  readonly before: World | null | undefined
  /** The line below the logs. It is passed in, so that a lesson doesn't load it. */
  readonly Foot?: ComponentType<PartProps> | undefined
}

/**
 * All logs, aligned by index, as large as their box allows. Only the visible columns are drawn, so the length of a
 * log doesn't matter. The table is one tab stop, and the arrow keys move the selected entry.
 */
export function Logs({ size, only, showsTerms = false, before, Foot }: LogsProps) {
  const isSlide = size !== undefined
  const { world, isBusy } = useLogsWorld()
  const { parts, isAsking } = usePicture()
  const leader = useSelectedLeader()
  const view = logsView(world, {
    only,
    showsProgress: isSlide ? parts.has('indexes') : (leader ?? false),
    isLocal: isSlide,
    keepsCompacted: parts.has('snapshot'),
  })
  const head = only !== undefined ? 'none' : showsTerms && parts.has('terms') ? 'term' : 'name'
  // A mark could give the answer away.
  const { box, scroller, grid } = useGrid(world, isAsking ? null : (before ?? null), view, head)
  const { layout, scroll } = grid
  return (
    <section
      ref={box}
      className={`${styles.logs} ${styles.filling}`}
      style={{ ...variablesOf(layout), minHeight: isSlide ? undefined : grid.minHeight }}
      data-size={size}
      data-form={layout.form}
      data-low={layout.rowHeight < lowRowHeight}
      data-names={head}
      data-busy={isBusy}
      data-loading={before === undefined}
      aria-label="Logs"
    >
      <div className={styles.scroll} ref={scroller} onScroll={scroll.onScroll}>
        {/* A table that is wider than its box needs that room too, or its names would scroll out. */}
        <div style={{ width: `calc(max(100%, ${grid.width}px) + ${scroll.overflow}px)` }}>
          <LogTable world={world} view={view} grid={grid} />
        </div>
      </div>
      {Foot && <Foot world={world} view={view} grid={grid} />}
    </section>
  )
}

export interface PartProps {
  readonly world: World | null
  readonly view: LogsView
  readonly grid: Grid
}

function LogTable({ world, view, grid }: PartProps) {
  const { viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const marked = useFrameStore(viewStore, (state) => state.marked)
  const onKeyDown = useGridKeys(view, grid)
  const show = useEffectEvent(grid.show)
  useEffect(() => {
    if (selection?.type === 'entry') show(selection.index)
  }, [selection])
  const spec = usePicture()
  const hasCopies = spec.parts.has('copies')
  const shared: Shared = {
    world,
    view,
    grid,
    disks: disksOf(world),
    spec,
    notes: notesColumn(world, spec.parts),
    copies: world !== null && hasCopies ? copiesOf(world, spec.look) : null,
  }
  const isSelectionInView = selection?.type === 'entry' && grid.isInView(selection.index)
  const others = [grid.aside, grid.layout.notes, grid.layout.values].filter((width) => width > 0)
  return (
    <table
      className={styles.table}
      style={{
        width: grid.width,
        marginInline: view.isLocal && !grid.scroll.overflow ? 'auto' : 0,
      }}
      role="grid"
      aria-label="Logs of all servers, one column an index"
      aria-rowcount={view.servers.length + 1 + Number(hasCopies)}
      aria-colcount={grid.end + 1 + others.length}
      aria-activedescendant={
        isSelectionInView ? `log-${selection.server}-${selection.index}` : undefined
      }
      tabIndex={0}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const picked = pick(target)
        if (picked !== null) select(viewStore, picked)
      }}
    >
      <LogAxis {...shared} />
      <tbody>
        {grid.rows.map((row) => (
          <LogRow
            key={row.id}
            {...shared}
            row={row}
            selected={[selection, ...marked].map((each) => selectedIn(each, row.id))}
          />
        ))}
      </tbody>
      {hasCopies && <LogCopies {...shared} />}
    </table>
  )
}

/** Moves the selected entry. */
function useGridKeys(view: LogsView, grid: Grid): (event: KeyboardEvent) => void {
  const { viewStore } = useStores()
  const { servers, start, end, reference } = view
  return (event) => {
    const chosen = viewStore.getState().selection
    const from = chosen?.type === 'entry' ? chosen : null
    const to = moveInGrid(
      event.key,
      { row: from === null ? 0 : servers.indexOf(from.server), column: from?.index ?? null },
      { rows: servers.length, start, end, page: grid.columns.length, newest: lastIndex(reference) },
    )
    const server = to === null ? undefined : servers[to.row]
    if (to === null || server === undefined || event.ctrlKey || event.metaKey || event.altKey)
      return
    event.preventDefault()
    event.stopPropagation()
    select(viewStore, { type: 'entry', server, index: logIndex(to.column) })
    if (event.key === 'End') grid.scroll.scrollTo(null)
  }
}

function selectedIn(selection: Selection | null, id: ServerId): 'row' | number | null {
  if (selection?.type === 'server' && selection.server === id) return 'row'
  return selection?.type === 'entry' && selection.server === id ? selection.index : null
}

/** The selection for a click: an entry, or a server if the click is on its name. */
function pick(target: EventTarget): Selection | null {
  if (!(target instanceof Element)) return null
  const cell = target.closest<HTMLElement>('[data-entry], [data-row]')
  if (cell === null) return null
  const { row, server, column } = cell.dataset
  if (row !== undefined) return { type: 'server', server: serverId(row) }
  if (server === undefined) return null
  return { type: 'entry', server: serverId(server), index: logIndex(Number(column)) }
}
