import { rem } from '../../parts/text-scale'
import styles from './LogGrid.module.css'
import { smallWidth } from './log-layout'
import { rangeText } from './log-texts'
import { columnsBefore } from './LogRow'
import { StateHeads } from './StateCells'
import type { Grid } from './use-grid'
import { roleWidth } from './Words'

interface LogAxisProps {
  readonly grid: Grid
  /** Whether the rows show roles in the place of logs. */
  readonly isBare: boolean
}

/** The header: each column's indexes and width. The first index at which logs differ is marked. */
export function LogAxis({ grid, isBare }: LogAxisProps) {
  const { layout, columns, widths, model } = grid
  const isOfServer = isBare || layout.stateColumns.length > 0
  const gone = grid.hasNotes ? '' : model.ghostIndexes
  const isTight =
    smallWidth(String(grid.end), layout) + 4 > Math.max(layout.narrow, Math.min(...widths))
  const indexes = columns.map((column, i) => {
    const width = widths[i] ?? 0
    if (column.type === 'fold') return <FoldHead key={i} grid={grid} width={width} />
    if (column.type !== 'entries')
      return <td key={i} role="gridcell" style={{ width: rem(width) }} />
    const { index } = column
    const text = model.reference && index > 1 && index === model.start ? `≤${index}` : `${index}`
    // Every fifth index is written, even if it reaches over its neighbours. The others need the room.
    const isFifth = index % 5 === 0
    const isLeftOut = !isFifth && smallWidth(text, layout) + (isTight ? 8 : 0) > width
    return (
      <th
        key={i}
        scope="col"
        aria-colindex={index + columnsBefore(grid)}
        style={{ width: rem(width) }}
        data-conflict={!model.isSlide && index === model.conflict?.first}
      >
        <span className={isLeftOut ? 'vh' : undefined}>{text}</span>
      </th>
    )
  })
  return (
    <thead>
      <tr aria-rowindex={1} className={styles.indexes}>
        <th scope="col" aria-colindex={1}>
          <span className={isOfServer ? 'vh' : undefined}>{isOfServer ? 'server' : 'index'}</span>
        </th>
        <StateHeads columns={layout.stateColumns} />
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
