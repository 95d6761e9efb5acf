import type { ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import type { Lesson } from '../../../course/lesson/lesson'
import { kindOf, outline } from '../../../course/lesson/outline'
import { saveInEntry } from '../../../playground/store/address'
import { takeOverLesson } from '../../../playground/store/what-if'
import { sections } from '../../../route'
import { usualParts } from '../../../runtime/scenario/language/picture-parts'
import { Source } from './Glossary'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { BackAndNext } from '../../controls/time/BackAndNext'
import styles from './Lesson.module.css'
import type { LessonPlayer } from '../player/lesson-player'
import { unsolvedSteps } from './course-progress'
import { StepText } from './StepText'
import { usePlayerState } from '../player/use-player'

interface EndingTextProps {
  readonly player: LessonPlayer
  /** The part of the lesson whose questions count. */
  readonly lesson: Lesson
  readonly solved: readonly number[]
  readonly isBusy: boolean
  readonly onEnter: () => void
}

/** The closing slide: what is left to answer, and where to read more. */
export function EndingText({ player, lesson, solved, isBusy, onEnter }: EndingTextProps) {
  const { viewStore } = useStores()
  const isPresenting = useFrameStore(viewStore, (state) => state.route.isPresenting)
  // The test has asked this question, and keeps the score.
  const isFromTest = useFrameStore(
    viewStore,
    ({ route }) => route.page === 'lesson' && route.name.startsWith('what-if-'),
  )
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

/** The closing slide of the short lesson has these in place of a summary. */
export function WaysOn() {
  return (
    <div className={styles.summary}>
      <h2>Where to go next</h2>
      <ul>
        <li>
          <a href={sections.Learn}>The course</a> explains every rule, with puzzles.
        </li>
        <li>
          <a href={sections.Demos}>The demos</a> show more cases, such as a split vote.
        </li>
        <li>
          <a href={sections.Sandbox}>The sandbox</a> has servers of your own to break.
        </li>
      </ul>
    </div>
  )
}

interface EndingButtonsProps {
  readonly player: LessonPlayer
  /** Undefined if no lesson follows. */
  readonly label: string | undefined
  readonly onNext: () => void
}

export function EndingButtons({ player, label = 'More lessons', onNext }: EndingButtonsProps) {
  return (
    <>
      <BackAndNext onBack={() => player.previous()} onNext={onNext} label={label} />
      <TryItButton player={player} label="Try it yourself" />
    </>
  )
}

/** Begins a “what if”, from where “Back to the lesson” leads to the same step. A puzzle begins again. */
export function TryItButton({
  player,
  label,
}: {
  readonly player: LessonPlayer
  readonly label: string
}) {
  const stores = useStores()
  const { run } = useRequest('notice')
  const { phase, index } = usePlayerState(player)
  function tryIt(): void {
    const { goal, steps, title } = player.lesson
    if (goal !== null) return player.goTo(1)
    // A part on request explains one step, so an earlier step's is not carried along.
    const seen = steps.slice(0, index + 1).map(({ parts }) => [...parts])
    const met = [...seen.flat().filter((part) => usualParts.has(part)), ...(seen.at(-1) ?? [])]
    const event = stores.clusterStore.getState().world?.count ?? 0
    // An address that was typed has begun a new history entry, without the title.
    saveInEntry({ lessonTitle: title, tryIt: { event, parts: [...new Set(met)] } })
    run(() => takeOverLesson(stores))
  }
  return (
    <button type="button" className="btn" disabled={phase !== 'ready'} onClick={tryIt}>
      {label}
    </button>
  )
}
