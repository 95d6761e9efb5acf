import type { FoldedRecord } from '../../core/invariants/checker'
import { crashPoints, type CrashPoint } from './crash-point'

/**
 * What the fuzzer must have seen at least once, next to the invariant that it could break. A checker whose
 * case never occurs proves nothing.
 */
const coveragePoints = [
  // Elections.
  'elected',
  'deposed',
  'quorumLost',
  'voteRefused',
  'preVoteRefused',
  'candidateIgnored',
  'lateVoteIgnored',
  'transferDone',
  'transferGivenUp',
  'proposalRefusedInTransfer',
  // Replication.
  'committed',
  'commitWaited',
  'entryOverwritten',
  'backtracked',
  'staleAnswerIgnored',
  'promiseDoubted',
  'windowFull',
  'uncommittedLimitHit',
  // Reads.
  'logRead',
  'readIndexRead',
  'leaseRead',
  'localRead',
  'readForwarded',
  'readWaitedForTerm',
  'readRefused',
  // Snapshots.
  'compacted',
  'compactedByHand',
  'snapshotSentInPieces',
  'snapshotResumed',
  'snapshotGap',
  'snapshotInstalled',
  'staleSnapshotIgnored',
  'suffixKept',
  'conflictingLogDropped',
  // Members.
  'jointEntered',
  'jointLeft',
  'learnerAdded',
  'learnerPromoted',
  'voterRemoved',
  'leaderRemoved',
  'configurationRolledBack',
  'configurationFromSnapshot',
  'changeRefused',
  'serverRetired',
  // Clients.
  'retryExecutedOnce',
  'sessionEvicted',
  'sessionExpired',
  'redirected',
  'unknown',
  // The network.
  'messageLost',
  'messageDuplicated',
  'messageReordered',
  'cutAtDelivery',
  // Servers and their disks.
  'frozen',
  'clockSkewed',
  'configured',
  'diskFull',
  'writeLost',
  'writeLandedUnseen',
  'hashCompared',
] as const

export type CoveragePoint = (typeof coveragePoints)[number] | `crash: ${CrashPoint}`

/** How often each was seen. */
export type Coverage = Map<CoveragePoint, number>

const allCoveragePoints: readonly CoveragePoint[] = [
  ...coveragePoints,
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

/** Adds the counts of another run. */
export function addCoverage(to: Coverage, more: Coverage): void {
  for (const [point, times] of more) count(to, point, times)
}

/** Everything that was never seen. */
export function unseen(coverage: Coverage): readonly CoveragePoint[] {
  return allCoveragePoints.filter((point) => coverage.get(point) === 0)
}
