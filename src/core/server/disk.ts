import {
  emptyLog,
  entriesOf,
  firstIndex,
  term,
  type Entry,
  type Log,
  type LogIndex,
  type ServerId,
  type Snapshot,
  type Term,
} from '../raft/index'

/**
 * The durable state of a server as a value. The browser stores it as records, with one segment for each
 * write; the fold uses this value. Both recover to the same state.
 */
export interface Disk {
  /** The number of the last completed write; 0 before the first. */
  readonly serial: number
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  readonly log: Log
  /** null before the first compaction. */
  readonly snapshot: Snapshot | null
}

export const emptyDisk: Disk = {
  serial: 0,
  currentTerm: term(0),
  votedFor: null,
  log: emptyLog,
  snapshot: null,
}

/** One write: everything that a step changed of the persistent state, in one transaction. */
export interface Persist {
  readonly type: 'persist'
  readonly serial: number
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
  /** A new snapshot, or null. If there is one, `change` contains the whole remaining log. */
  readonly compaction: Compaction | null
  /** The change of the log, or null. */
  readonly change: LogChange | null
}

/** A snapshot that replaces the beginning of the log (§7). */
export interface Compaction {
  readonly snapshot: Snapshot
  /**
   * The last compacted entry: the last one in the snapshot, or an earlier one if some entries before it are
   * kept.
   */
  readonly baseIndex: LogIndex
  readonly baseTerm: Term
}

/** From `firstIndex` on, the log holds these entries and nothing else. */
export interface LogChange {
  readonly firstIndex: LogIndex
  readonly entries: readonly Entry[]
}

/** A single write that turns an empty disk into this one. */
export function persistOf({ log, snapshot, ...hardState }: Disk): Persist {
  const { baseIndex, baseTerm } = log
  const first = firstIndex(log)
  return {
    type: 'persist',
    ...hardState,
    compaction: snapshot === null ? null : { snapshot, baseIndex, baseTerm },
    change: { firstIndex: first, entries: entriesOf(log, first) },
  }
}
