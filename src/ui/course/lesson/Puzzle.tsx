import { useState } from 'react'

import { count } from '../../../core/explain/words'
import type { Goal } from '../../../course/lesson/lesson'
import { isBreakIt } from '../../../course/lesson/puzzle'
import { select } from '../../../playground/store/selection-store'
import type { World } from '../../../core/world/world'
import type { Overwrites } from '../../parts/picture-context'
import { useOpenLesson, useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import styles from './Puzzle.module.css'
import type { LessonPlayer } from './lesson-player'
import { useKeptMoves } from './use-kept-moves'
import { usePlayerState } from './use-player'
import { useProgress, type ShownRun } from './use-progress'

export interface PuzzleState {
  readonly goal: Goal
  /** predicting: its question comes before the board. elsewhere: the page shows another run than the puzzle's. */
  readonly state: 'predicting' | 'loading' | 'elsewhere' | 'open' | 'solved' | 'lost'
  readonly shown: ShownRun
  readonly moves: number
  /** Why the learner can't go on; null if they can. */
  readonly obstacle: string | null
  /** The number of hints that were asked for. */
  readonly hints: number
  /** The moves of a solution, for its link; null if there is none. */
  readonly codes: readonly string[] | null
  /** The world before the last move; null if there was no move. */
  readonly worldBefore: World | null
  readonly overwrites: Overwrites | undefined
  readonly player: LessonPlayer
  readonly showBoard: () => void
  readonly showHint: () => void
  readonly restart: () => void
  /** Shows the learner's last solution. Null if they have none. */
  readonly showSolved: (() => void) | null
  /** Shows the moment before the last move, without taking the move back. */
  readonly lookBack: () => void
  readonly undo: () => void
  /** Goes back to the moment before the action after which the board noticed the dead end. */
  readonly undoLoss: () => void
}

/** The learner's attempt at a puzzle. Null in a lesson, and while a solution is shown. */
export function usePuzzle(player: LessonPlayer): PuzzleState | null {
  const { cluster, viewStore } = useStores()
  const { run } = useRequest('notice')
  const { index, phase, text, moves: saved } = usePlayerState(player)
  const goal = index === 0 && text !== '' ? player.lesson.goal : null
  const kept = useKeptMoves(player)
  const { progress, keepAfter } = useProgress(player, phase === 'ready' ? goal : null, kept)
  const [hints, setHints] = useState(0)
  const [hasBoard, setHasBoard] = useState(!isBreakIt(player.lesson))
  // A solution has given the prediction away.
  if (!hasBoard && index > 0) setHasBoard(true)
  // The moves of an earlier visit come without the prediction, until the learner starts again.
  const [isResumed, setIsResumed] = useState(false)
  if (!isResumed && saved.length > 0) setIsResumed(true)
  if (goal === null) return null
  const solution = kept.solution()
  const actions = {
    showHint: () => setHints(hints + 1),
    showBoard: () => setHasBoard(true),
    showSolved: solution && (() => player.showMoves(solution)),
    restart() {
      kept.setAttempt([])
      player.showMoves()
      setIsResumed(false)
    },
  }
  const idle = { ...actions, ...unmoved, goal, player, hints }
  if (!hasBoard && !isResumed) return { ...idle, state: 'predicting' }
  if (progress === null) return { ...idle, state: 'loading' }
  if (progress === 'elsewhere') return { ...idle, state: 'elsewhere', shown: 'other' }
  const { moves, before, lost, beforeLoss, isReached, codes, worldBefore } = progress
  function goBack(event: number | null, isUndo = true): void {
    if (event === null) return
    // What is selected may not have been there yet.
    select(viewStore, null)
    player.cancelMoves()
    run(() => (isUndo ? keepAfter(cluster.goTo(event)) : cluster.goTo(event)))
  }
  return {
    ...idle,
    state: lost !== null ? 'lost' : isReached ? 'solved' : 'open',
    moves,
    codes,
    worldBefore,
    overwrites: progress.overwrites,
    obstacle: lost,
    shown: progress.shown,
    lookBack: () => goBack(before, false),
    undo: () => goBack(before),
    undoLoss: () => goBack(beforeLoss ?? before),
  }
}

const unmoved = {
  shown: 'attempt',
  moves: 0,
  obstacle: null,
  codes: null,
  worldBefore: null,
  overwrites: undefined,
  lookBack: () => {},
  undo: () => {},
  undoLoss: () => {},
} as const

/** The goal and the latest hint. A *Break it* also asks the questions of the course's method. */
export function GoalStatus({ puzzle }: { readonly puzzle: PuzzleState }) {
  const { goal, state, moves, hints, player, shown, showSolved } = puzzle
  if (state === 'predicting')
    return (
      <p className={`${styles.goal} ${styles.note}`}>
        Which promise does this line keep? Who relies on it? What is the shortest run in which that
        matters?
      </p>
    )
  const isFirstTry = state === 'open' && showSolved === null
  const hint = state === 'solved' ? undefined : goal.hints[hints - 1]
  return (
    <section className={styles.goal} aria-label="Goal" data-moves={moves}>
      <p>
        <b>Your goal: {goal.text}</b>
      </p>
      {isFirstTry && hint === undefined && isBreakIt(player.lesson) && (
        <p className={`${styles.note} ${styles.reminder}`}>
          Think of the line’s promise. What is the shortest run in which that matters?
        </p>
      )}
      {goal.par !== undefined && (
        <p className={styles.note}>
          It can be done in {count(goal.par, 'move')}. You have made {moves}.
        </p>
      )}
      {state === 'open' && goal.mostMoves < Infinity && (
        <p className={styles.note}>
          You have {count(goal.mostMoves - moves, 'move')} left. Several messages in a row are one
          move.
        </p>
      )}
      {showSolved !== null && shown === 'attempt' && (state === 'open' || state === 'lost') && (
        <p className={styles.note}>
          <button type="button" onClick={showSolved}>
            Show your last solution
          </button>
        </p>
      )}
      <p className={styles.hint} aria-live="polite">
        {hint !== undefined && `Hint: ${hint}`}
      </p>
    </section>
  )
}

interface PuzzleButtonsProps {
  readonly player: LessonPlayer
  readonly puzzle: PuzzleState
  /** What follows the puzzle in the course. */
  readonly after?: { readonly name: string; readonly label: string } | undefined
}

/** The ways back, and the way on: hints one by one, then a solution. */
export function PuzzleButtons({ player, puzzle, after }: PuzzleButtonsProps) {
  const openLesson = useOpenLesson()
  const { chosen } = usePlayerState(player)
  const { goal, state, moves, hints, showHint, showBoard, undo } = puzzle
  if (state === 'predicting')
    return (
      <button type="button" className={chosen === null ? 'btn' : 'btn ink'} onClick={showBoard}>
        {chosen === null ? 'Skip the prediction' : 'Build the run'}
      </button>
    )
  const isLooking = puzzle.shown !== 'attempt'
  const hasHint = hints < goal.hints.length && state !== 'solved'
  return (
    <>
      <button type="button" className="btn" disabled={moves === 0 || isLooking} onClick={undo}>
        Undo
      </button>
      <button type="button" className={`btn ${styles.again}`} onClick={puzzle.restart}>
        Start again
      </button>
      {isLooking ? (
        <button key="back" type="button" className="btn ink" onClick={() => player.showMoves()}>
          Resume puzzle
        </button>
      ) : (
        <button type="button" className="btn" onClick={hasHint ? showHint : () => player.goTo(2)}>
          {!hasHint ? 'Show a solution' : hints === 0 ? 'Hint' : 'Another hint'}
        </button>
      )}
      {state === 'solved' && !isLooking && after !== undefined && (
        <button type="button" className="btn ink" data-next onClick={() => openLesson(after.name)}>
          {after.label}
        </button>
      )}
    </>
  )
}
