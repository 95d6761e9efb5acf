import { expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { createClusterStore } from '../../../playground/store/cluster-store'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { openFirstRunCluster } from './first-run-cluster'

it('leaves later branches to the user, also if it had to copy the cluster twice', async () => {
  const simulated = openSimulatedCluster(plainHeader)
  const cluster = openDebugger({
    ...simulated,
    // A simulated cluster has no speed.
    request: async (request) =>
      ['setSpeed', 'play'].includes(request.type)
        ? { type: 'accepted' }
        : simulated.request(request),
  })
  const store = createClusterStore(cluster)
  const servers = openFirstRunCluster(cluster, () => store.getState().world)
  await servers.crash(s1)
  // The browser's Back button does this.
  await cluster.backToOwn()
  await servers.crash(s1)
  await servers.end(false)

  await cluster.fork()
  await cluster.request({ type: 'crash', server: s2, fault: null })
  const { live, branches } = cluster.state()
  expect(branches.find(({ id }) => id === live)?.isWatched).not.toBe(true)
})
