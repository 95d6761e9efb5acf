import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Cluster, ClusterEvent } from '../../runtime/cluster/cluster'
import { foldHealth, type Healths } from './health'

export type HealthStore = StoreApi<Healths>

const stores = new WeakMap<Cluster, HealthStore>()

/**
 * What has happened to each server since this was first called for the cluster, folded from its events.
 */
export function healthOf(cluster: Cluster): HealthStore {
  const known = stores.get(cluster)
  if (known !== undefined) return known
  const store = createStore<Healths>(() => ({}))
  stores.set(cluster, store)
  cluster.subscribe((event) => {
    store.setState((healths) => addToHealths(healths, event), true)
  })
  return store
}

function addToHealths(before: Healths, event: ClusterEvent): Healths {
  if (event.type === 'world') return event.isNewRun ? {} : before
  if (event.type !== 'records') return before
  return event.steps.reduce(foldHealth, before)
}
