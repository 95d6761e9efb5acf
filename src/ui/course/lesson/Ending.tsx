import type { ReactNode } from 'react'

import { count } from '../../../core/explain/words'
import type { Lesson } from '../../../deck/lesson'
import { kindOf, outline } from '../../../course/lesson/outline'
import { sections } from '../../../route'
import { Source } from './Glossary'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { BackAndNext } from '../../controls/time/BackAndNext'
import styles from './Lesson.module.css'
import type { LessonPlayer } from './use-lesson-player'
import { unsolvedSteps } from './course-progress'
import { StepText } from './StepText'
import { usePlayerState } from '../../player/use-player'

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
  readonly onWhatIf: () => void
}

export function EndingButtons({
  player,
  label = 'More lessons',
  onNext,
  onWhatIf,
}: EndingButtonsProps) {
  return (
    <>
      <BackAndNext onBack={() => player.previous()} onNext={onNext} label={label} />
      {player.deck.goal === null ? (
        <WhatIfButton player={player} onClick={onWhatIf} />
      ) : (
        <button type="button" className="btn" onClick={() => player.goTo(1)}>
          Try it yourself
        </button>
      )}
    </>
  )
}

interface WhatIfButtonProps {
  readonly player: LessonPlayer
  readonly onClick: () => void
}

export function WhatIfButton({ player, onClick }: WhatIfButtonProps) {
  const { phase } = usePlayerState(player)
  return (
    <button
      type="button"
      className="btn"
      data-what-if
      disabled={phase === 'cut'}
      onClick={() => void player.stop().then(onClick)}
    >
      What if…
    </button>
  )
}
