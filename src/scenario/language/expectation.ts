import type { Micros, ServerId } from '../../raft/index'
import type { Pattern } from './pattern'

/** One word of an `expect` line. */
export type Expectation =
  | PlainExpectation
  /** `S1.leader!=S2`: any other value. */
  | { readonly type: 'not'; readonly expected: PlainExpectation }
  /** `S1.term>=2`: this number or a higher one. */
  | { readonly type: 'atLeast'; readonly expected: CountExpectation }

/**
 * What `expect` compares, one for each `key=value`. `type` is the key in the language, except for
 * `leader=S1,S3` without a server, which is `leaders`.
 */
export type PlainExpectation =
  | { readonly type: 'role'; readonly server: ServerId; readonly role: RoleWord }
  | { readonly type: CountKey; readonly server: ServerId; readonly count: number }
  /** Null: none. */
  | {
      readonly type: 'vote' | 'leader'
      readonly server: ServerId
      readonly expected: ServerId | null
    }
  /** The terms of the entries after the snapshot. */
  | { readonly type: 'log'; readonly server: ServerId; readonly terms: readonly number[] }
  /** The leader's progress for a peer; null if the server does not lead. */
  | {
      readonly type: PeerCountKey
      readonly server: ServerId
      readonly peer: ServerId
      readonly count: number | null
    }
  | {
      readonly type: 'pr'
      readonly server: ServerId
      readonly peer: ServerId
      readonly state: ProgressWord | null
    }
  /** `old` is null unless the configuration is joint. The order does not matter. */
  | {
      readonly type: 'voters'
      readonly server: ServerId
      readonly voters: readonly ServerId[]
      readonly old: readonly ServerId[] | null
    }
  /** Servers that receive the log and do not vote. The order does not matter. */
  | {
      readonly type: 'learners'
      readonly server: ServerId
      readonly learners: readonly ServerId[]
    }
  /** The end of the lease in microseconds of the server's own clock; null: no lease. */
  | { readonly type: 'lease'; readonly server: ServerId; readonly endMicros: Micros | null }
  /** The applied value; null: absent. */
  | {
      readonly type: 'kv'
      readonly server: ServerId
      readonly key: string
      readonly value: string | null
    }
  | { readonly type: 'op'; readonly name: string; readonly outcome: OperationResult }
  /** The servers that are leaders now. */
  | { readonly type: 'leaders'; readonly servers: readonly ServerId[] }
  /** The number of messages in flight: all, or those of some types, or on some links. */
  | {
      readonly type: 'inflight'
      readonly among: Pick<Pattern, 'types' | 'link'> | null
      readonly count: number
    }
  | { readonly type: 'conf'; readonly outcome: ChangeOutcome }
  /** The invariants broken so far. The order does not matter. */
  | { readonly type: 'violation'; readonly names: readonly InvariantName[] }
  | { readonly type: 'broken'; readonly names: readonly OtherCheckerName[] }
  | { readonly type: 'lin'; readonly isLinearizable: boolean | 'unknown' }

/** Expectations with a number, which can also be compared by `>=`. */
export type CountExpectation = Extract<PlainExpectation, { readonly count: unknown }>

/** The result of a request. */
export type OperationResult =
  /** Answered, with any value. */
  | { readonly type: 'ok' }
  /** Answered with this value; null: absent. */
  | { readonly type: 'value'; readonly value: string | null }
  /** Null: the server knows no leader. */
  | { readonly type: 'redirect'; readonly leader: ServerId | null }
  | { readonly type: 'fail'; readonly reason: FailureReason }
  | { readonly type: 'pending' }

export const roleWords = ['down', 'follower', 'pre-candidate', 'candidate', 'leader'] as const
export type RoleWord = (typeof roleWords)[number]

/**
 * `term`, `commit` and `last` as in Figure 2; the votes that a candidate has; the AppendEntries
 * that the server refused; `si` and `st`, its snapshot's last included index and term.
 */
export const countKeys = ['term', 'commit', 'last', 'votes', 'rejects', 'si', 'st'] as const
export type CountKey = (typeof countKeys)[number]

/** nextIndex, matchIndex, and the number of messages in flight. */
export const peerCountKeys = ['next', 'match', 'infl'] as const
export type PeerCountKey = (typeof peerCountKeys)[number]

export const progressWords = ['probe', 'replicate', 'snapshot'] as const
export type ProgressWord = (typeof progressWords)[number]

/** Why a request failed: two reasons of the language itself, then those of the store. */
export const failureReasons = [
  'lost-leadership',
  'transferring',
  'mismatch',
  'not-a-number',
  'too-long',
  'forgotten',
  'expired',
] as const
export type FailureReason = (typeof failureReasons)[number]

/** The result of the last membership change. */
export const changeOutcomes = [
  'ok',
  'not-leader',
  ...(['refused:in-progress', 'refused:no-committed-entry-in-term'] as const),
  ...(['refused:transferring', 'refused:joint', 'refused:unchanged'] as const),
  ...(['refused:several-voters', 'refused:no-voters-left', 'refused:no-voters-yet'] as const),
  ...(['refused:already-member', 'refused:not-member'] as const),
] as const
export type ChangeOutcome = (typeof changeOutcomes)[number]

/** The five properties of Figure 3. */
export const invariantNames = [
  'ElectionSafety',
  'LeaderAppendOnly',
  'LeaderCompleteness',
  'LogMatching',
  'StateMachineSafety',
] as const
export type InvariantName = (typeof invariantNames)[number]

export const otherCheckerNames = [
  'ConfigurationOverlap',
  'Durability',
  'ExactlyOnce',
  'VoteOnce',
] as const
export type OtherCheckerName = (typeof otherCheckerNames)[number]
