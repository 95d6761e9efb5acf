import type { Cluster } from '../../../runtime/cluster/cluster'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import type { ClusterRuns } from '../branches/cluster-runs'
import type { Debugger } from '../debugger'
import type { DebuggerContext } from '../debugger-context'
import { actInPast, fork, move, replayWithout } from './act-in-past'
import { createTravel, type Travel } from './go-to'
import { pauseAt, rewindIfAtPause } from './pause-at'
import { resume, runUntil } from './run-until'

/**
 * All moves through time. Loaded at the first one, since most of a visit happens in the present.
 */
export interface Moves
  extends
    Travel,
    Pick<
      Debugger,
      'move' | 'fork' | 'replayWithout' | 'runUntil' | 'settled' | 'pauseAt' | 'resume'
    > {
  /**
   * Carries out a request in an existing branch that began with the same one, or in a new branch.
   */
  requestInPast: Cluster['request']
}

export function createMoves(context: DebuggerContext, runs: ClusterRuns): Moves {
  const travel = createTravel(context)
  // A key that is held down requests the next move before the last one is finished.
  const queue = createTaskQueue()
  return {
    ...travel,
    move: (to) =>
      queue.run(async () => {
        if (to === 'next') await rewindIfAtPause(context, runs, { type: 'step' })
        return move(context, travel, to)
      }),
    fork: () => queue.run(() => fork(context, travel)),
    replayWithout: (event) => queue.run(() => replayWithout(context, travel, event)),
    async requestInPast(request) {
      const { answer } = await queue.run(async () => {
        await rewindIfAtPause(context, runs, request)
        return actInPast(context, travel, request)
      })
      return answer
    },
    pauseAt: (event) => queue.run(() => pauseAt(context, travel, event)),
    resume: () => queue.run(() => resume(context, travel)),
    settled: () => queue.run(async () => {}),
    runUntil: (breakpoint) => queue.run(() => runUntil(context, travel, breakpoint)),
  }
}
