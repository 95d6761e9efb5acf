import { describe, expect, it } from 'vitest'

import type { RaftMessage } from './messages'
import type { RaftNode } from './node'
import { accepted, appendEntries, preVote, requestVote, voteFrom } from './testing/messages'
import {
  heartbeatTimeout,
  leaderOf,
  ms,
  nodeOf,
  read,
  receive,
  s2,
  s3,
  step,
  stepAt,
  stored,
} from './testing/situation'
import { nextDeadline } from './timers'

const safe = { sticky: true, safeLeases: true }

function grants(node: RaftNode, atMs: number, request: RaftMessage): boolean {
  const { decisions } = stepAt(node, ms(atMs), receive(request))
  return decisions.some(({ type }) => type === 'voteGranted')
}

describe.each([
  { event: 'a restart', voter: (options: typeof safe) => nodeOf({ currentTerm: 1, options }) },
  {
    event: 'a heartbeat and a late response with a higher term',
    voter: (options: typeof safe) =>
      step(nodeOf({ options }), receive(appendEntries(1, [0, 0])), receive(voteFrom(s3, 2, false)))
        .node,
  },
])('after $event', ({ voter }) => {
  it.each([requestVote(s3, 3, [0, 0]), preVote(s3, 3, [0, 0])])(
    'a voter grants no $type for 150 ms',
    (request) => {
      expect(grants(voter(safe), 149, request)).toBe(false)
      expect(grants(voter(safe), 150, request)).toBe(true)
      expect(grants(voter({ ...safe, safeLeases: false }), 0, request)).toBe(true)
      expect(grants(voter({ ...safe, sticky: false }), 0, request)).toBe(true)
    },
  )

  it('it does not campaign meanwhile, but votes in a leadership transfer', () => {
    expect(nextDeadline(voter(safe))).toBeGreaterThanOrEqual(ms(150))
    expect(grants(voter(safe), 0, requestVote(s3, 3, [0, 0], true))).toBe(true)
  })
})

it('a server that has never been in a term votes at once', () => {
  expect(grants(nodeOf({ options: safe }), 0, requestVote(s3, 1, [0, 0]))).toBe(true)
})

it.each([
  { sticky: true, decision: 'leaseRead' },
  { sticky: false, decision: 'readNoted' },
])('with sticky=$sticky, a lease read leads to $decision', ({ sticky, decision }) => {
  const { node } = step(leaderOf({ options: { ...safe, sticky } }), stored(1), heartbeatTimeout)
  const confirmed = step(node, receive(accepted(s2, 1, 1, 1))).node
  expect(step(confirmed, read(7, true)).decisions).toMatchObject([{ type: decision }])
})
