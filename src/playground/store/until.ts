import type { StoreApi } from 'zustand/vanilla'

import { afterMs } from '../../runtime/cluster/task-queue'
import type { ClusterState, ClusterStore } from './cluster-store'

/** Resolves once a store's state passes a test, which may be at once. */
export function until<S>(store: StoreApi<S>, test: (state: S) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (state: S) => {
      if (!test(state)) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = store.subscribe(check)
    check(store.getState())
  })
}

/** Resolves once no server is still starting, or after five seconds, because a server may never start. */
export async function untilStarted(store: ClusterStore): Promise<void> {
  const haveStarted = ({ world }: ClusterState) =>
    Object.values(world?.servers ?? {}).every(({ status }) => status !== 'starting')
  await Promise.race([until(store, haveStarted), afterMs(5000)])
}
