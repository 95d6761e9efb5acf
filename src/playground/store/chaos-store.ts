import { createStore, type StoreApi } from 'zustand/vanilla'

import { weakMemoize } from '../../core/lib/memoize'
import type { ChaosResult, ChaosState } from '../chaos/report'
import type { Debugger } from '../debug/debugger'

/** The latest chaos run of a cluster, whether a button, a link or a script began it. */
export const chaosStoreOf = weakMemoize<Debugger, StoreApi<ChaosState>>(() =>
  createStore<ChaosState>(() => ({ report: null })),
)

export function isChaosRunning({ report }: ChaosState): boolean {
  return report !== null && 'stop' in report
}

/** Shows the moment at which chaos has failed, unless the user has left its run. */
export async function showFailure(
  cluster: Debugger,
  { branch, event }: ChaosResult,
): Promise<void> {
  if (event !== null && cluster.state().shown === branch) await cluster.goTo(event, branch)
}
