import styles from './LogGrid.module.css'

/** Those indexes of a row that lie in one of its cells. */
export interface RowMarksProps {
  readonly id: string
  /** The leader whose matchIndex and nextIndex for this server are marked. */
  readonly leader?: string | null
  readonly matchIndex?: number | null
  readonly nextIndex?: number | null
  readonly commitIndex?: number | null
}

/** A dot for matchIndex, an arrow for nextIndex, and a line after the last entry that the server knows to be committed. */
export function RowMarks({ id, leader, matchIndex, nextIndex, commitIndex }: RowMarksProps) {
  const known =
    matchIndex === 0
      ? `does not know yet which entries ${id} has`
      : `knows that ${id} has all entries up to ${matchIndex}`
  return (
    <>
      {commitIndex != null && <i className={styles.commit} data-commit={commitIndex} />}
      {matchIndex != null && (
        <i className={styles.match} data-row={leader} title={`matchIndex: ${leader} ${known}`} />
      )}
      {nextIndex != null && (
        <i
          className={styles.next}
          data-row={leader}
          title={`nextIndex: the next entry that ${leader} sends to ${id} is ${nextIndex}`}
        />
      )}
    </>
  )
}
