import { describe, expect, it } from 'vitest'

import { leaderLog } from '../../../core/world/testing/sample-log'
import { columnsSeen, evenColumns, followedIndex, placesFrom, shareWidth } from './log-columns'
import type { LogLayout } from './log-layout'

const span = { start: 3, end: 30, seen: 8 }

it.each([
  [50, 40, 4],
  [250, 40, 11],
  [325, 40, 13],
  [500, 40, 21],
  [200, 24, 9],
  [200, 80, 7],
])('%i pixels, with commands of %i, hold %i columns', (room, pitch, columns) => {
  expect(columnsSeen(room, { pitch, narrow: 20 } as LogLayout)).toBe(columns)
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
    expect(followedIndex(span, conflict, newest)).toBe(first)
  },
)

it.each([
  [23, null, '23 24 25 26 27 28 29 30'],
  [22, null, '22 23 24 25 26 27 28 more'],
  [23, 23, '23 24 25 26 27 28 29 30'],
  [23, 5, '5 6 gap 26 27 28 29 30'],
  [28, null, '28 29 30'],
])('from index %i, with %s pinned, the columns are %s', (first, pinned, places) => {
  expect(placesFrom(span, first, pinned).join(' ')).toBe(places)
})

describe('shareWidth', () => {
  /** The indexes that show their commands. Index 5 is a no-op, and each command needs about 10 more pixels. */
  function withCommands(room: number, conflict: number | null, retry = 0): readonly number[] {
    const logs = [{ log: leaderLog, retries: new Map([[retry, 1]]) }]
    return shareWidth([2, 3, 4, 5, 6, 'more'], logs, { room, narrow: 20, conflict }).flatMap(
      (column) => (column.type === 'entries' && column.showsCommands ? column.index : []),
    )
  }

  it.each([
    ['none without room', 120, null, []],
    ['the newest first, and no-ops last', 145, null, [4, 6]],
    ['those at a conflict before the newest', 145, 2, [2, 3]],
    ['only two at a conflict', 157, 2, [2, 3, 6]],
    ['the newest if the conflict is out of view', 145, 1, [4, 6]],
    ['all with much room', 600, null, [2, 3, 4, 5, 6]],
  ])('shows commands: %s', (_, room, conflict, indexes) => {
    expect(withCommands(room, conflict)).toEqual(indexes)
  })

  it('shows no command of a retry', () => {
    expect(withCommands(600, null, 4)).toEqual([2, 3, 5, 6])
  })
})

it.each([
  ['term', false],
  ['inline', true],
])('on a slide, cells of the form %s show commands: %s', (form, showsCommands) => {
  expect(evenColumns([4, 'gap'], { pitch: 40, form } as LogLayout)).toEqual([
    { type: 'entries', index: 4, width: 40, showsCommands },
    { type: 'gap', width: 40 },
  ])
})
