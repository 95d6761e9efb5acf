import { expect, it } from 'vitest'

import { sampleMessages } from '../world/testing/sample-messages'
import { messageSummary, spokenFlight } from './messages'

it('messages are named for those who do not see them', () => {
  expect(sampleMessages().map(spokenFlight)).toEqual([
    'AppendEntries, S1 to S5, 4 entries',
    'Heartbeat, S1 to S2, term 3',
    'AppendEntries reply, S2 to S1, stored up to 11',
    'RequestVote, S3 to S5, term 4, log ends at 9, term 3',
    'Client request, C1 to S1, y=8',
  ])
})

it('a message is summarized in words', () => {
  expect(sampleMessages().map(({ message }) => messageSummary(message))).toEqual([
    'AppendEntries, term 3, 4 entries after index 8',
    'Heartbeat, term 3, 0 entries after index 11',
    'AppendEntries reply, term 3, stored up to 11',
    'RequestVote, term 4, log ends at index 9 in term 3',
    'Client request, y=8',
  ])
})
