import { useCallback } from 'react'

import type { Move } from '../../debug/debugger'
import { moveScenario } from '../../store/scenario-run-store'
import { useStores } from '../parts/stores'
import { useRequest } from '../parts/use-request'

/** Moves through the run. At the end of the run, `next` executes the next line of a running scenario. */
export function useMove(): (to: Move) => void {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  return useCallback(
    (to) => {
      const { moment, live } = cluster.state()
      if (to === 'next' && moment === null && moveScenario('step', live)) return
      run(() => cluster.move(to))
    },
    [cluster, run],
  )
}
