import type { ReactNode } from 'react'

import { useTintOf } from '../../parts/picture-context'
import styles from './EntryCell.module.css'
import { isQuiet as isQuietText } from './log-texts'

/**
 * stacked: "term 2" above the text. flat: "t2" beside it, for low rows. inline: the text only, for
 * a message or a sentence. narrow: the term only, as "t2", for a long log.
 * numbered: the term as a number, and the text in small print, for the sandbox's table. blank: no writing, for a thumbnail.
 */
type CellForm = 'stacked' | 'flat' | 'inline' | 'narrow' | 'numbered' | 'blank'

/**
 * new: it has just come, or was just committed. gone: it was just replaced or lost. torn: half of it is on disk.
 * lost: its server takes it for committed, but the leader has committed another entry in its place.
 */
type CellMark = 'new' | 'gone' | 'torn' | 'lost'

export interface EntryCellProps {
  /** Null where terms are not shown. */
  readonly term: number | null
  /** `x=3`, as `cellText` writes it. Without a text, the cell shows its term. */
  readonly text: string
  /** Whether the server knows that the entry is committed. Null where that is not shown. */
  readonly isCommitted: boolean | null
  /** Whether it is no command of a user, and so recedes. By default, no-ops and sessions do. */
  readonly isQuiet?: boolean | undefined
  readonly form?: CellForm | undefined
  /** Whether a stacked cell says "t2". */
  readonly isCompact?: boolean | undefined
  readonly mark?: CellMark | undefined
  /** A third line. */
  readonly children?: ReactNode
}

/**
 * The one drawing of a log entry: solid when it is committed, pale and dashed before. It reads no store, and takes
 * its size from the text around it, or from `--cell-width` and `--cell-height`.
 */
export function EntryCell(props: EntryCellProps) {
  const tintOf = useTintOf()
  const { term, text, isCommitted, form = 'stacked', mark } = props
  const isNumber =
    term !== null && form !== 'blank' && (form === 'narrow' || form === 'numbered' || text === '')
  const isQuiet = props.isQuiet ?? isQuietText(text)
  const termText = form === 'flat' || props.isCompact ? `t${term}` : `term ${term}`
  return (
    <span
      className={styles.cell}
      data-tint={tintOf(term ?? 1)}
      data-form={form}
      data-committed={isCommitted}
      data-mark={mark}
    >
      {form === 'stacked' && term !== null && <small>{isNumber ? 'term' : termText}</small>}
      {form === 'flat' && term !== null && !isNumber && <small>{termText}</small>}
      {isNumber && (
        <b>
          {form === 'narrow' && <small>t</small>}
          {term}
        </b>
      )}
      {!isNumber && text !== '' && (
        <span>
          <b data-quiet={isQuiet} translate="no">
            {text}
          </b>
        </span>
      )}
      {form === 'numbered' && text !== '' && (
        <span data-quiet={isQuiet} translate="no">
          {text}
        </span>
      )}
      {props.children}
      {mark === 'new' && <i />}
      {mark === 'torn' && (
        <svg viewBox="0 0 6 40" aria-hidden="true">
          <path d="M6 0H4L1 5l3 5-3 5 3 5-3 5 3 5-3 5 3 5h2" />
          <path d="M4 0L1 5l3 5-3 5 3 5-3 5 3 5-3 5 3 5" />
        </svg>
      )}
    </span>
  )
}
