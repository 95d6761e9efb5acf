// oxlint-disable-next-line import/default -- Vite answers with the address of the built script.
import address from '../../../../workers/switchboard.worker.ts?worker&url'
import type { ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { Cluster } from '../cluster'
import type { Introduction } from './introduction'

/** What the page offers to the windows of its servers. */
export interface ClusterPage extends Pick<Cluster, 'request'> {
  /** Moves the server into the window that asks. */
  join(server: ServerId): void
}

/** What a server's window offers to the page. */
export interface ServerWindow {
  /** Starts the server's thread in the window. The thread takes its orders from `port`. */
  start(name: string, port: MessagePort, onError: (message: string) => void): void
  /** Ends the thread. */
  end(): void
  /** Shows a world, or the records that follow, as JSON. */
  show(news: World | string): void
}

/** Whether this browser can connect tabs. Some browsers on phones can't. */
export const hasWindows = 'SharedWorker' in globalThis && origin !== 'null'

/** Calls back with a port for each tab that this one has to do with, now and later. */
export function introduce(tab: Introduction, onPort: (port: MessagePort) => void): void {
  const { port } = new SharedWorker(address, { type: 'module', name: 'raft-switchboard' })
  port.onmessage = ({ ports: [other] }) => {
    if (other !== undefined) onPort(other)
  }
  port.postMessage(tab)
}

/** The page holds this lock as long as it serves windows. They notice its end by that. */
export function pageLock(cluster: string): string {
  return `raft/${cluster}/windows`
}

/** A server's window holds this lock. The page notices its end by that, and a second window waits for it. */
export function windowLock(cluster: string, server: ServerId): string {
  return `raft/${cluster}/${server}/window`
}
