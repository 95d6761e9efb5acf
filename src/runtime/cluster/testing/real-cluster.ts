import type { Request } from '../../../core/world/request'
import type { Cluster, RequestResult } from '../cluster'
import { openLiveCluster, type LiveClusterOptions } from '../live/live-cluster'
import { defaultSettings } from '../reload/settings'

/** Three servers on real threads. By default, their disks are deleted with the page. */
export function openRealCluster(wanted: Partial<LiveClusterOptions> = {}): Cluster {
  return openLiveCluster({
    cluster: `test-${crypto.randomUUID()}`,
    settings: { ...defaultSettings, servers: 3 },
    storage: 'memory',
    perMille: 1000,
    build: 'test',
    saveSettings: () => {},
    ...wanted,
  })
}

/**
 * Sends a command until its client has a session. On a busy machine, a client may give up before the threads have
 * started. The command was not sent then.
 */
export async function submit(
  cluster: Pick<Cluster, 'request'>,
  command: Request,
): Promise<RequestResult> {
  const result = await cluster.request(command)
  return result.type === 'noSession' ? submit(cluster, command) : result
}
