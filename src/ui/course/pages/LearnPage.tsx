import { CourseList } from './CourseList'
import styles from './Learn.module.css'

/** The first page of Learn. */
export function LearnPage() {
  return (
    <main className={styles.page}>
      <div className={styles.middle}>
        <CourseList />
      </div>
    </main>
  )
}
