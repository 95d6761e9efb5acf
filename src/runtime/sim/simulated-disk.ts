import { faultRecords } from '../adapters/disk/disk-fault'
import { encodeWrite } from '../adapters/disk/recover'
import {
  createMemoryStorage,
  newMemoryDisk,
  recordsOf,
  replaceRecords,
  type MemoryDisk,
} from '../adapters/disk/storage-memory'
import { fromMs, type Micros } from '../../core/raft/index'
import type { Persist } from '../../core/server/disk'
import type { DiskFault } from '../../core/server/disk-fault'
import type { Storage } from '../../core/server/ports'
import type { CrashPoint } from './crash-point'

/** A disk and its current faults. It outlives the processes that write to it. */
export interface SimulatedDisk {
  readonly records: MemoryDisk
  /** The extra time that each write takes. */
  delay: Micros
  /** Why it refuses writes; null while it takes them. */
  refusal: string | null
}

export function newSimulatedDisk(): SimulatedDisk {
  return { records: newMemoryDisk(), delay: fromMs(0), refusal: null }
}

/** The storage of one process. `onDeath` decides what happens to a write in progress. */
export interface DiskOfProcess extends Storage {
  onDeath(at: CrashPoint): void
}

interface WritingProcess {
  readonly isDead: () => boolean
  /** Whether the process crashes now, before it issues a write. */
  readonly dies: () => boolean
  /** Calls back when the issued write is due to complete. */
  readonly inTime: (end: () => void) => void
}

/** Opens a disk for one process: a storage in memory whose writes take time, fail, or are torn. */
export function openDisk(disk: SimulatedDisk, process: WritingProcess): DiskOfProcess {
  let out: { readonly persist: Persist; readonly land: () => void } | null = null
  let issued: Persist | null = null

  const storage = createMemoryStorage(disk.records, (land) => {
    if (issued === null) return
    const write = { persist: issued, land }
    out = write
    process.inTime(() => {
      if (out !== write) return
      out = null
      land()
    })
  })

  function write(persist: Persist, onDone: (failure: string | null) => void): void {
    if (process.isDead() || process.dies()) return
    const { refusal } = disk
    if (refusal !== null) return process.inTime(() => onDone(refusal))
    issued = persist
    storage.write(persist, onDone)
  }

  return {
    load: (onLoaded) => storage.load(onLoaded),
    write,
    close: () => storage.close(),
    onDeath(at) {
      if (at === 'writeLanded') out?.land()
      if (at === 'writeTorn' && out !== null) tear(disk.records, out.persist)
      out = null
    },
  }
}

/** Applies a fault to a disk that no process uses. */
export function faultDisk({ records }: SimulatedDisk, fault: DiskFault): void {
  replaceRecords(records, faultRecords(recordsOf(records), fault))
}

/** Writes only half of a write's first record. The hard state comes last. */
function tear({ snapshots, segments }: MemoryDisk, persist: Persist): void {
  const { serial, snapshot, segment } = encodeWrite(persist, null)
  const half = (bytes: Uint8Array) => bytes.slice(0, bytes.length >> 1)
  if (snapshot !== null) snapshots.set(serial, half(snapshot))
  else if (segment !== null) segments.set(serial, half(segment))
}
