import type { Rules } from '../../../core/raft/index'
import { newCoverage } from '../coverage'
import { runSeed } from './run-seed'
import type { RunFailure } from '../simulation'

/** A version of Raft with one rule switched off, and how a random run detects it. */
export interface Mutant {
  readonly rule: keyof Rules
  /** The invariants that the rule protects. One of them must break. */
  readonly breaks: readonly string[]
  /** A seed whose run breaks one of them. */
  readonly seed: number
}

/**
 * The rules whose absence the timed fuzzer detects, each with a seed to try first.
 * The other rules need an order of events that random runs seldom produce. Every rule has a
 * written scenario in `runtime/scenario/rules`.
 */
export const mutants: readonly Mutant[] = [
  { rule: 'oneVotePerTerm', breaks: ['Terms and Votes', 'Election Safety'], seed: 1 },
  { rule: 'voteOnlyForUpToDateLog', breaks: ['Leader Completeness'], seed: 25 },
  { rule: 'stepDownOnHigherTerm', breaks: ['Election Safety'], seed: 3 },
  { rule: 'keepVoteWithinTerm', breaks: ['Terms and Votes', 'Election Safety'], seed: 2 },
  { rule: 'majorityElects', breaks: ['Election Safety'], seed: 1 },
  { rule: 'checkPreviousEntry', breaks: ['Log Matching'], seed: 50 },
  { rule: 'truncateOnlyOnConflict', breaks: ['Durability', 'Leader Completeness'], seed: 3 },
  { rule: 'acknowledgeOnlyMatched', breaks: ['Durability'], seed: 14 },
  { rule: 'majorityCommits', breaks: ['Durability'], seed: 1 },
  { rule: 'matchOnlyGrows', breaks: ['Monotonic Indexes'], seed: 1 },
  { rule: 'equalLogIsUpToDate', breaks: ['Liveness'], seed: 1 },
  { rule: 'preVoteNamesAskedTerm', breaks: ['Liveness'], seed: 1 },
  { rule: 'answerOlderTerms', breaks: ['Agreement'], seed: 112 },
  { rule: 'countOwnCopyWhenDurable', breaks: ['Durability'], seed: 5 },
  { rule: 'answerWhenDurable', breaks: ['Durability'], seed: 1 },
  { rule: 'rememberVote', breaks: ['Terms and Votes'], seed: 1 },
  { rule: 'rememberTerm', breaks: ['Terms and Votes'], seed: 1 },
  { rule: 'ignoreStaleSnapshots', breaks: ['Monotonic Indexes'], seed: 6 },
  { rule: 'keepMatchingSuffix', breaks: ['Durability'], seed: 14 },
  { rule: 'snapshotCarriesSessions', breaks: ['State Machine Safety'], seed: 2 },
  { rule: 'keepWhatFollowerNeeds', breaks: ['Agreement'], seed: 4 },
  { rule: 'changeOneVoter', breaks: ['Configuration Overlap'], seed: 17 },
  { rule: 'bothHalvesDecide', breaks: ['Configuration Overlap'], seed: 33 },
  { rule: 'executeOnce', breaks: ['Exactly Once'], seed: 2 },
  { rule: 'answerOwnEntry', breaks: ['Exactly Once', 'Linearizability'], seed: 61 },
]

/** How many seeds are tried for each rule. */
const maxSeeds = 120

export interface FoundMutant {
  readonly seed: number
  readonly finding: RunFailure
}

/**
 * The first seed whose run fails because a rule is off. Tries the known seeds first. null if there is none.
 */
export function findMutant(
  { rule, breaks }: Mutant,
  known: readonly number[] = [],
): FoundMutant | null {
  const seeds = [...known, ...Array.from({ length: maxSeeds }, (_, i) => i + 1)]
  for (const seed of seeds) {
    const { finding } = runSeed(seed, newCoverage(), { [rule]: false })
    if (finding !== null && breaks.includes(finding.what)) return { seed, finding }
  }
  return null
}
