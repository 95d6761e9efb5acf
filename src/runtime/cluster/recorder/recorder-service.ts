import { spillName } from '../../adapters/disk/database-indexeddb'
import { serveMemoryDisks } from '../../adapters/disk/storage-remote'
import { acquireServerLock } from '../../adapters/lock-web'
import { createIndexedDbSpill, type SpillStore } from '../../adapters/spill-indexeddb'
import type { CrashRecord, WorldRecord } from '../../../core/world/record'
import type { RecorderWorker } from '../worker-types'
import { yieldToBrowser } from '../task-queue'
import { createRecorder, type Recorder } from './recorder'
import { startRecorderLoop, type RecorderLoop } from './recorder-loop'
import type { Spill, Tape } from './tape'

/**
 * Runs the recorder on its thread. It receives every host's reports on a port of its own, folds
 * them between messages, and sends the page new records when the page asks for them.
 */
export function createRecorderService(): RecorderWorker {
  const disks = serveMemoryDisks()
  let run: RecordedRun | null = null
  let spillStore: SpillStore | null = null
  /** The records of each run since the cluster began, including the present one. */
  const tapes = new Map<string, Tape>()

  function now(): RecordedRun {
    if (run === null) throw new Error('no run has begun')
    return run
  }

  return {
    begin(header, cluster, isSpilling) {
      if (run !== null) end(run)
      disks.erase()
      // A cluster without an image continues no earlier run, so their records are deleted.
      if (header.image === null) {
        spillStore?.close()
        spillStore = isSpilling ? createIndexedDbSpill(spillName(cluster)) : null
        tapes.clear()
      }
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
    openDisk: disks.serve,
    readDisk: disks.dump,
    faultDisk: disks.fault,
    async crash(server, incarnation, at, failure, fault, lock) {
      const { loop } = now()
      const source = `${server}.${incarnation}`
      // The lock of the dead thread is released after all its messages are posted.
      const release = await acquireServerLock(lock)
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
