import { useCallback, useEffect, useState } from 'react'

import { partingOf } from '../../../playground/debug/branches/branch-relations'
import type { Debugger } from '../../../playground/debug/debugger'
import { requestReader } from '../../../runtime/scenario/from-run/requests-in'
import type { Goal, Lesson } from '../../../course/lesson/lesson'
import { isMove, progressIn, type Progress } from '../../../course/lesson/puzzle'
import type { PlayedRun } from '../../../course/lesson/puzzle-moves'
import { codesIn } from '../../../course/lesson/solution-link'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Overwrites } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { overwritesIn } from '../../picture/logs/log-changes'
import type { LessonPlayer } from './lesson-player'
import type { Picture } from './lesson-run'
import { areSameMoves, type KeptMoves } from './use-kept-moves'

/**
 * What the board shows. attempt: the learner's kept moves. solution: their last solution. other: another moment or
 * branch. timed: a run in which the clocks ran, which moves can't repeat.
 */
export type ShownRun = 'attempt' | 'solution' | 'other' | 'timed'

interface BoardProgress extends Progress {
  /** The moves of a solution, for its link. Null before the goal, and if a move wasn't one of the board's. */
  readonly codes: readonly string[] | null
  /** The world before the last move, which the picture marks its changes against. Null if there was no move. */
  readonly worldBefore: World | null
  readonly overwrites: Overwrites
}

type ShownProgress = (BoardProgress & { readonly shown: ShownRun }) | 'elsewhere' | null

interface Attempt {
  /** `elsewhere`: what is shown doesn't continue the puzzle's first picture. Null without a goal, and until the moves are read. */
  readonly progress: ShownProgress
  /** Makes the run that is shown after an action the learner's attempt. */
  readonly keepAfter: (action: Promise<unknown>) => Promise<void>
}

/**
 * How far the learner has come at the moment that is shown. Their attempt follows the moves that they request, with
 * whichever button or key, and never what they only look at.
 */
export function useProgress(player: LessonPlayer, goal: Goal | null, kept: KeptMoves): Attempt {
  const { cluster, debugStore } = useStores()
  const branch = useFrameStore(debugStore, ({ shown }) => shown)
  const event = useFrameStore(debugStore, () => eventShown(cluster))
  const [progress, setProgress] = useState<ShownProgress>(null)
  if (goal === null && progress !== null) setProgress(null)
  const { actions, finished, keepAfter } = useActions(player, goal, kept)
  // It changes when the player has brought the servers somewhere, however quickly.
  const playback = useFrameStore(player.playback, (state) => [state])
  useEffect(() => {
    if (goal === null || player.firstPicture() === null || actions.size > 0) return
    let isStale = false
    const isTheirTurn = player.learnersTurn()
    void readRun(player, cluster)
      // If the events are no longer kept, this can’t be the puzzle any more.
      .catch(() => null)
      .then((run) => {
        if (isStale || !isTheirTurn()) return
        if (run === null) return setProgress('elsewhere')
        const moves = movesIn(run)
        const shown = shownRun(moves, player, kept)
        const reached = progressOf(player.lesson, goal, run)
        if (moves !== null && shown === 'attempt' && reached.isReached) kept.setSolution(moves)
        setProgress({ ...reached, shown })
      })
    return () => {
      isStale = true
    }
  }, [goal, player, cluster, kept, actions, finished, playback, branch, event])
  return { progress, keepAfter }
}

interface Actions extends Pick<Attempt, 'keepAfter'> {
  /** Those under way. The board waits for them, because their events come before the attempt has them. */
  readonly actions: ReadonlySet<Promise<unknown>>
  readonly finished: number
}

/** Keeps the run after each move that the learner requests. */
function useActions(player: LessonPlayer, goal: Goal | null, kept: KeptMoves): Actions {
  const { cluster } = useStores()
  const [actions] = useState(() => new Set<Promise<unknown>>())
  const [finished, setFinished] = useState(0)
  const keepAfter = useCallback(
    async (action: Promise<unknown>) => {
      const isTheirTurn = player.learnersTurn()
      actions.add(action)
      try {
        await action
        const run = await readRun(player, cluster)
        const moves = run && movesIn(run)
        if (moves === null || !isTheirTurn()) return
        kept.setAttempt(moves)
        player.playback.setState({ hasRefusedMove: false })
      } finally {
        actions.delete(action)
        setFinished((count) => count + 1)
      }
    },
    [player, cluster, kept, actions],
  )
  useEffect(() => {
    if (goal === null) return
    return cluster.onRequest((request, result) => {
      // The sender reports a refusal. A script may send anything.
      if (request != null && isMove(request)) keepAfter(result).catch(() => {})
    })
  }, [goal, cluster, keepAfter])
  return { actions, finished, keepAfter }
}

function shownRun(
  moves: readonly Request[] | null,
  player: LessonPlayer,
  kept: KeptMoves,
): ShownRun {
  if (moves === null) return 'timed'
  const { moves: attempt } = player.position.getState()
  const { hasRefusedMove = false } = player.playback.getState()
  if (areSameMoves(moves, hasRefusedMove ? attempt.slice(0, moves.length) : attempt))
    return 'attempt'
  const solution = kept.solution()
  return solution !== null && areSameMoves(moves, solution) ? 'solution' : 'other'
}

function eventShown(cluster: Debugger): number {
  const { moment, branches, shown } = cluster.state()
  return moment?.event ?? branches.find(({ id }) => id === shown)?.length ?? 0
}

/** Null if the run that is shown doesn't continue the puzzle's first picture. */
export async function readRun(player: LessonPlayer, cluster: Debugger): Promise<PlayedRun | null> {
  const start: Picture | null = player.firstPicture()
  if (start?.world == null) return null
  const { branches, shown } = cluster.state()
  const event = eventShown(cluster)
  const shared = partingOf(branches, start.branch, shown)?.event ?? -1
  if (Math.min(shared, event) < start.event) return null
  return { start: start.world, steps: await cluster.events(start.event + 1, event, shown) }
}

/** The requests that repeat a run. Null if its time has run, because running servers take their inputs in batches. */
function movesIn({ start, steps }: PlayedRun): readonly Request[] | null {
  const requestsIn = requestReader()
  const requests = steps.flatMap((step, i) =>
    requestsIn(step, steps[i - 1]?.applied.world ?? start),
  )
  if (requests.some(({ type }) => type === 'play')) return null
  return requests.filter(({ type }) => type !== 'pause' && type !== 'setSpeed')
}

function progressOf(lesson: Lesson, goal: Goal, { start: world, steps }: PlayedRun): BoardProgress {
  const progress = progressIn(goal, world, steps)
  const codes = progress.isReached ? codesIn(lesson, world, steps) : null
  const stepBefore = steps.find((step) => step.event === progress.before)
  const worldBefore = progress.before === null ? null : (stepBefore?.applied.world ?? world)
  const overwrites = overwritesIn([world, ...steps.map(({ applied }) => applied.world)])
  return { ...progress, codes, worldBefore, overwrites }
}
