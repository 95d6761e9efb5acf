import { createStore, type StoreApi } from 'zustand/vanilla'

import { weakMemoize } from '../../core/lib/memoize'
import type { Cluster } from '../../runtime/cluster/cluster'
import { foldHealth, type Healths } from './health'

export type HealthStore = StoreApi<Healths>

/**
 * What has happened to each server since this was first called for the cluster, folded from its events.
 */
export const healthOf = weakMemoize((cluster: Cluster): HealthStore => {
  const store = createStore<Healths>(() => ({}))
  cluster.subscribe((event) => {
    if (event.type === 'world' && event.isNewRun) store.setState({}, true)
    if (event.type === 'records') store.setState((all) => event.steps.reduce(foldHealth, all), true)
  })
  return store
})
