import { CannotJudge, type FieldNames, refuseNearMiss } from '../../core/lib/cannot-judge'
import { integer, nameOf } from './fields'
import { canonicalCommand } from './json-lines'
import { memoize, normalize } from './spellings'
import { isObject, type JsonObject, type StateChange, type TraceEntry } from './trace'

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
): StateChange {
  const json = withKnownKeys(written)
  const isKnown = (key: string): boolean =>
    Object.hasOwn(stateKeys, key) || /^(ev|t|node)$/.test(key)
  if (!Object.keys(json).every(isKnown)) refuseNearMiss(json, stateKeys, line)
  const wrong = (key: string, expected: string): never => {
    throw new CannotJudge(line, `In a state line, "${key}" must be ${expected}.`)
  }
  const count = (key: string, value = json[key]): number => {
    const number = integer(value)
    return number !== null && number >= 0 ? number : wrong(key, 'a whole number from 0')
  }
  const entryOf = (item: unknown): TraceEntry => {
    const entry = isObject(item) ? withKnownKeys(item) : { term: item, command: null }
    const term = integer(entry.term) ?? wrong('log', 'a list of terms, or of objects with a "term"')
    return { term, command: canonicalCommand(entry.command) }
  }
  const { role, votedFor, log, matchIndex, saved = false } = json
  const change: StateChange = {
    isSaved: typeof saved === 'boolean' ? saved : wrong('saved', 'true or false'),
  }
  if (role !== undefined)
    change.role =
      roles.find((each) => each === normalize(nameOf(role) ?? '')) ??
      wrong('role', 'follower, candidate or leader')
  if ('currentTerm' in json) change.currentTerm = count('currentTerm')
  if ('commitIndex' in json) change.commitIndex = count('commitIndex')
  if (votedFor !== undefined) {
    const name = votedFor === null || votedFor === '' ? null : (nameOf(votedFor) ?? '?')
    const isNone = name === null || (!servers.has(name) && /^(-1|0)$/.test(name))
    change.votedFor = isNone
      ? null
      : servers.has(name)
        ? name
        : wrong('votedFor', 'one of the servers, or null')
  }
  if ('lastIncludedIndex' in json || 'lastIncludedTerm' in json)
    change.lastIncluded = { index: count('lastIncludedIndex'), term: count('lastIncludedTerm') }
  if (log !== undefined) {
    const entries = (Array.isArray(log) ? log : log === null ? [] : [null]).map(entryOf)
    const from = 'logFrom' in json ? count('logFrom') : null
    // Many logs begin with a placeholder at index 0.
    const hasPlaceholder = (from ?? change.lastIncluded?.index ?? 0) === 0 && entries[0]?.term === 0
    if (from === 0 && !hasPlaceholder) wrong('logFrom', 'at least 1: entries count from 1')
    change.log = {
      from: from === 0 ? 1 : from,
      entries: hasPlaceholder ? entries.slice(1) : entries,
    }
  } else if ('logFrom' in json) wrong('log', 'there if "logFrom" is')
  if (matchIndex !== undefined) {
    if (matchIndex !== null && typeof matchIndex !== 'object')
      wrong('matchIndex', 'an object by server')
    change.matchIndex = new Map(
      Object.entries(matchIndex ?? {}).map(([peer, index]) => [
        servers.has(peer) ? peer : wrong('matchIndex', 'an object by server'),
        integer(index) ?? wrong('matchIndex', 'an object of whole numbers'),
      ]),
    )
  }
  return change
}
