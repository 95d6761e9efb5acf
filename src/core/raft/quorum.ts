import { votersOf, type Configuration } from './configuration'
import { logIndex, type LogIndex, type ServerId } from './ids'
import type { Votes } from './node'
import type { Rules } from './rules'

/** The size of a majority. Any two majorities have a server in common (§5.2). */
export function majority(voters: readonly string[]): number {
  return Math.floor(voters.length / 2) + 1
}

/** One less than a majority, but at least one. Two such groups may have no server in common. */
export function tooFew(voters: readonly ServerId[]): number {
  return Math.max(1, majority(voters) - 1)
}

/**
 * The rules that make any two quorums overlap. Raft needs both; a user can switch them off to see what
 * breaks.
 */
export interface QuorumRules {
  /** Whether a majority of each half has to agree (§5.2); otherwise one server less is enough. */
  readonly isMajorityNeeded: boolean
  /** Whether both halves have to agree during joint consensus (§6); otherwise the new half decides alone. */
  readonly areBothHalvesNeeded: boolean
}

export const soundQuorums: QuorumRules = { isMajorityNeeded: true, areBothHalvesNeeded: true }

/** The rules for a quorum of votes. The user may have switched one off. */
export function electionRules({ majorityElects, bothHalvesDecide }: Rules): QuorumRules {
  return { isMajorityNeeded: majorityElects, areBothHalvesNeeded: bothHalvesDecide }
}

/** The rules for a quorum of stored copies. */
export function commitRules({ majorityCommits, bothHalvesDecide }: Rules): QuorumRules {
  return { isMajorityNeeded: majorityCommits, areBothHalvesNeeded: bothHalvesDecide }
}

/** The rules for a quorum of answers to a round, which confirms reads. */
export function readRules({ bothHalvesDecide }: Rules): QuorumRules {
  return { isMajorityNeeded: true, areBothHalvesNeeded: bothHalvesDecide }
}

/** How many voters have granted their vote, and how many there are; decisions report both. */
export function countVotes(
  configuration: Configuration,
  votes: Votes,
): { readonly votes: number; readonly voters: number } {
  const voters = votersOf(configuration)
  return { votes: voters.filter((voter) => votes[voter] === true).length, voters: voters.length }
}

export type VoteResult = 'won' | 'lost' | 'pending'

/** The result for a half without voters, which limits nothing. */
export const unbounded = logIndex(Number.MAX_SAFE_INTEGER)

/**
 * The state of an election: true is a vote, false a refusal, and a missing answer is pending. Only answers of
 * voters count. An election without voters is won, so a server that may not be a member must check `isVoter`
 * first.
 */
export function voteResult(
  configuration: Configuration,
  votes: Readonly<Record<string, boolean>>,
  rules: QuorumRules = soundQuorums,
): VoteResult {
  const result = voteResultOf(configuration.voters, votes, rules)
  if (isNewHalfEnough(configuration, rules)) return result
  const outgoing = voteResultOf(configuration.outgoing, votes, rules)
  if (result === outgoing) return result
  return result === 'lost' || outgoing === 'lost' ? 'lost' : 'pending'
}

/** The highest index that a quorum has reached; `unbounded` if there are no voters. */
export function committedIndex(
  configuration: Configuration,
  indexOf: (id: ServerId) => LogIndex,
  rules: QuorumRules = soundQuorums,
): LogIndex {
  const index = committedIndexOf(configuration.voters, indexOf, rules)
  if (isNewHalfEnough(configuration, rules)) return index
  const outgoing = committedIndexOf(configuration.outgoing, indexOf, rules)
  return outgoing < index ? outgoing : index
}

/** Whether the counted servers are a quorum. True if there are no voters, consistent with `voteResult`. */
export function hasQuorum(
  configuration: Configuration,
  isCounted: (id: ServerId) => boolean,
  rules: QuorumRules = soundQuorums,
): boolean {
  if (!hasQuorumOf(configuration.voters, isCounted, rules)) return false
  if (isNewHalfEnough(configuration, rules)) return true
  return hasQuorumOf(configuration.outgoing, isCounted, rules)
}

function isNewHalfEnough({ outgoing }: Configuration, rules: QuorumRules): boolean {
  return outgoing.length === 0 || !rules.areBothHalvesNeeded
}

function quorumSize(half: readonly ServerId[], rules: QuorumRules): number {
  return rules.isMajorityNeeded ? majority(half) : tooFew(half)
}

function voteResultOf(
  half: readonly ServerId[],
  votes: Readonly<Record<string, boolean>>,
  rules: QuorumRules,
): VoteResult {
  if (half.length === 0) return 'won'
  let granted = 0
  let unanswered = 0
  for (const id of half) {
    const vote = votes[id]
    if (vote === undefined) unanswered++
    else if (vote) granted++
  }
  const needed = quorumSize(half, rules)
  if (granted >= needed) return 'won'
  return granted + unanswered >= needed ? 'pending' : 'lost'
}

/** The highest index that enough voters have reached. */
function committedIndexOf(
  half: readonly ServerId[],
  indexOf: (id: ServerId) => LogIndex,
  rules: QuorumRules,
): LogIndex {
  const descending: LogIndex[] = []
  for (const id of half) insert(descending, indexOf(id))
  return descending[quorumSize(half, rules) - 1] ?? unbounded
}

function hasQuorumOf(
  half: readonly ServerId[],
  isCounted: (id: ServerId) => boolean,
  rules: QuorumRules,
): boolean {
  if (half.length === 0) return true
  let counted = 0
  for (const id of half) if (isCounted(id)) counted++
  return counted >= quorumSize(half, rules)
}

/**
 * An insertion sort by hand: this runs at every acknowledgement, and `sort` with a comparison function is
 * slower.
 */
function insert(descending: LogIndex[], index: LogIndex): void {
  let place = descending.length
  for (; place > 0; place--) {
    const before = descending[place - 1]
    if (before === undefined || before >= index) break
    descending[place] = before
  }
  descending[place] = index
}
