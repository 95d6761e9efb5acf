import { entryAt, lastIndex, termAt, type Log, type LogIndex, type Term } from '../raft/index'
import type { Disk } from '../server/disk'
import { entryDigest } from './entry-digest'

/** An entry that a disk must hold, as far as it was known when it mattered. */
export interface Copy {
  readonly index: LogIndex
  /** null if the entry was already compacted. */
  readonly term: Term | null
  readonly digest: number | null
}

export function copyAt(log: Log, index: LogIndex): Copy {
  const entry = entryAt(log, index)
  const digest = entry === undefined ? null : entryDigest(entry)
  return { index, term: termAt(log, index), digest }
}

/** Whether a disk holds an entry, in its log or covered by its snapshot (§7). */
export function isOnDisk({ log }: Disk, { index, term, digest }: Copy): boolean {
  if (index > lastIndex(log)) return false
  if (index <= log.baseIndex || term === null) return true
  const entry = entryAt(log, index)
  const isSameTerm = entry?.term === term
  return isSameTerm && (digest === null || entryDigest(entry) === digest)
}
