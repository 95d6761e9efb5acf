import { CourseList } from './CourseList'
import { ModeSwitch } from '../../controls/header/HeaderState'
import { useIsPhone } from '../../parts/use-media'
import styles from './Learn.module.css'

/** The first page of Learn. A phone's header has no room for the modes, so they are here. */
export function LearnPage() {
  const isPhone = useIsPhone()
  return (
    <main className={styles.page}>
      <div className={styles.middle}>
        {isPhone && <ModeSwitch />}
        <CourseList />
      </div>
    </main>
  )
}
