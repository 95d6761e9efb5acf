import { crc32 } from '../../core/lib/crc32'
import { apply } from '../../core/world/apply'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader, WorldRecord } from '../../core/world/record'
import { pausedIfForked } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'
import {
  CodecError,
  createReader,
  createWriter,
  EndOfBytes,
  isSame,
  type Reader,
  type Writer,
} from './codec-bytes'
import { codeHeader, codeBranches, type CodedBranches } from './codec-header'
import { codeRecord, writeAsJson, writeByItself } from './codec-record'
import { firstScene, sceneAfter, type CodecState } from './codec-scene'
import { needsLatestFormat, readRecord } from './record-schemas'
import { packed } from './schema-parts'
import { firstEventOf, type BesideBranch, type SharedRun, type Progress } from './shared-run'
import { readHeader } from './state-schemas'

/**
 * The versions of the bytes in a link: see docs/reference/run-format.md. Version 1 has a single branch, and is still
 * written if there is only one. Version 3 leaves out what happens by itself, and is written if a link
 * would be too long otherwise. Version 4 does the same, and may have what older pages can't read.
 */
const formatOfOne = 1
const formatOfTwo = 2
const formatOfLong = 3
const formatOfSkips = 4

/** Whether this page can read bytes of a version. */
export function isKnown(format: number): boolean {
  return format >= formatOfOne && format <= formatOfSkips
}

/** A run without the moment and the view that it is opened with. */
export type Recording = Pick<SharedRun, 'header' | 'records' | 'stood' | 'beside'>

/** The version of the bytes that a run needs. */
export function formatOf(run: Recording): number {
  if (needsLatestFormat(run)) return formatOfSkips
  return run.beside === null && run.stood.length === 0 ? formatOfOne : formatOfTwo
}

/** The version in which a run takes the fewest bytes. */
export function briefFormatOf(run: Recording): number {
  return Math.max(formatOfLong, formatOf(run))
}

/**
 * Writes a run in as few bytes as possible, in slices. Each record contains only what does not
 * follow from those before it, and the branch beside the run only its own records. Null if there
 * are more than `most` bytes.
 */
export function* writeRun(
  run: Recording,
  most: number,
  format = formatOf(run),
): Generator<Progress, Uint8Array<ArrayBuffer> | null> {
  const { header, records, stood, beside } = run
  const writer = createWriter()
  writer.count(format)
  codeHeader(writer, header)
  if (format !== formatOfOne) codeBranches(writer, firstEventOf(header), run)
  const bytes = [...writer.take()]
  const whole = records.length + (beside?.records.length ?? 0)
  const isLong = format >= formatOfLong
  const line = { isLong, records, stood, parting: beside?.parting ?? null, done: 0, whole, most }
  const parted = yield* writeRecords(writer, bytes, firstScene(newWorld(header)), line)
  if (parted === null) return null
  if (beside === null) return withChecksum(bytes)
  const other = { ...line, ...beside, parting: null, done: records.length }
  if ((yield* writeRecords(writer, bytes, parted, other)) === null) return null
  writer.count(beside.hash)
  return withChecksum([...bytes, ...writer.take()])
}

/**
 * Appends the low 16 bits of the CRC-32. The hashes of the world miss damage that leaves no lasting trace, such as
 * the time of a heartbeat. Older links end without a checksum.
 */
function withChecksum(bytes: readonly number[]): Uint8Array<ArrayBuffer> {
  const checksum = crc32(Uint8Array.from(bytes))
  return Uint8Array.from([...bytes, checksum & 0xff, (checksum >>> 8) & 0xff])
}

function endsWithChecksum(bytes: Uint8Array): boolean {
  const [low = 0, high = 0] = bytes.subarray(-2)
  return (crc32(bytes.subarray(0, -2)) & 0xffff) === low + (high << 8)
}

/** Consecutive records, and what is needed to write them. */
interface RecordSequence {
  readonly records: readonly WorldRecord[]
  readonly stood: readonly number[]
  /** The event whose scene is returned; null: the last one. */
  readonly parting: number | null
  /** The number of records written before, and the total. */
  readonly done: number
  readonly whole: number
  readonly most: number
  /** Whether to leave out what happens by itself. */
  readonly isLong: boolean
}

/** Returns the scene at the parting; null if there are too many bytes. */
function* writeRecords(
  writer: Writer,
  bytes: number[],
  begin: CodecState,
  { records, stood, parting, done, whole, most, isLong }: RecordSequence,
): Generator<Progress, CodecState | null> {
  writer.count(records.length)
  bytes.push(...writer.take())
  let scene = begin
  let parted = begin
  for (const [i, record] of records.entries()) {
    const before = withRecordedPause(scene, stood)
    for (const byte of recordBytes(writer, before, record, isLong)) bytes.push(byte)
    scene = sceneAfter(before, record, apply(before.world, record).world)
    if (isChecked(i)) bytes.push(checkOf(scene.world))
    if (parting === null || scene.world.count === parting) parted = scene
    if (bytes.length > most) return null
    if (i % sliceLength === sliceLength - 1) yield (done + i) / whole
  }
  return parted
}

/**
 * Why reading stopped early: the bytes end, they contain an impossible value, or they lead to
 * another world than recorded.
 */
export type Ending = 'cutOff' | 'damaged' | 'differs'

/** The part of a run that could be read from its bytes. */
export type ReadRun =
  | {
      readonly type: 'read'
      readonly recording: Recording
      /** Why the run's records end early; null if all could be read. */
      readonly ending: Ending | null
      /** The same for the branch beside it. */
      readonly besideEnding: Ending | null
      /** Set if there is a branch beside it of which nothing could be read. */
      readonly lost: Pick<BesideBranch, 'isShown' | 'parting'> | null
      /** Whether the bytes after the last record fail to be the checksum. */
      readonly hasBadChecksum: boolean
    }
  | { readonly type: 'unreadable'; readonly why: 'format' | 'damaged' }

/**
 * Reads the bytes of `writeRun`, in slices. If they are cut off or damaged, it returns everything
 * before that point.
 */
export function* readRun(bytes: Uint8Array): Generator<Progress, ReadRun> {
  const reader = createReader(bytes)
  const began = beginning(reader)
  if (began.type === 'unreadable') return began
  const { header, world, branches } = began
  const { stood, beside } = branches
  const parting = beside?.parting ?? null
  const read = yield* readRecords(reader, firstScene(world), { stood, parting })
  const { records, ending, parted } = read
  const recording = { header, records, stood, beside: null }
  const isBad = () => !reader.isAtEnd() && !endsWithChecksum(bytes)
  const alone = {
    type: 'read',
    recording,
    ending,
    besideEnding: null,
    lost: beside,
    hasBadChecksum: isBad(),
  } as const
  if (beside === null || ending !== null || parted === null) return alone
  const other = yield* readRecords(reader, parted, { stood: beside.stood, parting: null })
  if (other.records.length === 0 && other.ending !== null) return alone
  const hash = hashIn(reader, other.ending)
  return {
    ...alone,
    recording: { ...recording, beside: { ...beside, records: other.records, hash } },
    besideEnding: other.ending ?? (Number.isNaN(hash) ? 'cutOff' : null),
    lost: null,
    hasBadChecksum: isBad(),
  }
}

function hashIn(reader: Reader, ending: Ending | null): number {
  if (ending !== null) return NaN
  try {
    const hash = reader.count(null)
    return hash <= 0xffffffff ? hash : NaN
  } catch {
    return NaN
  }
}

interface ReadLine {
  readonly records: readonly WorldRecord[]
  readonly ending: Ending | null
  /** Null: the run is not that long. */
  readonly parted: CodecState | null
}

function* readRecords(
  reader: Reader,
  begin: CodecState,
  { stood, parting }: Pick<RecordSequence, 'stood' | 'parting'>,
): Generator<Progress, ReadLine> {
  const records: WorldRecord[] = []
  let scene = begin
  let parted = begin.world.count === parting ? begin : null
  const read = (ending: Ending | null): ReadLine => ({ records, ending, parted })
  let length = 0
  try {
    length = reader.count(null)
  } catch {
    return read('cutOff')
  }
  while (records.length < length) {
    if (reader.isAtEnd()) return read('cutOff')
    try {
      const before = withRecordedPause(scene, stood)
      const record = readRecord(packed(codeRecord(reader, before, null)))
      if (record === null) return read('damaged')
      const applied = apply(before.world, record)
      scene = sceneAfter(before, record, applied.world)
      records.push(record)
      if (scene.world.count === parting) parted = scene
      const isFirstDoubt = isChecked(records.length - 1) && !reader.isAtEnd()
      if (isFirstDoubt && reader.count(null) !== checkOf(scene.world)) return read('differs')
    } catch (error) {
      return read(error instanceof EndOfBytes ? 'cutOff' : 'damaged')
    }
    if (records.length % sliceLength === 0) yield records.length / length
  }
  return read(null)
}

function withRecordedPause(scene: CodecState, stood: readonly number[]): CodecState {
  const world = pausedIfForked(scene.world, stood)
  return world === scene.world ? scene : { ...scene, world }
}

/** The number of records between two progress reports: some milliseconds. */
const sliceLength = 100
/**
 * The number of records between two checks that the reader is in the same world as the writer was.
 */
const checkInterval = 32

function isChecked(place: number): boolean {
  return place % checkInterval === checkInterval - 1
}

function checkOf(world: World): number {
  return worldHash(world) % 0x80
}

/** In short form if that can be read back unchanged, else as JSON. */
function recordBytes(
  writer: Writer,
  scene: CodecState,
  record: WorldRecord,
  isLong: boolean,
): readonly number[] {
  try {
    if (isLong && writeByItself(writer, scene, record)) return writer.take()
    codeRecord(writer, scene, record)
    const brief = writer.take()
    const back = codeRecord(createReader(Uint8Array.from(brief)), scene, null)
    if (isSame(back, record)) return brief
  } catch (error) {
    if (!(error instanceof CodecError)) throw error
  }
  writer.take()
  writeAsJson(writer, record)
  return writer.take()
}

type Beginning =
  | {
      readonly type: 'begun'
      readonly header: RunHeader
      readonly branches: CodedBranches
      readonly world: World
    }
  | Extract<ReadRun, { readonly type: 'unreadable' }>

function beginning(reader: Reader): Beginning {
  try {
    const format = reader.count(null)
    if (!isKnown(format)) return { type: 'unreadable', why: 'format' }
    const header = readHeader(packed(codeHeader(reader, null)))
    if (header === null) return { type: 'unreadable', why: 'damaged' }
    const isOne = format === formatOfOne
    const branches = isOne
      ? { stood: [], beside: null }
      : codeBranches(reader, firstEventOf(header), null)
    const world = newWorld(header)
    worldHash(world)
    return { type: 'begun', header, branches, world }
  } catch {
    // Any other error also means that the beginning is damaged, without which nothing of a run can
    // be read.
    return { type: 'unreadable', why: 'damaged' }
  }
}

/** The number of the last record's event. */
export function lastEventOf({ header, records }: Pick<SharedRun, 'header' | 'records'>): number {
  return firstEventOf(header) + records.length
}
