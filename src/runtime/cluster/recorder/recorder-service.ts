import { spillName } from '../../adapters/disk/database-indexeddb'
import { serveMemoryDisks } from '../../adapters/disk/storage-remote'
import { acquireServerLock } from '../../adapters/lock-web'
import { createIndexedDbSpill, type SpillStore } from '../../adapters/spill-indexeddb'
import type { CrashRecord, RunHeader, WorldRecord } from '../../../core/world/record'
import type { Audit } from '../cluster'
import { yieldToBrowser } from '../../adapters/yield-to-browser'
import { createRecorder, type Batch } from './recorder'
import { RecorderLoop, type PostCounts } from './recorder-loop'
import type { Spill, Tape } from './tape'

/** The servers' disks, if there is no IndexedDB. */
const disks = serveMemoryDisks()
/** The records of each run since the cluster began, including the present one. */
const tapes = new Map<string, Tape>()
/** The ports on which the hosts of the present run report. */
const ports: MessagePort[] = []
let running: RecorderLoop | null = null
let spillStore: SpillStore | null = null

export type RecorderWorker = typeof recorderService

/**
 * What the recorder's worker offers. It receives every host's reports on a port of its own, folds
 * them between messages, and sends the page new records when the page asks for them.
 */
export const recorderService = {
  /** Begins a run, and forgets what is left of an earlier one, including disks that are kept here. */
  begin(header: RunHeader, cluster: string, isSpilling: boolean): void {
    for (const port of ports.splice(0)) port.close()
    running?.close()
    disks.erase()
    // A cluster without an image continues no earlier run, so their records are deleted.
    if (header.image === null) {
      spillStore?.close()
      spillStore = isSpilling ? createIndexedDbSpill(spillName(cluster)) : null
      tapes.clear()
    }
    const recorder = createRecorder(header, spillStore && spillOf(spillStore, header.run))
    running = new RecorderLoop(recorder)
    tapes.set(header.run, recorder.tape)
  },
  /** Receives one source's reports on a port of its own. */
  listen(source: string, port: MessagePort): void {
    const loop = now()
    ports.push(port)
    port.onmessage = ({ data }: MessageEvent<string>) => loop.onPost(source, data)
  },
  openDisk: disks.serve,
  readDisk: disks.dump,
  faultDisk: disks.fault,
  /** Waits for all reports of an ended incarnation, records its crash, and resolves with the number of its last step. */
  async crash(crash: Omit<CrashRecord, 'type' | 'lastN'>, lock: string): Promise<number> {
    const { server, incarnation, ...how } = crash
    const loop = now()
    const source = `${server}.${incarnation}`
    // The lock of the dead thread is released after all its messages are posted.
    const release = await acquireServerLock(lock)
    release()
    await loop.drain(source)
    const lastN = loop.endSource(source)
    const record: CrashRecord = { type: 'crash', server, incarnation, lastN, ...how }
    loop.onPost(source, JSON.stringify([record]))
    return lastN
  },
  /** Reads records of this run or an earlier one, beginning at event `first`, as JSON. */
  async read(run: string, first: number, count: number): Promise<string> {
    return JSON.stringify((await tapes.get(run)?.read(first, count)) ?? [])
  },
  next: (): Promise<Batch> => now().next(),
  async lastEvent(posted: PostCounts): Promise<number> {
    const loop = now()
    await yieldToBrowser()
    return loop.lastEvent(posted)
  },
  async settle(hashes: number): Promise<Audit> {
    const loop = now()
    await yieldToBrowser()
    return loop.settle(hashes)
  },
}

function now(): RecorderLoop {
  if (running === null) throw new Error('no run has begun')
  return running
}

function spillOf(store: SpillStore, run: string): Spill {
  return {
    write: (first, records) => store.write(run, first, records),
    // The store returns the records as they were written.
    read: async (first, count) => (await store.read(run, first, count)) as readonly WorldRecord[],
    earliest: () => store.earliest(run),
  }
}
