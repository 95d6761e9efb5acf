import { isPausedRequest } from '../../../runtime/cluster/paused'
import type { DiskChange, Debugger } from '../../../playground/debug/debugger'
import type { Request } from '../../../core/world/request'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** The disks that were made slow or full in the branch that is shown. */
export function useDiskChanges(): readonly DiskChange[] {
  const { cluster, debugStore } = useStores()
  return useFrameStore(debugStore, ({ shown }) => cluster.diskChanges(shown))
}

/** Sends the requests that end a fault, in turn. If they need paused time, it is paused for just that long. */
export async function endFault(
  cluster: Debugger,
  requests: readonly Request[],
  isRunning: boolean,
): Promise<void> {
  const pauses = isRunning && cluster.state().moment === null && requests.some(isPausedRequest)
  if (pauses) await cluster.request({ type: 'pause' })
  try {
    for (const request of requests) await cluster.request(request)
  } finally {
    if (pauses) await cluster.request({ type: 'play' })
  }
}
