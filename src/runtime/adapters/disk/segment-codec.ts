import { unreachable } from '../../../core/lib/assert'
import { crc32 } from '../../../core/lib/crc32'
import {
  chunksOf,
  isBare,
  logIndex,
  serverId,
  snapshotOf,
  stagingOf,
  term,
  type Configuration,
  type Entry,
  type ServerId,
  type Term,
} from '../../../core/raft/index'
import type { Compaction, LogChange } from '../../../core/server/disk'
import {
  createByteReader,
  createByteWriter,
  Unreadable,
  type ByteReader,
  type ByteWriter,
} from './bytes'
import { isPossible } from './possible-configuration'

/**
 * A disk holds three kinds of records, each as one byte array: the hard state, which is replaced when it
 * changes; segments, one for each write that changed the log; and snapshots, one for each write that
 * compacted the log.
 *
 * A record consists of a head, content, and a CRC-32 of everything before. The checksum is last in every
 * version, so that a record of a newer version can be told from a damaged one. The content must end where the
 * checksum begins; a record is read completely or not at all.
 *
 * The head consists of version, kind, the length of the whole record in bytes, and a CRC-32 of these three.
 * In versions 1 and 2, it was only version and kind. Version 1 had no snapshots and no configurations. Both
 * can still be read.
 */
export interface HardState {
  /** The write that stored it. */
  readonly serial: number
  readonly currentTerm: Term
  readonly votedFor: ServerId | null
}

/** How one write changed the log: from `firstIndex` on, it holds these entries and nothing else. */
export interface Segment extends LogChange {
  readonly serial: number
  /** Whether its write also stored the hard state, as every write did before version 3. */
  readonly withHardState: boolean
}

/** A snapshot that one write put in place of the beginning of the log. */
export interface SnapshotRecord extends Compaction {
  readonly serial: number
}

export type Decoded<T> =
  | { readonly type: 'ok'; readonly value: T }
  /** `reason` is the predicate of a sentence: `its checksum is wrong`. */
  | { readonly type: 'damaged'; readonly reason: string }

export function encodeHardState(state: HardState): Uint8Array<ArrayBuffer> {
  const writer = begin(kinds.hardState)
  writer.integer(state.serial)
  writer.integer(state.currentTerm)
  writer.byte(state.votedFor === null ? 0 : 1)
  if (state.votedFor !== null) writer.text(state.votedFor)
  return seal(writer)
}

export function decodeHardState(bytes: Uint8Array): Decoded<HardState> {
  return decode(bytes, kinds.hardState, (reader) => ({
    serial: reader.integer(),
    currentTerm: term(reader.integer()),
    votedFor: readFlag(reader) ? serverId(reader.text()) : null,
  }))
}

export function encodeSegment(segment: Segment): Uint8Array<ArrayBuffer> {
  const writer = begin(kinds.segment)
  writer.integer(segment.serial)
  writer.byte(segment.withHardState ? 1 : 0)
  writer.integer(segment.firstIndex)
  writer.integer(segment.entries.length)
  for (const entry of segment.entries) writeEntry(writer, entry)
  return seal(writer)
}

export function decodeSegment(bytes: Uint8Array): Decoded<Segment> {
  return decode(bytes, kinds.segment, (reader, writtenIn) => {
    const serial = reader.integer()
    const withHardState = writtenIn < firstWithLength || readFlag(reader)
    const firstIndex = logIndex(reader.integer())
    if (firstIndex === 0) throw new Unreadable('it begins before the first entry')
    const count = reader.integer()
    const entries: Entry[] = []
    for (let i = 0; i < count; i++) entries.push(readEntry(reader))
    return { serial, withHardState, firstIndex, entries }
  })
}

export function encodeSnapshot(record: SnapshotRecord): Uint8Array<ArrayBuffer> {
  const { snapshot } = record
  const writer = begin(kinds.snapshot)
  writer.integer(record.serial)
  writer.integer(record.baseIndex)
  writer.integer(record.baseTerm)
  writer.integer(snapshot.lastIncludedIndex)
  writer.integer(snapshot.lastIncludedTerm)
  writeConfiguration(writer, snapshot.configuration)
  writer.integer(snapshot.checksum)
  writer.text(chunksOf(snapshot))
  return seal(writer)
}

export function decodeSnapshot(bytes: Uint8Array): Decoded<SnapshotRecord> {
  return decode(bytes, kinds.snapshot, (reader) => {
    const serial = reader.integer()
    const base = { baseIndex: logIndex(reader.integer()), baseTerm: term(reader.integer()) }
    const lastIncludedIndex = logIndex(reader.integer())
    const lastIncludedTerm = term(reader.integer())
    if (lastIncludedIndex < base.baseIndex) throw new Unreadable('it ends before the log begins')
    const configuration = readConfiguration(reader)
    const checksum = reader.integer()
    const snapshot = snapshotOf(lastIncludedIndex, lastIncludedTerm, configuration, reader.text())
    if (snapshot.checksum !== checksum) {
      throw new Unreadable('its data does not match its checksum')
    }
    return { serial, ...base, snapshot }
  })
}

/**
 * Whether these are only the first bytes of a record. A flipped bit can't make a whole record look like that,
 * because the length has a checksum of its own.
 */
export function isCutShort(bytes: Uint8Array): boolean {
  if (bytes.length < headBytes) return true
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const isIntact = view.getUint32(headChecksumAt) === crc32(bytes.subarray(0, headChecksumAt))
  return isIntact && view.getUint32(lengthAt) > bytes.length
}

/**
 * Whether version 1 or 2 wrote this. Their third byte begins the serial number and is never 0. In newer records, it
 * begins the length and is 0 below 16 MiB, so a flipped bit in the version doesn't make them look old.
 */
export function isWithoutLength([writtenIn = 0, , third]: Uint8Array): boolean {
  return writtenIn < firstWithLength && third !== 0
}

/** The version of new records. */
const version = 3
const firstVersion = 1
const firstWithLength = 3
const kinds = { hardState: 1, segment: 2, snapshot: 3 }
/** Positions in the head, in bytes. */
const lengthAt = 2
const headChecksumAt = 6
const headBytes = 10
const checksumBytes = 4

function begin(kind: number): ByteWriter {
  const writer = createByteWriter()
  writer.byte(version)
  writer.byte(kind)
  // `seal` fills in the length and the checksum of the head.
  writer.uint32(0)
  writer.uint32(0)
  return writer
}

function seal(writer: ByteWriter): Uint8Array<ArrayBuffer> {
  const written = writer.written()
  const view = new DataView(written.buffer, written.byteOffset)
  view.setUint32(lengthAt, written.length + checksumBytes)
  view.setUint32(headChecksumAt, crc32(written.subarray(0, headChecksumAt)))
  writer.uint32(crc32(written))
  return writer.written().slice()
}

function decode<T>(
  bytes: Uint8Array,
  kind: number,
  read: (reader: ByteReader, writtenIn: number) => T,
): Decoded<T> {
  try {
    const { reader, writtenIn } = open(bytes, kind)
    const value = read(reader, writtenIn)
    if (reader.left() > 0) throw new Unreadable('it is longer than what it says')
    return { type: 'ok', value }
  } catch (error) {
    if (error instanceof Unreadable) return { type: 'damaged', reason: error.message }
    throw error
  }
}

/** Checks a record, and returns a reader for its content and the version in which it was written. */
function open(bytes: Uint8Array, kind: number): { reader: ByteReader; writtenIn: number } {
  const end = bytes.length - checksumBytes
  if (end < 2) throw new Unreadable('it is too short')
  const content = bytes.subarray(0, end)
  const checksum = new DataView(bytes.buffer, bytes.byteOffset + end).getUint32(0)
  if (crc32(content) !== checksum) throw new Unreadable('its checksum is wrong')
  const [writtenIn = 0, foundKind] = content
  if (writtenIn > version) throw new Unreadable('it was written by a newer version of this page')
  if (writtenIn < firstVersion) throw new Unreadable(`its version is ${writtenIn}, which never was`)
  if (foundKind !== kind) throw new Unreadable('it is of another kind')
  const from = writtenIn < firstWithLength ? lengthAt : headBytes
  return { reader: createByteReader(content.subarray(from)), writtenIn }
}

const entryTypes = { noop: 0, command: 1, configuration: 2, bare: 3 }

function writeEntry(writer: ByteWriter, entry: Entry): void {
  writer.byte(entryTypes[isBare(entry) ? 'bare' : entry.type])
  writer.integer(entry.term)
  switch (entry.type) {
    case 'noop':
      return
    case 'command':
      return writer.text(entry.command)
    case 'configuration':
      return writeConfiguration(writer, entry.configuration)
    default:
      unreachable(entry)
  }
}

function readEntry(reader: ByteReader): Entry {
  const type = reader.byte()
  const entryTerm = term(reader.integer())
  if (type === entryTypes.noop) return { type: 'noop', term: entryTerm }
  if (type === entryTypes.bare) return { type: 'noop', term: entryTerm, isBare: true }
  if (type === entryTypes.command) {
    return { type: 'command', term: entryTerm, command: reader.text() }
  }
  if (type === entryTypes.configuration) {
    return { type: 'configuration', term: entryTerm, configuration: readConfiguration(reader) }
  }
  throw new Unreadable('it holds an entry of an unknown type')
}

function writeConfiguration(writer: ByteWriter, configuration: Configuration): void {
  const { voters, outgoing, learners, learnersNext, autoLeave } = configuration
  for (const ids of [voters, outgoing, learners, learnersNext]) writeServers(writer, ids)
  const staging = stagingOf(configuration)
  writer.byte((autoLeave ? 1 : 0) + (staging.length > 0 ? 2 : 0))
  if (staging.length > 0) writeServers(writer, staging)
}

function writeServers(writer: ByteWriter, ids: readonly ServerId[]): void {
  writer.integer(ids.length)
  for (const id of ids) writer.text(id)
}

function readConfiguration(reader: ByteReader): Configuration {
  const voters = readServers(reader)
  const outgoing = readServers(reader)
  const learners = readServers(reader)
  const learnersNext = readServers(reader)
  const flags = reader.byte()
  if (flags > 3) throw new Unreadable('it holds a configuration of an unknown kind')
  const staging = flags >= 2 ? { staging: readServers(reader) } : {}
  const autoLeave = flags % 2 === 1
  const configuration = { voters, outgoing, learners, learnersNext, autoLeave, ...staging }
  if (!isPossible(configuration)) throw new Unreadable('it holds a configuration that cannot be')
  return configuration
}

function readServers(reader: ByteReader): readonly ServerId[] {
  const count = reader.integer()
  const ids: ServerId[] = []
  for (let i = 0; i < count; i++) ids.push(serverId(reader.text()))
  return ids
}

function readFlag(reader: ByteReader): boolean {
  const flag = reader.byte()
  if (flag > 1) throw new Unreadable('it holds neither yes nor no')
  return flag === 1
}
