import { newWorld } from '../../core/world/new-world'
import type { Cluster } from './cluster'
import { clusterFromSettings, newHeader, defaultSettings } from './reload/settings'

/**
 * Stands in for a cluster that is still being opened, so that the page can be drawn first. Subscribers get a world
 * whose servers have not started, then the cluster's own as a new run. Everything else waits for the cluster.
 */
export function pendingCluster(opening: Promise<Cluster>): Cluster {
  const world = newWorld(newHeader('', '', clusterFromSettings('', defaultSettings)))
  let opened: Cluster | null = null
  void opening.then((cluster) => (opened = cluster))
  return {
    subscribe(listener) {
      if (opened !== null) return opened.subscribe(listener)
      listener({ type: 'world', world, isNewRun: true })
      const subscribed = opening.then((cluster) => cluster.subscribe(listener))
      return () => void subscribed.then((unsubscribe) => unsubscribe())
    },
    worldNow: () => opened?.worldNow() ?? world.at,
    request: async (request) => (await opening).request(request),
    load: async (...given) => (await opening).load(...given),
    backToOwn: async () => (await opening).backToOwn(),
    readRecords: async (...range) => (await opening).readRecords(...range),
    readDisk: async (server) => (await opening).readDisk(server),
    caughtUp: async () => (await opening).caughtUp(),
    verify: async () => (await opening).verify(),
    close: async () => (await opening).close(),
  }
}
