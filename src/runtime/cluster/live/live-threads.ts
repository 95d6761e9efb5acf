import { releaseProxy, wrap, type Remote } from 'comlink'

import type { ServerId } from '../../../core/raft/index'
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

/**
 * Starts threads, and keeps those of a run that was left for the next one, because starting a
 * thread takes many times as long as starting a server on it. A thread that was ended is not
 * reused.
 */
export interface Threads {
  /** Starts threads before a run needs them. */
  prepare(ids: readonly ServerId[]): void
  server(id: ServerId): Thread<ServerWorker>
  recorder(): Thread<RecorderWorker>
  /** From now on, starts this server's threads in another way; null: on this page again. */
  move(id: ServerId, start: (() => Thread<ServerWorker>) | null): void
  keepServer(id: ServerId, thread: Thread<ServerWorker>): void
  keepRecorder(thread: Thread<RecorderWorker>): void
  /** Ends all threads that are kept. */
  end(): void
}

export function createThreads(): Threads {
  const servers = new Map<ServerId, Thread<ServerWorker>>()
  const moved = new Map<ServerId, () => Thread<ServerWorker>>()
  let recorder: Thread<RecorderWorker> | null = null

  return {
    prepare(ids) {
      // If one can't be started, the run tries again and hears why.
      recorder = startRecorder()
      recorder.worker.onerror = () => (recorder = null)
      for (const id of ids) {
        const thread = startServer(id)
        thread.worker.onerror = () => servers.delete(id)
        servers.set(id, thread)
      }
    },
    server(id) {
      const kept = servers.get(id)
      servers.delete(id)
      return kept ?? moved.get(id)?.() ?? startServer(id)
    },
    recorder() {
      const kept = recorder
      recorder = null
      return kept ?? startRecorder()
    },
    move(id, start) {
      const kept = servers.get(id)
      if (kept !== undefined) endThread(kept)
      servers.delete(id)
      if (start === null) moved.delete(id)
      else moved.set(id, start)
    },
    keepServer: (id, thread) => void servers.set(id, thread),
    keepRecorder(thread) {
      recorder = thread
    },
    end() {
      for (const thread of servers.values()) endThread(thread)
      servers.clear()
      if (recorder !== null) endThread(recorder)
      recorder = null
    },
  }
}

function startServer(id: ServerId): Thread<ServerWorker> {
  const worker = startThread('server', `raft-server-${id}`)
  return { worker, remote: wrap<ServerWorker>(worker) }
}

function startRecorder(): Thread<RecorderWorker> {
  const worker = startThread('recorder', 'raft-recorder')
  return { worker, remote: wrap<RecorderWorker>(worker) }
}

export function endThread({ worker, remote }: Thread<ServerWorker> | Thread<RecorderWorker>): void {
  worker.terminate()
  remote[releaseProxy]()
}
