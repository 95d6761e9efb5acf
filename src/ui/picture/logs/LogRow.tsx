import { currentTermOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { describeEntry } from '../../../core/explain/operation-words'
import { count } from '../../../core/explain/words'
import { entryAt, lastIndex, logIndex, termAt, type Entry } from '../../../core/raft/index'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import type { PictureSpec } from '../../parts/picture-context'
import { roleWords } from '../../parts/server/server-view'
import { useMedia } from '../../parts/use-media'
import { EntryCell } from './EntryCell'
import { LogCell, type LogCellProps } from './LogCell'
import styles from './LogGrid.module.css'
import { LogNotes, LogValues } from './LogState'
import type { Copies } from './copies'
import { smallWidth, widthOfCell } from './log-layout'
import { ghostIndexes, noteLines, type Aside, type Piece } from './log-rows'
import { rangeText } from './log-texts'
import {
  cellOf,
  isOverruled,
  progressText,
  storedOn,
  type Cell,
  type Disks,
  type LogsView,
} from './log-view'
import { snapshotTexts, type NotesColumn } from './slide-texts'
import type { Grid } from './use-grid'

/** What all rows have in common. */
export interface Shared {
  readonly world: World | null
  readonly view: LogsView
  readonly grid: Grid
  readonly disks: Disks
  readonly notes: NotesColumn
  readonly spec: PictureSpec
  readonly copies: Copies | null
}

interface LogRowProps extends Shared {
  readonly row: Grid['rows'][number]
  /** Has `row` if the server is selected or marked, and the indexes of such entries. */
  readonly selected: readonly ('row' | number | null)[]
}

/**
 * One server's log. The order of the rows never changes. The key of a cell is its place, not its index: while the
 * logs move on, changing a cell costs less than replacing it.
 */
export function LogRow(props: LogRowProps) {
  const { row, view, grid, selected, spec } = props
  const { id, slot, pieces } = row
  const { layout, content } = grid
  return (
    <tr data-status={row.status} aria-rowindex={view.servers.indexOf(id) + 2}>
      <th
        scope="row"
        className={styles.head}
        data-selected={selected.includes('row')}
        data-head={id}
      >
        <RowName {...props} />
        {view.marked !== null && row.matchIndex === 0 && (
          <i
            className={styles.match}
            data-row={view.marked}
            title={`matchIndex: ${view.marked} does not know yet which entries ${id} has`}
          />
        )}
      </th>
      {pieces.map((piece, i) =>
        piece.type === 'gap' || piece.type === 'more' ? (
          <td key={piece.place} role="gridcell" className={styles.elided}>
            {elidedText(piece, lastIndex(row.log))}
          </td>
        ) : (
          <LogCell key={piece.place} {...cellProps(props, piece, pieces[i - 1])} />
        ),
      )}
      {grid.aside > 0 && (
        <td role="gridcell" className={styles.aside} data-aside={id}>
          {row.aside && <Ghosts {...row.aside} grid={grid} hasTerms={spec.parts.has('terms')} />}
        </td>
      )}
      {layout.notes > 0 && <LogNotes title={props.notes.title} lines={props.notes.linesOf(slot)} />}
      {layout.values > 0 && (
        <LogValues
          slot={slot}
          before={row.serverBefore}
          room={content.valuesLength}
          hasTwoLines={layout.form === 'stacked'}
        />
      )}
    </tr>
  )
}

/** A row is too low for a finger. So on a touch screen the name is only text, and the disc selects the server. */
function RowName({ row, grid, spec: { parts } }: LogRowProps) {
  const hasRole = parts.has('roles') || row.status === 'down'
  const progress = parts.has('commit') ? progressText(row) : ''
  const term = `term ${currentTermOf(row.slot)}`
  const words = [
    row.id,
    hasRole && roleWords[row.role],
    !parts.has('ring') && parts.has('terms') && term,
    progress,
  ]
  const label = words.filter(Boolean).join(', ')
  const isTouch = useMedia('(pointer: coarse)')
  const name = (
    <>
      {row.id}
      {hasRole && row.role !== 'follower' && <RoleGlyph role={row.role} />}
      {grid.content.head === 'term' && <small>{term}</small>}
    </>
  )
  return isTouch && parts.has('ring') ? (
    <span className={styles.name} role="img" aria-label={label}>
      {name}
    </span>
  ) : (
    <button
      type="button"
      className={styles.name}
      tabIndex={-1}
      data-row={row.id}
      aria-label={label}
      title={progress}
    >
      {name}
    </button>
  )
}

function Ghosts(props: Aside & { readonly grid: Grid; readonly hasTerms: boolean }) {
  const { ghosts, grid, hasTerms } = props
  const { layout } = grid
  return (
    <div>
      {ghosts.map((ghost, i) => (
        <span key={i} style={{ width: widthOfCell(ghost, layout) - layout.gap }}>
          <EntryCell
            {...ghost}
            term={hasTerms ? ghost.term : null}
            form={layout.form}
            isCommitted={false}
            mark="gone"
          />
        </span>
      ))}
      {!grid.hasNotes && props.more !== undefined && <small aria-hidden>{props.more}</small>}
      <small className={grid.hasNotes || ghosts.length === 0 ? undefined : 'vh'}>
        {noteLines(props, layout).map((line) => (
          <span key={line}>{`${line} `}</span>
        ))}
      </small>
    </div>
  )
}

function cellProps(props: LogRowProps, piece: Piece, before: Piece | undefined): LogCellProps {
  const { row, view, grid, selected } = props
  const { first, last, place, span } = piece
  const within = (index: 'row' | number | null) =>
    typeof index === 'number' && first <= index && index <= last ? index : null
  const chosen = selected.map(within).find((index) => index !== null)
  const index = chosen ?? (piece.type === 'snapshot' ? last : first)
  const width = grid.widths.slice(place, place + span).reduce((sum, each) => sum + each, 0)
  const length = lastIndex(row.log)
  const endsOutOfView = (before?.type ?? 'gap') === 'gap' && length > 0 && length < first
  const empty: LogCellProps = {
    id: row.id,
    index,
    span,
    state: null,
    term: null,
    text: '',
    form: grid.layout.form,
    isCommitted: false,
    note: endsOutOfView ? `← ${count(length, 'entry', 'entries')}` : '',
    isSelected: chosen !== undefined,
    leader: view.marked,
    matchIndex: within(row.matchIndex),
    nextIndex: within(row.nextIndex),
    label: `${row.id}, index ${rangeText(first, last)}, no entry`,
  }
  if (piece.type === 'empty') return empty
  if (piece.type === 'entry') return { ...empty, ...entryProps(props, piece, width) }
  if (piece.type === 'snapshot') return { ...empty, ...snapshotProps(props, width) }
  const term = row.lost && termAt(row.lost, logIndex(first))
  const label = `${empty.label}, lost ${piece.text}`
  return { ...empty, ...textProps(props, piece, term, width), mark: 'gone', label }
}

/** The block says which of the entries that it covers are still in the log, because a leader can still send those. */
function snapshotProps({ row, grid, spec }: LogRowProps, width: number): Partial<LogCellProps> {
  const { snapshotIndex: last, log } = row
  const [title, holds] = snapshotTexts(row.slot, spec.parts)
  const fitting = (texts: readonly string[], scale = 1) =>
    texts.find((text) => scale * smallWidth(text, grid.layout) + grid.layout.gap <= width) ?? ''
  const kept = last - log.baseIndex
  const keptRange = rangeText(log.baseIndex + 1, last)
  const hasValues = spec.parts.has('snapshot')
  const saysKept = kept > 0 && !hasValues
  const keptTexts = [`log still has ${keptRange}`, `keeps ${keptRange}`, `${kept} kept`]
  const label = `${row.id}, snapshot to index ${last}, term ${row.snapshotTerm}`
  const shorter = hasValues ? [`to index ${last}, term ${row.snapshotTerm}`] : []
  const values = hasValues ? `, ${holds}` : ''
  return {
    state: 'snapshot',
    text: fitting([saysKept ? `${title} ${holds}` : title, ...shorter, 'snapshot']) || '…',
    subtitle: saysKept ? fitting(keptTexts, boldScale) : fitting([holds]),
    mark: row.change.isSnapshotNew ? 'new' : undefined,
    label: `${label}${values}${kept > 0 ? `; the log keeps index ${log.baseIndex + 1} on` : ''}`,
  }
}

/** How much wider the second line of a snapshot is than small print. */
const boldScale = 1.2

/** The longest text of a piece that fits, or else only its term. */
function textProps(
  { grid: { layout }, spec }: LogRowProps,
  piece: Piece,
  term: number | null,
  width: number,
): Partial<LogCellProps> {
  const fitting = [piece.whole ?? piece, piece].find((each) => widthOfCell(each, layout) <= width)
  const { text, isQuiet, tries } = fitting ?? piece
  const hasTerm = spec.parts.has('terms') || fitting === undefined || text === ''
  return {
    text,
    isQuiet,
    tries,
    term: hasTerm ? term : null,
    form: fitting ? layout.form : 'narrow',
  }
}

function entryProps(props: LogRowProps, piece: Piece, width: number): Partial<LogCellProps> {
  const { world, row, view, disks, copies, spec } = props
  const { first, last, isNew = false, serial = '' } = piece
  const entry = entryAt(row.log, logIndex(first))
  if (entry === undefined) return {}
  const isOnQuorum = last > row.commitIndex && storedOn(disks, view, last, entry.term).isQuorum
  // What the server knows of such an index is about the entry that was there before.
  const known = isOverwritten(row, last) ? { ...row, commitIndex: 0, lastApplied: 0 } : row
  const cell = cellOf(known, view, last, isOnQuorum)
  if (cell === null) return {}
  const hasCommit = spec.parts.has('commit')
  const isTorn = last >= (row.tear?.first ?? Infinity)
  const isJudged = view.isLocal && hasCommit && cell.seal === 'known'
  const isLost = isJudged && world !== null && isOverruled(world, first, entry.term)
  const texts = textProps(props, piece, entry.term, width)
  const label = [labelOf(props, piece, entry, cell), serial, isTorn && row.tear?.words.join(' ')]
  return {
    state: hasCommit ? cell.state : 'applied',
    ...texts,
    isCommitted: hasCommit ? cell.seal === 'known' : null,
    mark: isTorn ? 'torn' : isLost ? 'lost' : isNew ? 'new' : undefined,
    subtitle: texts.form === 'narrow' ? '' : serial,
    isCounted: copies?.index === first && copies.term === entry.term,
    label: [...label, isLost && 'but lost'].filter(Boolean).join(', '),
  }
}

function isOverwritten({ overwritten }: LogRowProps['row'], index: number): boolean {
  return overwritten !== null && overwritten.first <= index && index <= overwritten.last
}

/** Says that a log goes on: `···` in a gap, `+12` at the end. */
function elidedText({ type, last }: Piece, length: number): string {
  const hidden = length - last
  if (hidden <= 0) return ''
  if (type === 'gap') return '···'
  return hidden < 100 ? `+${hidden}` : '→'
}

const spoken = {
  snapshot: 'committed',
  stored: 'not committed',
  majority: 'stored on a majority, not committed',
  committed: 'committed',
  applied: 'applied',
}

function labelOf(props: LogRowProps, piece: Piece, entry: Entry, cell: Cell): string {
  const { row, view, spec } = props
  const { first, last, retryOf } = piece
  const times = last - first + 1
  const isMixed = row.runs.some((run) => run.first === first && run.isMixed)
  const state =
    view.isLocal && cell.state === 'stored' ? 'not known to be committed' : spoken[cell.state]
  const words = [
    `${row.id}, index ${rangeText(first, last)}`,
    spec.parts.has('terms') && `term ${entry.term}`,
    isMixed ? `${times} retries` : describeEntry(entry),
    times > 1 && !isMixed && `sent ${times} times`,
    isOverwritten(row, last)
      ? `${row.id} has applied another entry here`
      : spec.parts.has('commit') && state,
    spec.parts.has('commit') && cell.seal === 'unknown' && `${row.id} does not know yet`,
    cell.differs && 'differs from the leader',
    retryOf !== undefined && !isMixed && `a retry of index ${retryOf}`,
  ]
  return words.filter(Boolean).join(', ')
}

/** The header: each column's indexes and width. The first index at which logs differ is marked. */
export function LogAxis({ view, grid, notes }: Shared) {
  const { layout, columns, widths } = grid
  const gone = grid.hasNotes ? '' : ghostIndexes(grid.rows)
  const isTight = smallWidth(String(grid.end), layout) + 4 > Math.min(...widths)
  const indexes = columns.map((column, i) => {
    const width = widths[i] ?? 0
    if (column.type !== 'entries') return <td key={i} role="gridcell" style={{ width }} />
    const { first, last } = column
    const text = first > 1 && first === view.start ? `≤${last}` : rangeText(first, last)
    // Every fifth index is written, even if it reaches over its neighbours. The others need the room.
    const isFifth = first === last && first % 5 === 0
    const isLeftOut = !isFifth && smallWidth(text, layout) + (isTight ? 8 : 0) > width
    return (
      <th
        key={i}
        scope="col"
        aria-colindex={first + 1}
        style={{ width }}
        data-conflict={!view.isLocal && first === grid.conflict}
      >
        <span className={isLeftOut ? 'vh' : undefined}>{text}</span>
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
        {grid.aside > 0 && (
          <th scope="col" className={styles.gone} style={{ width: grid.aside }}>
            {gone && <span>{`was ${gone} `}</span>}
            <span className="vh">lost or replaced</span>
          </th>
        )}
        {layout.notes > 0 && (
          <th scope="col" className={styles.notes}>
            {notes.title}
          </th>
        )}
        {layout.values > 0 && (
          <th scope="col" className={styles.values}>
            values
          </th>
        )}
      </tr>
    </thead>
  )
}

/** The number of copies, below the column of their entry. The line is there even if nothing is counted. */
export function LogCopies({ view, grid: { columns }, copies }: Shared) {
  return (
    <tfoot>
      <tr aria-rowindex={view.servers.length + 2} className={styles.copies}>
        <th scope="row" aria-colindex={1}>
          <span className="vh">copies</span>
        </th>
        {columns.map((column, i) => (
          <td key={i} role="gridcell">
            {column.type === 'entries' && column.first === copies?.index && (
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
