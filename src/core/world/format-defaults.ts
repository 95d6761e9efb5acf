import type { ClientOptions } from '../client/client'
import { fromMs, type RaftOptions, type Rules } from '../raft/index'
import type { LinkRule, LinkRules } from '../server/links'

const linkRule: LinkRule = { lossPercent: 0, duplicatePercent: 0, delayMinMs: 10, delayMaxMs: 20 }

/**
 * The values that links of format 1 and 2 leave out. They never change, even if the page's defaults do: every
 * link that was ever shared depends on them.
 *
 * Options and rules that were added later are not listed here. Their fields are optional, and a run without
 * them behaves as before they existed, so old runs keep their hashes.
 */
export const formatDefaults: {
  readonly options: RaftOptions
  readonly rules: Rules
  readonly links: LinkRules
  readonly clientOptions: ClientOptions
} = {
  options: {
    electionTimeoutMin: fromMs(150),
    electionTimeoutMax: fromMs(300),
    heartbeatInterval: fromMs(50),
    noop: true,
    preVote: true,
    checkQuorum: true,
    sticky: true,
    reads: 'readIndex',
    forward: true,
    backtrack: 'fast',
    flow: true,
    maxInflight: 256,
    maxInflightBytes: 1024 * 1024,
    maxEntries: 1_000_000,
    maxAppendBytes: 256 * 1024,
    maxUncommittedBytes: 8 * 1024 * 1024,
    snapshotThreshold: 10_000,
    snapshotTail: 1000,
    maxSnapshotPiece: 64 * 1024,
  },
  rules: {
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
  },
  links: { version: 0, servers: linkRule, clients: linkRule, single: {}, cuts: [] },
  clientOptions: {
    attemptTimeout: fromMs(300),
    backoffMin: fromMs(25),
    backoffMax: fromMs(400),
    giveUpAfter: fromMs(6000),
    maxPending: 1024,
    maxPendingBytes: 4 * 1024 * 1024,
    maxSessions: 512,
  },
}
