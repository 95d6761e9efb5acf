import * as fc from 'fast-check'
import { expect, it } from 'vitest'

import { executeOn } from '../core/kv/execute'
import { get } from '../core/lib/persistent-map'
import { readHistory } from './history-formats/read-history'
import { anySmallHistory, anySmallText, anyTrueHistory } from './testing/histories'
import { endOf } from './contradiction'
import { explainHistory } from './explain-history'
import type { HistoryOperation } from './history'

type Operations = readonly HistoryOperation[]

const anyHistory = fc.oneof(anySmallHistory, anySmallText)
const runs = { seed: 1, numRuns: 600 }

function fits(value: string | null, { operation, response }: HistoryOperation): boolean {
  if (response === null) return true
  const [{ reply }, { seen }] = [executeOn(value, operation), response]
  return seen.type === 'kind'
    ? seen.kind === reply.type
    : JSON.stringify(seen.outcome) === JSON.stringify(reply)
}

/** Tries every order in which `required` get their answers. The others happen within their time, or never. */
function canExplain(value: string | null, left: Operations, required: Operations): boolean {
  if (required.length === 0) return true
  return left.some((next) => {
    if (required.some((each) => endOf(each) < next.invokedAt)) return false
    if (required.includes(next) && !fits(value, next)) return false
    const isLater = (each: HistoryOperation) => each !== next && endOf(each) >= next.invokedAt
    return canExplain(
      executeOn(value, next.operation).after,
      left.filter(isLater),
      required.filter(isLater),
    )
  })
}

it('names answers that contradict each other whatever the other operations did', async () => {
  let withSeveral = 0
  await fc.assert(
    fc.property(anyHistory, (history) => {
      const { verdict, contradiction, operations } = explainHistory(history)
      const named = contradiction.flatMap((i) => operations[i] ?? [])
      const key = named[0]?.operation.key ?? ''
      const ofKey = operations.filter(({ operation }) => operation.key === key)
      expect(canExplain(get(history.initial, key) ?? null, ofKey, named)).toBe(
        verdict !== 'illegal',
      )
      if (named.length > 1) withSeveral++
    }),
    { ...runs, numRuns: 3000 },
  )
  expect(withSeveral).toBeGreaterThan(20)
})

it('gives orders that keep real time and yield every answer', async () => {
  await fc.assert(
    fc.property(fc.oneof(anyHistory, anyTrueHistory), (history) => {
      const { orders, operations } = explainHistory(history)
      for (const indexes of orders) {
        const order = indexes.flatMap((i) => operations[i] ?? [])
        const key = order[0]?.operation.key
        if (key === undefined) continue
        let value = get(history.initial, key) ?? null
        for (const [i, each] of order.entries()) {
          expect(fits(value, each)).toBe(true)
          expect(order.slice(i).every((later) => endOf(later) >= each.invokedAt)).toBe(true)
          value = executeOn(value, each.operation).after
        }
        const missing = operations.filter(
          (each) => each.operation.key === key && !order.includes(each),
        )
        expect(missing.every(({ response }) => response === null)).toBe(true)
      }
    }),
    runs,
  )
})

const done = (process: number, f: string, value: number) =>
  `${process} :invoke :${f} [7 ${value}]\n${process} :ok :${f} [7 ${value}]\n`

it.each([
  [
    (done(0, 'write', 1) + done(0, 'write', 2)).repeat(50) + done(1, 'read', 1),
    [99, 100],
    'process 1 read key 7 = 1 (line 202) after process 0 was told that key 7 = 2 (line 200); 1 was written at line 198 and overwritten at line 200.',
  ],
  [
    done(0, 'write', 1) + done(1, 'read', 3),
    [1],
    'process 1 read key 7 = 3 (line 4), but 3 was never written.',
  ],
  [
    `${done(0, 'write', 1)}0 :invoke :write [7 2]\n${done(1, 'read', 2)}${done(2, 'read', 1)}`,
    [2, 3],
    'process 2 read key 7 = 1 (line 7) after process 1 read key 7 = 2 (line 5); 1 was written at line 2 and overwritten no later than line 5.',
  ],
  [
    `0 :invoke :write [7 1]\n${done(1, 'read', 1)}${done(1, 'write', 2)}${done(2, 'read', 1)}`,
    [1, 2, 3],
    'process 2 read key 7 = 1 (line 7), although process 1 read key 7 = 1 (line 3) and process 1 was told that key 7 = 2 (line 5); 1 was read at line 3 and overwritten no later than line 5. The first value of key 7 was assumed to be nil (absent).',
  ],
  [
    `${done(0, 'write', 4)}${done(0, 'write', 1)}1 :invoke :cas [7 [4 1]]\n1 :ok :cas [7 [4 1]]`,
    [1, 2],
    'process 1 swapped key 7 from 4 to 1 (line 6) after process 0 was told that key 7 = 1 (line 4); 4 was written at line 2 and overwritten at line 4.',
  ],
])('shrinks history %# to the fewest answers', (text, contradiction, sentence) => {
  expect(explainHistory(readHistory(text))).toMatchObject({ contradiction, sentence })
})
