import { transfer, type Remote } from 'comlink'

import type { DiskDump } from '../../adapters/disk/disk-dump'
import { createReporter } from '../../adapters/reporter-port'
import type { ServerId } from '../../../core/raft/index'
import type { PageRecord, RunHeader, WorldRecord } from '../../../core/world/record'
import type { Audit, StorageKind } from '../cluster'
import type { Batch } from '../recorder/recorder'
import type { PostCounts } from '../recorder/recorder-loop'
import { endThread, type Threads } from './live-threads'
import { createOpenAnswers } from './open-answers'
import type { RecorderWorker } from '../recorder/recorder-service'

/**
 * The connection of one run to its recorder, which may serve another run afterwards. Once it is
 * closed, every call throws or rejects with the reason.
 */
export interface RecorderLink {
  remote(): Remote<RecorderWorker>
  /** Resolves with the answer, or rejects if the run ends first. */
  orEnd<T>(answer: Promise<T>): Promise<T>
  /** Opens a port to the recorder for one source. */
  listen(source: string): MessagePort
  /** Opens a port to a server's disk, which the recorder keeps if there is no IndexedDB. */
  openDisk(server: ServerId): MessagePort
  record(record: PageRecord): void
  next(): Promise<Batch>
  lastEvent(posted: PostCounts): Promise<number>
  settle(hashes: number): Promise<Audit>
  /** Reads records of this run, or of an earlier one that it continues. */
  readRecords(run: string, first: number, count: number): Promise<readonly WorldRecord[]>
  /** Reads the rows of a disk that the recorder keeps. */
  readDisk(server: ServerId): Promise<DiskDump>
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

export function connectRecorder({
  header,
  spill,
  storage,
  threads,
  onFailure,
}: RecorderOptions): RecorderLink {
  const answers = createOpenAnswers()
  const thread = threads.recorder()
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
    remote,
    orEnd: answers.orEnd,
    listen,
    openDisk(id) {
      const { port1, port2 } = new MessageChannel()
      void remote().openDisk(id, transfer(port1, [port1]))
      return port2
    },
    record: (record) => void report([record], true),
    next: () => remote().next(),
    lastEvent: async (posted) =>
      answers.orEnd(remote().lastEvent([...posted, ['page', report([], true)]])),
    settle: async (hashes) => answers.orEnd(remote().settle(hashes)),
    readRecords: async (run, first, count) =>
      JSON.parse(await answers.orEnd(remote().read(run, first, count))),
    readDisk: async (id) => answers.orEnd(remote().readDisk(id)),
    close(why, isLeaving) {
      answers.end(why)
      if (isLeaving) threads.keepRecorder(thread)
      else endThread(thread)
    },
  }
}
