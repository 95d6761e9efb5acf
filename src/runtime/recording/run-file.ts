import { endOfString, isDeep, maxDepth, parseJson } from '../../core/lib/json'
import { ellipsize } from '../../core/lib/printable'
import { hashText } from '../../core/world/hash'
import type { RunHeader, WorldRecord } from '../../core/world/record'
import { needsLatestFormat, readRecord } from './record-schemas'
import { packed, unknownFields } from './schema-parts'
import {
  readName,
  readWords,
  lastOf,
  finish,
  firstEventOf,
  refused,
  type BesideBranch,
  type SharedRun,
  type Opened,
  type Progress,
} from './shared-run'
import { sizeText } from './size-text'
import { openingMoment, isWithin, readHash, type Extents } from './opening-moment'
import { readHeader } from './state-schemas'
import {
  readBeside,
  readBreakpoints,
  readSelection,
  readStage,
  readPauses,
  readTestSteps,
} from './view-schema'

/**
 * The latest version of `.raftrun.json`: see docs/reference/run-format.md. Version 1 has a single branch, and is
 * still written if there is only one. Version 3 is written only for what older pages can't read.
 */
const fileFormat = 3
const formatOfTwo = 2
const formatOfOne = 1
/** In characters, nearly all of which are one byte. */
export const maxFileSize = 50_000_000
export const tooLarge = `This file is too large: a recorded run has ${sizeText(maxFileSize)} at most.`
const tooDeep = `This file is nested too deeply: a recorded run has ${maxDepth} levels at most.`

/** A run as a `.raftrun.json`: one JSON document, with each record on a line of its own. */
export function encodeRunFile(run: SharedRun): string {
  return finish(writeRunFile(run)).join('')
}

/** The same in slices. Returns the parts of the text in order. */
export function* writeRunFile(run: SharedRun): Generator<Progress, string[]> {
  const { records, beside } = run
  const parts = [`${JSON.stringify(headOf(run)).slice(0, -1)},${recordsBegin}\n`]
  const whole = records.length + (beside?.records.length ?? 0)
  yield* writeLines(parts, records, 0, whole)
  if (beside !== null) {
    parts.push(`${besideBegin}\n`)
    yield* writeLines(parts, beside.records, records.length, whole)
  }
  return [...parts, `${fileEnd}\n`]
}

/**
 * Everything but the records. Missing values are left out, as older pages with a single branch
 * expect.
 */
function headOf(run: SharedRun): object {
  const { header, records, stood, name, beside, moment, hash, selection, stage, breakpoints } = run
  const isOfOne = beside === null && stood.length === 0
  const olderFormat = isOfOne ? formatOfOne : formatOfTwo
  const events = records.length
  const { records: own, ...other } = beside ?? { records: [] }
  return {
    format: needsLatestFormat(run) ? fileFormat : olderFormat,
    kind,
    events,
    ...(name === null ? {} : { name }),
    title: run.title,
    note: run.note,
    failure: run.failure,
    testSteps: run.testSteps,
    moment,
    hash: hashText(hash),
    selection,
    stage,
    breakpoints,
    ...(isOfOne ? {} : { stood }),
    ...(beside === null
      ? {}
      : { beside: { ...other, hash: hashText(beside.hash), events: own.length } }),
    header: packed(header),
  }
}

function* writeLines(
  parts: string[],
  records: readonly WorldRecord[],
  before: number,
  whole: number,
): Generator<Progress, void> {
  for (let done = 0; done < records.length; done += sliceLength) {
    const lines = records
      .slice(done, done + sliceLength)
      .map((record) => JSON.stringify(packed(record)))
    parts.push(lines.join(',\n'), done + lines.length < records.length ? ',\n' : '\n')
    yield (before + done) / whole
  }
}

/** Reads a `.raftrun.json` in slices. If it is damaged, it returns what comes before the damage. */
export function* readRunFile(text: string): Generator<Progress, Opened> {
  if (text.length > maxFileSize) return refused(tooLarge)
  const parts = yield* partsOf(text)
  if (parts === null)
    return refused(
      isDeep(text) ? tooDeep : 'This file is not a recorded run, because it is not JSON.',
    )
  const head = fieldsOf(parts.head)
  if (head['kind'] !== kind) return refused('This file is not a recorded run of this playground.')
  const complaints: string[] = []
  if (![formatOfOne, formatOfTwo, fileFormat].some((each) => each === head['format']))
    complaints.push(
      `This file was made with format ${shown(head['format'])}, and this page knows format ${fileFormat}: what it understands is open.`,
    )
  // An image may be megabytes: each way through it is a slice of its own.
  yield 0
  const header = readHeader(head['header'])
  if (header === null && isDeep(text)) return refused(tooDeep)
  if (header === null)
    return refused(complaints[0] ?? 'This file is damaged: how its run began cannot be read.')
  yield 0
  const strange = new Set([
    ...Object.keys(head).filter((name) => !fields.includes(name)),
    ...unknownFields(head['header'], packed(header), 'header'),
  ])

  const first = firstEventOf(header)
  const { records, isDamaged } = yield* readLines(parts.records, head['events'], strange)
  const last = first + records.length
  const isCut = isShort(head['events'], records) || parts.isCutOff('records')
  if (isDamaged) complaints.push(`This file is damaged after event ${last}.`)
  else if (isCut) complaints.push(`This file is cut off after event ${last}.`)
  const given = head['beside'] === undefined ? null : readBeside(head['beside'])
  let beside: BesideBranch | null = null
  if (given !== null && isWithin(given.parting, first, last)) {
    const { events } = fieldsOf(head['beside'])
    const other = yield* readLines(parts.beside, events, strange)
    const isCutOff = isShort(events, other.records) || parts.isCutOff('beside')
    const isWhole = !other.isDamaged && !isCutOff
    if (other.records.length > 0 || isWhole) {
      // The hash is that of the end of the branch that is not shown. It is valid only if all of
      // that branch was read.
      const isEndThere = given.isShown ? !isDamaged && !isCut : isWhole
      beside = { ...given, records: other.records, hash: isEndThere ? given.hash : NaN }
      const end = `after event ${lastOf(beside)}`
      if (other.isDamaged) complaints.push(`The other branch of this file is damaged ${end}.`)
      else if (isCutOff) complaints.push(`The other branch of this file is cut off ${end}.`)
    }
  }
  if (head['beside'] !== undefined && beside === null)
    complaints.push('The other branch of this file could not be read.')
  if (strange.size > 0) complaints.push(unknownFieldsText([...strange]))
  const lost = beside === null ? given : null
  const run = { header, records, beside, ...viewOf(head, { first, last, beside, lost }) }
  return { type: 'opened', run, complaints }
}

function* readLines(
  values: Iterable<unknown>,
  events: unknown,
  strange: Set<string>,
): Generator<Progress, { records: readonly WorldRecord[]; isDamaged: boolean }> {
  const records: WorldRecord[] = []
  for (const value of values) {
    const record = readRecord(value)
    if (record === null) return { records, isDamaged: true }
    if (strange.size < maxNamed)
      for (const name of unknownFields(value, packed(record))) strange.add(`${record.type}.${name}`)
    records.push(record)
    if (records.length % sliceLength === 0)
      yield Math.min(1, records.length / Math.max(1, Number(events)))
  }
  return { records, isDamaged: false }
}

function isShort(events: unknown, { length }: readonly WorldRecord[]): boolean {
  return typeof events === 'number' && events > length
}

const kind = 'raft-playground-run'
const fields = [
  'format',
  'kind',
  'events',
  'name',
  'title',
  'note',
  'failure',
  'testSteps',
  'moment',
  'hash',
  'selection',
  'stage',
  'breakpoints',
  'stood',
  'beside',
  'header',
  'records',
  'besideRecords',
]
/** The number of records between two progress reports. */
const sliceLength = 200
const maxNamed = 8

/**
 * The moment and the view to open the run with, as far as they can be read. NaN stands for a
 * missing hash.
 */
function viewOf(
  head: Readonly<Record<string, unknown>>,
  extents: Extents,
): Omit<SharedRun, 'header' | 'records' | 'beside'> {
  const { hash } = head
  const failure = readName(head['failure'], 1000)
  return {
    ...readWords(head),
    ...(failure !== null && { failure }),
    ...readTestSteps(head['testSteps']),
    ...openingMoment(extents, head['moment'], typeof hash === 'string' ? readHash(hash) : NaN),
    stood: readPauses(head['stood']),
    name: readName(head['name']),
    selection: readSelection(head['selection']),
    stage: readStage(head['stage']),
    breakpoints: readBreakpoints(head['breakpoints']) ?? [],
  }
}

function unknownFieldsText(names: readonly string[]): string {
  const named = names.slice(0, 5).map((name) => ellipsize(name, 60))
  const more = names.length > named.length ? ' and others' : ''
  return `This file has fields that this page does not know, which are left out: ${named.join(', ')}${more}.`
}

function shown(value: unknown): string {
  return typeof value === 'number' || typeof value === 'string' ? String(value).slice(0, 20) : '?'
}

/** The name of a run's file. */
export function fileNameOf({ run }: RunHeader): string {
  return `${run.replaceAll(/[^\w-]+/g, '-').slice(0, 60) || 'run'}.raftrun.json`
}

/** A run file in parts. Its lines are parsed on demand and must be read in this order. */
interface Parts {
  readonly head: unknown
  readonly records: Iterable<unknown>
  /** The records of the branch beside the run. */
  readonly beside: Iterable<unknown>
  /** Whether the file ended before the list did. Valid once all of the list was read. */
  readonly isCutOff: (list: 'records' | 'beside') => boolean
}

/** Ends the first line, before the records. */
const recordsBegin = '"records":['
const besideBegin = '],"besideRecords":['
const fileEnd = ']}'

/**
 * The least number of characters of a record list that are parsed at once. Each piece ends with a
 * complete record.
 */
export const pieceLength = 100_000

/**
 * Reads a file as this page writes it line by line, so that everything before a damaged line can be
 * read. JSON with any other layout must be undamaged.
 */
export function* partsOf(text: string): Generator<Progress, Parts | null> {
  const end = text.indexOf('\n')
  const first = end === -1 ? text : text.slice(0, end).trimEnd()
  if (!first.endsWith(`,${recordsBegin}`)) return yield* wholeOf(text)
  const head = parseJson(`${first.slice(0, -recordsBegin.length - 1)}}`)
  if (head === undefined) return null
  let place: 'records' | 'beside' | 'ended' = 'records'
  let from = end + 1
  function* lines(): Generator<unknown> {
    while (from < text.length) {
      const until = text.indexOf('\n', from)
      const line = text.slice(from, until === -1 ? text.length : until).trim()
      from = until === -1 ? text.length : until + 1
      if (line === fileEnd) place = 'ended'
      else if (line === besideBegin && place === 'records') place = 'beside'
      if (line === fileEnd || line === besideBegin) return
      const value = parseJson(line.replace(/,$/, ''))
      // The last line of a file that is cut off is an incomplete record, which does not count as
      // damage.
      if (line === '' || (value === undefined && until === -1)) continue
      yield value
    }
  }
  /** If reading the first list stopped at a damaged line, this skips the rest of it. */
  function* besideLines(): Generator<unknown> {
    if (place === 'records') {
      const begin = text.indexOf(`\n${besideBegin}`, from - 1)
      if (begin === -1) return
      from = begin + 1
      if (lines().next().done !== true) return
    }
    if (place === 'beside') yield* lines()
  }
  return {
    head,
    records: lines(),
    beside: besideLines(),
    isCutOff: (list) => (list === 'records' ? place === 'records' : place !== 'ended'),
  }
}

function* wholeOf(text: string): Generator<Progress, Parts | null> {
  const head = yield* parseInPieces(text)
  if (head === undefined) return null
  const { records, besideRecords } = { records: null, besideRecords: null, ...fieldsOf(head) }
  const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
  return { head, records: list(records), beside: list(besideRecords), isCutOff: () => false }
}

/**
 * Parses a file that may consist of one line. Its record lists are cut out and parsed piece by
 * piece, so that the page stays responsive, and then the rest is parsed. Undefined if the file is
 * not JSON.
 */
function* parseInPieces(text: string): Generator<Progress, unknown> {
  const lists = new Map<string, unknown[]>()
  /** The list that is being cut out. */
  let list: unknown[] | null = null
  let rest = ''
  let from = 0
  let depth = 0
  let name = ''
  for (let at = 0; at < text.length; at++) {
    const sign = text[at]
    if (sign === '"') {
      const end = endOfString(text, at)
      if (end === -1) return undefined
      if (depth === 1) name = text.slice(at + 1, end)
      at = end
    } else if (sign === '[' || sign === '{') {
      depth++
      if (depth !== 2 || sign !== '[' || !listNames.includes(name)) continue
      list = []
      lists.set(name, list)
      rest += text.slice(from, at + 1)
      from = at + 1
    } else if (sign === ']' || sign === '}') depth--
    if (list === null || depth > 2) continue
    const isEnd = depth < 2
    if (!isEnd && (sign !== ',' || at - from < pieceLength)) continue
    // Every piece but the first begins with a comma, so a placeholder is put before it.
    const before = list.length === 0 ? '' : '0'
    const values = parseJson(`[${before}${text.slice(from, at)}]`)
    if (!Array.isArray(values)) return undefined
    for (const value of values.slice(before.length)) list.push(value)
    from = at
    if (isEnd) list = null
    yield at / text.length
  }
  const head = parseJson(rest + text.slice(from))
  return lists.size === 0 || head === undefined
    ? head
    : { ...fieldsOf(head), ...Object.fromEntries(lists) }
}

const listNames: readonly string[] = ['records', 'besideRecords']

/** The fields of an object; none for any other value. */
function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {}
}
