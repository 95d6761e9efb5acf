import { expect, it } from 'vitest'

import { answerWords, caveatWords } from './fate-words'

const samples = [
  { event: 4, tally: { survived: 5, lost: 3, undecided: 2, losingSeed: 1 } },
  { event: 1200, tally: { survived: 9, lost: 1, undecided: 0, losingSeed: 1 } },
  { event: 1300, tally: null },
]

it.each([
  [3, 'does not exist yet'],
  [4, 'survives in 5 of 10 futures (3 lost, 2 undecided)'],
  [1201, 'survives in 9 of 10 futures from event 1,200'],
  [1300, 'can’t be followed into a snapshot'],
])('at event %i the entry %s', (event, words) => {
  expect(answerWords(samples, event)).toBe(words)
})

it('tells a recording without the entry from futures that have not run yet', () => {
  expect(answerWords([], 4)).toBe('is not in this recording')
  expect(answerWords(null, 4)).toBe('is being followed into random futures…')
})

it('counts the futures that ran, if any did', () => {
  const caveat = 'The share depends on the faults drawn: a sample, not a proof.'
  expect([caveatWords(samples), caveatWords([])]).toEqual([`20 futures ran. ${caveat}`, caveat])
})
