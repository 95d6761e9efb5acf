import type { Log } from '../raft/index'
import type { Disk, Persist } from '../server/disk'

/** The write that gave a disk its content. It is what a torn write takes back. */
export interface LastWrite {
  /** The record that is torn: hardState if the write had only the term and the vote. */
  readonly record: 'entries' | 'snapshot' | 'hardState'
  readonly logBefore: Log
}

// This is kept beside the worlds, because recordings hold the hash of every field of a world.
const lastWrites = new WeakMap<Disk, LastWrite>()

/** Returns `disk`, and remembers the write that made it. */
export function writtenBy(
  disk: Disk,
  { compaction, change }: Pick<Persist, 'compaction' | 'change'>,
  logBefore: Log,
): Disk {
  const record = compaction !== null ? 'snapshot' : change !== null ? 'entries' : 'hardState'
  lastWrites.set(disk, { record, logBefore })
  return disk
}

/** Null if this page has not seen the write, as after a reload or a disk fault. */
export function lastWriteOf(disk: Disk): LastWrite | null {
  return lastWrites.get(disk) ?? null
}
