import type { WorldRecord } from '../../../core/world/record'
import { recordBytes } from '../../../core/world/record-bytes'

/** Stores records that do not fit into memory. */
export interface Spill {
  /** `first` is the number of the first record. */
  write(first: number, records: readonly WorldRecord[]): void
  /** At most `count` records from `first` on, as far as they are still kept. */
  read(first: number, count: number): Promise<readonly WorldRecord[]>
  /** The number of the first record that can still be read; null if none was written. */
  earliest(): number | null
}

/**
 * The records of one run in order, numbered like events. The newest are in memory; older ones are
 * spilled.
 */
export interface Tape {
  push(record: WorldRecord): void
  /** The number of the last record. */
  last(): number
  /** The record with that number, if it is in memory. */
  at(event: number): WorldRecord | undefined
  /** The records from `first` to `last` that are in memory, up to `maxBytes` but at least one. */
  slice(first: number, last: number, maxBytes: number): readonly WorldRecord[]
  /** The number of the first record in memory. */
  firstKept(): number
  /** The number of the first record that can be read. */
  earliest(): number
  /** Spills the oldest records if there are too many, but none after `until`. */
  trim(until: number): void
  /** Spills everything in memory at the end of the run, if there is a place to spill to. */
  flush(): void
  read(first: number, count: number): Promise<readonly WorldRecord[]>
}

/** The most records in memory. */
const maxKept = 40_000
/** The most bytes of records in memory. */
const maxKeptBytes = 32 * 1024 * 1024
/** The number of records spilled at a time. */
const spillChunk = 4096
/** Fewer records are spilled at a time if they reach this many bytes. */
const spillBytes = 2 * 1024 * 1024

/**
 * `base` is the number of the record before the first one. Without a spill, all records stay in
 * memory.
 */
export function createTape(base: number, spill: Spill | null): Tape {
  let kept: WorldRecord[] = []
  let keptBytes = 0
  /** The number of the last record that is not in memory. */
  let gone = base

  /**
   * Spills the next chunk, but nothing after `until`, and no incomplete chunk unless it is the
   * last.
   */
  function write(until: number, isLast = false): boolean {
    const most = Math.min(until - gone, spillChunk)
    const chunk = upTo(kept, 0, most, spillBytes)
    if (chunk.length === 0 || (!isLast && chunk.length === until - gone)) return false
    spill?.write(gone + 1, chunk)
    kept = kept.slice(chunk.length)
    keptBytes -= bytesOf(chunk)
    gone += chunk.length
    return true
  }

  return {
    push(record) {
      kept.push(record)
      keptBytes += recordBytes(record)
    },
    last: () => gone + kept.length,
    at: (event) => kept[event - gone - 1],
    slice: (first, last, maxBytes) =>
      upTo(kept, Math.max(0, first - gone - 1), last - gone, maxBytes),
    firstKept: () => gone + 1,
    earliest: () => spill?.earliest() ?? base + 1,
    trim(until) {
      if (spill === null) return
      while ((kept.length > maxKept || keptBytes > maxKeptBytes) && write(until));
    },
    flush() {
      if (spill === null) return
      while (write(gone + kept.length, true));
    },
    async read(first, count) {
      const last = first + count - 1
      const wanted = Math.max(0, Math.min(last, gone) - first + 1)
      // Read these before waiting: more may be spilled in the meantime.
      const inMemory = last <= gone ? [] : kept.slice(Math.max(0, first - gone - 1), last - gone)
      const spilled = wanted > 0 ? ((await spill?.read(first, wanted)) ?? []) : []
      return spilled.length < wanted ? spilled : [...spilled, ...inMemory]
    },
  }
}

/** The records between two positions, up to `maxBytes` but at least one. */
function upTo(
  records: readonly WorldRecord[],
  from: number,
  to: number,
  maxBytes: number,
): readonly WorldRecord[] {
  let end = from
  let bytes = 0
  while (end < Math.min(to, records.length)) {
    const record = records[end]
    bytes += record === undefined ? 0 : recordBytes(record)
    if (bytes > maxBytes && end > from) break
    end++
  }
  return records.slice(from, end)
}

function bytesOf(records: readonly WorldRecord[]): number {
  return records.reduce((sum, record) => sum + recordBytes(record), 0)
}
