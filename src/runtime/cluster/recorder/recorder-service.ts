import type { Release } from '../../adapters/lock-web'
import type { SpillStore } from '../../adapters/spill-indexeddb'
import type { MemoryDisks } from '../../adapters/disk/storage-remote'
import type { CrashRecord, WorldRecord } from '../../../core/world/record'
import type { RecorderWorker } from '../worker-types'
import { yieldToBrowser } from '../task-queue'
import { createRecorder, type Recorder } from './recorder'
import { startRecorderLoop, type RecorderLoop } from './recorder-loop'
import type { Spill, Tape } from './tape'

export interface RecorderPorts {
  readonly acquireServerLock: (name: string) => Promise<Release>
  readonly openSpill: (cluster: string) => SpillStore
  /** The servers' disks in this thread's memory. */
  readonly disks: MemoryDisks
}

/**
 * Runs the recorder on its thread. It receives every host's reports on a port of its own, folds
 * them between messages, and sends the page new records when the page asks for them.
 */
export function createRecorderService(ports: RecorderPorts): RecorderWorker {
  let run: RecordedRun | null = null
  let spillStore: SpillStore | null = null
  /** The records of each run since the cluster began, including the present one. */
  const tapes = new Map<string, Tape>()

  function now(): RecordedRun {
    if (run === null) throw new Error('no run has begun')
    return run
  }

  /** Deletes the records of earlier runs, because a cluster begins that does not continue them. */
  function beginAnew(store: SpillStore | null): void {
    spillStore?.close()
    spillStore = store
    tapes.clear()
  }

  return {
    begin(header, cluster, isSpilling) {
      if (run !== null) end(run)
      ports.disks.erase()
      if (header.image === null) beginAnew(isSpilling ? ports.openSpill(cluster) : null)
      const spill = spillStore === null ? null : spillOf(spillStore, header.run)
      const recorder = createRecorder(header, spill)
      run = { recorder, loop: startRecorderLoop(recorder), heard: [] }
      tapes.set(header.run, recorder.tape)
    },
    listen(source, port) {
      const { heard, loop } = now()
      heard.push(port)
      port.onmessage = ({ data }: MessageEvent<string>) => loop.onPost(source, data)
    },
    openDisk: (server, port) => ports.disks.serve(server, port),
    readDisk: (server) => ports.disks.dump(server),
    faultDisk: (server, fault) => ports.disks.fault(server, fault),
    async crash(server, incarnation, at, failure, fault, lock) {
      const { loop } = now()
      const source = `${server}.${incarnation}`
      // The lock of the dead thread is released after all its messages are posted.
      const release = await ports.acquireServerLock(lock)
      release()
      await loop.drain(source)
      const lastN = loop.lastStepOf(source)
      const crash: CrashRecord = { type: 'crash', server, incarnation, lastN, at, failure, fault }
      loop.endSource(source)
      loop.onPost(source, JSON.stringify([crash]))
      return lastN
    },
    async read(name, first, count) {
      return JSON.stringify((await tapes.get(name)?.read(first, count)) ?? [])
    },
    next: () => now().loop.next(),
    async lastEvent(posted) {
      const { loop } = now()
      await yieldToBrowser()
      return loop.lastEvent(posted)
    },
    async settle(hashes) {
      const { loop } = now()
      await yieldToBrowser()
      return loop.settle(hashes)
    },
  }
}

interface RecordedRun {
  readonly recorder: Recorder
  readonly loop: RecorderLoop
  /** The ports on which its hosts report. */
  readonly heard: MessagePort[]
}

function end({ recorder, loop, heard }: RecordedRun): void {
  for (const port of heard) port.close()
  loop.close()
  recorder.tape.flush()
}

function spillOf(store: SpillStore, run: string): Spill {
  return {
    write: (first, records) => store.write(run, first, records),
    // The store returns the records as they were written.
    read: async (first, count) => (await store.read(run, first, count)) as readonly WorldRecord[],
    earliest: () => store.earliest(run),
  }
}
