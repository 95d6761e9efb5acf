import { CannotJudge, type FieldNames, refuseNearMiss } from '../../../../core/lib/cannot-judge'
import { fieldsOf, integer, nameOf } from './fields'
import type { Mapping } from './mapping'
import { memoize, normalize } from './spellings'
import { isObject, type JsonObject, type StateChange, type TraceEntry } from '../trace'
import { readEntryCommand } from './operands'

const stateKeys: FieldNames = {
  role: ['state', 'status'],
  currentTerm: ['term'],
  votedFor: ['vote'],
  log: ['entries'],
  logFrom: ['firstIndex', 'offset'],
  lastIncludedIndex: ['snapshotIndex', 'snapshot'],
  lastIncludedTerm: ['snapshotTerm'],
  commitIndex: ['commit', 'committed'],
  matchIndex: ['match'],
  saved: ['persisted', 'durable', 'disk'],
}

const knownKeys = new Map(
  ['ev', 't', 'node', 'term', 'command', ...Object.keys(stateKeys)].map((key) => [
    normalize(key),
    key,
  ]),
)
const knownKeyOf = memoize((key) => knownKeys.get(normalize(key)) ?? key)

function withKnownKeys(json: JsonObject): JsonObject {
  const keys = Object.keys(json)
  if (keys.every((key) => knownKeyOf(key) === key)) return json
  return Object.fromEntries(keys.map((key) => [knownKeyOf(key), json[key]]))
}

const roles = ['follower', 'candidate', 'leader'] as const

/** What a `state` line says. Throws CannotJudge if a field is wrong or misspelt. */
export function readState(
  written: JsonObject,
  line: number,
  servers: ReadonlySet<string>,
  mapping: Mapping,
): { readonly change: StateChange; readonly unread: JsonObject } {
  let json = withKnownKeys(written)
  if ('term' in json && !('currentTerm' in json)) {
    const { term, ...rest } = json
    json = { ...rest, currentTerm: term }
  }
  const isKnown = (key: string): boolean =>
    Object.hasOwn(stateKeys, key) || /^(ev|t|seq|node)$/.test(key)
  const unread = Object.entries(json).filter(([key]) => !isKnown(key))
  if (unread.length > 0) refuseNearMiss(json, stateKeys, line)
  const { role, votedFor, log, matchIndex, saved = false } = json
  if (typeof saved !== 'boolean') refuse(line, 'saved', 'true or false')
  const change: StateChange = { isSaved: saved }
  // Implementations number their roles in different orders.
  if (integer(role) !== null) unread.push(['role', role])
  else if (role !== undefined) change.role = readRole(role, line)
  if ('currentTerm' in json) change.currentTerm = readNumber(json, 'currentTerm', line)
  if ('commitIndex' in json) change.commitIndex = readNumber(json, 'commitIndex', line)
  if (votedFor !== undefined) change.votedFor = readVote(votedFor, servers, line)
  if ('lastIncludedIndex' in json || 'lastIncludedTerm' in json)
    change.lastIncluded = {
      index: readNumber(json, 'lastIncludedIndex', line),
      term: readNumber(json, 'lastIncludedTerm', line),
    }
  if (log !== undefined) change.log = readLog(json, line, mapping)
  else if ('logFrom' in json) refuse(line, 'log', 'there if "logFrom" is')
  if (matchIndex !== undefined) change.matchIndex = readMatchIndex(matchIndex, servers, line)
  return { change, unread: Object.fromEntries(unread) }
}

function refuse(line: number, key: string, expected: string): never {
  throw new CannotJudge(line, `In a state line, "${key}" must be ${expected}.`)
}

function readNumber(json: JsonObject, key: string, line: number): number {
  const number = integer(json[key])
  if (number === null || number < 0) refuse(line, key, 'a whole number from 0 and below 2⁵³')
  return number
}

function readRole(value: unknown, line: number): (typeof roles)[number] {
  const name = normalize(nameOf(value) ?? '')
  return (
    roles.find((role) => role === name) ?? refuse(line, 'role', 'follower, candidate or leader')
  )
}

function readVote(value: unknown, servers: ReadonlySet<string>, line: number): string | null {
  if (value === null || value === '') return null
  const name = nameOf(value)
  if (name !== null && servers.has(name)) return name
  // Implementations that number their servers write these for no vote.
  if (name === '-1' || name === '0') return null
  return refuse(line, 'votedFor', 'one of the servers, or null')
}

function readLog(
  json: JsonObject,
  line: number,
  mapping: Mapping,
): NonNullable<StateChange['log']> {
  const expected = 'a list of terms, or of objects with a "term"'
  const items = json.log ?? []
  if (!Array.isArray(items)) refuse(line, 'log', expected)
  const entries = items.map((item: unknown): TraceEntry => {
    const entry = isObject(item) ? withKnownKeys(item) : { term: item, command: null }
    const term = integer(entry.term) ?? refuse(line, 'log', expected)
    if (mapping.json.entryCommand === null) return { term, command: null }
    const op = fieldsOf(item, mapping).entryCommand ?? entry.command
    return { term, ...readEntryCommand(op, item, mapping) }
  })
  const from = 'logFrom' in json ? readNumber(json, 'logFrom', line) : null
  // Many logs begin with a placeholder at index 0, which later stands for the snapshot.
  const hasPlaceholder = (from ?? 0) === 0 && entries[0]?.term === 0
  if (from === 0 && !hasPlaceholder) refuse(line, 'logFrom', 'at least 1: entries count from 1')
  const first = hasPlaceholder ? 1 : 0
  return {
    from: from === 0 ? 1 : from,
    entries: entries.slice(first),
    firstEntryIndex: integer(fieldsOf(items[first], mapping).entryIndex),
  }
}

function readMatchIndex(
  table: unknown,
  servers: ReadonlySet<string>,
  line: number,
): ReadonlyMap<string, number> {
  if (typeof table !== 'object') refuse(line, 'matchIndex', 'an object by server')
  const matchIndex = new Map<string, number>()
  for (const [peer, value] of Object.entries(table ?? {})) {
    if (!servers.has(peer)) refuse(line, 'matchIndex', 'an object by server')
    matchIndex.set(peer, integer(value) ?? refuse(line, 'matchIndex', 'an object of whole numbers'))
  }
  return matchIndex
}
