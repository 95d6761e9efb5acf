/** The groups of rules, in the order of the list. */
export const ruleGroups = [
  'elections',
  'replication',
  'durability',
  'snapshots',
  'reads',
  'members',
  'clients',
] as const
type RuleGroup = (typeof ruleGroups)[number]

/** One rule in words. */
interface RuleWords {
  readonly group: RuleGroup
  readonly text: string
  /** The section in the paper or in the thesis. */
  readonly section: string
  /** The invariant that breaks without the rule, or `liveness` if the cluster only stops making progress. */
  readonly protects: string
}

/**
 * The safety rules that a user can switch off. Raft needs all of them. Each is read by the handler that obeys it.
 * Checkers find out what breaks without a rule; the core never asserts it.
 *
 * A fix that changes what a step does is a new rule, marked `later`. Recordings from before the fix don't have it, so it
 * is off there and they fold as they did. Stored clusters and scenarios start from `allRules` and get it.
 */
export const ruleWords = {
  oneVotePerTerm: rule(
    'elections',
    'A server votes for at most one candidate a term',
    '§5.2',
    'Election Safety',
  ),
  voteOnlyForUpToDateLog: rule(
    'elections',
    'A vote is given only to a candidate whose log is at least as up-to-date',
    '§5.4.1',
    'Leader Completeness',
  ),
  compareLastTermFirst: rule(
    'elections',
    'Logs are compared by last term first, then by length',
    '§5.4.1',
    'Leader Completeness',
  ),
  stepDownOnHigherTerm: rule(
    'elections',
    'A higher term in any message makes a server a follower of that term',
    '§5.1',
    'Election Safety',
  ),
  keepVoteWithinTerm: rule(
    'elections',
    'Stepping down within a term keeps the vote of that term',
    '§5.2',
    'Election Safety',
  ),
  countOwnTermsVotesOnly: rule(
    'elections',
    'Only votes for the current candidacy are counted',
    '§5.2',
    'Election Safety',
  ),
  majorityElects: rule(
    'elections',
    'A leader needs votes of a majority',
    '§5.2',
    'Election Safety',
  ),
  equalLogIsUpToDate: rule('elections', 'An equal log counts as up-to-date', '§5.4.1', 'liveness'),
  preVoteNamesAskedTerm: rule(
    'elections',
    'A granted pre-vote carries the requested term',
    'thesis §9.6',
    'liveness',
  ),
  giveUpTransfer: rule(
    'elections',
    'A leader gives up a transfer after an election timeout',
    'thesis §3.10',
    'liveness',
  ),
  refuseOlderTerms: rule(
    'replication',
    'Messages from older terms are refused',
    '§5.1',
    'State Machine Safety',
  ),
  checkPreviousEntry: rule(
    'replication',
    'AppendEntries is accepted only where prevLogTerm matches',
    '§5.3',
    'Log Matching',
  ),
  truncateOnlyOnConflict: rule(
    'replication',
    'A follower cuts its log only at a real conflict',
    '§5.3',
    'Leader Completeness',
  ),
  acknowledgeOnlyMatched: rule(
    'replication',
    'A follower acknowledges only entries that the message confirmed, not its whole log',
    '§5.3',
    'State Machine Safety',
  ),
  commitOnlyMatched: rule(
    'replication',
    'A follower commits only entries that the message confirmed',
    '§5.3',
    'State Machine Safety',
  ),
  commitOnlyOwnTerm: rule(
    'replication',
    'A leader counts replicas only for entries of its own term',
    '§5.4.2, Figure 8',
    'Leader Completeness',
  ),
  majorityCommits: rule(
    'replication',
    'An entry commits when a majority stores it',
    '§5.3',
    'Leader Completeness',
  ),
  matchOnlyGrows: rule(
    'replication',
    'An older answer lowers neither matchIndex nor commitIndex',
    'Figure 2',
    'Monotonic Indexes',
  ),
  answerOlderTerms: rule(
    'replication',
    'A leader from an older term learns the newer one',
    '§5.1',
    'liveness',
  ),
  sendNextBatch: later(
    rule(
      'replication',
      'Entries that didn’t fit into a message follow once it is acknowledged',
      '§5.3',
      'liveness',
    ),
  ),
  ignoreStaleRefusals: rule(
    'replication',
    'An outdated refusal doesn’t move nextIndex',
    '§5.3',
    'liveness',
  ),
  countOwnCopyWhenDurable: rule(
    'durability',
    'The leader’s own copy counts once it is durable',
    'thesis §10.2.1',
    'Durability',
  ),
  answerWhenDurable: rule(
    'durability',
    'A server answers only after its changes are on its disk',
    'Figure 2; thesis §3.8',
    'Durability',
  ),
  rememberVote: rule(
    'durability',
    'A restarted server remembers its vote',
    'Figure 2, persistent state',
    'Election Safety',
  ),
  rememberTerm: rule(
    'durability',
    'A restarted server remembers its term',
    'Figure 2, persistent state',
    'Terms and Votes',
  ),
  ignoreStaleSnapshots: rule(
    'snapshots',
    'A snapshot of committed entries is ignored',
    '§7',
    'Monotonic Indexes',
  ),
  dropConflictingLog: rule(
    'snapshots',
    'A log that conflicts with an installed snapshot is dropped completely',
    '§7',
    'State Machine Safety',
  ),
  keepMatchingSuffix: rule(
    'snapshots',
    'Entries after an installed snapshot are kept if they match it',
    '§7',
    'Leader Completeness',
  ),
  snapshotCarriesSessions: rule(
    'snapshots',
    'A snapshot carries the clients’ sessions',
    'thesis §6.3',
    'Exactly Once',
  ),
  snapshotCarriesConfiguration: rule(
    'snapshots',
    'A snapshot carries the configuration',
    '§7; thesis §5.1',
    'Configuration Overlap',
  ),
  keepWhatFollowerNeeds: later(
    rule(
      'snapshots',
      'A leader keeps the snapshot and the entries that a follower is catching up with',
      '§7',
      'liveness',
    ),
  ),
  confirmReads: rule(
    'reads',
    'ReadIndex confirms with a round of messages that the server still leads',
    '§8',
    'Linearizability',
  ),
  readAfterOwnTermCommit: rule(
    'reads',
    'ReadIndex waits until the leader has committed an entry of its own term',
    '§8',
    'Linearizability',
  ),
  confirmByNewRounds: rule(
    'reads',
    'A read is confirmed only by heartbeats sent after it',
    'thesis §6.4',
    'Linearizability',
  ),
  echoOnlyWithinTerm: later(
    rule(
      'reads',
      'The refusal of a message from an older term confirms no read',
      '§5.1; thesis §6.4',
      'Linearizability',
    ),
  ),
  readWhenApplied: rule(
    'reads',
    'A read waits until all entries up to its readIndex are applied',
    'thesis §6.4',
    'Linearizability',
  ),
  leaseEndsWithTransfer: rule(
    'reads',
    'A lease ends when a leadership transfer starts',
    'thesis §6.4.1',
    'Linearizability',
  ),
  ignoreFormerMembers: rule(
    'members',
    'Answers that a server sent before it was removed and added again, or lost entries, don’t count',
    'thesis §4',
    'Leader Completeness',
  ),
  changeAfterOwnTermCommit: rule(
    'members',
    'Members change only after the leader has committed an entry of its own term',
    'thesis §4.1, 2015',
    'Configuration Overlap',
  ),
  oneChangeAtATime: rule(
    'members',
    'Only one membership change at a time',
    '§6',
    'Configuration Overlap',
  ),
  changeOneVoter: rule(
    'members',
    'A change outside joint consensus adds or removes one voter',
    'thesis §4.2',
    'Configuration Overlap',
  ),
  bothHalvesDecide: rule(
    'members',
    'In joint consensus, both majorities must agree',
    '§6',
    'Election Safety',
  ),
  rollBackConfiguration: rule(
    'members',
    'A configuration that is cut off the log is no longer in force',
    '§6',
    'Configuration Overlap',
  ),
  stepDownWhenRemoved: rule(
    'members',
    'A leader steps down if it is not a voter in the committed configuration',
    '§6',
    'liveness',
  ),
  executeOnce: rule(
    'clients',
    'A client’s request is executed once, however often it is in the log',
    '§8; thesis §6.3',
    'Exactly Once',
  ),
  answerOwnEntry: rule(
    'clients',
    'A client gets the answer to its own entry, not to another one at the same index',
    '§8',
    'Linearizability',
  ),
}

function rule(group: RuleGroup, text: string, section: string, protects: string): RuleWords {
  return { group, text, section, protects }
}

function later(words: RuleWords): RuleWords & { readonly isLater: true } {
  return { ...words, isLater: true }
}

export type RuleName = keyof typeof ruleWords

export const ruleNames = Object.keys(ruleWords) as readonly RuleName[]
