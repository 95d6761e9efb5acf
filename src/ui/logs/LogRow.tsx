import { memo } from 'react'

import { describeEntry } from '../../explain/operation-words'
import { entryAt, logIndex } from '../../raft/index'
import type { Entry, ServerId } from '../../raft/index'
import { halvesOf } from '../../world/queries'
import { RoleGlyph } from '../parts/RoleGlyph'
import { roleWords, tintOf } from '../parts/server-view'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import styles from './LogGrid.module.css'
import { LogValues, LogVoters } from './LogState'
import { commandText, sessionText } from './log-texts'
import { cellOf, logRestMs, rowView, storedOn } from './log-view'
import type { Cell, Disks, LogsView, RowView, CellState } from './log-view'

/** The columns that are drawn in every row. */
interface Columns {
  readonly view: LogsView
  readonly first: number
  readonly last: number
  /** The room for values in characters; 0 without that column. */
  readonly valuesLength: number
  readonly hasVoters: boolean
}

interface LogRowProps extends Columns {
  readonly id: ServerId
  readonly disks: Disks
  /** `row` if the server is selected, or the column of its selected entry. */
  readonly selected: 'row' | number | null
}

/**
 * One server's log. The order of the rows never changes. The key of a cell is its place, not its column: while the
 * logs move on, changing a cell costs less than replacing it.
 */
export const LogRow = memo(function LogRow(props: LogRowProps) {
  const { id, view, disks, first, last, selected, valuesLength, hasVoters } = props
  const leader = view.showsProgress ? view.leader : null
  const { clusterStore } = useStores()
  const row = useFrameStore(clusterStore, (state) => rowView(state.world, id), logRestMs)
  const cells = []
  for (let column = first; column <= last; column++) {
    const entry = entryAt(row.log, logIndex(column))
    const isOnQuorum =
      entry !== undefined &&
      column > row.commitIndex &&
      storedOn(disks, view, column, entry.term).isQuorum
    const cell = cellOf(row, view, column, isOnQuorum)
    cells.push(
      <LogCell
        key={column - first}
        id={id}
        column={column}
        term={cell?.term ?? null}
        state={cell?.state ?? 'stored'}
        seal={sealOf(row, cell, column)}
        command={entry === undefined ? '' : commandText(entry) || (view.isLocal ? '' : 'no-op')}
        isSnapshotEnd={column === row.log.baseIndex}
        isSelected={selected === column}
        matchOf={row.matchIndex === column ? leader : null}
        nextOf={row.nextIndex === column ? leader : null}
        label={labelOf(row, column, entry, cell, view.isLocal)}
      />,
    )
  }
  return (
    <tr data-status={row.status} aria-rowindex={view.servers.indexOf(id) + 2}>
      <th
        scope="row"
        className={styles.head}
        // The leader's mark overlaps the row below.
        style={{ zIndex: 2 + view.servers.length - view.servers.indexOf(id) }}
        data-selected={selected === 'row'}
        data-head={id}
      >
        <button
          type="button"
          tabIndex={-1}
          data-row={id}
          aria-label={`${id}, ${roleWords[row.role]}, ${progressOf(row)}`}
        >
          <RoleGlyph role={row.status === 'down' ? 'down' : row.role} />
          {id}
          <small>{progressOf(row)}</small>
        </button>
        {leader !== null && row.matchIndex === 0 && (
          <i
            className={styles.matchNone}
            data-row={view.leader}
            title={`matchIndex: ${view.leader} does not know yet which entries ${id} has`}
          />
        )}
      </th>
      {cells}
      {hasVoters && <LogVoters id={id} />}
      {valuesLength > 0 && <LogValues id={id} room={valuesLength} />}
    </tr>
  )
})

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

/** The header: each column's index. */
export const LogAxis = memo(function LogAxis({
  view,
  first,
  last,
  valuesLength,
  hasVoters,
}: Columns) {
  const indexes = []
  for (let column = first; column <= last; column++) {
    const isCut = column > 1 && column === view.start && view.start <= view.reference.baseIndex
    indexes.push(
      <th key={column - first} scope="col" aria-colindex={column + 1}>
        {isCut ? `≤${column}` : column}
      </th>,
    )
  }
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
})

interface LogCellProps {
  readonly id: string
  readonly column: number
  /** Null if the log has no entry at this index. */
  readonly term: number | null
  readonly state: CellState
  readonly seal: 'none' | 'known' | 'unknown' | 'last'
  readonly command: string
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
        <span className={styles.entry} data-tint={tintOf(term)}>
          <b>{term}</b>
          {command !== '' && (
            <span data-quiet={command === sessionText || command === 'no-op'}>{command}</span>
          )}
        </span>
      )}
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

interface LogStoredProps extends Columns {
  readonly disks: Disks
}

/**
 * On how many disks the leader's entry is, in bold from a majority on. During joint consensus one number for
 * the old and one for the new voters: `2+1`.
 */
export const LogStored = memo(function LogStored(props: LogStoredProps) {
  const { view, disks, first, last, valuesLength, hasVoters } = props
  const voters = halvesOf(view.configuration).map((half) => half.voters.length)
  const cells = []
  for (let column = first; column <= last; column++) {
    const entry = entryAt(view.reference, logIndex(column))
    const stored = entry === undefined ? null : storedOn(disks, view, column, entry.term)
    cells.push(
      <td
        key={column - first}
        role="gridcell"
        aria-colindex={column + 1}
        data-majority={stored?.isQuorum === true}
      >
        {stored?.on.join('+')}
      </td>,
    )
  }
  return (
    <tfoot>
      <tr aria-rowindex={view.servers.length + 2} className={styles.stored}>
        <th scope="row" aria-colindex={1}>
          stored on, of {voters.join('+')}
        </th>
        {cells}
        {hasVoters && <td role="gridcell" className={styles.voters} />}
        {valuesLength > 0 && <td role="gridcell" className={styles.values} />}
      </tr>
    </tfoot>
  )
})
