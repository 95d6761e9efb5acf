import { expect, it } from 'vitest'

import { one, textsOf } from '../../app/testing/read-page'
import { openPicture, ringAndRows } from '../../picture/testing/pictures'

const five = 'cluster S1 S2 S3 S4 S5\nready\ntimeout S1\nsettle'
const threeAndSpares =
  'cluster S1 S2 S3\nspare S4 S5\nready\ntimeout S1\nsettle\nput A x=1 @S1\nsettle'

it.each([
  {
    why: 'the minority',
    lines: [five, 'part S1,S2|S3,S4,S5'],
    notes: ['S1 S2 can’t commit, 2 of 5 voters'],
  },
  {
    why: 'both halves of four',
    lines: ['cluster S1 S2 S3 S4\nready', 'part S1,S2|S3,S4'],
    notes: ['No side can commit'],
  },
  {
    why: 'the majority too, if one of it has crashed',
    lines: [five, 'part S1,S2|S3,S4,S5', 'crash S4'],
    notes: ['No side can commit'],
  },
  {
    why: 'each of two small sides',
    lines: [five, 'part S1|S2|S3,S4,S5'],
    notes: ['S1 | S2 can’t commit'],
  },
  {
    why: 'the larger side, if it has a learner and a spare',
    lines: [threeAndSpares, 'demote S4\nsettle', 'part S1,S2|S3,S4,S5'],
    notes: ['S3 S4 S5 can’t commit, 1 of 3 voters'],
  },
  {
    why: 'the larger side, if two of it were removed and don’t know',
    lines: [
      five,
      'put A x=1 @S1\nsettle',
      'part S1,S2,S3|S4,S5',
      'joint S1 S1,S2,S3\nsettle',
      'part S1,S2|S3,S4,S5',
    ],
    notes: ['S3 S4 S5 can’t commit, 1 of 3 voters'],
  },
  {
    why: 'the new majority in joint consensus, but not the old one that knows no change',
    lines: [threeAndSpares, 'part S1,S4,S5|S2,S3', 'joint S1 S1,S2,S3,S4,S5\nsettle'],
    notes: ['S1 S4 S5 can’t commit, 1 of 3 old voters'],
  },
  {
    why: 'only a single server, if less than a majority commits',
    lines: [five, 'opt majorityCommits=false', 'part S1,S2|S3,S4|S5'],
    notes: ['S5 can’t commit, 1 of 5 voters'],
  },
])('the side that can’t commit is $why', async ({ lines, notes }) => {
  await openPicture(lines.join('\n'), ringAndRows)
  await one('[data-divide]')
  expect(textsOf('[data-stuck]')).toEqual(notes)
})
