import { describe, expect, it } from 'vitest'

import { messageFields, messagePurpose } from '../../../core/explain/message-fields'
import { messageName, spokenFlight } from '../../../core/explain/messages'
import { entries } from '../../../core/lib/persistent-map'
import { sampleChange } from '../../../core/world/testing/sample-change'

const flights = [...entries(sampleChange().inFlight)]
  .map(([, flight]) => flight)
  .toSorted((a, b) => (a.message.type < b.message.type ? -1 : 1))

describe('messages of members, snapshots and reads', () => {
  it('are named for those who do not see them', () => {
    expect([...new Set(flights.map(spokenFlight))]).toEqual([
      'Client read, C1 to S1, get x',
      'InstallSnapshot, S1 to S5, snapshot through 8, from 0 on',
      'InstallSnapshot reply, S5 to S1, has 16',
      expect.stringMatching(/^PreVote, S3 to S[14], term 4, log ends at 13, term 3$/),
      expect.stringMatching(/^PreVote, S3 to S[14], term 4, log ends at 13, term 3$/),
      'PreVote reply, S4 to S3, refused',
      'ReadIndex, S2 to S1, read 1',
      'ReadIndex reply, S1 to S2, index 12',
      'TimeoutNow, S1 to S4, term 3',
    ])
  })

  it.each(flights)('$message.type has a purpose, fields and a kind', ({ message }) => {
    expect(messagePurpose(message)).toMatch(/^[SC]\d .*\.$/)
    const names = messageFields(message).map(([name]) => name)
    expect(new Set(names).size).toBe(names.length)
    expect(names).toContain('term' in message ? 'term' : 'serial')
    expect(messageName(message)).not.toBe('')
  })
})
