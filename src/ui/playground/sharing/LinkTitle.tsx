import { findDemo } from '../../../playground/demos/demos'
import { wordsIn } from '../../../playground/sharing/scenario-link'
import { demoIn, lessonLink, linkOf, whatIfIn } from '../../../route'
import { timeActions } from '../../actions/time-actions'
import { WayButton } from '../../controls/time/TimeButtons'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LinkTitle.module.css'
import { openedName, titleOfRun } from '../../../playground/store/title-of-run'

/** The title and the note of the link whose run is shown. A “what if” says so, and can be copied from here. */
export function LinkTitle({ className }: { readonly className?: string | undefined }) {
  const { debugStore, viewStore, place } = useStores()
  const link = useFrameStore(viewStore, ({ route }) => linkOf(route))
  const shownName = useFrameStore(debugStore, openedName)
  if (link === null) return null
  const isWhatIf = whatIfIn(link) !== null
  const words = wordsIn(link)
  // A page needs a title to be told from the sandbox. A frame has only the one that its author gave it.
  const title = place === undefined ? words.title : titleOfRun(link, shownName)
  const note = isWhatIf ? null : words.note
  if (title === null && note === null) return null
  return (
    <p className={`${styles.title} ${className ?? ''}`} data-link-title data-what-if={isWhatIf}>
      {title !== null && <b>{title} </b>}
      {note}
      {isWhatIf && (
        <>
          <span className={styles.whatIf}>What if…</span>{' '}
          <WayButton action={timeActions.copyToSandbox} />
        </>
      )}
    </p>
  )
}

/** The lesson that belongs to the demo that is shown. A “what if” needs the room for its button. */
export function DemoLesson() {
  const demo = useFrameStore(useStores().viewStore, ({ route }) =>
    route.page === 'debug' && whatIfIn(route.link) === null
      ? findDemo(demoIn(route.link ?? ''))
      : undefined,
  )
  if (demo === undefined) return null
  return (
    <a className={styles.lesson} href={lessonLink(demo.lesson)}>
      Go deeper in the lesson
    </a>
  )
}
