import { findName, invisible } from '../../../core/lib/find-name'
import { entries, get } from '../../../core/lib/persistent-map'
import {
  clusterFieldNames,
  clusterFields,
  findServerField,
  isIndex,
  progressStates,
  serverFieldNames,
  serverFieldSpellings,
  serverFields,
} from '../../../core/world/predicate/state-fields'
import {
  changeOutcomes,
  failureReasons,
  invariantNames,
  otherCheckerNames,
  roleWords,
  transferOutcomes,
  type Expectation,
  type StateKey,
  type ValueKind,
} from './expectation'
import { isFirstReport, mayBeStored, type Known } from './known'
import { readName } from './parse-request'
import { printPattern } from './print'
import {
  durationUpTo,
  flagAliases,
  isNone,
  itemsOf,
  listOf,
  oneOf,
  orNone,
  readFlag,
  readKey,
  readLink,
  readServer,
  readServers,
  readTypes,
  readValue,
  wholeFrom,
} from './readers'
import {
  blame,
  complete,
  expected,
  mapped,
  offer,
  skipRest,
  unknownWord,
  type Reader,
  type Reading,
} from './reading'
import { part, splitOnce, type Word } from './words'

/** `S1.term=2`, `S1.leader!=S2`, `S1.term>=2` */
export const readExpectation: Reader<Expectation> = (reading, word) => {
  const parts = splitAtOperator(word, reading.known)
  if (parts === null) {
    // A word that is still being typed may end in its key.
    if (reading.offers !== undefined) readStateKey(reading, word)
    skipRest(reading)
    return expected(reading, word, 'KEY=VALUE')
  }
  const [left, operator, right] = parts
  const key = readStateKey(reading, left)
  if (key === undefined) return undefined
  if (operator === '>=' && right.text === '-' && mayBeMissing(key))
    return { key, operator: '=', value: '-' }
  const isOrdering = operator !== '=' && operator !== '!='
  if (isOrdering && !['number', 'millis', 'text'].includes(key.kind))
    return blame(reading, left, `\`${key.text}\` is no number: compare it with \`=\` or \`!=\`.`)
  const read = isOrdering && key.kind === 'text' ? readDecimal : valueReaders[key.kind]
  const value = (!isOrdering && mayBeMissing(key) ? orWord('-', read) : read)(reading, right)
  return value === undefined ? undefined : { key, operator, value }
}

const operators: Readonly<Record<string, Expectation['operator']>> = {
  '!=': '!=',
  '≠': '!=',
  '<>': '!=',
  '<': '<',
  '>': '>',
  '<=': '<=',
  '≤': '<=',
  '>=': '>=',
  '≥': '>=',
}

/**
 * Keys of the store may end in `>`, and its values may begin with `=`. Such a sign is part of the operator, unless the
 * scenario has written that key or value.
 */
function splitAtOperator(
  word: Word,
  known: Known,
): readonly [Word, Expectation['operator'], Word] | null {
  const { text } = word
  const found = /[!<>]?=/.exec(text) ?? /[≠≤≥]|<>|[<>](?!.*[<>≠≤≥])/.exec(text)
  if (found === null) return null
  const storeKey = /^S\d\.kv\.([^=]*)=/i.exec(text)?.[1]
  const isInKey = storeKey !== undefined && /[<>]$/.test(storeKey) && known.keys.has(storeKey)
  const rest = part(word, found.index + found[0].length)
  const isInValue = storeKey !== undefined && mayBeStored(known, rest.text)
  const value = isInValue ? rest : part(rest, /^=*/.exec(rest.text)?.[0].length ?? 0)
  if (isInKey) return [part(word, 0, found.index + 1), '=', value]
  return [part(word, 0, found.index), operators[found[0]] ?? '=', value]
}

/** Whether `=-` can ask for a value that the server does not have, such as a follower's nextIndex. */
export function mayBeMissing(key: StateKey): boolean {
  if (key.type !== 'server') return false
  return (
    key.field === 'leader' || key.kind === 'millis' || serverFields[key.field].argument === 'peer'
  )
}

const runKeys = ['leader', 'conf', 'transfer', 'violation', 'broken', 'lin'] as const
/** `inflight` counts the scenario's queue, and so differs from the field of conditions. */
const plainKeys = [
  ...runKeys,
  'inflight' as const,
  ...clusterFieldNames.filter((name) => name !== 'inFlight'),
]
const readPlainKey = oneOf(
  plainKeys,
  { linearizable: 'lin', violations: 'violation' },
  `SERVER.FIELD, op.NAME or one of ${plainKeys.join(', ')}`,
)

/** The left side of an expectation, and what stands between braces in a `say` line. */
export const readStateKey: Reader<StateKey> = (reading, word) => {
  const [subject, rest] = splitOnce(word, '.') ?? [word, null]
  if (rest !== null) {
    const prefix = findName(subject.text, ['op', 'inflight'])
    if (prefix === undefined) return readServerKey(reading, subject, rest)
    return prefix === 'op' ? readRequestKey(reading, rest) : readInFlightKey(reading, rest)
  }
  offer(reading, word, () => [
    ...[...(reading.known.servers ?? []), 'op', 'inflight'].map((name) => `${name}.`),
    ...plainKeys.map((name) => `${name}=`),
  ])
  const text = readPlainKey({ ...reading, offers: [] }, word)
  if (text === 'inflight') return { type: text, text, kind: 'number', among: null }
  const field = clusterFieldNames.find((name) => name === text)
  if (field !== undefined)
    return { type: 'cluster', text: field, kind: clusterFields[field].kind, field }
  const type = runKeys.find((name) => name === text)
  return type && { type, text: type, kind: type }
}

/** `inflight.AE`, `inflight.RV|RVR.S1>S2` */
const readInFlightKey: Reader<StateKey> = (reading, word) => {
  const [kinds, ends] = splitOnce(word, '.') ?? [word, null]
  const types = readTypes(reading, kinds)
  const link = ends && readLink(reading, ends)
  if (types === undefined || link === undefined) return undefined
  const among = { types, link, nth: null }
  return {
    type: 'inflight',
    text: ['inflight', ...printPattern(among)].join('.'),
    kind: 'number',
    among,
  }
}

const readRequestKey: Reader<StateKey> = (reading, word) => {
  const { known } = reading
  offer(reading, word, () => Array.from(entries(known.requests), ([name]) => name))
  const name = readName(reading, word)
  if (name === undefined) return undefined
  const isUnknown = get(known.requests, name) === undefined && !known.reported.has('request name')
  if (isUnknown && isFirstReport(known, `op.${name}`))
    return blame(reading, word, `No line of this branch before this one requests ${name}.`)
  return { type: 'op', text: `op.${name}`, kind: 'op', name }
}

const fieldNames = [...serverFieldNames, 'log', 'rejects']
const fieldSpellings = [...serverFieldSpellings, 'rejects']

/** `S1.term`, `S1.next.S2`, `S1.nextIndex[S2]`, `S1.kv.x` */
function readServerKey(reading: Reading, subject: Word, word: Word): StateKey | undefined {
  const server = readServer(reading, subject)
  if (server === undefined) return undefined
  const indexed = /^\w+\[S\d\]$/i.test(word.text)
    ? splitOnce(part(word, 0, word.text.length - 1), '[')
    : null
  const [name, rest] = indexed ?? splitOnce(word, '.') ?? [word, part(word, word.text.length)]
  offer(reading, name, () => fieldSpellings)
  const spelling = findName(name.text, fieldSpellings)
  if (spelling === undefined)
    return unknownWord(reading, name, fieldSpellings, `one of ${fieldNames.join(', ')}`)
  const field = findServerField(spelling, 'logTerms')
  const takes = field && serverFields[field].argument
  if (takes === undefined && rest.text !== '') return expected(reading, rest, 'no second dot')
  if (takes === 'index' && !isIndex(rest.text)) return expected(reading, rest, 'an index')
  const argument =
    takes === undefined ? '' : (takes === 'peer' ? readServer : readStoreKey)(reading, rest)
  if (argument === undefined) return undefined
  if (takes === 'peer' && argument === server) return expected(reading, rest, 'a peer')
  const text = [server, spelling, argument].filter(Boolean).join('.')
  if (field === undefined) return { type: 'rejects', text, kind: 'number', server }
  return { type: 'server', text, kind: serverFields[field].kind, server, field, argument }
}

const readStoreKey: Reader<string> = (reading, word) => {
  const { keys } = reading.known
  const bare = withoutPunctuation(word.text)
  return !keys.has(word.text) && keys.has(bare) ? bare : readKey(reading, word)
}

/** Quotation marks, a final comma and `null` are taken literally only if the scenario has written them. */
const readStored: Reader<string> = (reading, word) => {
  offer(reading, word, () => ['nil'])
  if (word.text === 'nil' || mayBeStored(reading.known, word.text)) return word.text
  if (/[,;&][\w.]+[!<>=]/.test(word.text))
    return expected(reading, word, 'a space between two expectations')
  const text = withoutPunctuation(word.text) || word.text
  return isNone(text) && !mayBeStored(reading.known, text)
    ? 'nil'
    : readValue(reading, { text, column: word.column })
}

function withoutPunctuation(text: string): string {
  return text
    .replaceAll(invisible, '')
    .replace(/[,;]+$/, '')
    .replace(/^["'“‘](.+)["'”’]$/, '$1')
}

const readDecimal: Reader<string> = (reading, word) =>
  /^-?\d{1,15}(\.\d{1,3})?$/.test(word.text)
    ? word.text
    : expected(reading, word, 'a number of at most 15 digits')

const outcomeDetails = {
  ok: readStored,
  redirect: orWord('?', readServer),
  fail: oneOf(failureReasons),
}

const readOutcome: Reader<string> = (reading, word) => {
  offer(reading, word, () => ['ok', 'ok:', 'redirect:', 'fail:', 'pending'])
  const what = 'ok, ok:VALUE, redirect:SERVER, fail:REASON or pending'
  const [head, rest] = splitOnce(word, ':') ?? [word, null]
  const silent = { ...reading, offers: [] }
  if (rest === null) return oneOf(['ok', 'pending'], {}, what)(silent, head)
  const type = oneOf(['ok', 'redirect', 'fail'], {}, what)(silent, head)
  const detail = type && outcomeDetails[type](reading, rest)
  return detail && `${type}:${detail}`
}

/** `S1S2S3`, or `S1S4+S1S2S3` for the new and the old voters. */
const readMembers: Reader<string> = (reading, word) => {
  offer(reading, word, () => [[...(reading.known.servers ?? [])].join('')])
  const halves = splitOnce(word, '+') ?? [word]
  return complete(halves.map((half) => readServers(reading, half)?.join('')))?.join('+')
}

function orWord(none: string, read: Reader<string>): Reader<string> {
  return mapped(orNone(none, read), (value) => value ?? none)
}

/** Each returns the value in the one spelling that `observe.ts` also uses. */
const valueReaders: Readonly<Record<ValueKind, Reader<string>>> = {
  boolean: mapped(readFlag, String),
  number: mapped(wholeFrom(0), String),
  millis: mapped(durationUpTo(1_000_000_000), (micros) => String(micros / 1000)),
  role: oneOf(roleWords, { crashed: 'down' }),
  server: orWord('-', readServer),
  progress: oneOf(progressStates),
  text: readStored,
  terms: (reading, word) =>
    complete(itemsOf(word).map((term) => wholeFrom(1)(reading, term)))?.join(','),
  servers: orWord('-', readMembers),
  op: readOutcome,
  leader: orWord('none', mapped(readServers, String)),
  conf: oneOf(changeOutcomes),
  transfer: oneOf(transferOutcomes),
  violation: orWord('none', mapped(listOf(oneOf(invariantNames)), String)),
  broken: orWord(
    'none',
    mapped(listOf(oneOf(otherCheckerNames, { 'Terms and Votes': 'VoteOnce' })), String),
  ),
  lin: oneOf(['true', 'false', 'unknown'], flagAliases),
}
