import { useState } from 'react'

import { count } from '../../../../core/explain/words'
import type { Goal } from '../../../../deck/lesson'
import { actionsIn, isBreakIt } from '../../../../course/lesson/puzzle'
import type { PlayedRun } from '../../../../course/lesson/puzzle-moves'
import { select } from '../../../../playground/store/selection-store'
import type { Overwrites } from '../../../parts/picture-context'
import { useOpenLesson, useStores, type Stores } from '../../../parts/stores'
import { MethodNotes } from '../Method'
import styles from './Puzzle.module.css'
import type { LessonPlayer } from '../use-lesson-player'
import { pointShown } from './puzzle-run'
import { useMoveQueue, type MoveQueue } from './use-move-queue'
import { usePlayerState } from '../../../player/use-player'
import {
  boardProgress,
  keepUpTo,
  leadsTo,
  readRun,
  useKeptMoves,
  useProgress,
  type BoardProgress,
  type KeptMoves,
  type ShownRun,
} from './puzzle-attempt'

export interface PuzzleState
  extends
    Travel,
    Pick<BoardProgress, 'moves' | 'lost' | 'codes' | 'worldBefore' | 'beforePassing'> {
  readonly goal: Goal
  readonly keptName: KeptMoves['name']
  /** predicting: its question comes before the board. elsewhere: the page shows another run than the puzzle's. */
  readonly state: 'predicting' | 'loading' | 'elsewhere' | 'open' | 'solved' | 'lost'
  readonly shown: ShownRun
  /** The number of hints that were asked for. */
  readonly hints: number
  readonly overwrites: Overwrites | undefined
  readonly player: LessonPlayer
  readonly queue: MoveQueue
  readonly showBoard: () => void
  readonly showHint: () => void
  readonly restart: () => void
  /** Shows the learner's last solution. Null if they have none. */
  readonly showSolved: (() => void) | null
}

interface Travel {
  /** Shows the moment before the last move, without taking the move back. */
  readonly lookBack: () => void
  /** Shows the moment after the next move. If there is none, resumes the puzzle. */
  readonly lookForward: () => void
  /** Takes back the latest move, which may still be waiting. */
  readonly undo: () => void
  /** Goes back to the moment before the action after which the board noticed the dead end, or before a goal that was passed. */
  readonly undoLoss: () => void
}

/** The learner's attempt at a puzzle. Null in a lesson, and while a solution is shown. */
export function usePuzzle(player: LessonPlayer): PuzzleState | null {
  const stores = useStores()
  const queue = useMoveQueue(player)
  const { index, phase, text, moves: saved } = usePlayerState(player)
  const goal = index === 0 && text !== '' ? player.lesson.goal : null
  const kept = useKeptMoves(player)
  const isDelivering = queue.waiting.includes('all')
  const progress = useProgress(player, phase === 'ready' ? goal : null, kept, isDelivering)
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
    ...travelIn(stores, { goal, player, queue }, kept),
    showHint: () => setHints(hints + 1),
    showBoard: () => setHasBoard(true),
    showSolved: solution && (() => player.puzzle.showMoves(solution)),
    restart() {
      kept.setAttempt([])
      player.puzzle.showMoves()
      setIsResumed(false)
    },
  }
  const idle = { ...actions, ...unmoved, goal, player, queue, hints, keptName: kept.name }
  if (!hasBoard && !isResumed) return { ...idle, state: 'predicting' }
  if (progress === null) return { ...idle, state: 'loading' }
  if (progress === 'elsewhere') return { ...idle, state: 'elsewhere', shown: 'other' }
  const state = progress.lost !== null ? 'lost' : progress.isReached ? 'solved' : 'open'
  return { ...idle, ...progress, state }
}

/** Each of these reads the run when its turn comes, because moves may be waiting before it. */
function travelIn(
  { cluster, viewStore }: Stores,
  { goal, player, queue }: Pick<PuzzleState, 'goal' | 'player' | 'queue'>,
  kept: KeptMoves,
): Travel {
  const endOfMoves = () => player.puzzle.store.getState().end ?? pointShown(cluster)
  function goTo(event: number, branch: string): Promise<void> {
    // What is selected may not be there at that moment.
    select(viewStore, null)
    return cluster.goTo(event, branch)
  }
  async function goBack(how: 'look' | 'undo' | 'undoLoss'): Promise<void> {
    const from = how === 'look' ? pointShown(cluster) : endOfMoves()
    const run = await readRun(player, cluster, from)
    if (run === null) return
    const { beforeLoss, beforePassing } = boardProgress(goal, run)
    const { deliveredAll } = player.puzzle.store.getState()
    let event = eventsBeforeActions(run).at(-1)
    if (how === 'undoLoss') event = beforePassing ?? beforeLoss ?? event
    if (how === 'undo' && deliveredAll?.to === from.event) event = deliveredAll.from
    if (event === undefined) return
    await goTo(event, from.branch)
    if (how !== 'look') await keepUpTo({ ...from, event }, player, cluster, kept)
  }
  async function goForward(): Promise<void> {
    const [from, end] = [pointShown(cluster), endOfMoves()]
    const run = await readRun(player, cluster, end)
    if (run === null || from.event === end.event || !leadsTo(cluster, from, end))
      return player.puzzle.showMoves()
    const next = eventsBeforeActions(run).find((event) => event > from.event)
    await goTo(next ?? end.event, end.branch)
  }
  return {
    lookBack: () => queue.after(() => goBack('look')),
    lookForward: () => queue.after(goForward),
    undo() {
      if (!queue.cancel()) queue.after(() => goBack('undo'))
    },
    undoLoss() {
      queue.cancel()
      queue.after(() => goBack('undoLoss'))
    },
  }
}

function eventsBeforeActions({ start, steps }: PlayedRun): readonly number[] {
  return actionsIn(start, steps).map(({ event }) => event - 1)
}

const unmoved = {
  shown: 'attempt',
  moves: 0,
  lost: null,
  codes: null,
  worldBefore: null,
  overwrites: undefined,
} as const

/** The goal and the latest hint. A *Break it* also asks the questions of the course's method. */
export function GoalStatus({ puzzle }: { readonly puzzle: PuzzleState }) {
  const { goal, state, moves, hints, shown, showSolved } = puzzle
  if (state === 'predicting') return <MethodNotes name={puzzle.keptName} />
  const hint = state === 'solved' ? undefined : goal.hints[hints - 1]
  return (
    <section className={styles.goal} aria-label="Goal" data-moves={moves}>
      <p>
        <b>Your goal: {goal.text}</b>
      </p>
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
  readonly puzzle: PuzzleState
  /** What follows the puzzle in the course. */
  readonly after?: { readonly name: string; readonly label: string } | undefined
}

/** The ways back, and the way on: hints one by one, then a solution. */
export function PuzzleButtons({ puzzle, after }: PuzzleButtonsProps) {
  const openLesson = useOpenLesson()
  const { player, goal, state, moves, hints, showHint, showBoard, undo } = puzzle
  const { chosen } = usePlayerState(player)
  if (state === 'predicting')
    return (
      <button type="button" className={chosen === null ? 'btn' : 'btn ink'} onClick={showBoard}>
        {chosen === null ? 'Skip the prediction' : 'Build the run'}
      </button>
    )
  const isLooking = puzzle.shown !== 'attempt'
  const hasMove = moves > 0 || puzzle.queue.waiting.length > 0
  const hasHint = hints < goal.hints.length && state !== 'solved'
  return (
    <>
      <button type="button" className="btn" disabled={!hasMove || isLooking} onClick={undo}>
        Undo
      </button>
      <button type="button" className={`btn ${styles.again}`} onClick={puzzle.restart}>
        Start again
      </button>
      {isLooking ? (
        <button
          key="back"
          type="button"
          className="btn ink"
          onClick={() => player.puzzle.showMoves()}
        >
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

/** Leads from a step of the course's solution back to the learner's moves, if there are any. */
export function ResumeButton({ player }: { readonly player: LessonPlayer }) {
  const { index, moves } = usePlayerState(player)
  if (index === 0 || moves.length === 0) return null
  return (
    <button type="button" className="btn" onClick={() => player.goTo(1)}>
      Resume puzzle
    </button>
  )
}
