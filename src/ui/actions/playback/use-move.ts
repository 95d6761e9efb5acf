import { useCallback } from 'react'

import type { Debugger, Move } from '../../../playground/debug/debugger'
import { moveScenario } from '../../../playground/store/scenario-run-store'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'

export function useMove(): (to: Move) => void {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  return useCallback((to) => run(() => moveThroughRun(cluster, to)), [cluster, run])
}

/** At the end of the run, `next` executes the next line of a running scenario. */
export async function moveThroughRun(cluster: Debugger, to: Move): Promise<void> {
  const { moment, live, shown, pausedAt } = cluster.state()
  if (to === 'next' && moment === null && moveScenario('step', live)) return
  if (to === 'end' && shown === live && pausedAt !== null) await backToPresent(cluster)
  else await cluster.move(to)
}

/** Shows what the user takes for the present, which after a breakpoint is its hit. */
export function backToPresent(cluster: Debugger): Promise<void> {
  const { live, pausedAt } = cluster.state()
  return pausedAt === null ? cluster.backToPresent() : cluster.goTo(pausedAt, live)
}
