import { memo } from 'react'

import { describeEntry } from '../../../core/explain/operation-words'
import { count } from '../../../core/explain/words'
import { entryAt, lastIndex, logIndex, type Entry } from '../../../core/raft/index'
import { halvesOf } from '../../../core/world/queries'
import type { ServerSlot } from '../../../core/world/world'
import { RetryGlyph } from '../../parts/MarkGlyph'
import { RoleGlyph } from '../../parts/RoleGlyph'
import type { Parts, PictureSpec } from '../../parts/picture-context'
import { roleWords, tintOf } from '../../parts/server-view'
import styles from './LogGrid.module.css'
import { LogNotes, LogValues } from './LogState'
import type { Copies } from './copies'
import type { Column } from './log-columns'
import { maxCommandLength } from './log-layout'
import { cellText, fitText, isQuiet } from './log-texts'
import {
  cellOf,
  storedOn,
  type Cell,
  type Disks,
  type LogsView,
  type RowView,
  type CellState,
} from './log-view'
import { isCommand, serialText, slideText, snapshotTexts, type NotesColumn } from './slide-texts'

/** What all rows have in common. */
export interface Columns {
  readonly view: LogsView
  readonly disks: Disks
  readonly columns: readonly Column[]
  /** The room for values in characters; 0 without that column. */
  readonly valuesLength: number
  /** Whether there is room for `notes`. */
  readonly hasVoters: boolean
  readonly notes: NotesColumn
  readonly spec: PictureSpec
  readonly slots: readonly ServerSlot[]
  readonly copies: Copies | null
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
        <RowName {...props} />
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
      {hasVoters && slot && <LogNotes lines={props.notes.linesOf(slot)} />}
      {valuesLength > 0 && slot && <LogValues slot={slot} room={valuesLength} />}
    </tr>
  )
}

function RowName({ row, slot, view, spec: { parts } }: LogRowProps) {
  const isDown = row.status === 'down'
  const hasRole = parts.has('roles') || isDown
  const progress = parts.has('commit') ? progressOf(row) : ''
  const term = `term ${(slot?.server?.raft ?? slot?.disk)?.currentTerm}`
  const note = view.isLocal ? term : row.status === 'up' ? `commit ${row.commitIndex}` : progress
  const words = [
    row.id,
    hasRole && roleWords[row.role],
    !parts.has('ring') && parts.has('terms') && term,
    progress,
  ]
  return (
    <button
      type="button"
      tabIndex={-1}
      data-row={row.id}
      aria-label={words.filter(Boolean).join(', ')}
      title={progress}
    >
      <RoleGlyph role={isDown ? 'down' : hasRole ? row.role : 'follower'} />
      {row.id}
      <small>{note}</small>
    </button>
  )
}

function cellProps(
  props: LogRowProps,
  { index, showsCommands }: Extract<Column, { type: 'entries' }>,
  before: Column | undefined,
): LogCellProps {
  const { row, view, disks, retries, selected } = props
  const entry = entryAt(row.log, logIndex(index))
  const isOnQuorum =
    entry !== undefined &&
    index > row.commitIndex &&
    storedOn(disks, view, index, entry.term).isQuorum
  const cell = cellOf(row, view, index, isOnQuorum)
  const retryOf = retries.get(index)
  const hasText = entry !== undefined && showsCommands && retryOf === undefined
  const length = lastIndex(row.log)
  const endsOutOfView = before?.type !== 'entries' && length > 0 && length < index
  const retry = retryOf === undefined ? '' : `, a retry of index ${retryOf}`
  const usual: LogCellProps = {
    id: row.id,
    column: index,
    term: cell?.term ?? null,
    state: cell?.state ?? 'stored',
    seal: sealOf(row, cell, index),
    command: hasText ? fitText(cellText(entry), maxCommandLength) : '',
    isRetry: retryOf !== undefined,
    note: endsOutOfView ? `← ${count(length, 'entry', 'entries')}` : '',
    isSnapshotEnd: index === row.log.baseIndex,
    isSelected: selected.includes(index),
    matchOf: row.matchIndex === index ? view.marked : null,
    nextOf: row.nextIndex === index ? view.marked : null,
    label: labelOf(row, index, entry, cell, view.isLocal, props.spec.parts) + retry,
  }
  return view.isLocal ? onSlide(usual, props, showsCommands, before?.type !== 'entries') : usual
}

/** A cell with the parts that a slide draws. It has the room to repeat the command of a retry. */
function onSlide(
  cell: LogCellProps,
  {
    row,
    slot,
    slots,
    columns,
    copies,
    spec: { parts, bareTerm, onlyCommands = false },
  }: LogRowProps,
  showsCommand: boolean,
  isFirst: boolean,
): LogCellProps {
  if (slot === undefined) return cell
  const { column, state, term } = cell
  const hasCommit = parts.has('commit')
  const serial = parts.has('sessions') ? serialText(entryAt(row.log, logIndex(column))) : ''
  const isInBlock = state === 'snapshot' && parts.has('snapshot')
  const [title, values] = (isInBlock && isFirst && snapshotTexts(slot, parts.has('terms'))) || []
  const hasCommand = isCommand(entryAt(row.log, logIndex(column)))
  const text =
    showsCommand && (hasCommand || !onlyCommands) ? slideText(slots, slot, column, bareTerm) : ''
  return {
    ...cell,
    state: hasCommit || state === 'snapshot' ? state : 'applied',
    seal: hasCommit ? cell.seal : 'none',
    command: values ?? text,
    isQuiet: !hasCommand,
    // Without sessions, a retry counts like any other command.
    isRetry: cell.isRetry === true && slot.server?.raft.rules.executeOnce !== false,
    hidesTerm: onlyCommands || !parts.has('terms'),
    subtitle: title ?? serial,
    span: !isInBlock
      ? undefined
      : isFirst
        ? columns.filter((each) => each.type === 'entries' && each.index <= row.log.baseIndex)
            .length
        : 0,
    isCounted: copies?.index === column && copies.term === term,
    label: [cell.label, serial, values].filter(Boolean).join(', '),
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
  parts: Parts,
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
  const term = parts.has('terms') ? `, term ${entry.term}` : ''
  const commit = parts.has('commit') ? `, ${state}${unknown}` : ''
  return `${id}, index ${column}${term}, ${describeEntry(entry)}${commit}${differs}`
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
            {props.notes.title}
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
  /** Whether the text is drawn smaller, because it is no command. */
  readonly isQuiet?: boolean
  readonly hidesTerm?: boolean
  /** A small line: a command's client and serial number, or where a snapshot ends. */
  readonly subtitle?: string
  /** Over how many columns the block of a snapshot reaches from here: 0 in all but its first. */
  readonly span?: number | undefined
  /** Whether it is one of the copies that are counted. */
  readonly isCounted?: boolean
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
      data-counted={props.isCounted}
      className={styles.cell}
    >
      {props.span !== undefined && props.span > 0 && (
        <span className={styles.block} style={{ width: `calc(${props.span}00% - 2px)` }}>
          <small>{props.subtitle}</small>
          {command}
        </span>
      )}
      {term !== null && isCut && props.span === undefined && (
        <span className={styles.cut} data-tint={tintOf(term)} data-end={props.isSnapshotEnd}>
          {props.isSnapshotEnd && term}
        </span>
      )}
      {term !== null && !isCut && (
        <span className={styles.entry} data-tint={tintOf(term)} data-retry={props.isRetry}>
          {props.hidesTerm !== true && <b>{term}</b>}
          {props.isRetry && <RetryGlyph />}
          {command !== '' && <span data-quiet={props.isQuiet ?? isQuiet(command)}>{command}</span>}
          {props.subtitle && <small>{props.subtitle}</small>}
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

/** The number of copies, below the column of their entry. The line is there even if nothing is counted. */
export function LogCopies({ view, columns, copies }: Columns) {
  return (
    <tfoot>
      <tr aria-rowindex={view.servers.length + 2} className={styles.copies}>
        <th scope="row" aria-colindex={1}>
          <span className="vh">copies</span>
        </th>
        {columns.map((column, i) => (
          <td key={i} role="gridcell">
            {column.type === 'entries' && column.index === copies?.index && (
              <b
                data-majority={copies.isMajority}
                data-edge={i === 0 ? 'start' : i === columns.length - 1 ? 'end' : undefined}
              >
                {copies.text}
              </b>
            )}
          </td>
        ))}
      </tr>
    </tfoot>
  )
}
