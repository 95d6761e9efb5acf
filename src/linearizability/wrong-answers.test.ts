import { expect, it } from 'vitest'

import type { Operation } from '../core/kv/operation'
import type { HistoryOperation } from './history'
import { findWrongAnswers } from './wrong-answers'

function answered(
  client: string,
  operation: Operation,
  value: string | null,
  at: number,
): HistoryOperation {
  const seen = { type: 'outcome', outcome: { type: 'ok', value } } as const
  return { client, operation, invokedAt: at, response: { at: at + 1, seen } }
}

it('names the write that a stale read has missed', () => {
  const operations = [
    answered('A', { type: 'cas', key: 'x', expected: null, value: '9' }, '9', 1),
    answered('B', { type: 'get', key: 'x' }, null, 3),
  ]
  expect(findWrongAnswers(operations).wrong.map(({ sentence }) => sentence)).toEqual([
    'B read x as absent after A was told that “set x=9 if it is absent” is done.',
  ])
})

it('quotes keys and values that contain spaces', () => {
  const operations = [
    answered('A', { type: 'append', key: 'my x', value: 'a  b' }, 'a  b', 1),
    answered('B', { type: 'get', key: 'my x' }, 'c d', 3),
  ]
  expect(findWrongAnswers(operations).wrong.map(({ sentence }) => sentence)).toEqual([
    'B read key “my x” as “c d” after A was told that “append ‘a␣␣b’ to ‘my x’” is done.',
  ])
})
