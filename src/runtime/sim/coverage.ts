import type { FoldedRecord } from '../../core/invariants/checker'
import { crashPoints, type CrashPoint } from './crash-point'

/**
 * What the fuzzer must have seen at least once, next to the invariant that it could break. A checker whose
 * case never occurs proves nothing. Null: no single decision shows it, and `watch.ts` counts it.
 */
const coveragePoints = {
  // Elections.
  elected: decided('becameLeader'),
  deposed: decided(
    'becameFollower',
    (d) => d.wasRole === 'leader' && !['quorumLost', 'removed'].includes(d.because),
  ),
  quorumLost: decided('becameFollower', (d) => d.because === 'quorumLost'),
  voteRefused: decided('voteRefused', (d) => !d.isPreVote),
  preVoteRefused: decided('voteRefused', (d) => d.isPreVote),
  candidateIgnored: decided('voteRequestIgnored'),
  lateVoteIgnored: decided('voteIgnored'),
  transferDone: null,
  transferGivenUp: decided('transferGivenUp'),
  proposalRefusedInTransfer: decided('proposalRefused', (d) => d.because === 'transferring'),
  // Replication.
  committed: decided('committed'),
  commitWaited: decided('commitWaits'),
  entryOverwritten: decided('truncated'),
  backtracked: decided('backtracked'),
  staleAnswerIgnored: decided('answerIgnored', (d) => d.because === 'stale'),
  promiseDoubted: decided('promiseDoubted'),
  windowFull: null,
  uncommittedLimitHit: decided('proposalRefused', (d) => d.because === 'overloaded'),
  // Reads.
  logRead: decided('applied', (d) => d.kind === 'read'),
  readIndexRead: decided('readAnswered', (d) => d.mode === 'readIndex'),
  leaseRead: decided('leaseRead'),
  localRead: decided('readAnswered', (d) => d.mode === 'local'),
  readForwarded: decided('readForwarded'),
  readWaitedForTerm: decided('readNoted', (d) => d.readIndex === null),
  readRefused: decided('readRefused'),
  // Snapshots.
  compacted: decided('compacted'),
  compactedByHand: null,
  snapshotSentInPieces: decided('snapshotSent', (d) => d.offset > 0),
  snapshotResumed: null,
  snapshotGap: decided('snapshotNotInstalled', (d) => d.because === 'gap'),
  snapshotInstalled: decided('snapshotInstalled'),
  staleSnapshotIgnored: decided(
    'snapshotNotInstalled',
    (d) => !['matches', 'gap'].includes(d.because),
  ),
  suffixKept: decided('snapshotNotInstalled', (d) => d.because === 'matches'),
  conflictingLogDropped: null,
  // Members.
  jointEntered: null,
  jointLeft: null,
  learnerAdded: null,
  learnerPromoted: null,
  voterRemoved: null,
  leaderRemoved: decided('becameFollower', (d) => d.because === 'removed'),
  configurationRolledBack: null,
  configurationFromSnapshot: null,
  changeRefused: decided('asked', (d) => d.outcome.type === 'refused'),
  serverRetired: null,
  // Clients.
  retryExecutedOnce: decided('applied', (d) => d.isRetry),
  sessionEvicted: null,
  sessionExpired: decided('applied', (d) => d.reply.type === 'expired'),
  redirected: decided('clientRefused', (d) => d.because === 'notLeader'),
  unknown: null,
  // The network.
  messageLost: null,
  messageDuplicated: null,
  messageReordered: null,
  cutAtDelivery: null,
  // Servers and their disks.
  frozen: null,
  clockSkewed: null,
  configured: null,
  diskFull: decided('storeFailed'),
  writeLost: null,
  writeLandedUnseen: null,
  hashCompared: null,
} satisfies Record<string, DecisionTest | null>

interface DecisionTest {
  readonly type: Decided['type']
  readonly holds: (decision: Decided) => boolean
}

function decided<Type extends Decided['type']>(
  type: Type,
  holds: (decision: Decided & { readonly type: Type }) => boolean = () => true,
): DecisionTest {
  return { type, holds: holds as DecisionTest['holds'] }
}

export type CoveragePoint = keyof typeof coveragePoints | `crash: ${CrashPoint}`

/** How often each was seen. */
export type Coverage = Map<CoveragePoint, number>

const allCoveragePoints: readonly CoveragePoint[] = [
  ...(Object.keys(coveragePoints) as CoveragePoint[]),
  ...crashPoints.map((point): CoveragePoint => `crash: ${point}`),
]

export function newCoverage(): Coverage {
  return new Map(allCoveragePoints.map((point) => [point, 0]))
}

/** Counts one occurrence. */
export type Count = (point: CoveragePoint) => void

export type Decided = FoldedRecord['applied']['decisions'][number]

export function count(coverage: Coverage, point: CoveragePoint, times = 1): void {
  coverage.set(point, (coverage.get(point) ?? 0) + times)
}

/** Counts what a single decision shows. */
export function countDecision(coverage: Coverage, decision: Decided): void {
  for (const [point, test] of decisionTests)
    if (test?.type === decision.type && test.holds(decision)) count(coverage, point)
}

const decisionTests = Object.entries(coveragePoints) as [CoveragePoint, DecisionTest | null][]

/** Adds the counts of another run. */
export function addCoverage(to: Coverage, more: Coverage): void {
  for (const [point, times] of more) count(to, point, times)
}

/** Everything that was never seen. */
export function unseen(coverage: Coverage): readonly CoveragePoint[] {
  return allCoveragePoints.filter((point) => coverage.get(point) === 0)
}
