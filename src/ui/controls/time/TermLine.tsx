import { tintOf } from '../../parts/server/server-view'
import { partOf, type StoryAxis } from './StepSlider'
import styles from './StepSlider.module.css'

/** A term's number is written on its stretch if that is at least this many pixels long. */
const termRoom = 70

interface TermLineProps {
  /** The highest term before the first dot, and at each dot. */
  readonly terms: readonly number[]
  /** The term at the right end, if it may be higher than at the last dot. */
  readonly lastTerm?: number
  readonly width: number
}

/** The line behind the dots of a slider, in the colours of the terms. */
export function TermLine({ terms, lastTerm = 0, width }: TermLineProps) {
  const labelOf = (term: number) =>
    term === terms.at(-1) && term < lastTerm ? `terms ${term}–${lastTerm}` : `term ${term}`
  const stretches = terms.flatMap((term, i) => {
    if (term === terms[i - 1]) return []
    const next = terms.findIndex((other, j) => j > i && other !== term)
    return { term, first: i, length: (next < 0 ? terms.length : next) - i }
  })
  return (
    <div className={styles.terms} aria-hidden="true">
      {stretches.map(({ term, first, length }) => (
        <div key={first} data-tint={tintOf(term)} style={{ flexGrow: length }}>
          {term > 0 && (length / terms.length) * width >= termRoom && <span>{labelOf(term)}</span>}
        </div>
      ))}
    </div>
  )
}

/** Marks a moment that is not on a step. */
export function Playhead({ axis, place }: { readonly axis: StoryAxis; readonly place: number }) {
  return <i className={styles.playhead} style={{ left: `${partOf(axis, place) * 100}%` }} />
}
