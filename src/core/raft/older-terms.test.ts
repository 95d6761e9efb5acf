import { describe, expect, it } from 'vitest'

import { configurationOf } from './configuration'
import { logIndex, term } from './ids'
import type { RaftMessage } from './messages'
import type { RaftNode } from './node'
import { snapshotOf } from './snapshot'
import { appendEntries, installSnapshot, preVote, requestVote } from './testing/messages'
import { electionTimeout, leaderOf, nodeOf, receive, s1, s2, s3, step } from './testing/situation'

const snapshot = snapshotOf(logIndex(2), term(1), configurationOf([s1, s2, s3]), 'a b')

/** S1 sent `request` in term 1. S2 responds in term 3, and S1 gets the response. */
function afterRoundTrip(sender: RaftNode, request: RaftMessage) {
  const receiver = nodeOf({ id: s2, currentTerm: 3, rules: sender.rules })
  const { messages } = step(receiver, receive({ ...request, from: s1, to: s2 }))
  expect(messages).toMatchObject([{ to: s1, term: 3 }])
  return step(sender, ...messages.map(receive))
}

describe.each([true, false])('a response to a request of an older term, flow=%s', (flow) => {
  const situation = { currentTerm: 3, snapshot: [3, 1], log: [1, 1], options: { flow } } as const
  const requests = [
    { field: 'AppendEntries.round', request: appendEntries(1, [0, 0], [], 0, s1, 9) },
    { field: 'AppendEntries.prevLogIndex', request: appendEntries(1, [5, 1]) },
    { field: 'InstallSnapshot.round', request: installSnapshot(1, snapshot, 0, 1, s1, 9) },
    // With flow control, only a leader that is sending a snapshot looks at this field.
    ...(flow ? [] : [{ field: 'lastIncludedIndex', request: installSnapshot(1, snapshot) }]),
  ]

  it.each(requests)('does not reach the leader through $field', ({ request }) => {
    const effect = (echoOnlyWithinTerm: boolean) => {
      const leader = leaderOf({ ...situation, rules: { echoOnlyWithinTerm } })
      const { node, messages } = afterRoundTrip(leader, request)
      return { role: node.role, messages }
    }
    const unchanged = { role: leaderOf(situation).role, messages: [] }
    expect(effect(true)).toEqual(unchanged)
    expect(effect(false)).not.toEqual(unchanged)
  })

  it.each(requests)('still deposes a leader of term 2: $field', ({ request }) => {
    const { node } = afterRoundTrip(leaderOf({ ...situation, currentTerm: 2 }), request)
    expect(node).toMatchObject({ currentTerm: 3, role: { type: 'follower' } })
  })
})

it.each([
  { role: 'candidate', currentTerm: 2, request: requestVote(s1, 1, [0, 0]) },
  { role: 'preCandidate', currentTerm: 3, request: preVote(s1, 1, [0, 0]) },
])('a $role gets no vote for a request of an older term', ({ role, currentTerm, request }) => {
  const follower = nodeOf({ currentTerm, options: { preVote: role === 'preCandidate' } })
  const { node } = afterRoundTrip(step(follower, electionTimeout).node, request)
  expect(node.role).toMatchObject({ type: role, votes: { S2: false } })
})
