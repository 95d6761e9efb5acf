import type { World } from '../../../core/world/world'
import { openRunningCluster, type RunningCluster } from '../simulated/running-cluster'

/**
 * Simulated servers that go on from this world, paused or playing at its speed. Their time passes only in `tick`, so a
 * test can look at a cluster that plays.
 */
export async function continueWorld(world: World): Promise<RunningCluster> {
  const { header, perMille } = world
  const cluster = openRunningCluster({ ...header, servers: header.servers.length })
  await cluster.load(world, true)
  if (perMille > 0) {
    await cluster.request({ type: 'setSpeed', speed: perMille / 1000 })
    await cluster.request({ type: 'play' })
  }
  return cluster
}
