import { expect, it } from 'vitest'

import { encodeCommand } from '../../../core/kv/command'
import { logAfter, logIndex, term, type Log } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import { cellsOf, columnsOf, countWords, sideOf, termsOf } from './compare-words'
import type { ComparedRow, Comparison } from './differences'
import type { ServerDifference } from './differences-state'

function logOf(terms: readonly number[], baseIndex = 0): Log {
  const entries = terms.map((each) => ({ type: 'noop', term: term(each) }) as const)
  return logAfter(logIndex(baseIndex), term(baseIndex === 0 ? 0 : 1), entries)
}

it.each([
  [null, null, null, []],
  [3, null, null, [1, 2, 3]],
  [null, 2, 1, [1, 2]],
  [5, 20, null, [12, 13, 14, 15, 16, 17, 18, 19, 20]],
  [20, 5, 6, [3, 4, 5, 6, 7, 8, 9, 10, 11]],
  [20, 20, 19, [12, 13, 14, 15, 16, 17, 18, 19, 20]],
])(
  'logs that end at %s and %s, and differ from %s, show the indexes %j',
  (a, b, index, columns) => {
    const endingAt = (last: number | null) => (last === null ? null : logOf([], last))
    const logs = { a: endingAt(a), b: endingAt(b) }
    expect(columnsOf({ logs, firstDifference: index } as ServerDifference)).toEqual(columns)
  },
)

it('compares only the entries that neither snapshot has replaced', () => {
  const cells = cellsOf('S1', logOf([1, 1, 2], 1), logOf([1, 3, 3], 2), [1, 2, 3, 4, 5, 6], 3)
  expect(cells.map(({ term: each }) => each)).toEqual([null, 1, 1, 2, null, null])
  expect(cells.map(({ label }) => label)).toEqual([
    'S1, index 1: in the snapshot',
    'S1, index 2: term 1, no-op, committed',
    'S1, index 3: term 1, no-op, committed',
    'S1, index 4: term 2, no-op, stored, differs',
    'S1, index 5: no entry, differs',
    'S1, index 6: no entry',
  ])
})

it('counts a snapshot as committed, and an entry as different if the other server is missing', () => {
  expect(cellsOf('S1', logOf([1], 1), null, [1, 2], 0)).toMatchObject([
    { isCut: true, isCommitted: true, differs: false },
    { isCut: false, isCommitted: false, differs: true },
  ])
})

it('gives a compare-and-set, and the entry beside it, room for the whole text', () => {
  const operation = { type: 'cas', key: 'x', expected: '1', value: '2' } as const
  const command = encodeCommand({
    type: 'operation',
    client: clientId('C1'),
    serial: 1,
    lowest: 0,
    operation,
  })
  const long = logAfter(logIndex(0), term(0), [{ type: 'command', term: term(1), command }])
  expect(cellsOf('S1', long, logOf([1]), [1], 0)).toMatchObject([{ text: 'x=2 if 1', letters: 8 }])
  expect(cellsOf('S1', logOf([1, 1]), long, [1, 2], 0).map(({ letters }) => letters)).toEqual([
    8, 5,
  ])
})

it('lists the terms of the last twenty entries', () => {
  const terms = Array.from({ length: 22 }, (_, i) => i + 1)
  expect(termsOf(logOf(terms))).toBe(terms.slice(2).join(','))
})

it.each([
  [0, 0, 0, '1 event in both, no differences.'],
  [1, 0, 0, '1 event in both, 1 differs, 0 only in main, 0 only in fork.'],
  [0, 2, 2, '1 event in both, 0 differ, 2 only in main, 2 only in fork.'],
  [2, 2, 0, '1 event in both, 2 differ, 2 only in main, 0 only in fork.'],
])('counts %i, %i and %i different events', (differs, onlyA, onlyB, words) => {
  const comparison = { counts: { both: 1, differs, onlyA, onlyB } } as Comparison
  expect(countWords(comparison, 'main', 'fork')).toBe(words)
})

it('has a row’s event only on the side of its branch', () => {
  const rows: readonly object[] = [{ a: { event: 4 } }, { b: { event: 5 } }]
  const eventsOn = (side: 'a' | 'b') => rows.map((row) => sideOf(row as ComparedRow, side)?.event)
  expect(eventsOn('a')).toEqual([4, undefined])
  expect(eventsOn('b')).toEqual([undefined, 5])
})
