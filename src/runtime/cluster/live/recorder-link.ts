import { transfer, type Remote } from 'comlink'

import { createReporter } from '../../adapters/reporter-port'
import type { ServerId } from '../../../core/raft/index'
import type { PageRecord, RunHeader } from '../../../core/world/record'
import type { StorageKind } from '../cluster'
import { endThread, type Threads } from './live-threads'
import { createOpenAnswers, type OpenAnswers } from './open-answers'
import type { RecorderWorker } from '../recorder/recorder-service'

/**
 * The connection of one run to its recorder, which may serve another run afterwards. Once it is
 * closed, every call throws or rejects with the reason.
 */
export interface RecorderLink extends Omit<OpenAnswers, 'end'> {
  remote(): Remote<RecorderWorker>
  /** Calls the worker and resolves with its answer, or rejects if the run ends first. */
  ask<T>(what: (worker: Remote<RecorderWorker>) => Promise<T>): Promise<T>
  /** Opens a port to the recorder for one source. */
  listen(source: string): MessagePort
  /** Opens a port to a server's disk, which the recorder keeps if there is no IndexedDB. */
  openDisk(server: ServerId): MessagePort
  record(record: PageRecord): void
  /** Returns the number of the page's posts so far. */
  posts(): number
  /** With `isLeaving`, the recorder's thread is kept for the next run. */
  close(why: string, isLeaving: boolean): void
}

export interface RecorderOptions {
  readonly header: RunHeader
  /** The name under which the recorder spills records, for this run and those that it continues. */
  readonly spill: string
  readonly storage: StorageKind
  readonly threads: Threads
  /** The thread of a server or of the recorder threw. */
  readonly onFailure: (server: ServerId | null, reason: string) => void
}

export function connectRecorder(options: RecorderOptions): RecorderLink {
  const { header, spill, storage, threads, onFailure } = options
  const answers = createOpenAnswers()
  const thread = threads.take('recorder')
  thread.worker.onerror = (event) =>
    onFailure(null, event.message || 'The recorder could not be started.')
  void remote().begin(header, spill, storage === 'indexedDb')
  const report = createReporter<PageRecord>(listen('page'))

  function remote(): Remote<RecorderWorker> {
    answers.check()
    return thread.remote
  }

  function listen(source: string): MessagePort {
    const { port1, port2 } = new MessageChannel()
    void remote().listen(source, transfer(port1, [port1]))
    return port2
  }

  return {
    ...answers,
    remote,
    ask: async (what) => answers.orEnd(what(remote())),
    listen,
    openDisk(id) {
      const { port1, port2 } = new MessageChannel()
      void remote().openDisk(id, transfer(port1, [port1]))
      return port2
    },
    record: (record) => void report([record], true),
    posts: () => report([], true),
    close(why, isLeaving) {
      answers.end(why)
      if (isLeaving) threads.keep('recorder', thread)
      else endThread(thread)
    },
  }
}
