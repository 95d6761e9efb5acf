import type { ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import { kindOf, outline } from '../../../course/lesson/outline'
import type { Lesson } from '../../../course/lesson/lesson'
import { addNotice } from '../../../playground/store/cluster-store'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { Source } from './Source'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { BackAndNext } from '../../picture/slide/Slide'
import styles from './Lesson.module.css'
import type { LessonPlayer } from '../player/lesson-player'
import { taskIn } from './own-task'
import { StepText } from './StepText'
import { usePlayerState } from '../player/use-player'

interface EndingTextProps {
  readonly player: LessonPlayer
  readonly solved: readonly number[]
  readonly isBusy: boolean
  readonly onEnter: () => void
}

/** The closing slide: what is left to answer, and where to read more. */
export function EndingText({ player, solved, isBusy, onEnter }: EndingTextProps) {
  const { viewStore } = useStores()
  const isPresenting = useFrameStore(viewStore, (state) => state.route.isPresenting)
  // The test has asked this question, and keeps the score.
  const isFromTest = useFrameStore(
    viewStore,
    ({ route }) => route.page === 'lesson' && route.name.startsWith('what-if-'),
  )
  const { lesson } = player
  const { title, source } = lesson
  const open = unsolvedSteps(lesson, solved)
  const questions = unsolvedSteps(lesson, []).length
  const [firstOpen] = open
  return (
    <>
      <StepText text={`The end. ${title}`} isBusy={isBusy} onEnter={onEnter}>
        <b>The end.</b> That was “{title}”.
      </StepText>
      <p className={styles.result}>
        {questions > 0 && !isPresenting && !isFromTest && (
          <span>
            You solved {questions - open.length} of {count(questions, 'question')}.{' '}
            {firstOpen !== undefined && (
              <button type="button" onClick={() => player.goTo(firstOpen)}>
                Go to an open question
              </button>
            )}
          </span>
        )}
        {source !== '' && (
          <span>
            Read more: <Source text={source} />
          </span>
        )}
      </p>
    </>
  )
}

/** What to remember from the chapter that this lesson closes; null if it closes none. Puzzles may still follow. */
export function chapterSummary(name: string): ReactNode {
  const chapter = outline.find(
    ({ files }) => files.findLast((file) => kindOf(file) === 'Lesson') === name,
  )
  if (chapter === undefined || chapter.summary.length === 0) return null
  return (
    <div className={styles.summary}>
      <h2>To remember from this chapter</h2>
      <ul>
        {chapter.summary.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </div>
  )
}

/** The steps, counted from 1, whose question has not been answered correctly. */
export function unsolvedSteps({ steps }: Lesson, solved: readonly number[]): readonly number[] {
  return steps.flatMap(({ question }, i) =>
    question === null || solved.includes(i + 1) ? [] : [i + 1],
  )
}

interface EndingButtonsProps {
  readonly player: LessonPlayer
  /** Undefined if no lesson follows. */
  readonly label: string | undefined
  readonly onNext: () => void
}

export function EndingButtons({ player, label = 'More lessons', onNext }: EndingButtonsProps) {
  const { clusterStore, viewStore } = useStores()
  const { send: ask } = useRequest('notice')
  const { phase } = usePlayerState(player)
  function tryIt(): void {
    const { world } = clusterStore.getState()
    if (player.lesson.goal !== null || world === null) return player.goTo(1)
    navigate(viewStore, { page: 'sandbox' })
    setPresenting(viewStore, false)
    viewStore.setState({ selection: null })
    addNotice(clusterStore, `Your turn, with the lesson’s servers. ${taskIn(world)}`, 'info')
    ask({ type: 'play' })
  }
  return (
    <>
      <BackAndNext onBack={() => player.previous()} onNext={onNext} label={label} />
      <button type="button" className="btn" disabled={phase !== 'ready'} onClick={tryIt}>
        Try it yourself
      </button>
    </>
  )
}
