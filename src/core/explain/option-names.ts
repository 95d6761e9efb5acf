import type { OptionName } from '../raft/index'

/** What the screen calls each option. */
export const optionNames = {
  electionTimeoutMin: 'Election from',
  electionTimeoutMax: 'Election to',
  heartbeatInterval: 'Heartbeat',
  preVote: 'Pre-vote',
  checkQuorum: 'Check quorum',
  sticky: 'Leader stickiness',
  noop: 'No-op on election',
  reads: 'Read mode',
  safeLeases: 'Safe leases',
  forward: 'Follower reads',
  backtrack: 'Backtracking',
  flow: 'Flow control',
  maxInflight: 'Window',
  maxInflightBytes: 'Window, bytes',
  maxEntries: 'Batch',
  maxAppendBytes: 'Batch, bytes',
  maxUncommittedBytes: 'Uncommitted entries',
  snapshotThreshold: 'Snapshot after',
  snapshotThresholdBytes: 'Snapshot after, bytes',
  snapshotTail: 'Keep entries',
  maxSnapshotPiece: 'Snapshot piece',
} as const satisfies Record<OptionName, string>
