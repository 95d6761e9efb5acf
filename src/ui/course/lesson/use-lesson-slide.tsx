import { useEffect, useMemo, useRef, type ReactNode, type RefObject } from 'react'

import { lastIndex } from '../../../core/raft/index'
import type { Lesson } from '../../../course/lesson/lesson'
import { speak } from '../../../playground/store/spoken-store'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { Sentence } from './Sentence'
import { Region, lazy } from '../../parts/Region'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import type { SlideContent } from '../../picture/slide/Slide'
import { viewOf } from '../../picture/slide/SlidePicture'
import { specOf } from '../../picture/slide/picture-spec'
import { Interlude } from './Interlude'
import styles from './Lesson.module.css'
import { GoalStatus, usePuzzle, type PuzzleState } from './Puzzle'
import { Question } from './Question'
import { StepCode } from './StepCode'
import type { LessonPlayer } from '../player/lesson-player'
import { usePlayerState } from '../player/use-player'

// Most lessons have no puzzle.
const Board = lazy(async () => ({ default: (await import('./Board')).Board }))

const SlideFate = lazy(async () => ({
  default: (await import('../../playground/fate/SlideFate')).SlideFate,
}))

interface LessonSlide {
  readonly content: SlideContent
  /** Null unless the learner is at a puzzle's first step. Its other steps are a solution. */
  readonly puzzle: PuzzleState | null
}

/** The slide of a lesson's step, wherever it is shown. With `onEnter`, each new sentence takes the focus. */
export function useLessonSlide(player: LessonPlayer, onEnter?: () => void): LessonSlide {
  const stores = useStores()
  const { lesson } = player
  const { index, text, phase, banner, still, before, problem, isAsking } = usePlayerState(player)
  const puzzle = usePuzzle(player)
  const question = text === '' ? null : (lesson.steps[index]?.question ?? null)
  const hasLogs = useFrameStore((still ?? stores).clusterStore, ({ world }) => hasEntries(world))
  const earlier = puzzle === null ? before : puzzle.worldBefore
  const overwrites = puzzle?.overwrites
  // A puzzle's prediction may be skipped. It hides nothing after the first move.
  const isOpen = isAsking && (puzzle?.moves ?? 0) === 0
  const spec = useMemo(
    () => ({ ...specOf(lesson, index, isOpen), before: earlier, overwrites }),
    [lesson, index, isOpen, earlier, overwrites],
  )
  const view = viewOf(spec.parts)
  const words = (
    <>
      <StepText text={text} isBusy={phase !== 'ready'} isSmall={puzzle !== null} onEnter={onEnter}>
        <Interlude lesson={lesson} index={index} />
        {puzzle === null ? (
          <Sentence text={text} level={lesson.level} hasQuestion={question !== null} />
        ) : (
          text
        )}
      </StepText>
      {text !== '' && <StepCode step={lesson.steps[index]} />}
      {puzzle !== null && <GoalStatus puzzle={puzzle} />}
      <Problem text={problem} />
    </>
  )
  const content: SlideContent = {
    text: words,
    task:
      puzzle !== null ? (
        <Region name="The puzzle">
          <Board lesson={lesson} puzzle={puzzle} />
        </Region>
      ) : (
        question && <Question key={index} player={player} question={question} />
      ),
    view:
      text === '' ? 'none' : view !== 'both' || spec.hasWrites === true || hasLogs ? view : 'ring',
    spec,
    isMoving: phase !== 'ready',
    // The chart would give an answer away.
    futures: still == null && !isAsking && futuresOf(lesson),
    still,
    banner,
    progress: puzzle === null ? (index + 1) / lesson.steps.length : 0,
  }
  return { content, puzzle }
}

/** The random futures of the first entry that a lesson looks at while it shows them. */
function futuresOf({ steps }: Lesson): ReactNode {
  const look = steps.find(
    ({ look: at, parts }) => at?.type === 'entry' && parts.has('futures'),
  )?.look
  return look?.type === 'entry' && <SlideFate server={look.server} index={look.index} />
}

export function hasEntries(world: World | null): boolean {
  return Object.values(world?.servers ?? {}).some((slot) => lastIndex(logOf(slot)) > 0)
}

interface StepTextProps {
  /** The children as plain text. */
  readonly text: string
  readonly isBusy: boolean
  readonly isSmall?: boolean
  readonly onEnter: (() => void) | undefined
  readonly children: ReactNode
}

export function StepText({ text, isBusy, isSmall = false, onEnter, children }: StepTextProps) {
  const element = useReadOut(text, onEnter !== undefined)
  return (
    <p
      ref={element}
      className={styles.say}
      data-small={isSmall}
      data-testid="lesson-text"
      data-sentence
      aria-busy={isBusy}
      aria-live={onEnter === undefined ? 'polite' : undefined}
      tabIndex={0}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || event.target !== event.currentTarget) return
        event.preventDefault()
        onEnter?.()
      }}
    >
      {children}
    </p>
  )
}

/**
 * Moves the focus to each new text. Screen readers read it there, and Tab goes on to the answers. If the learner
 * types, the text is only announced.
 */
function useReadOut(text: string, takesFocus: boolean): RefObject<HTMLParagraphElement | null> {
  const element = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    if (text === '' || !takesFocus) return
    const isTyping = document.activeElement?.matches('input, select, textarea') === true
    // Both at once would be heard twice.
    speak(isTyping ? text : '')
    if (isTyping) return
    element.current?.focus({ preventScroll: true })
    element.current?.scrollIntoView({ block: 'nearest' })
  }, [text, takesFocus])
  return element
}
