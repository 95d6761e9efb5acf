import type { Configuration, ChangeRefusal } from './configuration'
import type { LogIndex, ServerId, Term } from './ids'
import type { Entry } from './log'

interface Envelope {
  readonly from: ServerId
  readonly to: ServerId
  /** The sender's currentTerm (Figure 2). */
  readonly term: Term
}

/**
 * Asks whether the receiver would vote for the sender, before a new term starts (thesis §9.6). `term` is the
 * term of the possible election; receivers don't adopt it.
 */
export interface PreVote extends Envelope {
  readonly type: 'PreVote'
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
}

/** A granted pre-vote carries the requested term, a refusal the sender's own. */
export interface PreVoteResponse extends Envelope {
  readonly type: 'PreVoteResponse'
  readonly voteGranted: boolean
}

/** Invoked by candidates to gather votes (Figure 2). The candidate is the sender. */
export interface RequestVote extends Envelope {
  readonly type: 'RequestVote'
  readonly lastLogIndex: LogIndex
  readonly lastLogTerm: Term
  /**
   * The leader asked for this election, so voters must not refuse because they hear from a leader (thesis
   * §3.10).
   */
  readonly isTransfer: boolean
}

export interface RequestVoteResponse extends Envelope {
  readonly type: 'RequestVoteResponse'
  readonly voteGranted: boolean
}

/** Invoked by the leader to replicate entries; empty, it is a heartbeat (Figure 2). */
export interface AppendEntries extends Envelope {
  readonly type: 'AppendEntries'
  readonly prevLogIndex: LogIndex
  readonly prevLogTerm: Term
  readonly entries: readonly Entry[]
  readonly leaderCommit: LogIndex
  /** The leader's latest round. An answer confirms that it was still the leader when the round began (§8). */
  readonly round: number
}

/** The follower's log matches the leader's up to and including `matchIndex`. */
export interface AppendEntriesAccepted extends Envelope {
  readonly type: 'AppendEntriesResponse'
  readonly success: true
  readonly matchIndex: LogIndex
  /** The round of the request. */
  readonly round: number
}

/**
 * The consistency check failed, or the request had an older term. The conflict fields let the leader skip a
 * whole term at a time (end of §5.3).
 */
export interface AppendEntriesRefused extends Envelope {
  readonly type: 'AppendEntriesResponse'
  readonly success: false
  /** prevLogIndex of the request. This and `round` are 0 if the request had an older term. */
  readonly prevLogIndex: LogIndex
  /** The term at prevLogIndex, or null if the log is too short. */
  readonly conflictTerm: Term | null
  /** The first index with conflictTerm, or the index after the last entry. */
  readonly conflictIndex: LogIndex
  readonly round: number
}

/** Invoked by the leader to send a piece of its snapshot to a follower that is too far behind (§7). */
export interface InstallSnapshot extends Envelope {
  readonly type: 'InstallSnapshot'
  readonly lastIncludedIndex: LogIndex
  readonly lastIncludedTerm: Term
  /** The configuration as of lastIncludedIndex (§7). */
  readonly configuration: Configuration
  /** The CRC-32 of the whole snapshot's data. */
  readonly checksum: number
  /** The position of this piece in the data, in UTF-16 units. */
  readonly offset: number
  readonly data: string
  /** Whether this is the last piece. */
  readonly done: boolean
  readonly round: number
}

export interface InstallSnapshotResponse extends Envelope {
  readonly type: 'InstallSnapshotResponse'
  /** lastIncludedIndex of the request. This and `round` are 0 if the request had an older term. */
  readonly lastIncludedIndex: LogIndex
  /** Where the next piece begins that the follower needs. */
  readonly nextOffset: number
  /**
   * The follower's log matches up to here, once the snapshot is installed or not needed. null while pieces
   * are missing.
   */
  readonly matchIndex: LogIndex | null
  readonly round: number
}

/** The leader asks its successor to campaign at once (thesis §3.10). */
export interface TimeoutNow extends Envelope {
  readonly type: 'TimeoutNow'
}

/**
 * A follower asks up to which index it must apply the log before it can answer a linearizable read (thesis
 * §6.4).
 */
export interface ReadIndex extends Envelope {
  readonly type: 'ReadIndex'
  /** The follower's number for the read. */
  readonly id: number
}

export interface ReadIndexResponse extends Envelope {
  readonly type: 'ReadIndexResponse'
  readonly id: number
  /** null if the receiver is not the leader, or stopped being it meanwhile. */
  readonly readIndex: LogIndex | null
}

export type AppendEntriesResponse = AppendEntriesAccepted | AppendEntriesRefused
export type RaftMessage =
  | PreVote
  | PreVoteResponse
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse
  | TimeoutNow
  | ReadIndex
  | ReadIndexResponse

/** An administrator's request to one server. */
export type AdminRequest =
  /** Transfer leadership to another server (thesis §3.10). */
  | { readonly type: 'transfer'; readonly to: ServerId }
  /** Change the set of voters: by a single-server change, or by joint consensus (§6; thesis §4). */
  | {
      readonly type: 'changeVoters'
      readonly how: 'single' | 'joint'
      readonly voters: readonly ServerId[]
    }
  /** Add a server as a learner. With `voter`, it is promoted once it has caught up (thesis §4.2.1). */
  | { readonly type: 'addServer'; readonly server: ServerId; readonly as: 'voter' | 'learner' }
  | { readonly type: 'removeServer'; readonly server: ServerId }
  /** Unsafe: replaces the configuration that the server began with (Figure 10). */
  | { readonly type: 'setConfiguration'; readonly configuration: Configuration }

export type AdminOutcome =
  { readonly type: 'ok' } | { readonly type: 'refused'; readonly because: AdminRefusal }

export type AdminRefusal =
  | ChangeRefusal
  | 'notLeader'
  /** The last membership change is not committed yet, or joint consensus is still in force. */
  | 'inProgress'
  /** This leader has not committed an entry of its own term yet (2015 rule). */
  | 'noCommittedEntryInTerm'
  | 'transferring'
  | 'notMember'
  | 'alreadyMember'
  /** The server already leads, or is not a voter. */
  | 'notEligible'
  | 'unchanged'
