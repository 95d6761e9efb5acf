import { expect, it } from 'vitest'

import { keptWords } from './KeptLine'

it.each([
  { events: 1, earliest: 0, spilled: 0, says: '1 event, all stored.' },
  { events: 118_204, earliest: 0, spilled: 0, says: '118,204 events, all stored.' },
  {
    events: 118_204,
    earliest: 0,
    spilled: 78_000,
    says: '118,204 events, 78,000 of them on disk.',
  },
  {
    events: 118_204,
    earliest: 20_481,
    spilled: 0,
    says: '118,204 events; those before event 20,481 are no longer stored.',
  },
  {
    events: 118_204,
    earliest: 20_481,
    spilled: 78_000,
    says: '118,204 events, 78,000 of them on disk; those before event 20,481 are no longer stored.',
  },
])('$says', ({ says, ...kept }) => {
  expect(keptWords(kept)).toBe(says)
})
