import { Fragment, type ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import { usePicture, useTintOf } from '../../parts/picture-context'
import { Seats } from '../../parts/server/Seats'
import { rem } from '../../parts/text-scale'
import { EntryCell } from './EntryCell'
import { fitWords } from './fit-words'
import { LogCell, type LogCellProps } from './LogCell'
import styles from './LogGrid.module.css'
import { LogValues } from './LogState'
import { asideWidth, needsNote, noteLines } from './log-columns'
import { smallWidth, widthOfCell, wordsFont } from './log-layout'
import { rangeText } from './log-texts'
import type { Aside, Piece } from './logs-model'
import type { Grid } from './use-grid'

interface LogRowProps {
  readonly grid: Grid
  readonly row: Grid['rows'][number]
  /** Has `row` if the server is selected or marked, and the indexes of such entries. */
  readonly selected: readonly ('row' | number | null)[]
  /** Stands in the place of the log, while no server has an entry. */
  readonly role?: ReactNode
}

/**
 * One server's log. The order of the rows never changes. The key of a cell is its place, not its index: while the
 * logs move on, changing a cell costs less than replacing it.
 */
export function LogRow(props: LogRowProps) {
  const { row, grid, selected } = props
  const { id } = row
  const { layout, model } = grid
  const tintOf = useTintOf()
  const hasTerms = usePicture().parts.has('terms')
  const tint = row.role === 'down' ? 0 : tintOf(hasTerms ? (row.term ?? 0) : 1)
  return (
    <tr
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
        {row.matchIndex === 0 && (
          <i
            className={styles.match}
            data-row={model.leader}
            title={`matchIndex: ${model.leader} does not know yet which entries ${id} has`}
          />
        )}
      </th>
      <Cells {...props} />
      {props.role !== undefined && <td role="gridcell">{props.role}</td>}
      {grid.aside > 0 && (
        <td role="gridcell" className={styles.aside} data-aside={id}>
          <div>
            {row.aside && <Ghosts {...row.aside} grid={grid} />}
            <Words {...props} />
          </div>
        </td>
      )}
      {layout.notes > 0 && (
        <td role="gridcell" className={styles.notes} data-notes={model.notesTitle}>
          <div>
            {row.notes?.map((line) => (
              <span key={line}>{line}</span>
            ))}
          </div>
        </td>
      )}
      {layout.values > 0 && row.values && (
        <LogValues
          {...row.values}
          room={layout.valuesLength}
          hasTwoLines={layout.form === 'stacked'}
        />
      )}
    </tr>
  )
}

function Cells(props: LogRowProps) {
  const { row } = props
  return row.pieces.map((piece, i) => {
    if (piece.type === 'fold' || piece.type === 'more')
      return <FoldCell key={piece.place} {...props} piece={piece} />
    if (piece.type === 'gap')
      return (
        <td key={piece.place} role="gridcell" className={styles.elided}>
          {(row.lastIndex ?? Infinity) > piece.last && '···'}
        </td>
      )
    return <LogCell key={piece.place} {...cellProps(props, piece, row.pieces[i - 1])} />
  })
}

/** Stands for the entries before or after those in view. */
function FoldCell({ row, grid, piece }: LogRowProps & { readonly piece: Piece }) {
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

/** The space before the words, in pixels. */
const wordsMargin = 10

/** What the row says about its server, in the room that its ghosts leave. */
function Words({ row, grid, role }: LogRowProps) {
  const { layout } = grid
  if (row.words === undefined) return null
  const before = role === undefined ? asideWidth([row], layout, grid.hasNotes) : roleWidth(grid)
  const room = { width: grid.aside - before - wordsMargin, height: layout.rowHeight }
  if (room.width < 4 * layout.font) return null
  const { counts, phrases } = fitWords(row.words, { ...room, font: wordsFont(layout) })
  return (
    <p className={styles.words} data-words={row.id}>
      {counts.map(({ rows, text }, i) => (
        <Fragment key={i}>
          <Seats rows={rows} />
          <b>{text}</b>
        </Fragment>
      ))}
      {phrases.map(({ text, tone }, i) => (
        <span key={text} data-tone={tone}>
          {i < phrases.length - 1 ? `${text},` : text}
        </span>
      ))}
    </p>
  )
}

/** A role and its timer take about half of a row. */
function roleWidth({ aside, layout }: Grid): number {
  return Math.min(Math.round(0.52 * aside), 20 * layout.font)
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
            form={layout.form}
            isCompact={layout.isCompact}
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
    id: row.id,
    index,
    span,
    state: null,
    term: null,
    text: '',
    form: grid.layout.form,
    isCommitted: false,
    note: endsOutOfView ? lengthText(length, grid, place) : '',
    isSelected: chosen !== undefined,
    leader: grid.model.leader ?? null,
    matchIndex: within(row.matchIndex),
    nextIndex: within(row.nextIndex),
    label: `${row.id}, index ${rangeText(first, last)}, no entry`,
  }
  return { ...empty, ...row.cellOf(piece, width, grid.layout) }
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

/** The header: each column's indexes and width. The first index at which logs differ is marked. */
export function LogAxis({
  grid,
  isBare,
}: Pick<LogRowProps, 'grid'> & { readonly isBare: boolean }) {
  const { layout, columns, widths, model } = grid
  const gone = grid.hasNotes ? '' : model.ghostIndexes
  const isTight =
    smallWidth(String(grid.end), layout) + 4 > Math.max(layout.narrow, Math.min(...widths))
  const indexes = columns.map((column, i) => {
    const width = widths[i] ?? 0
    if (column.type === 'fold') return <FoldHead key={i} grid={grid} width={width} />
    if (column.type !== 'entries')
      return <td key={i} role="gridcell" style={{ width: rem(width) }} />
    const { first, last } = column
    const text =
      model.reference && first > 1 && first === model.start ? `≤${last}` : rangeText(first, last)
    // Every fifth index is written, even if it reaches over its neighbours. The others need the room.
    const isFifth = first === last && first % 5 === 0
    const isLeftOut = !isFifth && smallWidth(text, layout) + (isTight ? 8 : 0) > width
    return (
      <th
        key={i}
        scope="col"
        aria-colindex={first + 1}
        style={{ width: rem(width) }}
        data-conflict={!model.isSlide && first === model.conflict?.first}
      >
        <span className={isLeftOut ? 'vh' : undefined}>{text}</span>
      </th>
    )
  })
  return (
    <thead>
      <tr aria-rowindex={1} className={styles.indexes}>
        <th scope="col" aria-colindex={1}>
          <span className={isBare ? 'vh' : undefined}>{isBare ? 'server' : 'index'}</span>
        </th>
        {indexes}
        {isBare && (
          <th scope="col" style={{ width: rem(roleWidth(grid)) }}>
            <span className="vh">role</span>
          </th>
        )}
        {grid.aside > 0 && (
          <th
            scope="col"
            className={styles.gone}
            style={{ width: rem(grid.aside - (isBare ? roleWidth(grid) : 0)) }}
          >
            {gone && <span>{`was ${gone} `}</span>}
            <span className="vh">notes</span>
          </th>
        )}
        {layout.notes > 0 && (
          <th scope="col" className={styles.notes}>
            {model.notesTitle}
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

function FoldHead({ grid, width }: { readonly grid: Grid; readonly width: number }) {
  const text = rangeText(1, grid.firstSeen - 1)
  return (
    <td role="gridcell" style={{ width: rem(width) }} data-fold>
      {smallWidth(text, grid.layout) <= width && text}
    </td>
  )
}
