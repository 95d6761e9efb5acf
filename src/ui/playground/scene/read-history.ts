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
import type { World } from '../../../core/world/world'
import { followCluster } from '../../parts/follow-cluster'
import { bandsOf } from '../../picture/history/history-bands'
import { diverged } from '../../picture/history/history-svg'
import {
  unknownHistory,
  type BranchHistory,
  type WantedHistory,
} from '../../picture/scene/run-reader'

const restMs = 200

/** Follows the judged history of the branch that is shown, or of the one that led to `until`. Returns a function that stops it. */
export function followHistory(
  cluster: Debugger,
  until: World | null,
  { extent, isPrinting }: WantedHistory,
  onRead: (history: BranchHistory | null) => void,
): () => void {
  const read = createReader(cluster, extent, until, isPrinting)
  if (!isPrinting) return followCluster(cluster, restMs, read, onRead)
  void read().then(onRead)
  return () => {}
}

/** The judged history that led to a world; null if the cluster doesn't have its branch. */
export async function historyAt(cluster: Debugger, world: World): Promise<ExplainedHistory | null> {
  return (await createReader(cluster, 'asDrawn', world)())?.history ?? null
}

/** Each call reads only new events, and searches again only if they concern a client. */
function createReader(
  cluster: Debugger,
  extent: WantedHistory['extent'],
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
      return unknownHistory(shown, error)
    }
  }
}

function withoutOldValue(call: HistoryOperation): HistoryOperation {
  const { operation, response } = call
  if (operation.type !== 'put' || response === null) return call
  return { ...call, response: { ...response, seen: { type: 'kind', kind: kindOf(response.seen) } } }
}
