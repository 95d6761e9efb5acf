import type { ServerId } from '../../core/raft/index'
import type { ClusterEvent } from './cluster'

/** The subscribers of a cluster. */
export interface Subscribers {
  /** Returns a function that unsubscribes. */
  add(listener: (event: ClusterEvent) => void): () => void
  tell(event: ClusterEvent): void
  /** Tells them about a problem, in one sentence. `server` is the one it is about. */
  warn(server: ServerId | null, text: string): void
}

export function createSubscribers(): Subscribers {
  const listeners = new Set<(event: ClusterEvent) => void>()
  let noticeId = 0

  function tell(event: ClusterEvent): void {
    for (const listener of listeners) listener(event)
  }

  return {
    add(listener) {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    tell,
    warn(server, text) {
      noticeId++
      tell({ type: 'notice', notice: { id: noticeId, kind: 'problem', text, server } })
    },
  }
}
