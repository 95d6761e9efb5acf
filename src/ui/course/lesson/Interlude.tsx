import type { Lesson } from '../../../course/lesson/lesson'
import styles from './Interlude.module.css'
import { isRewind } from '../player/lesson-run'

/** What happened unseen on the way to a step, counted from 0. It stands before the step's sentence. */
export function Interlude({ lesson, index }: { readonly lesson: Lesson; readonly index: number }) {
  const skip = lesson.steps[index]?.skip ?? null
  const rewind = isRewind(lesson, index) && <b className={styles.rewind}>Back in time. </b>
  if (skip === null) return rewind
  return (
    <span className={styles.skip}>
      {rewind}
      <b>Skipped:</b> {skip}{' '}
    </span>
  )
}
