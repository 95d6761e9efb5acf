import * as fc from 'fast-check'

import type { ServerId } from '../../../core/raft/index'
import {
  progressStates,
  serverFieldNames,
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
} from '../language/expectation'
import { messageCodes } from '../language/pattern'
import { printPattern } from '../language/print'
import { anyKey, anyLink, anyPlainValue } from './any-value'

const some = <T>(values: readonly T[], min = 0) =>
  fc.shuffledSubarray([...values], { minLength: min })
const one = <const T>(values: readonly T[]) => fc.constantFrom(...values)
const list = (names: readonly string[]) => some(names).map((all) => all.join(',') || 'none')

/** An arbitrary expectation about these servers and a request named `?`. */
export function anyExpectation(servers: readonly ServerId[]): fc.Arbitrary<Expectation> {
  // Next to the operator, signs depend on what the scenario has written: see `expect.test.ts`.
  const text = fc.oneof(
    fc.constant('nil'),
    anyPlainValue.map((value) => `v${value}`),
  )
  const members = some(servers, 1).map((all) => all.join(''))
  const values: Record<ValueKind, fc.Arbitrary<string>> = {
    boolean: fc.boolean().map(String),
    number: fc.nat({ max: 1e9 }).map(String),
    millis: fc.nat({ max: 1e9 }).map((micros) => String(micros / 1000)),
    role: one(roleWords),
    server: one([...servers, '-']),
    progress: one([...progressStates, '-']),
    text,
    terms: fc.array(fc.integer({ min: 1, max: 9 })).map(String),
    servers: fc.array(members, { maxLength: 2 }).map((halves) => halves.join('+') || '-'),
    op: fc.oneof(
      one(['ok', 'pending']),
      text.map((value) => `ok:${value}`),
      one([...servers, '?']).map((leader) => `redirect:${leader}`),
      one(failureReasons).map((reason) => `fail:${reason}`),
    ),
    leader: list(servers),
    conf: one(changeOutcomes),
    transfer: one(transferOutcomes),
    violation: list(invariantNames),
    broken: list(otherCheckerNames),
    lin: one(['true', 'false', 'unknown']),
  }
  return anyStateKey(servers).chain((key) =>
    fc.record({
      key: fc.constant(key),
      operator: key.kind === 'number' ? one(['=', '!=', '<', '<=', '>', '>=']) : one(['=', '!=']),
      value: values[key.kind],
    }),
  )
}

function anyStateKey(servers: readonly ServerId[]): fc.Arbitrary<StateKey> {
  const ofServer = fc
    .record({ server: one(servers), peer: one(servers), key: anyKey, field: one(serverFieldNames) })
    .filter(({ server, peer, field }) => server !== peer || serverFields[field].argument !== 'peer')
    .map(({ server, peer, key, field }): StateKey => {
      const { kind, argument: takes } = serverFields[field]
      const argument = takes === undefined ? '' : { peer, key: `${key}k`, index: '2' }[takes]
      return {
        type: 'server',
        text: [server, field, argument].filter(Boolean).join('.'),
        kind,
        server,
        field,
        argument,
      }
    })
  const pattern = fc.record({
    types: fc.oneof(one(['*']), some(messageCodes, 1)),
    link: fc.option(anyLink(servers) ?? fc.constant(null)),
    nth: fc.constant(null),
  })
  return fc.oneof(
    { weight: 5, arbitrary: ofServer },
    one(servers).map((server): StateKey => ({
      type: 'rejects',
      text: `${server}.rejects`,
      kind: 'number',
      server,
    })),
    one(['leader', 'conf', 'transfer', 'violation', 'broken', 'lin']).map((type): StateKey => ({
      type,
      text: type,
      kind: type,
    })),
    fc.constant<StateKey>({ type: 'cluster', text: 'time', kind: 'millis', field: 'time' }),
    fc.constant<StateKey>({ type: 'op', text: 'op.?', kind: 'op', name: '?' }),
    fc.option(pattern).map((among): StateKey => {
      const text = ['inflight', ...(among ? printPattern(among) : [])].join('.')
      return { type: 'inflight', text, kind: 'number', among }
    }),
  )
}
