import type { CSSProperties, KeyboardEvent } from 'react'

import { count, grouped } from '../../explain/words'
import { lastIndex, logIndex, serverId } from '../../raft/index'
import type { ServerId } from '../../raft/index'
import { select } from '../../store/selection-store'
import type { Selection } from '../../store/selection-store'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useMedia } from '../parts/use-media'
import { useSize } from '../parts/use-size'
import styles from './LogGrid.module.css'
import { LogOverview } from './LogOverview'
import { LogRow, LogAxis, LogStored } from './LogRow'
import { entryWords } from './entry-words'
import { moveInGrid } from './grid-keys'
import { fitLogs, logLayout, minColumns, widthOfLogs } from './log-layout'
import type { LogLayout } from './log-layout'
import { textLengths } from './log-texts'
import { disksOf, logRestMs, logsView } from './log-view'
import type { LogsView } from './log-view'
import { useColumnWindow } from './use-column-window'
import type { ColumnWindow } from './use-column-window'

interface LogGridProps {
  /** On a slide the logs fill their box, and each row shows only what its own server knows to be committed. */
  readonly size?: 'slide'
  /** Whether the leader's matchIndex and nextIndex are marked. By default they are, except on a slide. */
  readonly showsProgress?: boolean
  /** Shows the log of this server only, and not its name. */
  readonly only?: ServerId
}

/**
 * All logs, aligned by index. Only the visible columns are drawn, so the length of a log doesn't matter. The
 * table is one tab stop, and the arrow keys move the selected entry.
 */
export function LogGrid({ size, only, showsProgress = size === undefined }: LogGridProps) {
  const { clusterStore } = useStores()
  const isSlide = size !== undefined
  const view = useFrameStore(
    clusterStore,
    ({ world }) => logsView(world, { only, showsProgress, isLocal: isSlide }),
    logRestMs,
  )
  const { box, layout, columns, valuesLength } = useLogLayout(view, size, only === undefined)
  const { pitch, zoom } = layout
  const head = widthOfLogs(layout, 0)
  const { ref, onScroll, ...part } = useColumnWindow({ columns, pitch, head })
  const width = widthOfLogs(layout, columns)
  return (
    <section
      ref={box}
      className={styles.logs}
      style={variablesOf(layout)}
      data-size={size}
      data-form={layout.form}
      data-names={layout.head === 0 ? 'none' : layout.head === nameWidth ? 'short' : 'long'}
      aria-label="Logs"
    >
      {!isSlide && (
        <div className={styles.bar}>
          <h2>Logs</h2>
          <LogReadout view={view} />
          {!part.isFollowing && (
            <button type="button" className={styles.newest} onClick={part.toNewest}>
              Newest
            </button>
          )}
        </div>
      )}
      {!isSlide && columns > 13 && (
        <LogOverview
          log={view.reference}
          start={view.start}
          end={view.end}
          firstSeen={indexOf(view, part.firstSeen)}
          seen={part.seen}
          onGo={(index) => part.centre(columnOf(view, index))}
        />
      )}
      <div className={styles.scroll} style={{ zoom }} ref={ref} onScroll={onScroll}>
        <div style={{ width }}>
          <LogTable view={view} part={part} layout={layout} valuesLength={valuesLength} />
        </div>
      </div>
    </section>
  )
}

/** The width of a server's name without its commit index. */
const nameWidth = 52

/** The measures of the logs for the size of the element `box`. */
function useLogLayout(view: LogsView, size: LogGridProps['size'], hasNames: boolean) {
  const { clusterStore } = useStores()
  const [box, measured] = useSize<HTMLElement>()
  const isLow = useMedia('(max-height: 879px)')
  const { width, height } = measured ?? { width: 0, height: 0 }
  const isNarrow = width < 480
  const lengths = useFrameStore(
    clusterStore,
    ({ world }) => textLengths(world, isNarrow ? 11 : 16),
    logRestMs,
  )
  const rows = view.servers.length
  const columns = Math.max(size === 'slide' ? minColumns : 0, view.end - view.start + 1)
  const content = { ...lengths, rows, columns, indexLength: String(view.end).length }
  const shared = { box, columns, valuesLength: lengths.valuesLength }
  if (size === 'slide' && width > 0) {
    const room = { width, height: hasNames ? height : 90 }
    return { ...shared, layout: fitLogs(content, room, hasNames ? nameWidth : 0) }
  }
  const isFlat = !isNarrow && (isLow || rows > 5)
  const head =
    isNarrow || size !== undefined ? nameWidth : 112 + 8 * Math.max(2, content.indexLength)
  return { ...shared, layout: logLayout(content, isFlat ? 'inline' : 'stacked', head) }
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

/** Columns are counted from 1, but the log may begin later. */
const indexOf = ({ start }: LogsView, column: number) => column + start - 1
const columnOf = ({ start }: LogsView, index: number) => index - start + 1

type Part = Omit<ColumnWindow, 'ref' | 'onScroll'>

interface LogTableProps {
  readonly view: LogsView
  readonly part: Part
  readonly layout: LogLayout
  readonly valuesLength: number
}

function LogTable({ view, part, layout, valuesLength }: LogTableProps) {
  const { clusterStore, viewStore } = useStores()
  const disks = useFrameStore(clusterStore, (state) => disksOf(state.world), logRestMs)
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const onKeyDown = useGridKeys(view, part)
  const { servers, end } = view
  const [first, last] = [indexOf(view, part.first), indexOf(view, part.last)]
  const columns = { view, first, last, valuesLength, hasVoters: layout.voters > 0 }
  return (
    <table
      className={styles.table}
      style={{
        marginLeft: (part.first - 1) * layout.pitch,
        width: widthOfLogs(layout, last - first + 1),
      }}
      role="grid"
      aria-label="Logs of all servers, one column an index"
      aria-rowcount={servers.length + 2}
      aria-colcount={Math.max(end, last) + 1 + Number(valuesLength > 0) + Number(columns.hasVoters)}
      aria-activedescendant={
        selection?.type === 'entry' ? `log-${selection.server}-${selection.index}` : undefined
      }
      tabIndex={0}
      onKeyDown={onKeyDown}
      onClick={({ target }) => {
        const picked = pick(target)
        if (picked !== null) select(viewStore, picked)
      }}
    >
      <LogAxis {...columns} />
      <tbody>
        {servers.map((id) => (
          <LogRow
            key={id}
            id={id}
            {...columns}
            disks={disks}
            selected={selectedIn(selection, id)}
          />
        ))}
      </tbody>
      {layout.head > nameWidth && <LogStored {...columns} disks={disks} />}
    </table>
  )
}

/** Moves the selected entry, and scrolls to it. */
function useGridKeys(view: LogsView, part: Part): (event: KeyboardEvent) => void {
  const { viewStore } = useStores()
  const { servers, start, end, reference } = view
  return (event) => {
    const chosen = viewStore.getState().selection
    const from = chosen?.type === 'entry' ? chosen : null
    const to = moveInGrid(
      event.key,
      { row: from === null ? 0 : servers.indexOf(from.server), column: from?.index ?? null },
      { rows: servers.length, start, end, page: part.seen, newest: lastIndex(reference) },
    )
    const server = to === null ? undefined : servers[to.row]
    if (to === null || server === undefined || event.ctrlKey || event.metaKey || event.altKey)
      return
    event.preventDefault()
    event.stopPropagation()
    select(viewStore, { type: 'entry', server, index: logIndex(to.column) })
    if (event.key === 'End') part.toNewest()
    else part.show(columnOf(view, to.column))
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

/** Describes the selected entry in one sentence, or all logs if no entry is selected. */
function LogReadout({ view }: { readonly view: LogsView }) {
  const { clusterStore, viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) => state.selection)
  const picked = useFrameStore(
    clusterStore,
    ({ world }): readonly [string, string] | null => {
      if (world === null || selection?.type !== 'entry') return null
      const { server, index } = selection
      const words = entryWords(world, server, index)
      const term = words.term === null ? '' : `term ${words.term}, `
      return [`${server}, index ${index}`, `${term}${words.command}, ${words.fate}`]
    },
    logRestMs,
  )
  const text = picked?.[1] ?? (view.servers.length === 0 ? '' : summary(view))
  return (
    <p className={styles.readout} title={text}>
      {picked !== null && <b>{picked[0]}</b>} {text}
    </p>
  )
}

function summary({ reference, commitIndex }: LogsView): string {
  const entries = lastIndex(reference)
  if (entries === 0) return 'no entries yet'
  const cut = reference.baseIndex
  const gone = cut === 0 ? '' : `, 1 to ${grouped(cut)} in a snapshot`
  return `${count(entries, 'entry', 'entries')}${gone}, ${grouped(commitIndex)} committed`
}
