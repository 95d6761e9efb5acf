import { findDemo } from '../../../playground/demos/demos'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { demoIn, lessonLink } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LinkTitle.module.css'

/** The title and the note of the link whose run is shown. They leave with the link's address. */
export function LinkTitle({ className }: { readonly className?: string | undefined }) {
  const link = useFrameStore(useStores().viewStore, ({ route }) =>
    route.page === 'debug' ? route.link : null,
  )
  const { title, note } = wordsIn(link ?? '')
  if (title === null && note === null) return null
  return (
    <p className={`${styles.title} ${className ?? ''}`} data-link-title>
      {title !== null && <b>{title} </b>}
      {note}
    </p>
  )
}

/** The lesson that belongs to the demo that is shown. */
export function DemoLesson() {
  const demo = useFrameStore(useStores().viewStore, ({ route }) =>
    route.page === 'debug' ? findDemo(demoIn(route.link ?? '')) : undefined,
  )
  if (demo === undefined) return null
  return (
    <a className={styles.lesson} href={lessonLink(demo.lesson)}>
      Go deeper in the lesson
    </a>
  )
}
