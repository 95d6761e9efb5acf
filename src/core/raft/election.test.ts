import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { configurationOf } from './configuration'
import { isUpToDate } from './election'
import { fromMs, serverId, term, logIndex, micros } from './ids'
import { lastPosition } from './log'
import { allRules } from './rules'
import { snapshotOf } from './snapshot'
import type { RaftStep } from './step'
import { createTestCluster } from './testing/cluster'
import {
  appendEntries,
  voteFrom,
  ofType,
  preVote,
  preVoteFrom,
  requestVote,
  installSnapshot,
} from './testing/messages'
import {
  electionTimeout,
  ids,
  leaderOf,
  nodeOf,
  receive,
  s1,
  s2,
  s3,
  step,
  stepAt,
  heartbeatTimeout,
  ms,
  s4,
  s5,
  shipped,
  logOf,
} from './testing/situation'
import { nextDeadline } from './timers'

describe('a timer that runs out', () => {
  it('starts an election: next term, own vote, a request to each other server (§5.2)', () => {
    const { node, messages, decisions } = step(
      nodeOf({ log: [1, 2], currentTerm: 4 }),
      electionTimeout,
    )
    expect(node).toMatchObject({ currentTerm: 5, votedFor: s1 })
    expect(node.role).toMatchObject({ type: 'candidate', votes: { S1: true } })
    expect(messages).toEqual(
      [s2, s3].map((to) => ({
        type: 'RequestVote',
        from: s1,
        to,
        term: 5,
        lastLogIndex: 2,
        lastLogTerm: 2,
        isTransfer: false,
      })),
    )
    expect(decisions.map(({ type }) => type)).toEqual(['timedOut', 'becameCandidate'])
  })

  it('is heard on waking, not before its time', () => {
    const node = nodeOf()
    const deadline = nextDeadline(node) ?? expect.fail('no timer')
    expect(stepAt(node, deadline - 1, { type: 'wake' }).node.role.type).toBe('follower')
    expect(stepAt(node, deadline, { type: 'wake' }).node.role.type).toBe('candidate')
  })

  it('means nothing to a leader', () => {
    expect(step(leaderOf(), electionTimeout).decisions).toEqual([])
  })

  it('makes the only voter leader at once', () => {
    const { node, messages } = step(nodeOf({ voters: 1 }), electionTimeout)
    expect(node.role.type).toBe('leader')
    expect(messages).toEqual([])
  })

  it('is drawn anew each time, within the limits and up to both of them (§5.2)', () => {
    const options = { electionTimeoutMin: fromMs(0.001), electionTimeoutMax: fromMs(0.004) }
    const drawn = new Set<number>()
    let node = nodeOf({ options })
    for (let i = 0; i < 200; i++) {
      node = step(node, electionTimeout).node
      if (node.role.type === 'candidate') drawn.add(node.role.electionTimeout)
    }
    expect([...drawn].sort((a, b) => a - b)).toEqual([1, 2, 3, 4])
  })
})

describe('a candidate', () => {
  const candidate = step(nodeOf({ voters: 5, currentTerm: 1 }), electionTimeout).node

  it.each([
    { votes: [], role: 'candidate', why: 'needs more than its own vote' },
    { votes: [voteFrom(s2, 2)], role: 'candidate', why: 'needs more than two of five' },
    { votes: [voteFrom(s2, 2), voteFrom(s3, 2)], role: 'leader', why: 'wins with three of five' },
    { votes: [voteFrom(s2, 2), voteFrom(s2, 2)], role: 'candidate', why: 'counts no voter twice' },
    { votes: [voteFrom(s2, 2), voteFrom(s3, 2, false)], role: 'candidate', why: 'counts no refusal' },
    { votes: [voteFrom(s2, 1), voteFrom(s3, 1)], role: 'candidate', why: 'counts no vote of an older term' },
    { votes: [voteFrom(serverId('S8'), 2), voteFrom(serverId('S9'), 2)], role: 'candidate', why: 'counts no stranger' },
    { votes: [voteFrom(s2, 3, false)], role: 'follower', why: 'gives up when it hears of a higher term' },
  ])('$why', ({ votes, role }) => {
    expect(step(candidate, ...votes.map(receive)).node.role.type).toBe(role)
  }) // prettier-ignore

  it.each([
    {
      request: 2,
      role: 'follower',
      why: 'gives up to a leader of its own term, and keeps its vote',
    },
    { request: 1, role: 'candidate', why: 'goes on when the leader is of an older term' },
  ])('$why (§5.2)', ({ request, role }) => {
    const { node } = step(candidate, receive(appendEntries(request, [0, 0])))
    expect(node).toMatchObject({ role: { type: role }, votedFor: s1, currentTerm: 2 })
  })

  it('tries again in the next term when nobody wins', () => {
    expect(step(candidate, electionTimeout).node).toMatchObject({ currentTerm: 3, votedFor: s1 })
  })

  it('takes a majority and no fewer, whatever the size of the cluster', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5 }), fc.nat(4), (voters, granted) => {
        const before = step(nodeOf({ voters }), electionTimeout).node
        const votes = ids
          .slice(1, Math.min(voters, 1 + granted))
          .map((from) => receive(voteFrom(from, 1)))
        const isElected = 2 * (1 + votes.length) > voters
        expect(step(before, ...votes).node.role.type).toBe(isElected ? 'leader' : 'candidate')
      }),
    )
  })

  it('tells a vote that comes too late from one that counts', () => {
    const late = step(leaderOf({ currentTerm: 2 }), receive(voteFrom(s3, 2))).decisions
    expect(late).toEqual([
      {
        type: 'voteIgnored',
        granted: true,
        isPreVote: false,
        from: s3,
        because: 'notCandidate',
        term: 2,
      },
    ])
  })
})

const on = { options: { preVote: true } }
const follower = (log: readonly number[] = [1], currentTerm = 3) =>
  nodeOf({ ...on, log, currentTerm })
const asking = step(follower(), electionTimeout)
const answersOf = ({ messages }: RaftStep) =>
  ofType(messages, 'PreVoteResponse').map(({ term, voteGranted }) => [term, voteGranted])

describe('a server whose timer runs out, with pre-vote (thesis §9.6)', () => {
  it('asks all voters about the next term, and begins none', () => {
    expect(asking.node).toMatchObject({
      currentTerm: 3,
      votedFor: null,
      role: { type: 'preCandidate' },
    })
    expect(asking.messages).toEqual(
      [s2, s3].map((to) => ({
        type: 'PreVote',
        from: s1,
        to,
        term: 4,
        lastLogIndex: 1,
        lastLogTerm: 1,
      })),
    )
  })

  it('forgets the leader it had, so that it refuses nobody for its sake', () => {
    const led = stepAt(follower(), ms(10), receive(appendEntries(3, [1, 1]))).node
    const { messages } = stepAt(led, ms(20), electionTimeout, receive(preVote(s3, 4, [1, 1])))
    expect(ofType(messages, 'PreVoteResponse')).toMatchObject([{ to: s3, voteGranted: true }])
  })

  it.each([
    { answers: [preVoteFrom(s2, 4)], role: 'candidate', term: 4, why: 'campaigns when a majority would vote for it' },
    { answers: [preVoteFrom(s2, 3, false)], role: 'preCandidate', term: 3, why: 'does not when it is refused' },
    { answers: [preVoteFrom(s2, 3)], role: 'preCandidate', term: 3, why: 'ignores a grant for another term than asked' },
    { answers: [preVoteFrom(s2, 9, false)], role: 'follower', term: 9, why: 'follows the higher term of a refusal' },
    { answers: [preVoteFrom(s2, 9)], role: 'preCandidate', term: 3, why: 'takes no term from a grant: nobody has begun it' },
    { answers: [preVoteFrom(s4, 4), preVoteFrom(s5, 4)], role: 'preCandidate', term: 3, why: 'counts no stranger' },
    { answers: [voteFrom(s2, 3)], role: 'preCandidate', term: 3, why: 'does not take a vote for a pre-vote' },
    { answers: [appendEntries(3, [1, 1])], role: 'follower', term: 3, why: 'gives up to the leader of its term' },
    { answers: [preVoteFrom(s2, 3, false), preVoteFrom(s3, 4)], role: 'candidate', term: 4, why: 'needs no more than a majority' },
  ])('$why', ({ answers, role, term }) => {
    const { node } = step(asking.node, ...answers.map(receive))
    expect(node).toMatchObject({ role: { type: role }, currentTerm: term })
  }) // prettier-ignore

  it('keeps its vote when it gives up to a leader of the same term', () => {
    const voted = nodeOf({ ...on, currentTerm: 3, votedFor: s2 })
    const { node } = step(voted, electionTimeout, receive(appendEntries(3, [0, 0])))
    expect(node.votedFor).toBe(s2)
    expect(step(node, receive(requestVote(s3, 3, [9, 3]))).messages).toMatchObject([
      { voteGranted: false },
    ])
  })

  it('asks again, of the same term, when its timer runs out again', () => {
    const { node, messages } = step(asking.node, electionTimeout)
    expect(node.currentTerm).toBe(3)
    expect(messages.map(({ term }) => term)).toEqual([4, 4])
  })

  it('as a candidate that nobody elected asks about the next term first', () => {
    const candidate = step(asking.node, receive(preVoteFrom(s2, 4))).node
    const { node, messages } = step(candidate, electionTimeout)
    expect(node).toMatchObject({ currentTerm: 4, role: { type: 'preCandidate' } })
    expect(messages.map(({ type, term }) => [type, term])).toEqual([
      ['PreVote', 5],
      ['PreVote', 5],
    ])
  })

  it('ignores a grant that comes when it is candidate already', () => {
    const candidate = step(asking.node, receive(preVoteFrom(s2, 4))).node
    const late = step(candidate, receive(preVoteFrom(s3, 4)))
    expect(late.node.role).toEqual(candidate.role)
    expect(late.decisions).toMatchObject([{ type: 'voteIgnored', because: 'notCandidate' }])
  })

  it('alone leads at once', () => {
    const { node } = step(nodeOf({ ...on, voters: 1 }), electionTimeout)
    expect(node).toMatchObject({ currentTerm: 1, role: { type: 'leader' } })
  })
})

describe('a server that is asked for a pre-vote', () => {
  it.each([
    { asked: 4, last: [1, 1], answer: [4, true], why: 'grants it with the term asked for' },
    { asked: 9, last: [1, 1], answer: [9, true], why: 'grants it for any later term' },
    { asked: 4, last: [0, 0], answer: [3, false], why: 'refuses a log behind its own, with its own term' },
    { asked: 2, last: [9, 2], answer: [3, false], why: 'answers an older term with its own, or both stand still (etcd #8525)' },
    { asked: 3, last: [1, 1], answer: [3, true], why: 'grants its own term while it has its vote' },
  ] as const)('$why', ({ asked, last, answer }) => {
    const before = follower()
    const after = stepAt(before, ms(20), receive(preVote(s2, asked, last)))
    expect(answersOf(after)).toEqual([answer])
    expect(after.node).toEqual(before)
  }) // prettier-ignore

  it('refuses its own term once its vote of that term is given', () => {
    const voted = nodeOf({ ...on, currentTerm: 3, votedFor: s3 })
    expect(answersOf(step(voted, receive(preVote(s2, 3, [0, 0]))))).toEqual([[3, false]])
    expect(answersOf(step(voted, receive(preVote(s2, 4, [0, 0]))))).toEqual([[4, true]])
  })

  it.each([
    {
      after: 149.999,
      answer: [3, false],
      why: 'just less than 150 ms after it heard its leader: no',
    },
    { after: 150, answer: [4, true], why: 'at 150 ms: yes' },
  ])('$why, whatever stickiness says', ({ after, answer }) => {
    const led = stepAt(follower(), ms(10), receive(appendEntries(3, [1, 1]))).node
    expect(answersOf(stepAt(led, ms(10 + after), receive(preVote(s3, 4, [1, 1]))))).toEqual([
      answer,
    ])
  })

  it('refuses it as leader, and leads on', () => {
    const leader = leaderOf({ currentTerm: 3 })
    const after = step(leader, receive(preVote(s2, 9, [9, 3])))
    expect(answersOf(after)).toEqual([[3, false]])
    expect(after.node).toEqual(leader)
  })
})

it('a server that was cut off comes back without a higher term, and disturbs nobody', () => {
  const cluster = createTestCluster(
    [s1, s2, s3].map((id, seed) => nodeOf({ id, seed, options: shipped })),
  )
  cluster.give(s1, electionTimeout)
  cluster.settle()
  cluster.reachable.delete(s3)
  for (let i = 0; i < 50; i++) cluster.give(s3, electionTimeout)
  cluster.settle()
  cluster.reachable.add(s3)
  cluster.give(s3, electionTimeout)
  cluster.settle()
  cluster.give(s1, heartbeatTimeout)
  cluster.settle()
  expect(cluster.nodes().map(({ currentTerm }) => currentTerm)).toEqual([1, 1, 1])
  expect(cluster.node(s1).role.type).toBe('leader')
  expect(cluster.node(s3).role).toMatchObject({ type: 'follower', leaderId: s1 })
})

describe('a log is at least as up-to-date (§5.4.1) when', () => {
  it.each([
    { mine: [1, 1, 2], theirs: [1, 3], expected: true, why: 'a later term beats a longer log' },
    { mine: [1, 1, 2], theirs: [1, 2], expected: false, why: 'same term, shorter log' },
    { mine: [1, 1, 2], theirs: [1, 1, 2], expected: true, why: 'equal logs' },
    { mine: [1, 1, 2], theirs: [1, 1, 2, 2], expected: true, why: 'same term, longer log' },
    { mine: [1, 1, 2], theirs: [1, 1, 1, 1], expected: false, why: 'an older term, however long' },
    { mine: [], theirs: [], expected: true, why: 'two empty logs' },
    { mine: [1], theirs: [], expected: false, why: 'an empty log against any other' },
  ])('$why', ({ mine, theirs, expected }) => {
    const [a, b] = [lastPosition(logOf(...theirs)), lastPosition(logOf(...mine))]
    expect(isUpToDate(a, b, allRules)).toBe(expected)
  })
})

describe('a voter', () => {
  it.each([
    { votedFor: null, from: s2, request: 2, last: [2, 1], granted: true, why: 'gives its vote to who asks first' },
    { votedFor: s2, from: s2, request: 2, last: [2, 1], granted: true, why: 'gives it to the same candidate again' },
    { votedFor: s3, from: s2, request: 2, last: [2, 1], granted: false, why: 'gives it to nobody else' },
    { votedFor: s3, from: s2, request: 3, last: [2, 1], granted: true, why: 'has a vote again in a higher term' },
    { votedFor: null, from: s2, request: 1, last: [9, 1], granted: false, why: 'refuses an older term' },
    { votedFor: null, from: s2, request: 2, last: [1, 1], granted: false, why: 'refuses a log behind its own' },
    { votedFor: null, from: s2, request: 3, last: [1, 1], granted: false, why: 'refuses it in a higher term too' },
  ] as const)('$why', ({ votedFor, from, request, last, granted }) => {
    const before = nodeOf({ currentTerm: 2, votedFor, log: [1, 1] })
    const { node, messages, decisions } = stepAt(before, 7, receive(requestVote(from, request, last)))
    const expectedTerm = Math.max(2, request)
    expect(messages).toEqual([
      { type: 'RequestVoteResponse', from: 'S1', to: from, term: expectedTerm, voteGranted: granted },
    ])
    expect(node.currentTerm).toBe(expectedTerm)
    const kept = request > 2 ? null : votedFor
    expect(node.votedFor).toBe(granted ? from : kept)
    expect(decisions.at(-1)?.type).toBe(granted ? 'voteGranted' : 'voteRefused')
  }) // prettier-ignore

  it('starts its timer anew when it grants, not when it refuses', () => {
    const before = nodeOf({ currentTerm: 2, log: [1, 1] })
    const timer = (last: readonly [number, number]) =>
      stepAt(before, 90_000, receive(requestVote(s2, 2, last))).node.role
    expect(timer([1, 1])).toEqual(before.role)
    const drawn = timer([2, 1])
    expect(drawn).toHaveProperty('electionTimeout')
    if (drawn.type === 'leader') expect.fail('a voter is no leader')
    expect(drawn.electionDeadline).toBe(90_000 + drawn.electionTimeout)
  })

  it('says why it refuses, with what it compared', () => {
    const before = nodeOf({ currentTerm: 2, votedFor: s3, log: [1, 1] })
    const because = (...request: Parameters<typeof requestVote>) => {
      const decision = stepAt(before, 0, receive(requestVote(...request))).decisions.at(-1)
      return decision?.type === 'voteRefused' ? decision.because : null
    }
    expect(because(s2, 1, [9, 1])).toEqual({
      type: 'olderTerm',
      term: term(1),
      currentTerm: term(2),
    })
    expect(because(s2, 2, [9, 1])).toEqual({ type: 'voted', votedFor: s3 })
    expect(because(s2, 3, [1, 1])).toEqual({
      type: 'logBehind',
      mine: { index: 2, term: 1 },
      theirs: { index: 1, term: 1 },
    })
  })
})

const options = { sticky: true }
const led = stepAt(
  nodeOf({ options, currentTerm: 1 }),
  ms(10),
  receive(appendEntries(1, [0, 0])),
).node

describe('who hears a leader, and is asked for a vote (§6; thesis §4.2.3)', () => {
  it.each([
    { after: 149, isTransfer: false, answers: 0, term: 1, why: 'neither answers nor takes the term' },
    { after: 150, isTransfer: false, answers: 1, term: 9, why: 'listens again after the shortest election timeout' },
    { after: 1, isTransfer: true, answers: 1, term: 9, why: 'listens at once where the leader wants it so (thesis §3.10)' },
  ])('$why', ({ after, isTransfer, answers, term }) => {
    const asked = stepAt(led, ms(10 + after), receive(requestVote(s3, 9, [0, 0], isTransfer)))
    expect(asked.messages).toHaveLength(answers)
    expect(asked.node.currentTerm).toBe(term)
    if (answers === 0) {
      expect(asked.node).toEqual(led)
      expect(asked.decisions).toEqual([{ type: 'voteRequestIgnored', from: s3, term: 9, leaderId: s2 }])
    }
  }) // prettier-ignore

  it('is a leader itself: it ignores every candidate but a successor', () => {
    const leader = leaderOf({ options, currentTerm: 1 })
    expect(step(leader, receive(requestVote(s3, 9, [9, 9]))).node).toEqual(leader)
    const { node } = step(leader, receive(requestVote(s3, 9, [9, 9], true)))
    expect(node).toMatchObject({ currentTerm: 9, votedFor: s3 })
  })

  it('has heard it by a piece of a snapshot too', () => {
    const request = installSnapshot(
      1,
      snapshotOf(logIndex(4), term(1), configurationOf([s1, s2, s3]), 'state'),
    )
    const heard = stepAt(nodeOf({ options }), ms(10), receive(request)).node
    expect(stepAt(heard, ms(20), receive(requestVote(s3, 9, [9, 9]))).messages).toEqual([])
  })

  it.each([
    { before: step(led, electionTimeout).node, why: 'a candidate hears nobody' },
    {
      before: nodeOf({ options, currentTerm: 1, votedFor: s2 }),
      why: 'nor does who has just started',
    },
    {
      before: { ...led, options: { ...led.options, sticky: false } },
      why: 'nor matters it with stickiness off',
    },
  ])('$why', ({ before }) => {
    expect(stepAt(before, ms(20), receive(requestVote(s3, 9, [9, 9]))).messages).toMatchObject([
      { voteGranted: true, term: 9 },
    ])
  })
})

it('a server that got stuck in a higher term is brought back by its answer to an older one (A13)', () => {
  const cluster = createTestCluster(
    [s1, s2, s3].map((id, seed) =>
      nodeOf({ id, seed, options: { sticky: true, checkQuorum: true } }),
    ),
  )
  cluster.give(s1, electionTimeout)
  cluster.settle()
  cluster.reachable.delete(s3)
  for (let i = 0; i < 8; i++) cluster.give(s3, electionTimeout)
  cluster.drop()
  cluster.reachable.add(s3)
  cluster.give(s1, heartbeatTimeout)
  cluster.settle()
  expect(cluster.node(s1)).toMatchObject({ currentTerm: 9, role: { type: 'follower' } })
  cluster.now = micros(ms(1000))
  cluster.give(s1, electionTimeout)
  cluster.settle()
  expect(cluster.node(s1)).toMatchObject({ currentTerm: 10, role: { type: 'leader' } })
  expect(cluster.node(s3).currentTerm).toBe(10)
})
