import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Cluster } from '../../runtime/cluster/cluster'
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
    if (event.type === 'world' && event.isNewRun) store.setState({}, true)
    if (event.type === 'records') store.setState((all) => event.steps.reduce(foldHealth, all), true)
  })
  return store
}
