import { useCallback } from 'react'

import type { Debugger, Move } from '../../../playground/debug/debugger'
import { moveScenario } from '../../../playground/store/scenario-run-store'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'

/** Moves through the run. At the end of the run, `next` executes the next line of a running scenario. */
export function useMove(): (to: Move) => void {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  return useCallback(
    (to) => {
      const { moment, live, shown, pausedAt } = cluster.state()
      if (to === 'next' && moment === null && moveScenario('step', live)) return
      run(() =>
        to === 'end' && shown === live && pausedAt !== null
          ? backToPresent(cluster)
          : cluster.move(to),
      )
    },
    [cluster, run],
  )
}

/** Shows what the user takes for the present, which after a breakpoint is its hit. */
export function backToPresent(cluster: Debugger): Promise<void> {
  const { live, pausedAt } = cluster.state()
  return pausedAt === null ? cluster.backToPresent() : cluster.goTo(pausedAt, live)
}
