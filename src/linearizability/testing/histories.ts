import * as fc from 'fast-check'

import { execute, type Values } from '../../core/kv/execute'
import type { Operation, OperationReply } from '../../core/kv/operation'
import { anyOperation } from '../../core/kv/testing/commands'
import { emptyMap, set } from '../../core/lib/persistent-map'
import type { History, HistoryOperation, Observation } from '../history'

export function valuesOf(values: Readonly<Record<string, string>>): Values {
  return Object.entries(values).reduce(
    (all, [key, value]) => set(all, key, value),
    emptyMap<string>(),
  )
}

/** When an operation was invoked and answered, relative to its execution. */
interface Circumstances {
  readonly operation: Operation
  /** The time from the invocation to the execution, and from there to the answer. */
  readonly early: number
  readonly late: number
  readonly fate: 'answered' | 'answered in part' | 'unanswered' | 'lost'
}

const anyCircumstances: fc.Arbitrary<Circumstances> = fc.record({
  operation: anyOperation,
  early: fc.nat(60),
  late: fc.nat(60),
  fate: fc.constantFrom('answered', 'answered', 'answered in part', 'unanswered', 'lost'),
})

/**
 * The history that clients observe if a store executes one operation every ten time units. Up to a dozen
 * operations overlap. Some requests and some answers are lost.
 */
export const anyTrueHistory: fc.Arbitrary<History> = fc
  .record({
    initial: fc.dictionary(fc.constantFrom('x', 'y'), fc.constantFrom('0', 'a')).map(valuesOf),
    run: fc.array(anyCircumstances, { maxLength: 40 }),
    order: fc.iterator(fc.nat(), { minLength: Infinity }),
  })
  .map(({ initial, run, order }) => {
    let values = initial
    const operations = run.map(({ operation, early, late, fate }, i): HistoryOperation => {
      const { values: after, reply } = execute(values, operation)
      if (fate !== 'lost') values = after
      const seen = seenAs(fate, reply)
      return {
        client: `C${i}`,
        operation,
        invokedAt: 10 * i - early,
        response: seen === null ? null : { at: 10 * i + late, seen },
      }
    })
    return { initial, operations: shuffled(operations, order) }
  })

function seenAs(fate: Circumstances['fate'], outcome: OperationReply): Observation | null {
  if (fate === 'answered') return { type: 'outcome', outcome }
  return fate === 'answered in part' ? { type: 'kind', kind: outcome.type } : null
}

/** A history's order in the list has no meaning, so it is shuffled. */
function shuffled<T>(items: readonly T[], order: Iterable<number>): readonly T[] {
  const keys = order[Symbol.iterator]()
  return items
    .map((item) => ({ item, key: keys.next().value ?? 0 }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item)
}

const key = 'x'
const value = fc.constantFrom('0', '1')
const anyReply: fc.Arbitrary<Observation> = fc.oneof(
  { weight: 3, arbitrary: exactly({ type: 'ok', value: null }) },
  { weight: 3, arbitrary: exactly({ type: 'ok', value: '0' }) },
  { weight: 3, arbitrary: exactly({ type: 'ok', value: '1' }) },
  exactly({ type: 'ok', value: 'true' }),
  exactly({ type: 'ok', value: 'false' }),
  exactly({ type: 'mismatch', actual: '0' }),
  fc.constantFrom<Observation>({ type: 'kind', kind: 'ok' }, { type: 'kind', kind: 'mismatch' }),
)

function exactly(outcome: OperationReply): fc.Arbitrary<Observation> {
  return fc.constant({ type: 'outcome', outcome })
}

/** A few operations on one key with random answers. Some of these histories are linearizable. */
export const anySmallHistory: fc.Arbitrary<History> = smallHistory(
  fc.oneof(
    fc.record({ type: fc.constant('put' as const), key: fc.constant(key), value }),
    fc.record({ type: fc.constant('get' as const), key: fc.constant(key) }),
    fc.record({
      type: fc.constant('cas' as const),
      key: fc.constant(key),
      expected: fc.option(value),
      value,
    }),
    fc.record({
      type: fc.constant('increment' as const),
      key: fc.constant(key),
      by: fc.constant(1),
    }),
    fc.record({ type: fc.constant('delete' as const), key: fc.constant(key) }),
    fc.record({ type: fc.constant('exists' as const), key: fc.constant(key) }),
  ),
  fc.option(anyReply, { freq: 4 }),
)

/** The same for a text that operations only append to. Half of them have no answer. */
export const anySmallText: fc.Arbitrary<History> = smallHistory(
  fc.oneof(
    fc.record({ type: fc.constant('append' as const), key: fc.constant(key), value }),
    fc.record({ type: fc.constant('append' as const), key: fc.constant(key), value }),
    fc.record({ type: fc.constant('get' as const), key: fc.constant(key) }),
  ),
  fc.option(
    fc
      .constantFrom('0', '1', '01', '10', '101', null)
      .chain((text) => exactly({ type: 'ok', value: text })),
    { freq: 2 },
  ),
)

function smallHistory(
  anyOf: fc.Arbitrary<Operation>,
  anySeen: fc.Arbitrary<Observation | null>,
): fc.Arbitrary<History> {
  const one = { operation: anyOf, invokedAt: fc.nat(8), takes: fc.nat(6), seen: anySeen }
  return fc.array(fc.record(one), { maxLength: 5 }).map((operations) => ({
    initial: emptyMap(),
    operations: operations.map(({ operation, invokedAt, takes, seen }, i) => ({
      client: `C${i}`,
      operation,
      invokedAt,
      response: seen === null ? null : { at: invokedAt + takes, seen },
    })),
  }))
}
