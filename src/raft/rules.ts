/**
 * The safety rules that a user can switch off, each a named boolean. Raft needs all of them. Each is read by
 * the handler that obeys it. Checkers find out what breaks without a rule; the core never asserts it.
 *
 * A fix that changes what a step does is a new, optional rule. Recordings from before the fix don't have it, so
 * it is off there and they fold as they did. Stored clusters and scenarios start from `allRules` and get it.
 */
export interface Rules {
  /** A server votes for at most one candidate a term (§5.2): Election Safety. */
  readonly oneVotePerTerm: boolean
  /** A vote is given only to a candidate whose log is at least as up-to-date (§5.4.1): Leader Completeness. */
  readonly voteOnlyForUpToDateLog: boolean
  /** Logs are compared by last term first, then by length (§5.4.1): Leader Completeness. */
  readonly compareLastTermFirst: boolean
  /** A higher term in any message makes a server a follower of that term (§5.1): Election Safety. */
  readonly stepDownOnHigherTerm: boolean
  /** A message with an older term is refused (§5.1): State Machine Safety. */
  readonly refuseOlderTerms: boolean
  /** Stepping down within a term keeps the vote of that term (§5.2): Election Safety. */
  readonly keepVoteWithinTerm: boolean
  /** Only votes for the current candidacy are counted (§5.2): Election Safety. */
  readonly countOwnTermsVotesOnly: boolean
  /** A leader needs votes of a majority (§5.2): Election Safety. */
  readonly majorityElects: boolean
  /** AppendEntries is accepted only where prevLogTerm matches (§5.3): Log Matching. */
  readonly checkPreviousEntry: boolean
  /** A follower cuts its log only at a real conflict (§5.3): Leader Completeness. */
  readonly truncateOnlyOnConflict: boolean
  /**
   * A follower acknowledges only entries that this message confirmed, not its whole log (§5.3): State Machine
   * Safety.
   */
  readonly acknowledgeOnlyMatched: boolean
  /** A follower commits only entries that this message confirmed (§5.3): State Machine Safety. */
  readonly commitOnlyMatched: boolean
  /** A leader counts replicas only for entries of its own term (§5.4.2, Figure 8): Leader Completeness. */
  readonly commitOnlyOwnTerm: boolean
  /** An entry commits when a majority stores it (§5.3): Leader Completeness. */
  readonly majorityCommits: boolean
  /** A delayed answer never lowers matchIndex (Figure 2): State Machine Safety. */
  readonly matchOnlyGrows: boolean
  /** A vote can go to a candidate with an equal log (§5.4.1): liveness. */
  readonly equalLogIsUpToDate: boolean
  /** A granted pre-vote carries the requested term (thesis §9.6): liveness. */
  readonly preVoteNamesAskedTerm: boolean
  /** The leader of an older term is told the newer one (§5.1): liveness. */
  readonly answerOlderTerms: boolean
  /** A refusal that was overtaken by a later answer doesn't move nextIndex (§5.3): liveness. */
  readonly ignoreStaleRefusals: boolean
  /**
   * Without flow control, the leader goes on after what was acknowledged: entries that didn't fit into a message follow
   * at once, and nextIndex stays above matchIndex (§5.3): liveness.
   */
  readonly sendNextBatch?: boolean
  /**
   * Answers are ignored that a server sent before it was removed and added again, or before it lost entries:
   * liveness.
   */
  readonly ignoreFormerMembers: boolean
  /** The leader's own copy counts once it is durable (thesis §10.2.1): Durability. */
  readonly countOwnCopyWhenDurable: boolean
  /** A server sends a promise only after it is durable (Figure 2; thesis §3.8): Durability. */
  readonly answerWhenDurable: boolean
  /** A restarted server remembers its vote (Figure 2, persistent state): Election Safety. */
  readonly rememberVote: boolean
  /** A restarted server remembers its term (Figure 2, persistent state): Terms and Votes. */
  readonly rememberTerm: boolean
  /** The leader gives up a leadership transfer after an election timeout (thesis §3.10): liveness. */
  readonly giveUpTransfer: boolean
  /** A snapshot that is not newer than the commitIndex is ignored (§7): State Machine Safety. */
  readonly ignoreStaleSnapshots: boolean
  /** A log that conflicts with an installed snapshot is dropped completely (§7): liveness. */
  readonly dropConflictingLog: boolean
  /** Entries after an installed snapshot are kept if they match it (§7): Leader Completeness. */
  readonly keepMatchingSuffix: boolean
  /** A snapshot carries the clients' sessions (thesis §6.3): Exactly Once. */
  readonly snapshotCarriesSessions: boolean
  /** A snapshot carries the configuration (§7; thesis §5.1): Configuration Overlap. */
  readonly snapshotCarriesConfiguration: boolean
  /**
   * A leader confirms with a round of messages that it still leads before it answers a read (§8):
   * Linearizability.
   */
  readonly confirmReads: boolean
  /** Reads wait until the leader has committed an entry of its own term (§8): Linearizability. */
  readonly readAfterOwnTermCommit: boolean
  /** A read is confirmed only by answers to a round that began after it (thesis §6.4): Linearizability. */
  readonly confirmByNewRounds: boolean
  /**
   * A response repeats the round and index of its request only if both have the same term (§5.1; thesis §6.4):
   * Linearizability.
   */
  readonly echoOnlyWithinTerm?: boolean
  /**
   * A read waits until the state machine has applied everything up to its readIndex (thesis §6.4):
   * Linearizability.
   */
  readonly readWhenApplied: boolean
  /** A lease ends when the leader starts a leadership transfer (thesis §6.4.1): Linearizability. */
  readonly leaseEndsWithTransfer: boolean
  /**
   * Members change only after the leader has committed an entry of its own term (2015 rule): Configuration
   * Overlap.
   */
  readonly changeAfterOwnTermCommit: boolean
  /** Only one membership change at a time (§6): Configuration Overlap. */
  readonly oneChangeAtATime: boolean
  /** A change outside joint consensus adds or removes one voter (thesis §4.2): Configuration Overlap. */
  readonly changeOneVoter: boolean
  /** During joint consensus, majorities of both halves decide (§6): Election Safety. */
  readonly bothHalvesDecide: boolean
  /** If a configuration is cut off the log, it is no longer in force (§6): Configuration Overlap. */
  readonly rollBackConfiguration: boolean
  /** A leader steps down if it is not a voter of the committed configuration (§6): liveness. */
  readonly stepDownWhenRemoved: boolean
  /** A client's request is executed once, however often it is in the log (§8; thesis §6.3): Exactly Once. */
  readonly executeOnce: boolean
  /**
   * A client gets the answer to its own entry, not to another one at the same index (§8): Linearizability.
   */
  readonly answerOwnEntry: boolean
}

/** All rules on: Raft as published. */
export const allRules: Required<Rules> = {
  oneVotePerTerm: true,
  voteOnlyForUpToDateLog: true,
  compareLastTermFirst: true,
  stepDownOnHigherTerm: true,
  refuseOlderTerms: true,
  keepVoteWithinTerm: true,
  countOwnTermsVotesOnly: true,
  majorityElects: true,
  checkPreviousEntry: true,
  truncateOnlyOnConflict: true,
  acknowledgeOnlyMatched: true,
  commitOnlyMatched: true,
  commitOnlyOwnTerm: true,
  majorityCommits: true,
  matchOnlyGrows: true,
  equalLogIsUpToDate: true,
  preVoteNamesAskedTerm: true,
  answerOlderTerms: true,
  ignoreStaleRefusals: true,
  sendNextBatch: true,
  ignoreFormerMembers: true,
  countOwnCopyWhenDurable: true,
  answerWhenDurable: true,
  rememberVote: true,
  rememberTerm: true,
  giveUpTransfer: true,
  ignoreStaleSnapshots: true,
  dropConflictingLog: true,
  keepMatchingSuffix: true,
  snapshotCarriesSessions: true,
  snapshotCarriesConfiguration: true,
  confirmReads: true,
  readAfterOwnTermCommit: true,
  confirmByNewRounds: true,
  echoOnlyWithinTerm: true,
  readWhenApplied: true,
  leaseEndsWithTransfer: true,
  changeAfterOwnTermCommit: true,
  oneChangeAtATime: true,
  changeOneVoter: true,
  bothHalvesDecide: true,
  rollBackConfiguration: true,
  stepDownWhenRemoved: true,
  executeOnce: true,
  answerOwnEntry: true,
}

/**
 * Whether no rule was switched off. Only then may the core rely on what they protect. A rule that an older
 * recording doesn't have is not counted, so that its assertions fire as they did.
 */
export function obeysAll(rules: Rules): boolean {
  return Object.values(rules).every((isOn) => isOn)
}
