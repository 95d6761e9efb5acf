import { expose, transfer, wrap } from 'comlink'

import { acquireServerLock, tryTabLock } from '../../adapters/lock-web'
import { reasonOf } from '../../../core/lib/reason-of'
import type { ServerId } from '../../../core/raft/index'
import type { WorldRecord } from '../../../core/world/record'
import { replayFrom } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import type { Cluster, ClusterEvent } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { startThread } from '../live/thread-scripts'
import type { ServerWorker } from '../live/server-service'
import { introduce, pageLock, windowLock, type ClusterPage, type ServerWindow } from './switchboard'

/** taken: another window has this server. alone: no page runs the cluster. joined: the server runs here. */
export type WindowState = 'taken' | 'alone' | 'joined'

export interface WindowPorts {
  /** Called with each state, and what takes requests while the window is joined. */
  readonly onState: (state: WindowState, request: Cluster['request']) => void
  /** Called with what happens in the cluster. */
  readonly onEvent: (event: ClusterEvent) => void
}

/** Makes this tab the window of a server. The server's thread belongs to the tab, and ends with it. */
export async function openWindow(
  cluster: string,
  server: ServerId,
  { onState, onEvent }: WindowPorts,
): Promise<void> {
  const refuse = () => Promise.reject(new RequestError('The page of the cluster is closed.'))
  const lock = windowLock(cluster, server)
  if ((await tryTabLock(lock)) === null) {
    onState('taken', refuse)
    await acquireServerLock(lock)
  }
  onState('alone', refuse)
  const window = createWindow(onEvent)
  introduce({ cluster, server }, (port) => void join(port))

  async function join(port: MessagePort): Promise<void> {
    const page = wrap<ClusterPage>(port)
    expose(window, port)
    // A page that was closed does not answer.
    await page.join(server)
    onState('joined', (request) =>
      page.request(request).catch((error: unknown) => {
        throw new RequestError(reasonOf(error))
      }),
    )
    const release = await acquireServerLock(pageLock(cluster))
    release()
    window.end()
    onState('alone', refuse)
  }
}

function createWindow(onEvent: WindowPorts['onEvent']): ServerWindow {
  let thread: Worker | null = null
  let world: World | null = null
  return {
    start(name, port, onError) {
      thread?.terminate()
      thread = startThread('cluster', name)
      thread.onerror = ({ message }) => onError(message)
      void wrap<ServerWorker>(thread).serve(transfer(port, [port]))
    },
    end() {
      thread?.terminate()
      thread = null
    },
    show(news) {
      if (typeof news !== 'string') {
        const isNewRun = world?.header.run !== news.header.run
        world = news
        return onEvent({ type: 'world', world, isNewRun })
      }
      if (world === null) return
      const records: readonly WorldRecord[] = JSON.parse(news)
      const steps = [...replayFrom(world, { records, stood: [] })]
      world = steps.at(-1)?.applied.world ?? world
      onEvent({ type: 'records', steps, world })
    },
  }
}
