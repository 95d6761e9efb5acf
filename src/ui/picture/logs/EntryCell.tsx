import type { ReactNode } from 'react'

import { tintOf } from '../../parts/server-view'
import styles from './EntryCell.module.css'
import { isQuiet as isQuietText } from './log-texts'

/**
 * stacked: "term 2" above the text. flat: the number of the term beside it, for low rows. inline: the text only, for
 * a message or a sentence. narrow: the number of the term only, for a long log. blank: no writing, for a thumbnail.
 */
export type CellForm = 'stacked' | 'flat' | 'inline' | 'narrow' | 'blank'

/** new: it has just come, or was just committed. gone: it was just replaced or lost. torn: half of it is on disk. */
export type CellMark = 'new' | 'gone' | 'torn'

interface EntryCellProps {
  /** Null where terms are not shown. */
  readonly term: number | null
  /** `x=3`, as `cellText` writes it. Without a text, the cell shows its term. */
  readonly text: string
  /** Whether the server knows that the entry is committed. */
  readonly isCommitted: boolean
  /** Whether it is no command of a user, and so recedes. By default, no-ops and sessions do. */
  readonly isQuiet?: boolean | undefined
  readonly form?: CellForm | undefined
  readonly mark?: CellMark | undefined
  /** How many attempts of one command the cell stands for. */
  readonly times?: number | undefined
  /** A third line. */
  readonly children?: ReactNode
}

/**
 * The one drawing of a log entry: solid when it is committed, pale and dashed before. It reads no store, and takes
 * its size from the text around it, or from `--cell-width` and `--cell-height`.
 */
export function EntryCell(props: EntryCellProps) {
  const { term, text, isCommitted, form = 'stacked', mark, times = 1 } = props
  const isNumber = term !== null && form !== 'blank' && (form === 'narrow' || text === '')
  const isQuiet = props.isQuiet ?? isQuietText(text)
  return (
    <span
      className={styles.cell}
      data-tint={tintOf(term ?? 1)}
      data-form={form}
      data-committed={isCommitted}
      data-mark={mark}
    >
      {form === 'stacked' && term !== null && <small>{isNumber ? 'term' : `term ${term}`}</small>}
      {form === 'flat' && term !== null && !isNumber && <small>{term}</small>}
      {isNumber && <b>{term}</b>}
      {!isNumber && text !== '' && (
        <span>
          <b data-quiet={isQuiet}>{text}</b>
          {times > 1 && <small>{` ×${times}`}</small>}
        </span>
      )}
      {props.children}
      {mark === 'new' && <i />}
      {mark === 'torn' && (
        <svg viewBox="0 0 9 30" aria-hidden="true">
          <path d="M9 0H5L1 5l5 5-5 5 5 5-5 5 4 5h4" />
          <path d="M5 0L1 5l5 5-5 5 5 5-5 5 4 5" />
        </svg>
      )}
    </span>
  )
}
