import type { ReactNode } from 'react'

import { formatRoute } from '../../../route'
import styles from './ReadingPage.module.css'

interface ReadingPageProps {
  readonly title: string
  readonly isPrintable?: boolean
  readonly children: ReactNode
}

/** A page of Learn that scrolls. On paper, it is all that is printed. */
export function ReadingPage({ title, isPrintable = false, children }: ReadingPageProps) {
  return (
    <main className={styles.page}>
      <div className={styles.middle}>
        <nav className={styles.actions} aria-label="Course">
          <a className="btn" href={formatRoute({ page: 'lessons' })}>
            <span aria-hidden="true">←</span> All lessons
          </a>
          {isPrintable && (
            <button type="button" className="btn" onClick={() => print()}>
              Print
            </button>
          )}
        </nav>
        <h1>{title}</h1>
        {children}
      </div>
    </main>
  )
}
