import { useContext, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'

import { historyOf, historyUntil } from '../../../linearizability/client-history'
import { explainHistory, type ExplainedHistory } from '../../../linearizability/explain-history'
import { flatHistory, type HistoryOperation } from '../../../linearizability/history'
import { kindOf } from '../../../linearizability/kv-model'
import { explainInWorker } from '../../../runtime/cluster/live/checker-thread'
import type { Debugger } from '../../../playground/debug/debugger'
import { firstEventOf } from '../../../runtime/recording/shared-run'
import {
  readRecentHistory,
  startOf,
  type RecentHistory,
} from '../../../playground/debug/verdicts/recent-history'
import { emptyMap } from '../../../core/lib/persistent-map'
import { reasonOf } from '../../../core/lib/reason-of'
import type { World } from '../../../core/world/world'
import { followCluster } from '../../parts/follow-cluster'
import { IsPrintingContext } from '../../parts/printing-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { bandsOf, type Band } from './history-bands'
import { diverged } from './history-svg'

interface BranchHistory {
  readonly branch: string
  readonly history: ExplainedHistory
  readonly bands: readonly Band[]
  /** The events that it covers, in words; null if these are all. */
  readonly range: string | null
}

/** `asDrawn` also ends at the moment, and is judged without the old values that puts return, which no bar shows. */
type Extent = 'branch' | 'upToMoment' | 'asDrawn'

const restMs = 200

/** The judged history of the branch that is shown, or of the one that led to `until`; null until it is read. */
export function useHistory(extent: Extent, until: World | null = null): BranchHistory | null {
  const { cluster, debugStore } = useStores()
  const shown = useFrameStore(debugStore, (state) => until?.header.run ?? state.shown)
  const [result, setResult] = useState<BranchHistory | null>(null)
  const isPrinting = useContext(IsPrintingContext)
  useEffect(() => {
    const read = createReader(cluster, extent, until, isPrinting)
    if (isPrinting) {
      void read().then((history) => flushSync(() => setResult(history)))
      return
    }
    return followCluster(cluster, restMs, read, setResult)
  }, [cluster, extent, until, isPrinting])
  return result?.branch === shown ? result : null
}

/** The judged history that led to a world; null if the cluster doesn't have its branch. */
export async function historyAt(cluster: Debugger, world: World): Promise<ExplainedHistory | null> {
  return (await createReader(cluster, 'asDrawn', world)())?.history ?? null
}

/** Each call reads only new events, and searches again only if they concern a client. */
function createReader(
  cluster: Debugger,
  extent: Extent,
  still: World | null,
  isPrinting = false,
): () => Promise<BranchHistory | null> {
  let recent: RecentHistory | null = null
  let cache: { readonly key: unknown; readonly history: ExplainedHistory } | null = null
  return async () => {
    const { branches, moment, ...state } = cluster.state()
    const shown = still?.header.run ?? state.shown
    const branch = branches.find(({ id }) => id === shown)
    if (branch === undefined) return null
    try {
      const focus = still?.count ?? moment?.event ?? branch.length
      recent = await readRecentHistory(cluster, branch, focus, recent)
      const [from, until] = [startOf(recent), extent === 'branch' ? recent.cursor : focus]
      const clients = historyUntil(recent.history, until)
      if (cache === null || cache.key !== clients.last) {
        const all = flatHistory(historyOf(clients))
        const operations = extent === 'asDrawn' ? all.map(withoutOldValue) : all
        const history = isPrinting
          ? explainHistory({ initial: emptyMap(), operations })
          : await explainInWorker({ operations })
        cache = { key: clients.last, history }
      }
      const isWhole = from === firstEventOf(branch.header) && until >= branch.length
      return {
        branch: shown,
        history: branch.divergence === null ? cache.history : { ...cache.history, ...diverged },
        bands: bandsOf(branch.timeline, from, until),
        range: isWhole
          ? null
          : `Only events ${from + 1} to ${until}. The time bar leads to others.`,
      }
    } catch (error) {
      recent = null
      const sentence = `Not known: ${reasonOf(error)}`
      const history: ExplainedHistory = {
        verdict: 'unknown',
        sentence,
        operations: [],
        orders: [],
        contradiction: [],
      }
      return { branch: shown, history, bands: [], range: null }
    }
  }
}

function withoutOldValue(call: HistoryOperation): HistoryOperation {
  const { operation, response } = call
  if (operation.type !== 'put' || response === null) return call
  return { ...call, response: { ...response, seen: { type: 'kind', kind: kindOf(response.seen) } } }
}
