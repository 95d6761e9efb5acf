import { entries, get } from '../../lib/persistent-map'
import type { ServerId } from '../../raft/index'
import {
  changeOutcomes,
  countKeys,
  failureReasons,
  invariantNames,
  otherCheckerNames,
  peerCountKeys,
  progressWords,
  roleWords,
} from './expectation'
import type { Expectation, OperationResult, PlainExpectation } from './expectation'
import { readName } from './parse-request'
import {
  durationUpTo,
  listOf,
  oneOf,
  orNone,
  readKey,
  readLink,
  readServer,
  readServerRun,
  readServers,
  readTypes,
  readValue,
  wholeFrom,
} from './readers'
import { blame, complete, expected, offer, takeAllAs } from './reading'
import type { Reader, Reading } from './reading'
import type { Statement } from './syntax'
import { part, split, splitOnce } from './words'
import type { Word } from './words'

/** `expect S1.role=leader op.A=ok violation=none` */
export function parseExpect(reading: Reading): Statement | undefined {
  const expectations = takeAllAs(reading, readExpectation)
  return expectations && { type: 'expect', expectations }
}

/** `S1.term=2`, `S1.leader!=S2`, `S1.term>=2` */
const readExpectation: Reader<Expectation> = (reading, word) => {
  const [before, value] = splitOnce(word, '=') ?? [word, null]
  if (value === null) {
    // A word that is still being typed may end in its key.
    if (reading.offers !== undefined) readPlain(reading, word, reading.line.end)
    return expected(reading, word, 'KEY=VALUE')
  }
  // A `kv` expectation compares text, and its key may end in `>`.
  const isText = /^[^.]*\.kv\./.test(before.text)
  const sign = /[!>]$/.exec(before.text)?.[0]
  if (sign === undefined || (sign === '>' && isText)) return readPlain(reading, before, value)
  const read = readPlain(reading, part(before, 0, before.text.length - 1), value)
  if (read === undefined) return undefined
  if (sign === '!') return { type: 'not', expected: read }
  if ('count' in read) return { type: 'atLeast', expected: read }
  return expected(reading, before, 'a number to compare')
}

/** `KEY` and `VALUE` of `KEY=VALUE` */
export function readPlain(reading: Reading, key: Word, value: Word): PlainExpectation | undefined {
  const [subject, field] = splitOnce(key, '.') ?? [key, null]
  if (field !== null && subject.text === 'op') return readOperation(reading, field, value)
  if (field !== null && subject.text === 'inflight') return readInFlight(reading, field, value)
  if (field !== null) return readField(reading, subject, field, value)
  offer(reading, key, () => [
    ...[...(reading.known.servers ?? []), 'op', 'inflight'].map((name) => `${name}.`),
    ...[...clusterKeys.keys()].map((name) => `${name}=`),
  ])
  const read = clusterKeys.get(key.text)
  if (read !== undefined) return read(reading, value)
  const keys = [...clusterKeys.keys()].join(', ')
  return expected(reading, key, `SERVER.FIELD, op.NAME or one of ${keys}`)
}

function keyOf<V>(
  key: string,
  read: Reader<V>,
  make: (value: V) => PlainExpectation,
): readonly [string, Reader<PlainExpectation>] {
  return [
    key,
    (reading, word) => {
      const value = read(reading, word)
      return value === undefined ? undefined : make(value)
    },
  ]
}

/** Expectations about the whole cluster. */
const clusterKeys: ReadonlyMap<string, Reader<PlainExpectation>> = new Map([
  keyOf('leader', orNone('none', readServers), (servers) => {
    return { type: 'leaders', servers: servers ?? [] }
  }),
  keyOf('inflight', wholeFrom(0), (count) => ({ type: 'inflight', among: null, count })),
  keyOf('conf', oneOf(changeOutcomes), (outcome) => ({ type: 'conf', outcome })),
  keyOf('violation', orNone('none', listOf(oneOf(invariantNames))), (names) => {
    return { type: 'violation', names: names ?? [] }
  }),
  keyOf('broken', orNone('none', listOf(oneOf(otherCheckerNames))), (names) => {
    return { type: 'broken', names: names ?? [] }
  }),
  keyOf('lin', oneOf(['true', 'false', 'unknown']), (word) => ({
    type: 'lin',
    isLinearizable: word === 'unknown' ? word : word === 'true',
  })),
])

/** `inflight.AE=2`, `inflight.RV|RVR.S1>S2=0` */
function readInFlight(reading: Reading, field: Word, value: Word): PlainExpectation | undefined {
  const [kinds, ends] = splitOnce(field, '.') ?? [field, null]
  const types = readTypes(reading, kinds)
  const link = ends && readLink(reading, ends)
  const count = wholeFrom(0)(reading, value)
  if (types === undefined || link === undefined || count === undefined) return undefined
  return { type: 'inflight', among: { types, link }, count }
}

function readOperation(
  reading: Reading,
  nameWord: Word,
  value: Word,
): PlainExpectation | undefined {
  offer(reading, nameWord, () => Array.from(entries(reading.known.requests), ([name]) => name))
  const name = readName(reading, nameWord)
  const outcome = readOutcome(reading, value)
  if (name === undefined || outcome === undefined) return undefined
  if (get(reading.known.requests, name) === undefined) {
    return blame(reading, nameWord, `No line of this branch before this one requests ${name}.`)
  }
  return { type: 'op', name, outcome }
}

const readReason = oneOf(failureReasons)

const readOutcome: Reader<OperationResult> = (reading, word) => {
  offer(reading, word, () => ['ok', 'ok:', 'redirect:', 'fail:', 'pending'])
  if (word.text === 'ok' || word.text === 'pending') return { type: word.text }
  const [kind, rest] = splitOnce(word, ':') ?? [word, null]
  switch (rest === null ? '' : kind.text) {
    case 'ok': {
      const value = rest && orNone('nil', readValue)(reading, rest)
      return value === undefined ? undefined : { type: 'value', value }
    }
    case 'redirect': {
      const leader = rest && orNone('?', readServer)(reading, rest)
      return leader === undefined ? undefined : { type: 'redirect', leader }
    }
    case 'fail': {
      const reason = rest === null ? undefined : readReason(reading, rest)
      return reason === undefined ? undefined : { type: 'fail', reason }
    }
    default:
      return expected(reading, word, 'ok, ok:VALUE, redirect:SERVER, fail:REASON or pending')
  }
}

/** `S1.term=2`, `S1.next.S2=5`, `S1.kv.x=3`: an expectation of one server. */
function readField(
  reading: Reading,
  subject: Word,
  field: Word,
  value: Word,
): PlainExpectation | undefined {
  const server = readServer(reading, subject)
  if (server === undefined) return undefined
  const [name, rest] = splitOnce(field, '.') ?? [field, null]
  offer(reading, name, () => fields.keys())
  const read = fields.get(name.text)
  if (read !== undefined) return read(reading, server, rest ?? part(name, name.text.length), value)
  return expected(reading, name, `one of ${[...fields.keys()].join(', ')}`)
}

/** `rest` is the text after the second dot. */
type FieldReader = (
  reading: Reading,
  server: ServerId,
  rest: Word,
  value: Word,
) => PlainExpectation | undefined

function plain<V>(
  read: Reader<V>,
  make: (server: ServerId, value: V) => PlainExpectation,
): FieldReader {
  return (reading, server, rest, word) => {
    if (rest.text !== '') return expected(reading, rest, 'no second dot')
    const value = read(reading, word)
    return value === undefined ? undefined : make(server, value)
  }
}

function ofPeer<V>(
  read: Reader<V>,
  make: (server: ServerId, peer: ServerId, value: V) => PlainExpectation,
): FieldReader {
  return (reading, server, rest, word) => {
    const peer = readServer(reading, rest)
    const value = read(reading, word)
    if (peer === undefined || value === undefined) return undefined
    return peer === server ? expected(reading, rest, 'a peer') : make(server, peer, value)
  }
}

const ofKey: FieldReader = (reading, server, rest, word) => {
  const key = readKey(reading, rest)
  const value = orNone('nil', readValue)(reading, word)
  if (key === undefined || value === undefined) return undefined
  return { type: 'kv', server, key, value }
}

const readTerms: Reader<readonly number[]> = (reading, word) => {
  if (word.text === '') return []
  return complete(split(word, ',').map((term) => wholeFrom(1)(reading, term)))
}

/** `S1S2S3`; `S1S4+S1S2S3` while joint; or `-`. The new voters, and the old ones. */
const readVoters: Reader<readonly [readonly ServerId[], readonly ServerId[] | null]> = (
  reading,
  word,
) => {
  if (word.text === '-') return [[], null]
  const [voters, old] = splitOnce(word, '+') ?? [word, null]
  const newRead = readServerRun(reading, voters)
  const oldRead = old && readServerRun(reading, old)
  return newRead === undefined || oldRead === undefined ? undefined : [newRead, oldRead]
}

const serverOrNone = (type: 'vote' | 'leader') =>
  plain(orNone('-', readServer), (server, expected) => ({ type, server, expected }))

const fields: ReadonlyMap<string, FieldReader> = new Map([
  ['role', plain(oneOf(roleWords), (server, role) => ({ type: 'role', server, role }))],
  ['vote', serverOrNone('vote')],
  ['leader', serverOrNone('leader')],
  ...countKeys.map((type) => {
    return [type, plain(wholeFrom(0), (server, count) => ({ type, server, count }))] as const
  }),
  ['log', plain(readTerms, (server, terms) => ({ type: 'log', server, terms }))],
  ...peerCountKeys.map((type) => {
    const read = orNone('-', wholeFrom(0))
    return [type, ofPeer(read, (server, peer, count) => ({ type, server, peer, count }))] as const
  }),
  [
    'pr',
    ofPeer(orNone('-', oneOf(progressWords)), (server, peer, state) => {
      return { type: 'pr', server, peer, state }
    }),
  ],
  [
    'voters',
    plain(readVoters, (server, [voters, old]) => ({ type: 'voters', server, voters, old })),
  ],
  [
    'learners',
    plain(orNone('-', readServerRun), (server, learners) => {
      return { type: 'learners', server, learners: learners ?? [] }
    }),
  ],
  [
    'lease',
    plain(orNone('-', durationUpTo(1_000_000_000)), (server, endMicros) => {
      return { type: 'lease', server, endMicros }
    }),
  ],
  ['kv', ofKey],
])
