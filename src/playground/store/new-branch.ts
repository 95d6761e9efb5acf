import type { Request } from '../../core/world/request'
import { hasOwnRun, modeOf } from '../../route'
import { isPausedRequest } from '../../runtime/cluster/paused'
import type { Branch, Debugger } from '../debug/debugger'
import { addNotice, dismissNotices, type ClusterStore } from './cluster-store'
import type { ViewStore } from './selection-store'

export interface Stores {
  readonly cluster: Debugger
  readonly clusterStore: ClusterStore
  readonly viewStore: ViewStore
}

/**
 * Follows requests that a person has just sent. If they begin a branch, a notice says where the earlier run is, and time
 * runs on unless the person had paused it. Scripts don't come here, so their branches begin paused.
 */
export async function followNewBranch(
  { cluster, clusterStore, viewStore }: Stores,
  requests: readonly Request[],
): Promise<void> {
  const before = cluster.state()
  if (before.moment === null || modeOf(viewStore.getState().route) === 'learn') return
  const isRunning = (clusterStore.getState().present?.world?.perMille ?? 0) > 0
  await cluster.settled()
  const { branches, live } = cluster.state()
  const branch = branches[before.branches.length]
  if (branch?.id !== live || branch.parent === null) return
  // A “what if” says so itself, and has a button that leads back.
  if (!hasOwnRun(viewStore.getState().route))
    showWhileLive(cluster, clusterStore, branchWords(branch))
  const wantsTime = requests.length > 0 && !requests.some(isPausedRequest)
  if (wantsTime && (isRunning || before.isPausedByMove)) await cluster.request({ type: 'play' })
}

function branchWords({ name }: Branch): string {
  return `This is a new branch, ${name}. The run that you left is kept under Branches.`
}

/** Shows a notice until the servers leave their branch. */
export function showWhileLive(cluster: Debugger, store: ClusterStore, text: string): void {
  const { live: id } = cluster.state()
  const remove = () => dismissNotices(store, (notice) => notice.text === text)
  // Several requests may have begun the same branch.
  remove()
  addNotice(store, text, 'info')
  const unsubscribe = cluster.watch((state) => {
    if (state.live === id) return
    unsubscribe()
    remove()
  })
}
