import { expect, it } from 'vitest'

import { logIndex, term } from './ids'
import { allRules } from './rules'
import { leaderOf, leading, progressOf, receive, s1, s2, step } from './testing/situation'

const { sendNextBatch: _, ...releasedRules } = allRules

it.each([
  { name: 'with flow control', flow: true, rules: allRules, nextIndex: 3 },
  { name: 'without flow control', flow: false, rules: allRules, nextIndex: 3 },
  { name: 'in a released recording', flow: false, rules: releasedRules, nextIndex: 1 },
])(
  'a late hint below matchIndex 2 gives nextIndex $nextIndex $name',
  ({ flow, rules, nextIndex }) => {
    const elected = leaderOf({
      log: [1, 1, 1, 1],
      currentTerm: 2,
      options: { flow, backtrack: 'fast' },
    })
    const role = leading(elected)
    const follower = { ...progressOf(elected, s2), matchIndex: logIndex(2), nextIndex: logIndex(5) }
    const leader = {
      ...elected,
      rules,
      role: { ...role, progress: { ...role.progress, [s2]: follower } },
    }
    const refusal = receive({
      type: 'AppendEntriesResponse',
      from: s2,
      to: s1,
      term: term(2),
      round: role.round,
      success: false,
      prevLogIndex: logIndex(4),
      conflictTerm: null,
      conflictIndex: logIndex(1),
    })
    expect(progressOf(step(leader, refusal).node, s2).nextIndex).toBe(nextIndex)
  },
)
