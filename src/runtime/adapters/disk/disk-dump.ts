import type { Loaded } from '../../../core/server/ports'
import { recover, type StoredRecords } from './recover'
import {
  decodeHardState,
  decodeSegment,
  decodeSnapshot,
  type Decoded,
  type HardState,
  type Segment,
  type SnapshotRecord,
} from './segment-codec'
import { hardStateKey } from './database-indexeddb'

/** The content of a server's database, in a form that people can read. */
export interface DiskDump {
  readonly name: string
  readonly rows: readonly DiskRow[]
  readonly bytes: number
  /** The term, vote, snapshot and log that a start would read from these rows, or why it would refuse them. */
  readonly recovered: Loaded
}

export interface DiskRow {
  readonly store: 'hardState' | 'snapshots' | 'segments'
  readonly key: number | string
  readonly bytes: number
  readonly isIntact: boolean
  /** The content in words: `term 3, voted S2`, `through entry 40 of term 3`, `entries 41 to 46`. */
  readonly text: string
}

/** The hard state first, then the snapshots, then the segments, in the order they were written. */
export function dump(name: string, records: StoredRecords): DiskDump {
  const { hardState, snapshots, segments } = records
  const rows = [
    ...(hardState === null ? [] : [rowOf('hardState', hardStateKey, hardState)]),
    ...snapshots.map(({ serial, bytes }) => rowOf('snapshots', serial, bytes)),
    ...segments.map(({ serial, bytes }) => rowOf('segments', serial, bytes)),
  ]
  const bytes = rows.reduce((sum, row) => sum + row.bytes, 0)
  return { name, rows, bytes, recovered: recover(records) }
}

function rowOf(store: DiskRow['store'], key: DiskRow['key'], bytes: Uint8Array): DiskRow {
  function row<T>(decoded: Decoded<T>, describe: (value: T) => string): DiskRow {
    const isIntact = decoded.type === 'ok'
    const text = isIntact ? describe(decoded.value) : `damaged: ${decoded.reason}`
    return { store, key, bytes: bytes.length, isIntact, text }
  }
  if (store === 'hardState') return row(decodeHardState(bytes), describeHardState)
  if (store === 'snapshots') return row(decodeSnapshot(bytes), describeSnapshot)
  return row(decodeSegment(bytes), describeSegment)
}

function describeHardState({ currentTerm, votedFor }: HardState): string {
  return `term ${currentTerm}, ${votedFor === null ? 'no vote' : `voted ${votedFor}`}`
}

function describeSnapshot({ snapshot }: SnapshotRecord): string {
  return `through entry ${snapshot.lastIncludedIndex} of term ${snapshot.lastIncludedTerm}`
}

function describeSegment({ firstIndex, entries }: Segment): string {
  if (entries.length === 0) return `ends before entry ${firstIndex}`
  if (entries.length === 1) return `entry ${firstIndex}`
  return `entries ${firstIndex} to ${firstIndex + entries.length - 1}`
}
