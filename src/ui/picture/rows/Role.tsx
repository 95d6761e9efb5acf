import type { ReactNode } from 'react'

import type { DrawnRole } from '../../parts/server/server-view'
import styles from './Role.module.css'

interface RoleProps {
  readonly role: DrawnRole | null
  readonly word: string
  /** Its timer. */
  readonly children?: ReactNode
}

/** A server's role, in a row that has no log. */
export function Role({ role, word, children }: RoleProps) {
  return (
    <div className={styles.role}>
      <b data-shape={role}>{word}</b>
      {children}
    </div>
  )
}
