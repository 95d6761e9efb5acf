import { useMemo } from 'react'

import type { Question as LessonQuestion } from '../../../deck/lesson'
import type { Move } from '../../../playground/debug/debugger'
import { Sentence } from './Sentence'
import { useMove } from '../../actions/playback/use-move'
import type { Player } from '../../controls/time/player'
import { Region, lazy } from '../../parts/Region'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPresenting } from '../../playground/present/use-full-screen'
import type { SlideContent } from '../../playground/present/Slide'
import { hasEntries } from '../../picture/rows/use-row-parts'
import { useShownSlide } from '../../playground/present/shown-slide'
import { viewOf } from '../../picture/slide/SlidePicture'
import { specOf } from '../../picture/slide/picture-spec'
import { MethodRows } from './Method'
import { ProgressBar } from './ProgressBar'
import { GoalStatus, usePuzzle, type PuzzleState } from './puzzle/Puzzle'
import { QuestionForm } from './QuestionForm'
import { Interlude, StepCode, StepText } from './StepText'
import { isMoving } from '../../player/deck-player'
import { keysOf, usePlayerState } from '../../player/use-player'
import { useLook, type LessonPlayer } from './use-lesson-player'

// Most lessons have no puzzle.
const Board = lazy(async () => (await import('./puzzle/Board')).Board)

interface LessonSlide {
  readonly content: SlideContent
  /** Null unless the learner is at a puzzle's first step. Its other steps are a solution. */
  readonly puzzle: PuzzleState | null
  readonly slidePlayer: Player
}

/**
 * The slide of a lesson's step, wherever it is shown. With `onEnter`, each new sentence takes the focus, and the keys go
 * on by that function.
 */
export function useLessonSlide(player: LessonPlayer, onEnter?: () => void): LessonSlide {
  const stores = useStores()
  const { lesson } = player
  const { index, text, phase, banner, before, after, problem, isAsking } = usePlayerState(player)
  useLook(player)
  const puzzle = usePuzzle(player)
  const slidePlayer = useSlidePlayer(player, puzzle, onEnter)
  const question = text === '' ? null : (lesson.steps[index]?.question ?? null)
  const hasLogs = useFrameStore(stores.clusterStore, ({ world }) => hasEntries(world))
  const earlier = puzzle === null ? before : puzzle.worldBefore
  const overwrites = puzzle?.overwrites
  // A puzzle's prediction may be skipped. It hides nothing after the first move.
  const isOpen = isAsking && (puzzle?.moves ?? 0) === 0
  const spec = useMemo(
    () => ({ ...specOf(lesson, index, isOpen), before: earlier, after, overwrites }),
    [lesson, index, isOpen, earlier, after, overwrites],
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
      {text !== '' && <MethodRows lesson={lesson} index={index} isAsking={isAsking} />}
      {puzzle !== null && <GoalStatus puzzle={puzzle} />}
      <Problem text={problem} />
    </>
  )
  const form = question && <Question key={index} player={player} question={question} />
  const content: SlideContent = {
    text: words,
    task:
      puzzle !== null ? (
        <Region name="The puzzle">
          <Board puzzle={puzzle} prediction={form} />
        </Region>
      ) : (
        form
      ),
    view:
      text === '' ? 'none' : view !== 'both' || spec.hasWrites === true || hasLogs ? view : 'ring',
    spec,
    // Until the motion begins, the picture may still be the one that it leads to.
    isMoving: phase === 'covered' || after !== null,
    banner,
    timeline:
      slidePlayer.steps.length > 1 ? <ProgressBar lesson={lesson} player={slidePlayer} /> : null,
    progress: puzzle === null ? (index + 1) / lesson.steps.length : 0,
  }
  useShownSlide({ spec, view: content.view, isMoving: content.isMoving, sentence: text })
  return { content, puzzle, slidePlayer }
}

/** A puzzle shows no steps, because they are its solution. Its keys look through the learner's moves. */
function useSlidePlayer(
  player: LessonPlayer,
  puzzle: PuzzleState | null,
  onNext?: () => void,
): Player {
  const moveThroughRun = useMove()
  const slidePlayer = keysOf(player, onNext ?? (() => player.nextOrReveal()))
  if (player.lesson.goal === null || slidePlayer.current > 0) return slidePlayer
  function move(to: Move): void {
    if (puzzle === null) return
    if (to === 'previousStep') puzzle.lookBack()
    else if (to !== 'nextStep') moveThroughRun(to)
    else if (puzzle.shown !== 'attempt') puzzle.lookForward()
    else onNext?.()
  }
  return { ...slidePlayer, steps: [], move }
}

interface QuestionProps {
  readonly player: LessonPlayer
  readonly question: LessonQuestion
}

/** The question of a lesson's step, once the picture stands still. It is open until its right answer is known. */
function Question({ player, question }: QuestionProps) {
  const { chosen, isAsking, phase, solved, index } = usePlayerState(player)
  // A lecture hall has given its answers aloud.
  const isPresenting = useIsPresenting()
  return (
    <QuestionForm
      question={question}
      chosen={chosen}
      isRevealed={!isAsking && !isPresenting && !solved.includes(index + 1)}
      state={isMoving({ phase }) ? 'waiting' : isAsking ? 'open' : 'closed'}
      still={null}
      onAnswer={(answer) => player.answer(answer)}
    />
  )
}
