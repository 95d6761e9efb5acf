import { useEffect, useState } from 'react'

import { partingOf } from '../../../playground/debug/branches/branch-relations'
import type { Debugger } from '../../../playground/debug/debugger'
import { requestReader } from '../../../runtime/scenario/from-run/requests-in'
import type { Goal, Lesson } from '../../../course/lesson/lesson'
import { progressIn, type Progress } from '../../../course/lesson/puzzle'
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

interface BoardProgress extends Progress {
  /** The moves of a solution, for its link. Null before the goal, and if a move wasn't one of the board's. */
  readonly codes: readonly string[] | null
  /** The world before the last move, which the picture marks its changes against. Null if there was no move. */
  readonly worldBefore: World | null
  readonly overwrites: Overwrites
}

/**
 * How far the learner has come at the moment that is shown. Saves their moves in the player's position. `elsewhere`
 * means that another run than the puzzle’s is shown. Null without a goal, and until the moves are read.
 */
export function useProgress(
  player: LessonPlayer,
  goal: Goal | null,
): BoardProgress | 'elsewhere' | null {
  const { cluster, debugStore } = useStores()
  const branch = useFrameStore(debugStore, ({ shown }) => shown)
  const event = useFrameStore(debugStore, () => eventShown(cluster))
  const [progress, setProgress] = useState<BoardProgress | 'elsewhere' | null>(null)
  if (goal === null && progress !== null) setProgress(null)
  useEffect(() => {
    if (goal === null || player.firstPicture() === null) return
    let isStale = false
    void readRun(player, cluster)
      .then((run) => run && attemptOf(player.lesson, goal, run))
      // If the events are no longer kept, this can’t be the puzzle any more.
      .catch(() => null)
      .then((attempt) => {
        if (isStale) return
        setProgress(attempt?.progress ?? 'elsewhere')
        if (attempt !== null) player.position.setState({ moves: attempt.moves })
      })
    return () => {
      isStale = true
    }
  }, [goal, player, cluster, branch, event])
  return progress
}

function eventShown(cluster: Debugger): number {
  const { moment, branches, shown } = cluster.state()
  return moment?.event ?? branches.find(({ id }) => id === shown)?.length ?? 0
}

/** Far more than any puzzle needs. Only servers that run by themselves get there. */
const maxSavedRequests = 1000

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

function attemptOf(
  lesson: Lesson,
  goal: Goal,
  { start: world, steps }: PlayedRun,
): { readonly progress: BoardProgress; readonly moves: readonly Request[] } {
  const requestsIn = requestReader()
  const moves = steps
    .flatMap((step, i) => requestsIn(step, steps[i - 1]?.applied.world ?? world))
    .filter(({ type }) => type !== 'play' && type !== 'pause' && type !== 'setSpeed')
  const progress = progressIn(goal, world, steps)
  const codes = progress.isReached ? codesIn(lesson, world, steps) : null
  const stepBefore = steps.find((step) => step.event === progress.before)
  const worldBefore = progress.before === null ? null : (stepBefore?.applied.world ?? world)
  const overwrites = overwritesIn([world, ...steps.map(({ applied }) => applied.world)])
  return {
    progress: { ...progress, codes, worldBefore, overwrites },
    moves: moves.slice(0, maxSavedRequests),
  }
}
