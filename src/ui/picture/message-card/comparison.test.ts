import { describe, expect, it } from 'vitest'

import {
  allRules,
  entriesBetween,
  logAfter,
  logIndex,
  term,
  type Log,
  type RaftNode,
} from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import {
  divergentLog,
  extended,
  leaderLog,
  s1,
  s2,
  s3,
  s4,
  s5,
  through,
} from '../../../core/world/testing/sample-log'
import { sampleMessages } from '../../../core/world/testing/sample-messages'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { InFlight } from '../../../core/world/world'
import { compareLogs, outcomeOf, receiverOf, type Cell } from './comparison'

const world = sampleWorld()
const flights = sampleMessages()
/** S1 sends S5 entries 9 to 12 of term 3, after (8, term 2). S3 asks S5 for its vote in term 4, with (9, term 3). */
const [append, , , vote] = flights as [InFlight, InFlight, InFlight, InFlight]
const snapshotThrough = (index: number) => logAfter(logIndex(index), term(3), [])
const longerInTerm1 = extended(through(leaderLog, 4), Array(5).fill({ type: 'noop', term: 1 }))

/** The card's two sentences, if S5 had this state. */
function sentences(message: Message, changes: Partial<RaftNode>): string {
  const receiver = receiverOf(append, world)
  if (receiver?.node == null) throw new Error('S5 is up.')
  const node = { ...receiver.node, commitIndex: logIndex(0), ...changes }
  const outcome = outcomeOf(message, { ...receiver, node, log: node.log })
  return `${compareLogs(message, node.log)?.result?.text} ${outcome}`
}

describe('an AppendEntries beside the log of its receiver', () => {
  const match = 'Match: S5 has term 2 at index 8 too.'
  const conflict = 'Conflict: S5 has term 1 at index 8, not term 2.'
  it.each<[Partial<RaftNode>, string]>([
    [{ log: through(leaderLog, 8) }, `${match} S5 would store entries 9 to 12.`],
    [{ log: through(leaderLog, 11) }, `${match} S5 would store index 12.`],
    [{ log: leaderLog }, `${match} S5 would accept, with nothing new to store.`],
    [
      { log: divergentLog },
      `${match} S5 would delete its log from index 9 on and store entries 9 to 12.`,
    ],
    [{ log: through(leaderLog, 7) }, 'Too short: S5 has no entry at index 8. S5 would refuse.'],
    [{ log: longerInTerm1 }, `${conflict} S5 would refuse.`],
    [
      { log: snapshotThrough(10) },
      'Index 8 is inside S5’s snapshot: committed, so it counts as a match. S5 would store entries 11 to 12.',
    ],
    [{ currentTerm: term(4) }, `${match} Old term: S5 is in term 4. It would refuse.`],
    [
      { log: longerInTerm1, rules: { ...allRules, checkPreviousEntry: false } },
      `${conflict} S5 would delete its log from index 9 on and store entries 9 to 12.`,
    ],
  ])('%#: says what the receiver would do', (changes, expected) => {
    expect(sentences(append.message, changes)).toBe(expected)
  })

  const termOf = (cell: Cell | null) => (typeof cell === 'string' ? cell : (cell?.term ?? '-'))
  const columns = (message: Message, log: Log) =>
    compareLogs(message, log)?.columns.map(
      ({ index, sent, stored }) => `${index}: ${termOf(sent)} ${termOf(stored)}`,
    )

  it('has a column for prevLogIndex and each entry, and shows where a short log ends', () => {
    expect(columns(append.message, divergentLog)?.join(', ')).toBe(
      '8: 2 2, 9: 3 2, 10: 3 2, 11: 3 2, 12: 3 none',
    )
    expect(columns(append.message, through(leaderLog, 3))?.slice(0, 2)).toEqual([
      '3: - 1',
      '8: 2 none',
    ])
    expect(columns(append.message, snapshotThrough(9))?.slice(0, 3)).toEqual([
      '8: 2 snapshot',
      '9: 3 3',
      '10: 3 none',
    ])
  })

  it('counts the entries that have no column', () => {
    const entries = entriesBetween(leaderLog, logIndex(1), logIndex(12))
    const start = { prevLogIndex: logIndex(0), prevLogTerm: term(0) }
    const all = { ...append.message, ...start, entries } as Message
    expect(columns(all, leaderLog)).toHaveLength(8)
    expect(compareLogs(all, leaderLog)).toMatchObject({ omitted: 4, result: { isGood: true } })
  })
})

it.each<[Partial<RaftNode>, string]>([
  [
    { log: divergentLog },
    'S3’s log is more up-to-date: its last term is 3, and S5’s is 2. S5 would grant its vote.',
  ],
  [
    { log: leaderLog },
    'S3’s log is less up-to-date: same last term, but shorter. S5 would refuse.',
  ],
  [
    { log: through(leaderLog, 9), currentTerm: term(4), votedFor: s2 },
    'Both logs are equally up-to-date. S5 would refuse: it has voted for S2 in this term.',
  ],
  [
    { log: snapshotThrough(9), currentTerm: term(5) },
    'Both logs are equally up-to-date. Old term: S5 is in term 5. It would refuse.',
  ],
])('%#: a RequestVote compares the two last entries', (changes, expected) => {
  expect(sentences(vote.message, changes)).toBe(expected)
})

it.each([
  [{ to: s4 }, 'S4 is down, so the message would be lost.'],
  [{ from: s1, to: s3 }, 'The link is cut, so the message would be lost.'],
  [{ to: s5, isStray: true }, 'S5 was down, so the message is lost.'],
])('%o is not promised an answer', (changes, expected) => {
  const receiver = receiverOf({ ...append, ...changes }, world)
  expect(receiver && outcomeOf(append.message, receiver)).toBe(expected)
})
