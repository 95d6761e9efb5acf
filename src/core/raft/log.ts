import { bisect } from '../lib/bisect'
import { append, at, emptyList, slice, truncate, type List } from '../lib/persistent-list'
import type { Configuration } from './configuration'
import { logIndex, term, type LogIndex, type Term } from './ids'

/**
 * A log (§5.3) whose beginning may be compacted (§7). The first entry has index 1. Index 0 has term 0 on
 * every server.
 */
export interface Log {
  /** The last entry that was compacted, or 0. It is committed. */
  readonly baseIndex: LogIndex
  readonly baseTerm: Term
  /** Entry i is at position i − baseIndex − 1. */
  readonly entries: List<Entry>
}

/** The end of a log: its last index, and the term of that entry. */
export interface Position {
  readonly index: LogIndex
  readonly term: Term
}

export const emptyLog: Log = { baseIndex: logIndex(0), baseTerm: term(0), entries: emptyList() }

/** A log that begins after a compacted entry. */
export function logAfter(baseIndex: LogIndex, baseTerm: Term, entries: readonly Entry[]): Log {
  return { baseIndex, baseTerm, entries: append(emptyList<Entry>(), entries) }
}

/** The entry at an index; undefined if it is compacted or beyond the end. */
export function entryAt(log: Log, index: LogIndex): Entry | undefined {
  return at(log.entries, index - log.baseIndex - 1)
}

/** The term of the entry at an index; null if it is compacted or beyond the end. */
export function termAt(log: Log, index: LogIndex): Term | null {
  if (index === log.baseIndex) return log.baseTerm
  return entryAt(log, index)?.term ?? null
}

/** The first index that is not compacted, whether or not it has an entry yet. */
export function firstIndex(log: Log): LogIndex {
  return logIndex(log.baseIndex + 1)
}

export function lastIndex(log: Log): LogIndex {
  return logIndex(log.baseIndex + log.entries.size)
}

/** The entries from `from` through `to`, as far as the log holds them. */
export function entriesBetween(log: Log, from: LogIndex, to: LogIndex): Entry[] {
  return slice(log.entries, from - log.baseIndex - 1, to - log.baseIndex)
}

/** All entries that the log holds, or those from an index on. */
export function entriesOf(log: Log, from = firstIndex(log)): Entry[] {
  return entriesBetween(log, from, lastIndex(log))
}

export function appendEntries(log: Log, entries: readonly Entry[]): Log {
  if (entries.length === 0) return log
  const { baseIndex, baseTerm } = log
  return { baseIndex, baseTerm, entries: append(log.entries, entries) }
}

/** Removes the entry at an index and all after it. */
export function cutFrom(log: Log, index: LogIndex): Log {
  return { ...log, entries: truncate(log.entries, index - log.baseIndex - 1) }
}

/** Removes all entries through an index that the log holds. Costs O(entries kept). */
export function cutThrough(log: Log, index: LogIndex): Log {
  const kept = entriesOf(log, logIndex(index + 1))
  return logAfter(index, termAt(log, index) ?? log.baseTerm, kept)
}

/** The end of the log, which a candidate sends and a voter compares (§5.4.1). */
export function lastPosition(log: Log): Position {
  const index = lastIndex(log)
  return { index, term: termAt(log, index) ?? term(0) }
}

/**
 * The first index with the same term as the entry at `index`. Terms never decrease along a log, so a binary
 * search finds it.
 */
export function firstIndexOfTermAt(log: Log, index: LogIndex): LogIndex {
  const wanted = termAt(log, index) ?? term(0)
  const first = firstIndexWhere(log, (found) => found >= wanted)
  return first < index ? first : index
}

/** The last index with this term, or null. */
export function lastIndexOfTerm(log: Log, wanted: Term): LogIndex | null {
  const last = logIndex(firstIndexWhere(log, (found) => found > wanted) - 1)
  return last > 0 && termAt(log, last) === wanted ? last : null
}

/**
 * The first index whose term passes a test that all later terms pass, too; otherwise the index after the end.
 */
function firstIndexWhere(log: Log, test: (found: Term) => boolean): LogIndex {
  const passes = (index: number) => test(termAt(log, logIndex(index)) ?? term(0))
  return logIndex(bisect(log.baseIndex + 1, lastIndex(log) + 1, passes))
}

interface Stored {
  /** The term in which a leader received the entry (Figure 2). */
  readonly term: Term
}

/** The no-op that a new leader appends so that entries of earlier terms can commit (§8). */
export interface NoopEntry extends Stored {
  readonly type: 'noop'
  /** Set if no leader made it: it was declared with a term alone, as in Figure 7. Raft never reads this. */
  readonly isBare?: true
}

/** A command for the state machine, as text. Raft never reads it. */
export interface CommandEntry extends Stored {
  readonly type: 'command'
  readonly command: string
}

/** A new configuration. Each server uses it as soon as it is in its log (§6). */
export interface ConfigurationEntry extends Stored {
  readonly type: 'configuration'
  readonly configuration: Configuration
}

export type Entry = NoopEntry | CommandEntry | ConfigurationEntry

/** Whether an entry only stands for its term, and so must not be called a no-op. */
export function isBare(entry: Entry): boolean {
  return entry.type === 'noop' && entry.isBare === true
}

/** The approximate size of an entry in bytes, for windows and limits. Cheap to compute. */
export function entryBytes(entry: Entry): number {
  return entry.type === 'command' ? 16 + entry.command.length : 16
}
