import type { World } from '../../../core/world/world'
import type { Audit, Cluster } from '../cluster'

/**
 * The cluster of another tab, as a server's window sees it from `first` on: it hears the events, and passes requests on.
 * The records and the checks stay in that tab.
 */
export function mirroredCluster(
  first: World,
  { request, subscribe }: Pick<Cluster, 'request' | 'subscribe'>,
): Cluster {
  const audit: Audit = {
    records: first.count,
    hashesCompared: 0,
    divergence: null,
    violations: [],
    keptRecords: first.count,
    spilledRecords: 0,
    earliest: first.count + 1,
  }
  return {
    request,
    subscribe,
    load: () => Promise.resolve(),
    backToOwn: () => Promise.resolve(),
    makeOwn: () => Promise.resolve(),
    readRecords: () => Promise.resolve([]),
    worldNow: () => first.at,
    readDisk: () => Promise.reject(new Error('A server’s window reads no disk.')),
    isSimulated: true,
    caughtUp: () => Promise.resolve(),
    verify: () => Promise.resolve(audit),
    close: () => Promise.resolve(),
  }
}
