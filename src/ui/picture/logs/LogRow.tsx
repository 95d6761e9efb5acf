import type { ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import { usePicture, useTintOf } from '../../parts/picture-context'
import { Seats } from '../../parts/server/Seats'
import { rem } from '../../parts/text-scale'
import { EntryCell } from './EntryCell'
import { LogCell, type LogCellProps } from './LogCell'
import styles from './LogGrid.module.css'
import { LogValues } from './LogState'
import { needsNote, noteLines } from './log-columns'
import { fitCell, smallWidth, widthOfCell } from './log-layout'
import { rangeText } from './log-texts'
import type { Aside, Piece } from './logs-model'
import { RowMarks, type RowMarksProps } from './RowMarks'
import { StateCells } from './StateCells'
import type { Grid } from './use-grid'
import { roomAfterLog, roomAtRole, wholeText, Words } from './Words'

interface LogRowProps {
  readonly grid: Grid
  readonly row: Grid['rows'][number]
  /** Has `row` if the server is selected or marked, and the indexes of such entries. */
  readonly selected: readonly ('row' | number | null)[]
  /** Stands in the place of the log, while no server has an entry. */
  readonly role?: ReactNode
  readonly isBusy: boolean
}

/** One server's log. The order of the rows never changes. */
export function LogRow(props: LogRowProps) {
  const { row, grid, selected } = props
  const { id } = row
  const { layout, model } = grid
  const tintOf = useTintOf()
  const hasTerms = usePicture().parts.has('terms')
  const tint = row.role === 'down' ? 0 : tintOf(hasTerms ? (row.term ?? 0) : 1)
  const atRole = roomAtRole(grid, row)
  const marksAtStart = row.matchIndex === 0 && <RowMarks {...marksIn(row, 0, 0)} />
  return (
    <tr
      data-role={row.role}
      data-known={row.lastIndex !== null}
      data-tint={tint}
      data-apart={row.isApart}
      data-island={row.isIsland}
      aria-rowindex={grid.rows.indexOf(row) + 2}
    >
      <th
        scope="row"
        className={styles.head}
        data-selected={selected.includes('row')}
        data-head={id}
      >
        <RowName {...props} />
        {row.isApart === true && <i className={styles.apart} />}
        {row.state === undefined && marksAtStart}
      </th>
      {row.state !== undefined && (
        <StateCells
          id={id}
          state={row.state}
          columns={layout.stateColumns}
          words={atRole !== null && <Words {...props} room={atRole} isOneLine />}
          title={row.words && wholeText(row.words)}
          marks={marksAtStart}
        />
      )}
      <Cells {...props} />
      {props.role !== undefined && <td role="gridcell">{props.role}</td>}
      {grid.aside > 0 && (
        <td role="gridcell" className={styles.aside} data-aside={id}>
          <div>
            {row.aside && <Ghosts {...row.aside} grid={grid} />}
            {atRole === null && (
              <Words {...props} room={roomAfterLog(grid, row, props.role !== undefined)} />
            )}
          </div>
        </td>
      )}
      {layout.notes > 0 && <NotesCell {...props} />}
      {layout.values > 0 && row.values && (
        <LogValues
          {...row.values}
          room={layout.valuesLength}
          hasTwoLines={layout.form === 'stacked'}
          lines={layout.form === 'stacked' && model.isSlide !== true ? 2 : 1}
        />
      )}
    </tr>
  )
}

function NotesCell({ row, grid: { layout, model } }: LogRowProps) {
  return (
    <td role="gridcell" className={styles.notes} data-notes={model.notesTitle}>
      <div>
        {row.noteSeats && layout.form === 'stacked' && <Seats rows={row.noteSeats} />}
        {row.notes?.map((line) => (
          <span key={line}>{line}</span>
        ))}
      </div>
    </td>
  )
}

/**
 * A step shifts a long log by a column or two, and then the other cells stay as they are. Under load, all columns are new
 * in each drawing, and changing the cell in a place costs less than replacing it.
 */
function Cells(props: LogRowProps) {
  const { row, isBusy } = props
  return row.pieces.map((piece, i) => {
    const before = row.pieces[i - 1]
    if (piece.type !== 'fold' && piece.type !== 'more' && piece.type !== 'gap') {
      const key = isBusy || piece.type === 'snapshot' ? piece.place : `index ${piece.first}`
      return <LogCell key={key} {...cellProps(props, piece, before)} />
    }
    // It has the marks of the indexes that it stands for.
    const last = (row.pieces[i + 1]?.first ?? Infinity) - 1
    const marks = <RowMarks {...marksIn(row, (before?.last ?? 0) + 1, last)} />
    if (piece.type !== 'gap')
      return <FoldCell key={piece.place} {...props} piece={piece} marks={marks} />
    return (
      <td key={piece.place} role="gridcell" className={styles.elided}>
        {(row.lastIndex ?? Infinity) > piece.last && '···'}
        {marks}
      </td>
    )
  })
}

interface FoldCellProps extends LogRowProps {
  readonly piece: Piece
  readonly marks: ReactNode
}

/** Stands for the entries before or after those in view. */
function FoldCell({ row, grid, piece, marks }: FoldCellProps) {
  const isOlder = piece.type === 'fold'
  return (
    <td
      role="gridcell"
      className={styles.fold}
      title={isOlder ? 'Show the older entries' : 'Show the newer entries'}
      data-fold={isOlder || undefined}
      data-newer={!isOlder || undefined}
    >
      <span>
        {isOlder ? foldText(row.lastIndex, grid.firstSeen) : laterText(piece, row.lastIndex)}
      </span>
      {marks}
    </td>
  )
}

function RowName({ row, grid }: LogRowProps) {
  const words = { className: styles.name, 'aria-label': row.label, title: row.title }
  const name = (
    <>
      <b data-shape={row.role ?? 'outside'}>{row.name}</b>
      {grid.model.content.head === 'term' && <small>{`term ${row.term ?? '?'}`}</small>}
    </>
  )
  return grid.model.hasNameButtons === true ? (
    <button type="button" tabIndex={-1} data-row={row.id} {...words}>
      {name}
    </button>
  ) : (
    <span role="img" {...words}>
      {name}
    </span>
  )
}

function Ghosts(props: Aside & { readonly grid: Grid }) {
  const { ghosts, grid } = props
  const { layout } = grid
  return (
    <div className={styles.ghosts}>
      {ghosts.map((ghost, i) => (
        <span key={i} style={{ width: rem(widthOfCell(ghost, layout) - layout.gap) }}>
          <EntryCell
            {...ghost}
            {...fitCell(ghost, Infinity, layout)}
            isCommitted={false}
            mark="gone"
          />
        </span>
      ))}
      {!grid.hasNotes && props.more !== undefined && <small aria-hidden>{props.more}</small>}
      <small className={grid.hasNotes || needsNote(props) ? undefined : 'vh'}>
        {noteLines(props, layout).map((line) => (
          <span key={line}>{`${line} `}</span>
        ))}
      </small>
    </div>
  )
}

function cellProps(props: LogRowProps, piece: Piece, before: Piece | undefined): LogCellProps {
  const { row, grid, selected } = props
  const { first, last, place, span } = piece
  const within = (index: 'row' | number | null | undefined) =>
    typeof index === 'number' && first <= index && index <= last ? index : null
  const chosen = selected.map(within).find((index) => index !== null)
  const index = chosen ?? (piece.type === 'snapshot' ? last : first)
  const width = grid.widths.slice(place, place + span).reduce((sum, each) => sum + each, 0)
  const length = row.lastIndex ?? 0
  const endsOutOfView = before?.type === 'gap' && length > 0 && length < first
  const empty: LogCellProps = {
    ...marksIn(row, first, last),
    index,
    columnsBefore: columnsBefore(grid),
    span,
    state: null,
    term: null,
    text: '',
    form: grid.layout.form,
    isCommitted: false,
    note: endsOutOfView ? lengthText(length, grid, place) : '',
    isSelected: chosen !== undefined,
    label: `${row.id}, index ${rangeText(first, last)}, no entry`,
  }
  return { ...empty, ...row.cellOf(piece, width, grid.layout) }
}

/** The marks of a row that lie at the indexes from `first` to `last`. */
function marksIn(row: LogRowProps['row'], first: number, last: number): RowMarksProps {
  const within = (index: number | null | undefined) =>
    index != null && first <= index && index <= last ? index : null
  return {
    id: row.id,
    leader: row.leader ?? null,
    matchIndex: within(row.matchIndex),
    nextIndex: within(row.nextIndex),
    // At a commit index of 0, there is no entry to draw a line after.
    commitIndex: within(row.state?.commit) || null,
  }
}

/** How many columns stand before that of the first index. */
export function columnsBefore({ layout }: Grid): number {
  return 1 + layout.stateColumns.length
}

/** The length of a log that ends in a gap. It reaches over the empty cells from `place` on, but not into the words. */
function lengthText(length: number, { widths, layout }: Grid, place: number): string {
  const room = widths.slice(place).reduce((sum, each) => sum + each, 0)
  const texts = [`← ${count(length, 'entry', 'entries')}`, `← ${length}`]
  return texts.find((text) => smallWidth(text, layout) <= room) ?? ''
}

/** A log that ends inside the fold says where. */
function foldText(length: number | null, firstSeen: number): string {
  if (length === 0) return ''
  return length !== null && length < firstSeen - 1 ? `to ${length}` : '···'
}

/** Says that a log goes on, or may, after the last column in view. */
function laterText({ last }: Piece, length: number | null): string {
  const hidden = (length ?? Infinity) - last
  if (hidden <= 0) return ''
  return hidden < 100 ? `+${hidden}` : '→'
}
