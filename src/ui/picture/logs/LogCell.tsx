import { memo, type ReactNode } from 'react'

import type { Fate } from '../../../core/outlook/what-is-safe'
import { EntryCell, type EntryCellProps } from './EntryCell'
import styles from './LogGrid.module.css'
import type { CellState } from './log-view'
import { RowMarks, type RowMarksProps } from './RowMarks'

export interface LogCellProps extends Omit<EntryCellProps, 'children'>, RowMarksProps {
  readonly index: number
  /** How many columns stand before that of the first index. */
  readonly columnsBefore: number
  /** Over how many columns it reaches. */
  readonly span?: number
  /** Null if the log has no entry at this index. */
  readonly state: CellState | null
  /** A small line: a command's client and serial number, or what a snapshot holds. */
  readonly subtitle?: string
  /** Whether it is one of the copies that are counted. */
  readonly isCounted?: boolean
  /** Stands in an empty cell, and may reach over the next ones. */
  readonly note?: string
  readonly fate?: Fate
  /** The control that edits the cell, and lies over it. */
  readonly field?: ReactNode
  readonly isSelected: boolean
  readonly label: string
}

/** A cell of the table. Its props are primitive values unless it is edited, so that React draws it again only if it has changed. */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { id, index, state, text, subtitle, label } = props
  const hasEntry = props.mark === 'gone' || (state !== 'snapshot' && state !== null)
  // One low cell has no room for a snapshot's second text.
  const hasRoom = props.form !== 'flat' || (props.span ?? 1) > 1
  const small = subtitle ? <small>{subtitle}</small> : null
  return (
    <td
      id={`log-${id}-${index}`}
      role="gridcell"
      colSpan={props.span}
      aria-colindex={index + props.columnsBefore}
      aria-label={label}
      title={state === null ? undefined : label}
      aria-selected={props.isSelected}
      data-column={index}
      data-server={id}
      data-entry={state === null ? undefined : `${id}:${index}`}
      data-state={state ?? undefined}
      data-counted={props.isCounted}
      className={styles.cell}
    >
      {state === 'snapshot' && (
        <span className={styles.snapshot} data-mark={props.mark}>
          <small>{text}</small>
          {subtitle && hasRoom && <b translate="no">{subtitle}</b>}
        </span>
      )}
      {hasEntry && <EntryCell {...props}>{small}</EntryCell>}
      {props.note && <small className={styles.note}>{props.note}</small>}
      {props.fate && <i className={styles.fate} data-fate={props.fate} />}
      <RowMarks {...props} />
      {props.field}
    </td>
  )
})
