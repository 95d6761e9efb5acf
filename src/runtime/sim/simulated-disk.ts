import { faultRecords } from '../adapters/disk/disk-fault'
import { encodeWrite } from '../adapters/disk/recover'
import {
  newMemoryDisk,
  recordsOf,
  replaceRecords,
  type MemoryDisk,
} from '../adapters/disk/storage-memory'
import { fromMs, type Micros } from '../../core/raft/index'
import type { Persist } from '../../core/server/disk'
import type { DiskFault } from '../../core/server/disk-fault'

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

/** Applies a fault to a disk that no process uses. */
export function faultDisk({ records }: SimulatedDisk, fault: DiskFault): void {
  replaceRecords(records, faultRecords(recordsOf(records), fault))
}

/** Writes only half of a write's first record. The hard state comes last. */
export function tear({ snapshots, segments }: MemoryDisk, persist: Persist): void {
  const { serial, snapshot, segment } = encodeWrite(persist, null)
  const half = (bytes: Uint8Array) => bytes.slice(0, bytes.length >> 1)
  if (snapshot !== null) snapshots.set(serial, half(snapshot))
  else if (segment !== null) segments.set(serial, half(segment))
}
