import { expect, it } from 'vitest'

import {
  columnAround,
  columnsWithTexts,
  followedColumn,
  placesFrom,
  shareWidth,
  type Wish,
} from './log-columns'

const span = { start: 3, end: 30, seen: 8 }

it.each([
  [30, 0],
  [100, 2],
  [139, 2],
  [140, 3],
  [500, 4],
])('%i pixels hold %i columns with their texts', (room, columns) => {
  const wishes = [40, 60, 40, 20].map((width): Wish => ({ rank: 'command', width, whole: 90 }))
  expect(columnsWithTexts(room, wishes)).toBe(columns)
})

it.each([
  [null, 5, 23],
  [10, 12, 9],
  [10, 20, 14],
  [3, 4, 3],
  [29, 30, 23],
])(
  'with a conflict at %s and a leader’s log of %i, the view starts at %i',
  (conflict, newest, first) => {
    expect(followedColumn(span, conflict, newest)).toBe(first)
  },
)

it.each([
  [3, [], '3 4 5 6 7 8 9 more'],
  [23, [], 'fold 23 24 25 26 27 28 29 30'],
  [22, [], 'fold 22 23 24 25 26 27 28 more'],
  [23, [23], 'fold 23 24 25 26 27 28 29 30'],
  [23, [5], '5 6 gap 25 26 27 28 29 30'],
  [23, [5, 15], '5 6 gap 15 gap 26 27 28 29 30'],
  [23, [23, 5], '5 6 gap 23 gap 26 27 28 29 30'],
  [23, [5, 30], '5 6 gap 25 26 27 28 29 30'],
  [22, [5], '5 6 gap 24 25 26 27 28 more'],
  [28, [], 'fold 28 29 30'],
])('from index %i, with %j pinned, the columns are %s', (first, pinned, places) => {
  expect(placesFrom(span, first, pinned).join(' ')).toBe(places)
})

it.each([
  ['nobody without room', 100, [20, 20, 20, 20, 20]],
  ['a conflict first', 130, [50, 20, 20, 20, 20]],
  ['the newest command next', 160, [50, 20, 50, 20, 20]],
  ['a no-op after all commands, and the rest evenly', 200, [50, 50, 50, 25, 25]],
  ['no column more than it wants', 900, [50, 50, 50, 50, 50]],
])('the width goes to %s', (_, room, widths) => {
  const ranks = ['urgent', 'command', 'command', 'quiet', 'none'] as const
  const wishes = ranks.map((rank): Wish => ({ rank, width: 50, whole: 50 }))
  expect(shareWidth(wishes, room, 20)).toEqual(widths)
})

it.each([
  [110, [20, 20, 50, 20]],
  [140, [20, 20, 80, 20]],
  [170, [20, 50, 50, 50]],
  [200, [20, 50, 80, 50]],
  [260, [20, 80, 80, 80]],
])('of %i pixels, the command that the step is about gets its text first', (room, widths) => {
  const ranks = ['quiet', 'command', 'changed', 'command'] as const
  const wishes = ranks.map((rank): Wish => ({ rank, width: 50, whole: 80 }))
  expect(shareWidth(wishes, room, 20)).toEqual(widths)
})

it.each([
  ['an older command that fits', [50, 50, 90], [20, 50, 20]],
  ['no session while a command has shrunk', [50, 90, 90], [30, 30, 30]],
])('the width that a long command can’t use goes to %s', (_, wanted, widths) => {
  const wishes = wanted.map((width, i): Wish => ({
    rank: i === 0 ? 'quiet' : 'command',
    width,
    whole: width,
  }))
  expect(shareWidth(wishes, 90, 20)).toEqual(widths)
})

it.each([
  ['the focus is a third of the way in', 50, 47],
  ['the view begins no earlier than the log', 2, 1],
  ['the view ends no later than the log', 99, 92],
])('of 100 entries in 9 columns, %s', (_, focus, first) => {
  expect(columnAround({ start: 1, end: 100, seen: 9 }, focus)).toBe(first)
})
