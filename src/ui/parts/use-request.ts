import { useMemo, useState } from 'react'

import { RequestError } from '../../core/lib/request-error'
import { addNotice, setRefusal } from '../../playground/store/cluster-store'
import { followNewBranch } from '../../playground/store/new-branch'
import type { Request } from '../../core/world/request'
import { problemText } from './problem-text'
import { useStores } from './stores'

interface Requester {
  /** Sends requests to the cluster. */
  readonly send: (...requests: readonly Request[]) => void
  /** Shows the moment after an event. */
  readonly goTo: (event: number, branch?: string) => void
  /** Runs any other task that may fail. */
  readonly run: (task: () => Promise<unknown>) => void
  readonly isBusy: boolean
  /** Why the last attempt failed, in one sentence, to be shown beside the control. */
  readonly problem: string | null
}

/**
 * Does what a control asks for, and reports a failure. With `notice`, the failure becomes a notice of the page, and
 * `isBusy` and `problem` never change.
 */
export function useRequest(report: 'inline' | 'notice' = 'inline'): Requester {
  const { cluster, clusterStore, viewStore } = useStores()
  const [running, setRunning] = useState(0)
  const [problem, setProblem] = useState<string | null>(null)
  const actions = useMemo(() => {
    const run: Requester['run'] = (task) => {
      setRefusal(clusterStore, null)
      if (report === 'notice') {
        task().catch((error: unknown) => {
          if (error instanceof RequestError) setRefusal(clusterStore, error.message)
          else addNotice(clusterStore, problemText(error))
        })
        return
      }
      setProblem(null)
      setRunning((count) => count + 1)
      task()
        .catch((error: unknown) => setProblem(problemText(error)))
        .finally(() => setRunning((count) => count - 1))
    }
    const send: Requester['send'] = (...requests) => {
      for (const request of requests) run(() => cluster.request(request))
      if (requests.length > 0 && cluster.state().moment !== null)
        run(() => followNewBranch({ cluster, clusterStore, viewStore }, requests))
    }
    const goTo: Requester['goTo'] = (...place) => run(() => cluster.goTo(...place))
    return { run, send, goTo }
  }, [cluster, clusterStore, viewStore, report])
  return { ...actions, isBusy: running > 0, problem }
}
