import { expect, it } from 'vitest'

import { medianWords, runsWords } from './timing-words'

const runs = (...times: (number | null)[]) => times.map((ms, i) => ({ ms, terms: 1 + i }))

it.each([
  [runs(300, 100, 2000), 'Half of the runs have a leader after 300 ms.'],
  [runs(null, 100, 1240), 'Half of the runs have a leader after 1.2 s.'],
  [runs(null, 100, null), 'Most runs find no leader within 10 s.'],
  [runs(null, null), 'No run finds a leader within 10 s.'],
])('the median counts runs without a leader as the longest: %#', (elections, words) => {
  expect(medianWords(elections)).toBe(words)
})

it('counts every run once', () => {
  expect(runsWords(runs(200, 400, 600, null))).toBe(
    'Of 4 runs, 1 found a leader in the first election, 2 in a later one, and 1 not within 10 s.',
  )
})
