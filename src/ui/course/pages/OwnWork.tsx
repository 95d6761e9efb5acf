import { navigate } from '../../../playground/store/navigate'
import {
  draftLabel,
  lessonDrafts,
  openDraft,
  scenarioStore,
  type Draft,
} from '../../../playground/store/scenario-store'
import { formatRoute } from '../../../route'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './CourseList.module.css'

/** Leads to the result of each finished test, because the test's card opens the one that was answered last. */
export function FinishedTests() {
  // The list needs no generators of questions, and does without this line if it can't load them.
  const tests = useAsync([], () =>
    import('../exam/stored-responses').then(
      ({ finishedTests }) => finishedTests(),
      () => [],
    ),
  )
  if (tests === undefined || tests.length === 0) return null
  return (
    <p className={styles.links}>
      You have finished:
      {tests.map(({ seed, right, questions }) => (
        <a key={seed} href={formatRoute({ page: 'exam', seed, step: null })}>
          Test {seed}: {right} of {questions} right
        </a>
      ))}
    </p>
  )
}

/** The lessons that the user has typed. Each opens in the editor. */
export function LessonDrafts() {
  const { viewStore } = useStores()
  const drafts = lessonDrafts(useFrameStore(scenarioStore, (state) => state))
  function edit(draft: Draft): void {
    if (draft.text !== scenarioStore.getState().text) openDraft(draft)
    navigate(viewStore, { page: 'edit', name: null, step: null })
  }
  if (drafts.length === 0) return null
  return (
    <p className={styles.links}>
      Your drafts:
      {drafts.map((draft) => (
        <button key={draft.text} type="button" onClick={() => edit(draft)}>
          {draftLabel(draft, drafts)}
        </button>
      ))}
    </p>
  )
}
