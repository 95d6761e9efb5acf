import { memo } from 'react'

import { describeEntry } from '../../explain/operation-words'
import { count } from '../../explain/words'
import { entryAt, lastIndex, logIndex, type Entry } from '../../raft/index'
import { halvesOf } from '../../world/queries'
import type { ServerSlot } from '../../world/world'
import { RetryGlyph } from '../parts/MarkGlyph'
import { RoleGlyph } from '../parts/RoleGlyph'
import { roleWords, tintOf } from '../parts/server-view'
import styles from './LogGrid.module.css'
import { LogValues, LogVoters } from './LogState'
import type { Column } from './log-columns'
import { maxCommandLength } from './log-layout'
import { cellText, commandText, fitText, isQuiet } from './log-texts'
import {
  cellOf,
  storedOn,
  type Cell,
  type Disks,
  type LogsView,
  type RowView,
  type CellState,
} from './log-view'

/** What all rows have in common. */
export interface Columns {
  readonly view: LogsView
  readonly disks: Disks
  readonly columns: readonly Column[]
  /** The room for values in characters; 0 without that column. */
  readonly valuesLength: number
  readonly hasVoters: boolean
}

interface LogRowProps extends Columns {
  readonly row: RowView
  readonly slot: ServerSlot | undefined
  /** For the index of each retry, that of an earlier attempt. */
  readonly retries: ReadonlyMap<number, number>
  /** Has `row` if the server is selected or marked, and the indexes of such entries. */
  readonly selected: readonly ('row' | number | null)[]
}

/**
 * One server's log. The order of the rows never changes. The key of a cell is its place, not its index: while the
 * logs move on, changing a cell costs less than replacing it.
 */
export function LogRow(props: LogRowProps) {
  const { row, slot, view, columns, selected, valuesLength, hasVoters } = props
  const { id } = row
  const place = view.servers.indexOf(id)
  return (
    <tr data-status={row.status} aria-rowindex={place + 2}>
      <th
        scope="row"
        className={styles.head}
        // The leader's mark overlaps the row below.
        style={{ zIndex: 2 + view.servers.length - place }}
        data-selected={selected.includes('row')}
        data-head={id}
      >
        <button
          type="button"
          tabIndex={-1}
          data-row={id}
          aria-label={`${id}, ${roleWords[row.role]}, ${progressOf(row)}`}
          title={progressOf(row)}
        >
          <RoleGlyph role={row.status === 'down' ? 'down' : row.role} />
          {id}
          <small>{row.status === 'up' ? `commit ${row.commitIndex}` : progressOf(row)}</small>
        </button>
        {view.marked !== null && row.matchIndex === 0 && (
          <i
            className={styles.matchNone}
            data-row={view.marked}
            title={`matchIndex: ${view.marked} does not know yet which entries ${id} has`}
          />
        )}
      </th>
      {columns.map((column, i) =>
        column.type === 'entries' ? (
          <LogCell key={i} {...cellProps(props, column, columns[i - 1])} />
        ) : (
          <td key={i} role="gridcell" className={styles.elided}>
            {elidedText(row, column.type, columns[i - 1])}
          </td>
        ),
      )}
      {hasVoters && slot && <LogVoters slot={slot} />}
      {valuesLength > 0 && slot && <LogValues slot={slot} room={valuesLength} />}
    </tr>
  )
}

function cellProps(
  { row, view, disks, retries, selected }: LogRowProps,
  { index, showsCommands }: Extract<Column, { type: 'entries' }>,
  before: Column | undefined,
): LogCellProps {
  const entry = entryAt(row.log, logIndex(index))
  const isOnQuorum =
    entry !== undefined &&
    index > row.commitIndex &&
    storedOn(disks, view, index, entry.term).isQuorum
  const cell = cellOf(row, view, index, isOnQuorum)
  const retryOf = retries.get(index)
  // A slide has the room to repeat a command, and some lessons are about that.
  const hasText = entry !== undefined && showsCommands && (view.isLocal || retryOf === undefined)
  const length = lastIndex(row.log)
  const endsOutOfView = before?.type !== 'entries' && length > 0 && length < index
  const retry = retryOf === undefined ? '' : `, a retry of index ${retryOf}`
  return {
    id: row.id,
    column: index,
    term: cell?.term ?? null,
    state: cell?.state ?? 'stored',
    seal: sealOf(row, cell, index),
    command: hasText
      ? fitText((view.isLocal ? commandText : cellText)(entry), maxCommandLength)
      : '',
    isRetry: retryOf !== undefined,
    note: endsOutOfView ? `← ${count(length, 'entry', 'entries')}` : '',
    isSnapshotEnd: index === row.log.baseIndex,
    isSelected: selected.includes(index),
    matchOf: row.matchIndex === index ? view.marked : null,
    nextOf: row.nextIndex === index ? view.marked : null,
    label: labelOf(row, index, entry, cell, view.isLocal) + retry,
  }
}

/** Says that a log goes on after the column `before`: `⋯` in a gap, `+12 →` at the end. */
function elidedText(row: RowView, type: 'gap' | 'more', before: Column | undefined): string {
  const hidden = before?.type === 'entries' ? lastIndex(row.log) - before.index : 0
  if (hidden <= 0) return ''
  if (type === 'gap') return '···'
  return `${hidden < 1000 ? `+${hidden}` : `${Math.floor(hidden / 1000)}k+`} →`
}

/** The state of the commit bar under a cell. The bar ends at the server's commit index. */
function sealOf(row: RowView, cell: Cell | null, column: number) {
  if (cell === null) return 'none'
  return cell.seal === 'known' && column === row.commitIndex ? 'last' : cell.seal
}

function progressOf(row: RowView): string {
  if (row.status === 'down') return 'on disk'
  if (row.status !== 'up') return row.status
  return row.lastApplied === row.commitIndex
    ? `commit ${row.commitIndex}`
    : `applied ${row.lastApplied} of ${row.commitIndex}`
}

const spoken = {
  snapshot: 'committed, compacted',
  stored: 'not committed',
  majority: 'stored on a majority, not committed',
  committed: 'committed',
  applied: 'applied',
}

function labelOf(
  row: RowView,
  column: number,
  entry: Entry | undefined,
  cell: Cell | null,
  isLocal: boolean,
): string {
  const { id, snapshotIndex, snapshotTerm } = row
  if (cell?.state === 'snapshot') {
    return `${id}, index ${column}, ${spoken.snapshot}: snapshot through ${snapshotIndex}, term ${snapshotTerm}`
  }
  if (entry === undefined || cell === null) return `${id}, index ${column}, no entry`
  const unknown = cell.seal === 'unknown' ? `, ${id} does not know yet` : ''
  const state =
    isLocal && cell.state === 'stored' ? 'not known to be committed' : spoken[cell.state]
  const differs = cell.differs ? ', differs from the leader' : ''
  return `${id}, index ${column}, term ${entry.term}, ${describeEntry(entry)}, ${state}${unknown}${differs}`
}

/** The header: each column's index and width. `conflict` is the first index at which logs differ. */
export function LogAxis(props: Columns & { readonly conflict: number | null }) {
  const { view, columns, conflict, valuesLength, hasVoters } = props
  const narrowest = Math.min(...columns.map(({ width }) => width))
  // Every fifth index is written, even if it reaches over its neighbours. The others need the room.
  const neededWidth = 2 * 6.6 * String(view.end).length - narrowest + 4
  const indexes = columns.map((column, i) => {
    const style = { width: column.width }
    if (column.type !== 'entries') return <td key={i} role="gridcell" style={style} />
    const { index } = column
    const isCut = index > 1 && index === view.start && view.start <= view.reference.baseIndex
    return (
      <th
        key={i}
        scope="col"
        aria-colindex={index + 1}
        style={style}
        data-conflict={index === conflict}
      >
        <span className={column.width < neededWidth && index % 5 !== 0 ? 'vh' : undefined}>
          {isCut ? `≤${index}` : index}
        </span>
      </th>
    )
  })
  return (
    <thead>
      <tr aria-rowindex={1} className={styles.indexes}>
        <th scope="col" aria-colindex={1}>
          index
        </th>
        {indexes}
        {hasVoters && (
          <th scope="col" className={styles.voters}>
            voters
          </th>
        )}
        {valuesLength > 0 && (
          <th scope="col" className={styles.values}>
            values
          </th>
        )}
      </tr>
    </thead>
  )
}

interface LogCellProps {
  readonly id: string
  readonly column: number
  /** Null if the log has no entry at this index. */
  readonly term: number | null
  readonly state: CellState
  readonly seal: 'none' | 'known' | 'unknown' | 'last'
  readonly command: string
  readonly isRetry?: boolean
  /** Stands in an empty cell, and may reach over the next ones. */
  readonly note?: string
  /** Whether this is the last entry that the snapshot replaces. */
  readonly isSnapshotEnd: boolean
  readonly isSelected: boolean
  /** The leader, if this is its matchIndex or nextIndex for this server, else null. */
  readonly matchOf: string | null
  readonly nextOf: string | null
  readonly label: string
}

/**
 * One entry of one server. All props are primitive values, so that React draws a cell again only if it has
 * changed.
 */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { id, column, term, state, seal, command, isSelected, matchOf, nextOf, label } = props
  const isCut = state === 'snapshot'
  return (
    <td
      id={`log-${id}-${column}`}
      role="gridcell"
      aria-colindex={column + 1}
      aria-label={label}
      title={term === null ? undefined : label}
      aria-selected={isSelected}
      data-column={column}
      data-server={id}
      data-entry={term === null ? undefined : `${id}:${column}`}
      data-state={term === null ? undefined : state}
      data-seal={seal}
      className={styles.cell}
    >
      {term !== null && isCut && (
        <span className={styles.cut} data-tint={tintOf(term)} data-end={props.isSnapshotEnd}>
          {props.isSnapshotEnd && term}
        </span>
      )}
      {term !== null && !isCut && (
        <span className={styles.entry} data-tint={tintOf(term)} data-retry={props.isRetry}>
          <b>{term}</b>
          {props.isRetry && <RetryGlyph />}
          {command !== '' && <span data-quiet={isQuiet(command)}>{command}</span>}
        </span>
      )}
      {props.note && <small className={styles.note}>{props.note}</small>}
      {matchOf !== null && (
        <i
          className={styles.match}
          data-row={matchOf}
          title={`matchIndex: ${matchOf} knows that ${id} has all entries up to ${column}`}
        />
      )}
      {nextOf !== null && (
        <i
          className={styles.next}
          data-row={nextOf}
          title={`nextIndex: the next entry that ${nextOf} sends to ${id} is ${column}`}
        />
      )}
    </td>
  )
})

/**
 * On how many disks the leader's entry is, in bold from a majority on. During joint consensus one number for
 * the old and one for the new voters: `2+1`.
 */
export function LogStored({ view, disks, columns, valuesLength, hasVoters }: Columns) {
  const voters = halvesOf(view.configuration).map((half) => half.voters.length)
  const cells = columns.map((column, i) => {
    if (column.type !== 'entries') return <td key={i} role="gridcell" />
    const { index } = column
    const entry = entryAt(view.reference, logIndex(index))
    const stored = entry === undefined ? null : storedOn(disks, view, index, entry.term)
    return (
      <td
        key={i}
        role="gridcell"
        aria-colindex={index + 1}
        data-majority={stored?.isQuorum === true}
      >
        {stored?.on.join('+')}
      </td>
    )
  })
  return (
    <tfoot>
      <tr aria-rowindex={view.servers.length + 2} className={styles.stored}>
        <th scope="row" aria-colindex={1} title={`of ${voters.join('+')} voters`}>
          stored on<span className="vh">, of {voters.join('+')}</span>
        </th>
        {cells}
        {hasVoters && <td role="gridcell" className={styles.voters} />}
        {valuesLength > 0 && <td role="gridcell" className={styles.values} />}
      </tr>
    </tfoot>
  )
}
