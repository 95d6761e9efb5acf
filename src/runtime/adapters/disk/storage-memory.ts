import type { Persist } from '../../../core/server/disk'
import type { Storage } from '../../../core/server/ports'
import {
  encodeWrite,
  recover,
  replacingSerial,
  type EncodedWrite,
  type StoredRecord,
  type StoredRecords,
} from './recover'

/** A disk in memory as plain data. A crash of its server doesn't change it. */
export interface MemoryDisk {
  hardState: Uint8Array | null
  /** By serial number, like the segments. */
  readonly snapshots: Map<number, Uint8Array>
  readonly segments: Map<number, Uint8Array>
}

export function newMemoryDisk(): MemoryDisk {
  return { hardState: null, snapshots: new Map(), segments: new Map() }
}

/**
 * A server's disk in memory. It holds the same bytes as the database, so recovery is the same.
 *
 * `schedule` decides when a write becomes durable, by calling the function it is given: at once, later, or
 * never, which is a crash before the write. Writes must become durable in the order they were issued. `load`
 * calls back at once.
 */
export function createMemoryStorage(
  disk: MemoryDisk,
  schedule: (land: () => void) => void,
): Storage {
  let isOpen = true
  let previous: Persist | null = null
  return {
    load: (onLoaded) => onLoaded(recover(recordsOf(disk))),
    write: (write, onDone) => {
      if (!isOpen) return schedule(() => onDone('The disk in memory was closed.'))
      schedule(() => {
        land(disk, encodeWrite(write, previous))
        previous = write
        onDone(null)
      })
    },
    close: () => {
      isOpen = false
    },
  }
}

/** Applies a complete write to the disk, and deletes the records that earlier writes replaced. */
export function land(disk: MemoryDisk, write: EncodedWrite): void {
  const { snapshots, segments } = disk
  const { serial, hardState, snapshot, segment } = write
  put(snapshots, serial, snapshot)
  put(segments, serial, segment)
  disk.hardState = hardState ?? disk.hardState
  const first = replacingSerial(Array.from(snapshots.keys()).filter((each) => each < serial))
  if (first === 0) return
  forgetBefore(snapshots, first)
  forgetBefore(segments, first)
}

/** The map is in the order of writing. */
function forgetBefore(records: Map<number, Uint8Array>, first: number): void {
  for (const serial of records.keys()) {
    if (serial >= first) return
    records.delete(serial)
  }
}

function put(records: Map<number, Uint8Array>, serial: number, bytes: Uint8Array | null): void {
  if (bytes === null) records.delete(serial)
  else records.set(serial, bytes)
}

export function recordsOf({ hardState, snapshots, segments }: MemoryDisk): StoredRecords {
  return { hardState, snapshots: inOrder(snapshots), segments: inOrder(segments) }
}

/** Replaces everything on a disk with these records. */
export function replaceRecords(disk: MemoryDisk, records: StoredRecords): void {
  disk.hardState = records.hardState
  for (const kind of ['snapshots', 'segments'] as const) {
    disk[kind].clear()
    for (const { serial, bytes } of records[kind]) disk[kind].set(serial, bytes)
  }
}

function inOrder(records: ReadonlyMap<number, Uint8Array>): readonly StoredRecord[] {
  const rows = Array.from(records, ([serial, bytes]) => ({ serial, bytes }))
  return rows.sort((a, b) => a.serial - b.serial)
}
