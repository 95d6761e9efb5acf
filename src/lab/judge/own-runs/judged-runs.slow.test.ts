import { describe, expect, it } from 'vitest'

import { rules } from '../traces/rule-table'
import type { RuleName } from '../traces/verdict'
import { createDice } from '../../../core/lib/dice'
import type { Rules } from '../../../core/raft/index'
import { lessonFiles } from '../../../course/lesson/course'
import { fuzzerTraces, raftMessagesIn, recorders, traceOfRun, verdictOf } from './testing/run-trace'
import { newWorld } from '../../../core/world/new-world'
import { makeRuleDeck } from '../../../playground/debug/rules/rule-deck'

describe('the judge finds nothing in correct runs', () => {
  it.each([
    ['timed', 1],
    ['clockless', 1],
    ['clockless', 3],
    ['clockless', 5],
    ['clockless', 9],
  ] as const)('%s seed %d', (fuzzer, seed) => {
    const trace = fuzzerTraces[fuzzer](seed)
    expect(raftMessagesIn(trace)).toBeGreaterThan(50)
    for (const [recorder, rewrite] of Object.entries(recorders)) {
      const written = rewrite(trace, seed)
      expect(verdictOf(written), recorder).toMatchObject({
        result: 'nothing forbidden',
        finding: null,
        read: { messages: raftMessagesIn(written) },
      })
    }
  })
})

it.each([1, 3, 5, 9])(
  'seed %d without some of its lines is never accused without an assumption',
  (seed) => {
    const trace = fuzzerTraces.clockless(seed)
    const dice = createDice(seed, 'deletions')
    for (const [recorder, rewrite] of Object.entries(recorders)) {
      const written = rewrite(trace, seed)
      for (const share of [0.01, 0.05, 0.3, 0.7, 0.95])
        for (const only of [null, 'send', 'recv']) {
          const rest = written.filter(({ ev }) => ev !== (only ?? ev) || dice.fraction() > share)
          const { finding } = verdictOf(rest)
          if (finding !== null) expect(finding.assumes, recorder).toContain('no-missing-lines')
        }
    }
  },
)

it('a correct run whose start line hides that its members change is accused only with that assumption', () => {
  let doubted = 0
  // In seed 94, a server that is left as the only voter commits without a message.
  for (const seed of [...Array(12).keys(), 94]) {
    const [start, ...rest] = fuzzerTraces.clockless(seed)
    if (start?.membersChange !== true) continue
    const nodes = [...new Set(rest.flatMap(({ src, dest, node }) => [src, dest, node]))].filter(
      Boolean,
    )
    const hiding = { ...start, nodes, membersChange: undefined, complete: true }
    const { result, finding } = verdictOf([hiding, ...rest])
    if (result !== 'nothing forbidden') doubted++
    if (finding !== null) expect(finding.assumes, `seed ${seed}`).toContain('fixed-voters')
  }
  expect(doubted, 'runs in which the change matters').toBeGreaterThan(0)
})

describe('the judge notices a rule that is switched off', () => {
  it.each<[keyof Rules, RuleName]>([
    ['oneVotePerTerm', 'two-votes'],
    ['keepVoteWithinTerm', 'two-votes'],
    ['rememberVote', 'two-votes'],
    ['voteOnlyForUpToDateLog', 'vote-for-stale-log'],
    ['refuseOlderTerms', 'accepts-older-term'],
    ['rememberTerm', 'accepts-older-term'],
    ['countOwnTermsVotesOnly', 'two-leaders'],
    ['truncateOnlyOnConflict', 'forgets-entries'],
    ['answerWhenDurable', 'forgets-entries'],
    ['keepMatchingSuffix', 'forgets-entries'],
    ['changeAfterOwnTermCommit', 'leader-lacks-committed'],
    ['oneChangeAtATime', 'leader-lacks-committed'],
    ['changeOneVoter', 'leader-lacks-committed'],
    ['bothHalvesDecide', 'leader-lacks-committed'],
    ['rollBackConfiguration', 'leader-lacks-committed'],
  ])('%s in its scenario: %s', async (rule, expected) => {
    const { header, records, beside } = (await makeRuleDeck(rule)).run
    const without = [...records.slice(0, beside?.parting), ...(beside?.records ?? [])]
    expect(verdictOf(traceOfRun(newWorld(header), records)).result).toBe('nothing forbidden')
    expect(verdictOf(traceOfRun(newWorld(header), without)).finding?.rule).toBe(expected)
  })

  // Most of these rules' scenarios begin with given logs, which traffic doesn't show.
  it.each<[keyof Rules, RuleName, number]>([
    ['compareLastTermFirst', 'vote-for-stale-log', 3],
    ['stepDownOnHigherTerm', 'leads-unelected', 13],
    ['majorityElects', 'leads-unelected', 5],
    ['checkPreviousEntry', 'accepts-mismatch', 1],
    ['acknowledgeOnlyMatched', 'acks-too-much', 22],
    ['commitOnlyOwnTerm', 'commit-of-older-term', 9],
    ['majorityCommits', 'commit-without-majority', 9],
    ['ignoreStaleSnapshots', 'forgets-entries', 3],
  ])('%s in a fuzzed run: %s', (rule, expected, knownSeed) => {
    // The other seeds are for when a change to the fuzzer gives the known one another run.
    const isCaught = [knownSeed, ...Array(300).keys()].some(
      (seed) =>
        verdictOf(fuzzerTraces.clockless(seed, { [rule]: false })).finding?.rule === expected,
    )
    expect(isCaught).toBe(true)
  })
})

it("each of the judge's rules names a lesson of the course", () => {
  const lessons = lessonFiles.map(({ name }) => name)
  expect(Object.values(rules).filter(({ lesson }) => !lessons.includes(lesson))).toEqual([])
})
