import type { ReactNode } from 'react'

import styles from './Panel.module.css'
import { useTintOf } from './picture-context'

interface SectionProps {
  readonly title: string
  /** Shown at the right end of the heading. */
  readonly note?: ReactNode
  readonly children: ReactNode
}

/** A section of a panel, with a heading. */
export function Section({ title, note, children }: SectionProps) {
  return (
    <section className={styles.section}>
      <h3 className="kicker">
        {title}
        {note !== undefined && <span>{note}</span>}
      </h3>
      {children}
    </section>
  )
}

interface FieldsProps {
  readonly of: readonly (readonly [string, ReactNode])[]
  /** By default, it looks as in a panel. */
  readonly className?: string | undefined
  /** What is code or the user's own text, which a browser's translator must leave alone. */
  readonly untranslated?: 'names' | 'all'
}

/** A list of names and values. */
export function Fields({ of, className = styles.fields, untranslated }: FieldsProps) {
  return (
    <dl className={className} translate={untranslated === 'all' ? 'no' : undefined}>
      {of.map(([name, value], i) => (
        <div key={`${i} ${name}`}>
          <dt translate={untranslated && 'no'}>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** A term's number on its colour, after the words in `children`. */
export function TermChip({
  term,
  children,
}: {
  readonly term: number
  readonly children?: ReactNode
}) {
  return (
    <span className="chip" data-tint={useTintOf()(term)}>
      {children}term {term}
    </span>
  )
}
