import { describe, expect, it } from 'vitest'

import { executeOn } from '../core/kv/execute'
import { operationTypes, type Operation } from '../core/kv/operation'
import { emptyMap } from '../core/lib/persistent-map'
import { draw, randomFrom } from '../core/lib/random'
import type { HistoryOperation } from './history'
import { checkLinearizability } from './linearizability'

const verdictOn = (operations: readonly HistoryOperation[], steps?: number) =>
  checkLinearizability({ initial: emptyMap(), operations }, steps).type

it('gives the verdict of brute force on histories that are nearly right', () => {
  const counts = { linearizable: 0, illegal: 0 }
  for (let seed = 1; seed <= 5000; seed++) {
    const operations = nearlyRight(seed)
    const expected = hasOrder(null, operations) ? 'linearizable' : 'illegal'
    counts[expected]++
    if (verdictOn(operations) !== expected)
      expect.fail(`Seed ${seed} is ${expected}: ${JSON.stringify(operations)}`)
  }
  expect(Math.min(counts.linearizable, counts.illegal)).toBeGreaterThan(500)
})

describe('a hundred steps decide', () => {
  const put = (key: string, i: number, isAnswered = true): HistoryOperation => ({
    client: 'C',
    operation: { type: 'put', key, value: `${i}` },
    invokedAt: 2 * i,
    response: isAnswered ? { at: 2 * i + 1, seen: { type: 'kind', kind: 'ok' } } : null,
  })

  it('2,001 keys with one write each', () => {
    expect(
      verdictOn(
        Array.from({ length: 2001 }, (_, i) => put(`k${i}`, i)),
        100,
      ),
    ).toBe('linearizable')
  })

  it('20,000 writes to one key, half of them lost', () => {
    expect(
      verdictOn(
        Array.from({ length: 20_000 }, (_, i) => put('x', i, i % 2 === 0)),
        100,
      ),
    ).toBe('linearizable')
  })
})

/** The definition: some operation that no other precedes explains its answer, and so on for the rest. */
function hasOrder(state: string | null, operations: readonly HistoryOperation[]): boolean {
  const due = Math.min(...operations.map(({ response }) => response?.at ?? Infinity))
  if (due === Infinity) return true
  return operations.some(({ operation, invokedAt, response }, i) => {
    if (invokedAt > due) return false
    const { after, reply } = executeOn(state, operation)
    const seen = response?.seen
    if (seen?.type === 'kind' && seen.kind !== reply.type) return false
    if (seen?.type === 'outcome' && JSON.stringify(seen.outcome) !== JSON.stringify(reply))
      return false
    return hasOrder(after, operations.toSpliced(i, 1))
  })
}

/** What a store answers that sometimes falls back to an older value. Each seed has its own kinds of operations. */
function nearlyRight(seed: number): readonly HistoryOperation[] {
  let random = randomFrom(seed)
  function below(limit: number): number {
    const drawn = draw(random)
    random = drawn.state
    return Math.floor(drawn.fraction * limit)
  }
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T
  const types = [
    'get' as const,
    ...Array.from({ length: 1 + below(4) }, () => pick(operationTypes)),
  ]
  const texts = Array.from({ length: 2 + below(4) }, () =>
    pick(['a', 'b', 'ab', '', '0', '1', '-', '?']),
  )
  const [overlap, blindness, leastAmount] = [1 + below(8), below(3), -below(2)]
  const states: (string | null)[] = [null]
  return Array.from({ length: 4 + below(6) }, (_, i): HistoryOperation => {
    const [type, key, value] = [pick(types), 'x', pick(texts)]
    const operation: Operation =
      type === 'cas'
        ? { type, key, value, expected: pick([...states, ...texts]) }
        : type === 'increment'
          ? { type, key, by: leastAmount + below(3) }
          : type === 'put' || type === 'append'
            ? { type, key, value }
            : { type, key }
    const { after, reply } = executeOn(
      below(2) === 0 ? pick(states) : (states.at(-1) ?? null),
      operation,
    )
    states.push(after)
    const seen =
      type !== 'get' && below(2) < blindness
        ? ({ type: 'kind', kind: reply.type } as const)
        : ({ type: 'outcome', outcome: reply } as const)
    const response = type !== 'get' && below(3) === 0 ? null : { at: 2 * i + below(overlap), seen }
    return { client: `C${i}`, operation, invokedAt: 2 * i - below(overlap), response }
  })
}
