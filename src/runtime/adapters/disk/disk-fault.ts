import { unreachable } from '../../../core/lib/assert'
import { lastIndex, logIndex, type LogIndex } from '../../../core/raft/index'
import { applyDiskFault, type DiskFault } from '../../../core/server/disk-fault'
import { recover, type StoredRecord, type StoredRecords } from './recover'
import {
  decodeHardState,
  decodeSegment,
  encodeHardState,
  encodeSegment,
  type HardState,
} from './segment-codec'

/**
 * Applies a fault to the bytes of a disk. If the fault loses something, recovery finds what `applyDiskFault`
 * predicts. Recovery cuts off a torn write and refuses a torn hard state. It refuses a flipped bit, too,
 * unless the record is no longer needed.
 */
export function faultRecords(records: StoredRecords, fault: DiskFault): StoredRecords {
  switch (fault.type) {
    case 'loseEntries':
      return loseEntries(records, fault)
    case 'loseVote':
      return withHardState(records, (state) => ({ ...state, votedFor: null }))
    case 'tearLast':
      return tearLast(records)
    case 'flipBit':
      return flipBit(records, fault.record, fault.bit)
    case 'erase':
      return { hardState: null, snapshots: [], segments: [] }
    case 'several':
      return fault.faults.reduce(faultRecords, records)
    default:
      return unreachable(fault)
  }
}

/**
 * Removes the last entries from every write that holds some of them. A disk that can't be read stays
 * unchanged.
 */
function loseEntries(
  records: StoredRecords,
  fault: Extract<DiskFault, { readonly type: 'loseEntries' }>,
): StoredRecords {
  const found = recover(records)
  if (found.type === 'refused') return records
  const { serial, log } = applyDiskFault(found.disk, fault) ?? found.disk
  const last = lastIndex(log)
  const segments = records.segments.map((record) =>
    record.serial > serial ? record : withoutEntriesAfter(last, record),
  )
  return { ...records, segments }
}

function withoutEntriesAfter(last: LogIndex, record: StoredRecord): StoredRecord {
  const decoded = decodeSegment(record.bytes)
  if (decoded.type === 'damaged') return record
  const { firstIndex, entries } = decoded.value
  if (firstIndex + entries.length - 1 <= last) return record
  const first = logIndex(Math.min(firstIndex, last + 1))
  const kept = entries.slice(0, last + 1 - first)
  const bytes = encodeSegment({ ...decoded.value, firstIndex: first, entries: kept })
  return { serial: record.serial, bytes }
}

/**
 * Tears the last write: its last record is only half there. If the write also stored the hard state, that
 * comes after the snapshot or segment, so the hard state is the previous one. Only its serial number goes
 * back, though: the previous term and vote are no longer on the disk, and newer ones do no harm. If the last
 * write stored the hard state alone, the hard state itself is torn.
 */
function tearLast(records: StoredRecords): StoredRecords {
  const { hardState, snapshots, segments } = records
  const serial = Math.max(snapshots.at(-1)?.serial ?? 0, segments.at(-1)?.serial ?? 0)
  const decoded = hardState === null ? null : decodeHardState(hardState)
  const lastWrite = decoded?.type === 'ok' ? decoded.value.serial : 0
  if (hardState !== null && lastWrite > serial) return { ...records, hardState: half(hardState) }
  const isLast = (record: StoredRecord) => record.serial === serial
  const isOfSnapshot = snapshots.some(isLast)
  const torn = (list: readonly StoredRecord[]) =>
    list.map((record) => (isLast(record) ? { serial, bytes: half(record.bytes) } : record))
  return withHardState(
    {
      hardState,
      snapshots: torn(snapshots),
      // The snapshot is written before the rest of the log, so that segment is missing.
      segments: isOfSnapshot ? segments.filter((record) => !isLast(record)) : torn(segments),
    },
    (state) => ({ ...state, serial: Math.min(state.serial, Math.max(0, serial - 1)) }),
  )
}

function half(bytes: Uint8Array): Uint8Array {
  return bytes.slice(0, bytes.length >> 1)
}

/** Records are counted from 0 in the order of the dump. Both numbers wrap around. */
function flipBit(records: StoredRecords, record: number, bit: number): StoredRecords {
  const { hardState, snapshots, segments } = records
  const first = hardState === null ? 0 : 1
  const count = first + snapshots.length + segments.length
  if (count === 0) return records
  const place = record % count
  const flipAmong = (list: readonly StoredRecord[], from: number) =>
    list.map((each, i) =>
      from + i === place ? { serial: each.serial, bytes: flipped(each.bytes, bit) } : each,
    )
  return {
    hardState: hardState !== null && place === 0 ? flipped(hardState, bit) : hardState,
    snapshots: flipAmong(snapshots, first),
    segments: flipAmong(segments, first + snapshots.length),
  }
}

function flipped(bytes: Uint8Array, bit: number): Uint8Array {
  const place = bit % (bytes.length * 8)
  return bytes.map((byte, i) => (i === Math.floor(place / 8) ? byte ^ (1 << (place % 8)) : byte))
}

/** A hard state that is missing or can't be read stays unchanged. */
function withHardState(
  records: StoredRecords,
  change: (state: HardState) => HardState,
): StoredRecords {
  const { hardState } = records
  const decoded = hardState === null ? null : decodeHardState(hardState)
  if (decoded?.type !== 'ok') return records
  return { ...records, hardState: encodeHardState(change(decoded.value)) }
}
