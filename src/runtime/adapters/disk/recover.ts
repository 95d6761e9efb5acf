import { assert } from '../../../core/lib/assert'
import { append, truncate } from '../../../core/lib/persistent-list'
import { emptyLog, lastIndex, logAfter, term, type Log } from '../../../core/raft/index'
import type { Persist } from '../../../core/server/disk'
import type { Loaded } from '../../../core/server/ports'
import {
  decodeHardState,
  decodeSegment,
  decodeSnapshot,
  encodeHardState,
  encodeSegment,
  encodeSnapshot,
  isCutShort,
  isWithoutLength,
  type HardState,
  type SnapshotRecord,
} from './segment-codec'

/** The content of a disk as bytes. A crash doesn't change it. */
export interface StoredRecords {
  /** null before the first write. */
  readonly hardState: Uint8Array | null
  /** Ascending by serial number. */
  readonly snapshots: readonly StoredRecord[]
  /** Ascending by serial number. */
  readonly segments: readonly StoredRecord[]
}

export interface StoredRecord {
  readonly serial: number
  readonly bytes: Uint8Array
}

/**
 * One write, encoded for the disk. It is stored in one transaction.
 *
 * If it has no snapshot or no segment, the disk must hold none at this serial number afterwards. Otherwise a
 * record that recovery had cut off would count again, covered by the new hard state. Only the first write
 * after recovery can meet such a record.
 */
export interface EncodedWrite {
  readonly serial: number
  /** null if the write changes only the log, as most do. It then consists of its segment alone. */
  readonly hardState: Uint8Array<ArrayBuffer> | null
  /** null unless this write compacts the log. */
  readonly snapshot: Uint8Array<ArrayBuffer> | null
  /** null if the log did not change. */
  readonly segment: Uint8Array<ArrayBuffer> | null
}

/** `previous` is the last completed write of the same incarnation; null before the first. */
export function encodeWrite(write: Persist, previous: Persist | null): EncodedWrite {
  const { serial, currentTerm, votedFor, compaction, change } = write
  assert(compaction === null || change !== null, 'a compaction needs a log change')
  const withHardState =
    compaction !== null ||
    change === null ||
    currentTerm !== previous?.currentTerm ||
    votedFor !== previous.votedFor
  return {
    serial,
    hardState: withHardState ? encodeHardState(write) : null,
    snapshot: compaction === null ? null : encodeSnapshot({ serial, ...compaction }),
    segment: change === null ? null : encodeSegment({ serial, withHardState, ...change }),
  }
}

/**
 * The serial number of the write whose snapshot and segment replace all earlier records, or 0. The earlier
 * records are deleted by the next write, not by this one, so that a torn write destroys nothing.
 */
export function replacingSerial(snapshotSerials: readonly number[]): number {
  return snapshotSerials.reduce((latest, serial) => Math.max(latest, serial), 0)
}

/**
 * Reads a disk: the latest snapshot, then the segments since that write in serial order. Each segment cuts
 * the log at its first index, so a truncation rewrites nothing.
 *
 * The hard state has the serial number of the write that stored it. All later writes changed only the log,
 * and left one segment each. A write starts only after the previous one has completed, so at most the last
 * one is torn. Recovery cuts it off; the records it would have replaced are still there. Any other record
 * that is missing, damaged, or doesn't continue the one before it, was acknowledged. Recovery then refuses
 * the disk, since a server that forgets what it acknowledged can undo what the cluster committed. A last
 * segment that was cut short after it was acknowledged looks like a torn write, so the result always says what
 * was dropped. Recovery can't notice if the last segment is missing completely.
 */
export function recover({ hardState, snapshots, segments }: StoredRecords): Loaded {
  const state = readHardState(hardState)
  if (typeof state === 'string') return refused(state)
  const serial = lastComplete(state.serial, snapshots.at(-1), segments.at(-1))
  const later = segments.filter((each) => each.serial > state.serial && each.serial <= serial)
  if (later.length < serial - state.serial) {
    return refused(`The disk has lost a write between write ${state.serial} and ${serial + 1}.`)
  }
  const kept = readSnapshot(snapshots.findLast((each) => each.serial <= serial))
  if (typeof kept === 'string') return refused(kept)
  const first = kept?.serial ?? 0
  let log = kept === null ? emptyLog : logAfter(kept.baseIndex, kept.baseTerm, [])
  for (const segment of segments) {
    if (segment.serial < first || segment.serial > serial) continue
    const joined = join(log, segment, state.serial)
    if (typeof joined === 'string') return refused(joined)
    log = joined
  }
  const gap = gapBehind(kept, log, segments)
  if (gap !== null) return refused(gap)
  const { currentTerm, votedFor } = state
  const snapshot = kept?.snapshot ?? null
  const disk = { serial, currentTerm, votedFor, log, snapshot }
  const isDropped = (record: StoredRecord) => record.serial > serial
  const parts = [
    ...snapshots.filter(isDropped).map(({ bytes }) => `a snapshot of ${bytes.length} bytes`),
    ...segments.filter(isDropped).map(({ bytes }) => `a log record of ${bytes.length} bytes`),
  ]
  if (parts.length === 0) return { type: 'loaded', disk }
  const rest = lastIndex(log) === 0 ? 'is empty' : `ends at entry ${lastIndex(log)}`
  const dropped =
    `Recovery dropped write ${serial + 1} (${parts.join(' and ')}), because it is incomplete. ` +
    `It may have been acknowledged. The recovered log ${rest}.`
  return { type: 'loaded', disk, dropped }
}

/** The serial number of the last complete write: the last on the disk, or the one before it. */
function lastComplete(
  stateSerial: number,
  snapshot: StoredRecord | undefined,
  segment: StoredRecord | undefined,
): number {
  const last = Math.max(stateSerial, snapshot?.serial ?? 0, segment?.serial ?? 0)
  if (last === stateSerial) return last
  // A snapshot is always stored with the hard state, which is missing here.
  const isTorn = last === snapshot?.serial || segment === undefined || isPart(segment)
  return isTorn ? last - 1 : last
}

/** Whether a segment that is newer than the hard state is only a part of its write, as always before version 3. */
function isPart({ bytes }: StoredRecord): boolean {
  if (isCutShort(bytes) || isWithoutLength(bytes)) return true
  const decoded = decodeSegment(bytes)
  return decoded.type === 'ok' && decoded.value.withHardState
}

/** The snapshot, null if there is none, or a sentence that says why it can't be read. */
function readSnapshot(stored: StoredRecord | undefined): SnapshotRecord | null | string {
  if (stored === undefined) return null
  const name = `Snapshot record ${stored.serial} on the disk`
  const decoded = decodeSnapshot(stored.bytes)
  if (decoded.type === 'damaged') {
    return `${name} is damaged, though it was acknowledged: ${decoded.reason}.`
  }
  const { value } = decoded
  return value.serial === stored.serial ? value : `${name} says that it is record ${value.serial}.`
}

/** Appends a segment to the log. Returns a sentence if the segment doesn't fit. */
function join(log: Log, stored: StoredRecord, stateSerial: number): Log | string {
  const name = `Log record ${stored.serial} on the disk`
  const decoded = decodeSegment(stored.bytes)
  if (decoded.type === 'damaged') {
    return `${name} is damaged, though it was acknowledged: ${decoded.reason}.`
  }
  const { serial, withHardState, firstIndex, entries } = decoded.value
  if (withHardState && stored.serial > stateSerial) {
    return `${name} is newer than the hard state, and not the last: the disk has lost a write.`
  }
  const { baseIndex } = log
  const last = lastIndex(log)
  if (serial !== stored.serial) return `${name} says that it is record ${serial}.`
  if (firstIndex > last + 1) {
    return `${name} begins at entry ${firstIndex}, but the log before it ends at ${last}.`
  }
  if (firstIndex <= baseIndex) {
    return `${name} begins at entry ${firstIndex}, but the log begins after ${baseIndex}.`
  }
  return { ...log, entries: append(truncate(log.entries, firstIndex - baseIndex - 1), entries) }
}

/** A sentence if entries are missing that were stored together with the snapshot, or null. */
function gapBehind(
  kept: SnapshotRecord | null,
  log: Log,
  segments: readonly StoredRecord[],
): string | null {
  if (kept === null) return null
  const { serial, snapshot } = kept
  if (!segments.some((segment) => segment.serial === serial)) {
    return `Log record ${serial} on the disk is missing, though its snapshot is there.`
  }
  const [last, needed] = [lastIndex(log), snapshot.lastIncludedIndex]
  if (last >= needed) return null
  return `The log on the disk ends at entry ${last}, but its snapshot at ${needed}.`
}

/** The hard state, or a sentence that says why it can't be read. */
function readHardState(bytes: Uint8Array | null): HardState | string {
  if (bytes === null) return { serial: 0, currentTerm: term(0), votedFor: null }
  const decoded = decodeHardState(bytes)
  if (decoded.type === 'ok') return decoded.value
  return `The hard state on the disk is damaged, though it was acknowledged: ${decoded.reason}.`
}

function refused(reason: string): Loaded {
  return { type: 'refused', reason }
}
