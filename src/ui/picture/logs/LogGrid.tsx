import { useEffect, useEffectEvent, type CSSProperties, type KeyboardEvent } from 'react'

import { count, grouped } from '../../../core/explain/words'
import { lastIndex, logIndex, serverId, type ServerId } from '../../../core/raft/index'
import { select, type Selection } from '../../../playground/store/selection-store'
import type { World } from '../../../core/world/world'
import { RetryGlyph } from '../../parts/MarkGlyph'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LogGrid.module.css'
import { LogOverview } from './LogOverview'
import { LogRow, LogAxis, LogCopies, LogStored, type Columns } from './LogRow'
import { copiesOf } from './copies'
import { entryWords } from './entry-words'
import { moveInGrid } from './grid-keys'
import type { LogLayout } from './log-layout'
import { disksOf, logsView, type LogsView } from './log-view'
import { notesColumn } from './slide-texts'
import { useGrid, type Grid } from './use-grid'
import { useLogsWorld, useSelectedLeader } from './use-logs'

interface LogGridProps {
  /** On a slide the logs fill their box, and each row shows only what its own server knows to be committed. */
  readonly size?: 'slide'
  /** Whether each server's term stands below its name, on a slide that may have no ring. */
  readonly showsTerms?: boolean
  /** Shows the log of this server only, and not its name. */
  readonly only?: ServerId
}

/**
 * All logs, aligned by index. Only the visible columns are drawn, so the length of a log doesn't matter. The
 * table is one tab stop, and the arrow keys move the selected entry.
 */
export function LogGrid({ size, only, showsTerms = false }: LogGridProps) {
  const isSlide = size !== undefined
  const { world, isBusy } = useLogsWorld()
  const { parts } = usePicture()
  const leader = useSelectedLeader()
  const view = logsView(world, {
    only,
    showsProgress: isSlide ? parts.has('indexes') : (leader ?? false),
    isLocal: isSlide,
    keepsCompacted: parts.has('snapshot'),
  })
  const { box, scroller, grid } = useGrid(world, view, isSlide, only === undefined)
  const { layout, scroll, span } = grid
  return (
    <section
      ref={box}
      className={styles.logs}
      style={variablesOf(layout)}
      data-size={size}
      data-form={layout.form}
      data-names={
        layout.head === 0
          ? 'none'
          : isSlide && !(showsTerms && parts.has('terms'))
            ? 'short'
            : 'long'
      }
      data-busy={isBusy}
      aria-label="Logs"
    >
      {!isSlide && <LogBar world={world} view={view} grid={grid} />}
      {!isSlide && scroll.overflow > 0 && (
        <LogOverview
          log={view.reference}
          start={view.start}
          end={view.end}
          firstSeen={scroll.first}
          seen={span.seen}
          onGo={(index) => scroll.scrollTo(index - Math.floor(span.seen / 2))}
        />
      )}
      <div
        className={styles.scroll}
        style={{ zoom: layout.zoom }}
        ref={scroller}
        onScroll={scroll.onScroll}
      >
        <div style={{ width: `calc(100% + ${scroll.overflow}px)` }}>
          <LogTable world={world} view={view} grid={grid} />
        </div>
      </div>
    </section>
  )
}

export function variablesOf(layout: LogLayout): CSSProperties & Record<`--${string}`, string> {
  return {
    '--rowhead': `${layout.head}px`,
    '--pitch': `${layout.pitch}px`,
    '--values': `${layout.values}px`,
    '--voters': `${layout.voters}px`,
    '--cell': `${layout.cellHeight}px`,
    '--rowh': `${layout.rowHeight}px`,
  }
}

interface PartProps {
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
  const { layout, columns, valuesLength } = grid
  const hasVoters = layout.voters > 0
  const spec = usePicture()
  const copies = world !== null && spec.parts.has('copies') ? copiesOf(world, spec.look) : null
  const slots = Object.values(world?.servers ?? {})
  const shared: Columns = {
    view,
    disks: disksOf(world),
    columns,
    valuesLength,
    hasVoters,
    spec,
    slots,
    notes: notesColumn(world, spec.parts),
    copies,
  }
  const isSelectionInView = selection?.type === 'entry' && grid.isInView(selection.index)
  const lastDrawn = Math.max(view.end, grid.span.end)
  return (
    <table
      className={styles.table}
      style={{
        width: grid.width,
        marginInline: view.isLocal && !grid.scroll.overflow ? 'auto' : 0,
      }}
      role="grid"
      aria-label="Logs of all servers, one column an index"
      aria-rowcount={view.servers.length + 2}
      aria-colcount={lastDrawn + 1 + Number(valuesLength > 0) + Number(hasVoters)}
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
      <LogAxis {...shared} conflict={view.isLocal ? null : grid.conflict} />
      <tbody>
        {grid.rows.map(({ row, retries }) => (
          <LogRow
            key={row.id}
            {...shared}
            row={row}
            slot={world?.servers[row.id]}
            retries={retries}
            selected={[selection, ...marked].map((each) => selectedIn(each, row.id))}
          />
        ))}
      </tbody>
      {!view.isLocal && <LogStored {...shared} />}
      {spec.parts.has('copies') && <LogCopies {...shared} />}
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
      { rows: servers.length, start, end, page: grid.span.seen, newest: lastIndex(reference) },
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

/** The heading. It describes the selected entry in one sentence, or all logs if no entry is selected. */
function LogBar({ world, view, grid }: PartProps) {
  const { viewStore } = useStores()
  const entry = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'entry' ? selection : null,
  )
  const words = world && entry && entryWords(world, entry.server, entry.index)
  const text = words
    ? `${words.term === null ? '' : `term ${words.term}, `}${words.command}, ${words.fate}`
    : view.servers.length > 0 && summary(view, grid.conflict)
  const hasRetries = grid.rows.some(({ retries }) => [...retries.keys()].some(grid.isInView))
  return (
    <div className={styles.bar}>
      <h2>Logs</h2>
      <p className={styles.readout}>
        {entry && <b>{`${entry.server}, index ${entry.index}`}</b>} {text}
      </p>
      {hasRetries && entry === null && (
        <p className={styles.retryKey} title="The client sent the same command again.">
          <RetryGlyph /> retry
        </p>
      )}
      {!grid.scroll.isFollowing && (
        <button type="button" className={styles.follow} onClick={() => grid.scroll.scrollTo(null)}>
          Follow
        </button>
      )}
    </div>
  )
}

function summary(
  { reference, referenceOf, commitIndex }: LogsView,
  conflict: number | null,
): string {
  const entries = lastIndex(reference)
  if (entries === 0) return 'no entries yet'
  const cut = reference.baseIndex
  const gone = cut === 0 ? '' : `, 1 to ${grouped(cut)} in a snapshot`
  const text = `${count(entries, 'entry', 'entries')}${gone}, ${grouped(commitIndex)} committed`
  return conflict === null
    ? text
    : `${referenceOf}: ${text}. Conflict at index ${grouped(conflict)}.`
}
