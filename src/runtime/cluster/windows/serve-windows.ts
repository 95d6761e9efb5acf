import { expose, proxy, transfer, wrap, type Remote } from 'comlink'

import { acquireServerLock } from '../../adapters/lock-web'
import type { ServerId } from '../../../core/raft/index'
import type { Cluster } from '../cluster'
import { windowClosed, type Thread, type ThreadWorker, type Threads } from '../live/live-threads'
import type { ServerWorker } from '../live/server-service'
import {
  hasWindows,
  introduce,
  pageLock,
  windowLock,
  type ClusterPage,
  type ServerWindow,
} from './switchboard'

export interface ServedCluster {
  /** The prefix of the names of its databases and locks. */
  readonly name: string
  readonly cluster: Cluster
  readonly threads: Threads
}

/**
 * Lets servers run in windows of their own. A server moves into its window as soon as that is open: it crashes here and
 * restarts there. When the window closes, its thread dies with it, which is a crash like any other.
 * `onChange` is called with the servers that have a window.
 */
export async function serveWindows(
  served: ServedCluster,
  onChange: (servers: readonly ServerId[]) => void,
): Promise<void> {
  if (!hasWindows) return
  const { name, cluster, threads } = served
  const joined = new Set<ServerId>()
  await acquireServerLock(pageLock(name))
  introduce({ cluster: name, server: null }, (port) => {
    const window = wrap<ServerWindow>(port)
    const page: ClusterPage = {
      request: cluster.request,
      join(id) {
        let thread: Thread<ServerWorker> | null = null
        threads.move(id, () => (thread = startIn(window, id)))
        const stopShowing = showIn(window, cluster)
        onChange([...joined.add(id)])
        void acquireServerLock(windowLock(name, id)).then((release) => {
          release()
          stopShowing()
          threads.move(id, null)
          joined.delete(id)
          onChange([...joined])
          thread?.worker.onerror?.(new ErrorEvent('error', { message: windowClosed }))
        })
        void restart(cluster, id)
      },
    }
    expose(page, port)
  })
}

/** Starts a server's thread in its window. It is used like a thread of this page. */
function startIn(window: Remote<ServerWindow>, id: ServerId): Thread<ServerWorker> {
  const { port1, port2 } = new MessageChannel()
  const worker: ThreadWorker = { onerror: null, terminate: () => void window.end() }
  const onError = (message: string) => worker.onerror?.(new ErrorEvent('error', { message }))
  void window.start(`raft-server-${id}`, transfer(port2, [port2]), proxy(onError))
  return { worker, remote: wrap<ServerWorker>(port1) }
}

function showIn(window: Remote<ServerWindow>, cluster: Cluster): () => void {
  return cluster.subscribe((event) => {
    if (event.type === 'world') void window.show(event.world)
    if (event.type === 'records')
      void window.show(JSON.stringify(event.steps.map(({ record }) => record)))
  })
}

async function restart({ request }: Cluster, server: ServerId): Promise<void> {
  // It may have crashed before, and what runs on the page now may not have this server.
  const unlessPossible = () => {}
  await request({ type: 'crash', server, fault: null }).catch(unlessPossible)
  await request({ type: 'restart', server }).catch(unlessPossible)
}
