import { crc32Text } from '../lib/crc32'
import { combine } from '../lib/digest'
import type { Configuration } from './configuration'
import type { LogIndex, Term } from './ids'

/** Replaces all entries through an index: the state they led to, and the configuration (§7). */
export interface Snapshot {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  /** The configuration as of lastIncludedIndex, which is committed. */
  readonly configuration: Configuration
  /** The state machine as text, including the clients' sessions. Raft never reads it. */
  readonly data: string
  /** CRC-32 of the data. */
  readonly checksum: number
  /** Used instead of the content when a server is hashed. */
  readonly digest: number
}

/** A snapshot whose pieces are still arriving. */
export interface IncomingSnapshot {
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  readonly checksum: number
  /** The data received so far, from the beginning. */
  readonly data: string
  readonly digest: number
}

export function snapshotOf(
  lastIncludedIndex: LogIndex,
  lastIncludedTerm: Term,
  configuration: Configuration,
  content: SnapshotData,
): Snapshot {
  const chunks = typeof content === 'string' ? [content] : content
  const data = chunks.reduce((text, chunk) => text + chunk, '')
  const checksum = chunks.reduce((crc, chunk) => crc32Text(chunk, crc), 0)
  const digest = digestOf(lastIncludedIndex, lastIncludedTerm, checksum)
  const snapshot = { lastIncludedIndex, lastIncludedTerm, configuration, data, checksum, digest }
  chunksBySnapshot.set(snapshot, chunks)
  return snapshot
}

/** A text, whole or in chunks that don't split a surrogate pair. */
export type SnapshotData = string | readonly string[]

const chunksBySnapshot = new WeakMap<Snapshot, readonly string[]>()

/**
 * A snapshot's data in chunks, which may be the state machine's own strings. Engines join strings lazily, so `data`
 * takes no memory of its own until a character of it is read. Read the chunks instead.
 */
export function chunksOf(snapshot: Snapshot): readonly string[] {
  return chunksBySnapshot.get(snapshot) ?? [snapshot.data]
}

/** `snapshot.data.slice(from, to)`, without joining all chunks. */
export function sliceData(snapshot: Snapshot, from: number, to: number): string {
  let [text, start] = ['', 0]
  for (const chunk of chunksOf(snapshot)) {
    if (start < to) text += chunk.slice(Math.max(0, from - start), to - start)
    start += chunk.length
  }
  return text
}

export function incomingOf(
  { lastIncludedIndex, lastIncludedTerm, checksum }: Omit<IncomingSnapshot, 'data' | 'digest'>,
  data: string,
): IncomingSnapshot {
  const digest = combine(digestOf(lastIncludedIndex, lastIncludedTerm, checksum), data.length)
  return { lastIncludedIndex, lastIncludedTerm, checksum, data, digest }
}

function digestOf(index: LogIndex, term: Term, checksum: number): number {
  return combine(combine(index, term), checksum)
}
