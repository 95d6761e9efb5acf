import type { ReactNode } from 'react'

import { Note } from '../../layout/Notes'
import styles from './ServerNode.module.css'

interface ServerLabelProps {
  readonly id: string
  /** Its role; empty if the disc says enough. */
  readonly word: string
  /** Its term, if the disc is too small for it. It stays longer than the lines on a crowded stage. */
  readonly term?: string
  readonly lines?: readonly string[]
  readonly children?: ReactNode
}

/** The words beside a server. They are hidden from screen readers, because the name of its button says the same. */
export function ServerLabel({ id, word, term = '', lines = [], children }: ServerLabelProps) {
  return (
    <Note at={id} className={styles.label} data-label={id}>
      <svg aria-hidden="true">
        <path data-tail />
      </svg>
      {word !== '' && (
        <b data-quiet={word === 'follower'} aria-hidden="true">
          {word}
        </b>
      )}
      {children}
      {term !== '' && (
        <small className={styles.term} aria-hidden="true">
          {term}
        </small>
      )}
      {lines.map((line) => (
        <small key={line} aria-hidden="true">
          {line}
        </small>
      ))}
    </Note>
  )
}
