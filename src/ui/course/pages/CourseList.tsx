import type { ReactNode } from 'react'

import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './CourseList.module.css'

/** A page with sections of cards: the course, or the tasks of the workshop. */
export function ListPage({ children }: { readonly children: ReactNode }) {
  return (
    <main className="scrolling-page">
      <div className={styles.middle}>{children}</div>
    </main>
  )
}

interface ListSectionProps {
  readonly prefix?: string
  readonly title: string
  readonly about: string
  /** The cards. */
  readonly children: ReactNode
  readonly footer?: ReactNode
}

export function ListSection({ prefix, title, about, children, footer }: ListSectionProps) {
  return (
    <section className={styles.chapter} aria-label={title}>
      <h2>
        <span>{prefix}</span> {title}
      </h2>
      <p>{about}</p>
      <ol className={styles.cards}>{children}</ol>
      {footer}
    </section>
  )
}

interface CardProps {
  readonly href: string
  /** Its name in the stored progress. */
  readonly mark: string
  /** A few words above the title: `Lesson · 3 min`. */
  readonly note: string
  readonly title: string
  readonly about?: string
  readonly isNext?: boolean
  readonly picture?: ReactNode
  /** Other links and buttons, below the card. */
  readonly children?: ReactNode
}

export function Card(props: CardProps) {
  const { href, mark, note, title, about, isNext = false, picture, children } = props
  return (
    <li>
      <a href={href} className={styles.card} data-next={isNext}>
        {picture}
        <span className={styles.note}>
          {note}
          <DoneMark mark={mark} />
        </span>
        <strong>{title}</strong>
        {about !== undefined && <span>{about}</span>}
      </a>
      {children}
    </li>
  )
}

/** Empty unless the stored progress has this mark. */
export function DoneMark({ mark }: { readonly mark: string }) {
  if (!useDone().includes(mark)) return null
  return (
    <span className={styles.done}>
      <Icon name="ok" /> done
    </span>
  )
}

/** The marks of the stored progress. */
export function useDone(): readonly string[] {
  return useFrameStore(useStores().viewStore, ({ lessonsDone }) => lessonsDone)
}
