import { useState, type ComponentProps } from 'react'

import { maxBoardTerm } from '../../../runtime/board/board'
import styles from './Board.module.css'

interface TermFieldProps extends ComponentProps<'input'> {
  readonly term: number | undefined
  /** A server may be in term 0, but an entry can't. */
  readonly least: number
  readonly onTerm: (term: number) => void
  /** The user has left the field empty. */
  readonly onEmpty: () => void
}

/**
 * A field for a term, which lies over a cell and shows only while it has the focus. Each number counts at once. An empty
 * field counts only when it is left, because people often clear a number before they type the next.
 */
export function TermField({ term, least, onTerm, onEmpty, onFocus, ...input }: TermFieldProps) {
  const [isCleared, setCleared] = useState(false)
  function take(text: string): void {
    const typed = Number(text)
    if (text === '') setCleared(true)
    if (!/^\d+$/u.test(text) || typed < least || typed > maxBoardTerm) return
    setCleared(false)
    onTerm(typed)
  }
  return (
    <input
      {...input}
      className={styles.term}
      inputMode="numeric"
      autoComplete="off"
      value={isCleared ? '' : (term ?? '')}
      onChange={({ target }) => take(target.value)}
      onFocus={(event) => {
        event.target.select()
        onFocus?.(event)
      }}
      onBlur={() => {
        if (isCleared) onEmpty()
        setCleared(false)
      }}
    />
  )
}
