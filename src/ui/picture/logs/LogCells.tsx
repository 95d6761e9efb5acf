import { EntryCell } from './EntryCell'
import styles from './LogCells.module.css'

interface LogCellsProps {
  /** The term of each entry, from index 1 on. */
  readonly terms: readonly number[]
}

/**
 * A log as one row of cells that never wraps. It reads no store, takes its size from the text around it, and may
 * stand in a button. Several below each other align by index.
 */
export function LogCells({ terms }: LogCellsProps) {
  const words = terms.length === 0 ? 'empty log' : `terms ${terms.join(', ')}`
  return (
    <span className={styles.log} role="img" aria-label={words}>
      {terms.map((term, i) => (
        <EntryCell key={i} term={term} text="" form="flat" isCommitted={false} />
      ))}
      {terms.length === 0 && <small className="muted">empty</small>}
    </span>
  )
}
