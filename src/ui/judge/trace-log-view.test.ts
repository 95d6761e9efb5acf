import { expect, it } from 'vitest'

import { firstVisibleIndex } from './trace-log-view'

it.each([
  ['the focus is a third of the way in', 50, 0, 47],
  ['the view begins no earlier than the log', 2, 0, 1],
  ['the view ends no later than the log', 99, 0, 92],
  ['paging starts from what is shown', 99, -9, 83],
  ['paging stops at the start', 6, -9, 1],
  ['paging stops at the end', 90, 9, 92],
])('of 100 entries in 9 columns, %s', (_, focus, offset, first) => {
  expect(firstVisibleIndex({ start: 1, end: 100, columns: 9 }, focus, offset)).toBe(first)
})
