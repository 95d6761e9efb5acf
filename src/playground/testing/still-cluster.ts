import type { Cluster, ClusterEvent } from '../../runtime/cluster/cluster'
import { emptyDisk } from '../../core/server/disk'
import type { World } from '../../core/world/world'

/**
 * A cluster in which nothing happens: it shows one world, accepts every request and does nothing. For tests and
 * for looking at the screen. Its time is paused.
 */
export function createStillCluster(world: World): Cluster {
  const audit = {
    records: world.count,
    hashesCompared: 24,
    divergence: null,
    violations: [],
    keptRecords: world.count,
    spilledRecords: 0,
    earliest: world.count + 1,
  }
  return {
    request: () => Promise.resolve({ type: 'accepted' }),
    subscribe(listener: (event: ClusterEvent) => void) {
      listener({ type: 'world', world, isNewRun: true })
      listener({ type: 'audit', audit })
      return () => undefined
    },
    load: () => Promise.resolve(),
    backToOwn: () => Promise.resolve(),
    makeOwn: () => Promise.resolve(),
    readRecords: () => Promise.resolve([]),
    worldNow: () => world.at,
    async readDisk(server) {
      const disk = world.servers[server]?.disk ?? emptyDisk
      return { name: `raft:${server}`, rows: [], bytes: 0, recovered: { type: 'loaded', disk } }
    },
    isSimulated: true,
    caughtUp: () => Promise.resolve(),
    verify: () => Promise.resolve(audit),
    close: () => Promise.resolve(),
  }
}
