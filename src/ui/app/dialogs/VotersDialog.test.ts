import { expect, it } from 'vitest'

import { changeOf } from './VotersDialog'

it.each([
  {
    before: ['S1', 'S2', 'S3'],
    after: ['S1', 'S2', 'S3'],
    moves: 0,
    how: 'single',
    sentence: 'These are the current voters.',
  },
  {
    before: ['S1', 'S2', 'S3'],
    after: ['S1', 'S2', 'S3', 'S4'],
    moves: 1,
    how: 'single',
    sentence: 'This adds S4. A majority is 2 of 3 now, and 3 of 4 voters afterwards.',
  },
  {
    before: ['S1', 'S2', 'S3'],
    after: ['S1', 'S4', 'S5'],
    moves: 4,
    how: 'joint',
    sentence:
      'This adds S4 S5 and removes S2 S3. A majority is 2 of 3 now, and 2 of 3 voters afterwards.',
  },
  { before: ['S1'], after: [], moves: 1, how: 'single', sentence: 'Choose at least one voter.' },
])('from $before to $after', ({ before, after, ...change }) => {
  expect(changeOf(before, after)).toEqual(change)
})
