import { releaseProxy, wrap, type Remote } from 'comlink'

import type { ServerId } from '../../../core/raft/index'
import { recorderThread } from './shared-names'
import { startThread } from './thread-scripts'
import type { RecorderWorker } from '../recorder/recorder-service'
import type { ServerWorker } from './server-service'

/** A worker of this page, or what stands for one in another window. */
export interface ThreadWorker {
  onerror: ((event: ErrorEvent) => void) | null
  terminate(): void
}

/** The reason of a crash by which a person ended a server in its own window. */
export const windowClosed = 'Its window was closed.'

/** A worker and its remote interface. */
export interface Thread<T> {
  readonly worker: ThreadWorker
  readonly remote: Remote<T>
}

type ThreadName = ServerId | 'recorder'
type ThreadOf<Name> = Name extends 'recorder' ? Thread<RecorderWorker> : Thread<ServerWorker>

/**
 * Starts threads, and keeps those of a run that was left for the next one, because starting a
 * thread takes many times as long as starting a server on it. A thread that was ended is not
 * reused.
 */
export interface Threads {
  /** Starts threads before a run needs them. */
  prepare(ids: readonly ServerId[]): void
  /** The thread that is kept under this name, or else a new one. */
  take<Name extends ThreadName>(name: Name): ThreadOf<Name>
  /** From now on, starts this server's threads in another way; null: on this page again. */
  move(id: ServerId, start: (() => Thread<ServerWorker>) | null): void
  keep<Name extends ThreadName>(name: Name, thread: ThreadOf<Name>): void
  /** Whether no run has taken a thread yet. */
  isUnused(): boolean
  /** Lets `other` keep all threads that are kept here. */
  giveTo(other: Threads): void
  /** Ends all threads that are kept. */
  end(): void
}

export function createThreads(): Threads {
  const kept = new Map<ThreadName, ThreadOf<ThreadName>>()
  const moved = new Map<ThreadName, () => Thread<ServerWorker>>()
  let isUnused = true

  function discard(name: ThreadName): void {
    const thread = kept.get(name)
    if (thread !== undefined) endThread(thread)
    kept.delete(name)
  }

  return {
    prepare(ids) {
      for (const name of ['recorder', ...ids] as const) {
        const thread = start(name)
        // If it can't be started, the run tries again and hears why.
        thread.worker.onerror = () => kept.delete(name)
        kept.set(name, thread)
      }
    },
    take(name) {
      const thread = kept.get(name) ?? moved.get(name)?.() ?? start(name)
      kept.delete(name)
      isUnused = false
      return thread as ThreadOf<typeof name>
    },
    move(id, startElsewhere) {
      discard(id)
      if (startElsewhere === null) moved.delete(id)
      else moved.set(id, startElsewhere)
    },
    keep(name, thread) {
      discard(name)
      kept.set(name, thread)
    },
    isUnused: () => isUnused,
    giveTo(other) {
      for (const [name, thread] of kept) other.keep(name, thread)
      kept.clear()
    },
    end: () => kept.forEach((_, name) => discard(name)),
  }
}

function start(name: ThreadName): ThreadOf<ThreadName> {
  const worker = startThread(
    'cluster',
    name === 'recorder' ? recorderThread : `raft-server-${name}`,
  )
  return { worker, remote: wrap<ServerWorker & RecorderWorker>(worker) }
}

export function endThread({ worker, remote }: ThreadOf<ThreadName>): void {
  worker.terminate()
  remote[releaseProxy]()
}
