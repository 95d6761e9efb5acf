import type { ReactNode } from 'react'

import { PageBar } from '../../controls/header/PageBar'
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
      <PageBar title={title}>
        {isPrintable && (
          <button type="button" onClick={() => print()}>
            Print
          </button>
        )}
      </PageBar>
      <div className={styles.middle}>{children}</div>
    </main>
  )
}
