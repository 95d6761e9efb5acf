import { memo } from 'react'

import { EntryCell, type EntryCellProps } from './EntryCell'
import styles from './LogGrid.module.css'
import type { CellState } from './log-view'

export interface LogCellProps extends Omit<EntryCellProps, 'children'> {
  readonly id: string
  readonly index: number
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
  readonly isSelected: boolean
  /** The leader whose matchIndex or nextIndex for this server is here, and that index. */
  readonly leader?: string | null
  readonly matchIndex?: number | null
  readonly nextIndex?: number | null
  readonly label: string
}

/** A cell of the table. All props are primitive values, so that React draws it again only if it has changed. */
export const LogCell = memo(function LogCell(props: LogCellProps) {
  const { id, index, state, text, subtitle, leader, matchIndex, nextIndex, label } = props
  const hasEntry = props.mark === 'gone' || (state !== 'snapshot' && state !== null)
  // One low cell has no room for a snapshot's second text.
  const hasRoom = props.form !== 'flat' || (props.span ?? 1) > 1
  const small = subtitle ? <small>{subtitle}</small> : null
  return (
    <td
      id={`log-${id}-${index}`}
      role="gridcell"
      colSpan={props.span}
      aria-colindex={index + 1}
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
      {matchIndex != null && (
        <i
          className={styles.match}
          data-row={leader}
          title={`matchIndex: ${leader} knows that ${id} has all entries up to ${matchIndex}`}
        />
      )}
      {nextIndex != null && (
        <i
          className={styles.next}
          data-row={leader}
          title={`nextIndex: the next entry that ${leader} sends to ${id} is ${nextIndex}`}
        />
      )}
    </td>
  )
})
