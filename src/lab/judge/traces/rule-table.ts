import {
  type Assumption,
  recorderAssumptions,
  wholeAndInOrder,
} from '../../../core/lib/assumptions'

interface Rule {
  /** What each finding needs beyond the lines that it cites. Empty if they can prove it alone. */
  readonly needs: readonly Assumption[]
  /** In place of "Forbidden". */
  readonly headline?: string
  readonly statement: string
  /** Of the Raft paper. */
  readonly section: string
  /** The mistakes in code that usually break it. */
  readonly cause: string
  /** The name of the lesson that teaches it, as in `#/learn/NAME`. */
  readonly lesson: string
}

/** What a rule needs if it counts a majority. */
const ofMajorities: readonly Assumption[] = [...wholeAndInOrder, 'fixed-voters']

const trafficRules = {
  'two-votes': {
    needs: [],
    statement: 'A server votes for at most one candidate in a term.',
    section: '§5.2',
    cause:
      'votedFor is cleared although the term stays the same, for example when a candidate steps down. Or it is not saved before the reply, or not set when the server stands.',
    lesson: 'lost-vote',
  },
  'vote-for-stale-log': {
    needs: wholeAndInOrder,
    statement: 'A server votes only for a log that is at least as up to date as its own.',
    section: '§5.4.1',
    cause:
      'The logs are compared by length first, or lastLogTerm is compared with currentTerm. Or the voter has lost entries that it acknowledged.',
    lesson: 'figure-7',
  },
  'accepts-older-term': {
    needs: [],
    statement: 'A server refuses every request of an older term.',
    section: '§5.1',
    cause:
      'The handler lacks the check term < currentTerm or goes on after it. Or currentTerm is not saved.',
    lesson: 'terms',
  },
  'term-falls': {
    needs: wholeAndInOrder,
    statement: "A server's term never falls, not even in a crash.",
    section: '§5.1',
    cause:
      'currentTerm is not saved before a message is sent, or is overwritten with the term of an old message.',
    lesson: 'lost-vote',
  },
  'two-leaders': {
    needs: [],
    statement: 'A term has at most one leader.',
    section: '§5.2',
    cause:
      'A deposed leader goes on sending, with the new term: it does not step down, or releases the lock between checking its role and reading its term.',
    lesson: 'terms',
  },
  'leads-unelected': {
    needs: ofMajorities,
    statement: 'A server leads only after a majority has voted for it in that term.',
    section: '§5.2',
    cause:
      'Votes of an earlier term or repeated votes are counted, or the majority is one too small. Or a deposed leader reads its new term after checking its role.',
    lesson: 'split-vote',
  },
  'leader-rewrites': {
    needs: [],
    statement: 'A leader never overwrites or deletes entries in its log.',
    section: '§5.3',
    cause:
      'The message shares memory with the log, or is built after the server has stepped down. Or prevLogTerm is read at the wrong index, often after a snapshot.',
    lesson: 'five-properties',
  },
  'leader-lacks-committed': {
    needs: [],
    statement: 'A leader has every entry that was committed in an earlier term.',
    section: '§5.4',
    cause:
      'An entry was committed too early, or voters have lost it. If members change, two majorities may not overlap. Or prevLogTerm is not the term of the entry at prevLogIndex.',
    lesson: 'figure-8',
  },
  'entry-differs': {
    needs: [],
    statement: 'An index and a term identify one entry, and all entries before it.',
    section: '§5.3',
    cause:
      'Entries are stored or sent at the wrong index, or a command is changed after it was appended.',
    lesson: 'possible-logs',
  },
  malformed: {
    needs: [],
    statement:
      "Every entry has a term. Along a log, terms never fall, and none exceeds the leader's.",
    section: '§5.3',
    cause:
      'The entries share memory with the log and change before they are sent: copy them while holding the lock. Or a retry keeps the term of an earlier leadership. Or prevLogIndex is inside the snapshot, where InstallSnapshot is needed. Or prevLogTerm is not the term of the entry at prevLogIndex.',
    lesson: 'possible-logs',
  },
  'commit-without-majority': {
    needs: ofMajorities,
    statement: 'A leader commits an entry only when a majority has acknowledged it.',
    section: '§5.3',
    cause:
      "matchIndex is set from the log's length when the reply arrives, instead of prevLogIndex plus the number of entries sent. Or it is kept from an earlier term, or the majority is one too small.",
    lesson: 'next-index',
  },
  'commit-of-older-term': {
    needs: ofMajorities,
    statement: 'A leader commits by counting copies only for entries of its own term.',
    section: '§5.4.2',
    cause: 'The check log[N].term == currentTerm is missing where commitIndex is raised.',
    lesson: 'figure-8',
  },
  'accepts-mismatch': {
    needs: wholeAndInOrder,
    statement: 'A follower accepts only if it has an entry with prevLogTerm at prevLogIndex.',
    section: '§5.3',
    cause:
      'Heartbeats skip the consistency check, or the check looks only at the length of the log.',
    lesson: 'consistency-check',
  },
  'acks-too-much': {
    needs: wholeAndInOrder,
    statement: "A follower acknowledges only entries that are known to match the leader's.",
    section: '§5.3',
    cause:
      "The reply names the end of the follower's log, instead of prevLogIndex plus the number of entries received.",
    lesson: 'next-index',
  },
  'forgets-entries': {
    needs: wholeAndInOrder,
    statement:
      'A server keeps the entries that it has acknowledged, unless a later leader replaces them.',
    section: '§5.3',
    cause:
      'The log is cut after prevLogIndex even without a conflict, so an overtaken message deletes entries. Or an old snapshot replaces the log, or the log is not saved before the reply.',
    lesson: 'late-message',
  },
  'applies-out-of-order': {
    needs: wholeAndInOrder,
    statement: 'A server applies each entry once, in the order of the log.',
    section: '§5.3',
    cause:
      'Several threads apply entries, or a snapshot overtakes entries that were taken from the log before it. Apply from one place only.',
    lesson: 'one-order',
  },
  'applies-differently': {
    needs: [],
    statement: 'No two servers apply different commands at one index.',
    section: '§5.4.3',
    cause:
      'A follower raises commitIndex beyond the last entry that the request has matched, or applies entries before they are committed.',
    lesson: 'five-properties',
  },
  'applies-uncommitted': {
    // Any server that is left as the only voter may commit without a message.
    needs: ofMajorities,
    statement: 'A server applies an entry only when it knows that the entry is committed.',
    section: '§5.3',
    cause:
      'Entries are applied when they are appended, or the loop goes on beyond commitIndex. Or commitIndex is raised too early.',
    lesson: 'one-order',
  },
  'applies-wrong-entry': {
    needs: [],
    statement: 'A server applies only committed entries, each with its own index and command.',
    section: '§5.3',
    cause: 'The index is off by one, or the loop goes on beyond commitIndex.',
    lesson: 'one-order',
  },
} satisfies Record<string, Rule>

/** These need `state` lines. */
export const stateRules = {
  'vote-changes': {
    needs: recorderAssumptions,
    statement: 'A server keeps its vote until its term changes.',
    section: '§5.2',
    cause:
      'votedFor is cleared whenever the server becomes a follower, instead of only when its term rises. Or it is overwritten without being checked.',
    lesson: 'lost-vote',
  },
  'deletes-without-conflict': {
    needs: recorderAssumptions,
    statement: "A server deletes an entry only if it conflicts with the leader's.",
    section: '§5.3',
    cause:
      'The log is cut after prevLogIndex even without a conflict, so a late or repeated request deletes entries.',
    lesson: 'late-message',
  },
  'match-unproven': {
    needs: recorderAssumptions,
    statement: 'matchIndex covers only entries that the follower is known to have.',
    section: '§5.3',
    cause:
      "matchIndex is set from the leader's log or nextIndex, instead of prevLogIndex plus the number of entries sent. Or a reply of an earlier term counts, or it is not reset after an election.",
    lesson: 'next-index',
  },
  'commits-unmatched': {
    needs: recorderAssumptions,
    statement: "A follower commits only entries that are known to match the leader's.",
    section: '§5.3',
    cause:
      'commitIndex is set to leaderCommit, or limited by the end of the log, instead of by the last entry of the request.',
    lesson: 'consistency-check',
  },
  'commits-too-early': {
    needs: [...recorderAssumptions, 'fixed-voters'],
    statement: 'An entry is committed only when no server that lacks it can be elected.',
    section: '§5.4',
    cause:
      'The majority is one too small, or copies of an entry of an earlier term are counted. Or the leader counts itself without saving the entry, or a follower acknowledges entries that it does not store.',
    lesson: 'figure-8',
  },
  'commits-differently': {
    needs: recorderAssumptions,
    statement: 'No two servers commit different entries at one index.',
    section: '§5.4.3',
    cause:
      'A follower keeps an entry that conflicts with the leader’s, or accepts a request that does not fit its log. Or the entry was committed too early.',
    lesson: 'five-properties',
  },
  unsaved: {
    needs: recorderAssumptions,
    statement:
      'A server saves its term, vote and entries before it says yes, and its term and vote before it leads.',
    section: '§5.2, Figure 2',
    cause:
      'A change of currentTerm, votedFor or the log is not saved, or is saved after the message is sent.',
    lesson: 'lost-vote',
  },
} satisfies Record<string, Rule>

/** Only a simulator that sees the real state can find these. */
export const simulatorRules = {
  misstates: {
    needs: [],
    statement: 'A message states the term, the log and the commitIndex of its sender truly.',
    section: '§5.3, Figure 2',
    cause: 'A field has a fixed value, comes from the wrong variable, or is off by one.',
    lesson: 'consistency-check',
  },
  'accepts-without-storing': {
    needs: [],
    statement: 'A follower says yes only when the entries of the request are in its log.',
    section: '§5.3',
    cause:
      'The entries are not added, a conflicting entry stays, or a copy of the log is changed instead of the log.',
    lesson: 'consistency-check',
  },
  'appends-without-leading': {
    needs: [],
    statement: 'Only the leader of a term creates entries of that term.',
    section: '§5.3',
    cause: 'The role is not checked, or is checked in an earlier step than the one that appends.',
    lesson: 'five-properties',
  },
  'applies-twice': {
    needs: [],
    statement: 'A command takes effect once, even if it is in the log twice.',
    section: '§8',
    cause:
      'A forwarded command arrives twice, and neither the leader nor the state machine looks at its id.',
    lesson: 'sessions',
  },
  'wrong-answer': {
    needs: [],
    headline: 'Wrong answer',
    statement:
      'A write is answered only once it is committed, and refused only if it never will be.',
    section: '§8',
    cause:
      'The answer is sent when the entry is appended, or when another entry is applied at its index. Or onCommand returns false after appending.',
    lesson: 'minority-leader',
  },
  'not-linearizable': {
    needs: [],
    headline: 'Not linearizable',
    statement: 'A read sees every write that was answered before it began.',
    section: '§8',
    cause:
      'The result is not that of apply. Or a read skips the log, although the leader has not committed an entry of its term, or has not heard from a majority in reply to requests sent after the read. A lease needs exact timers, and these may fire early or late.',
    lesson: 'readindex',
  },
} satisfies Record<string, Rule>

/** Any recorder may report these in a `finding` line. */
export const reportedRules = {
  'no-progress': {
    needs: [],
    headline: 'Stuck',
    statement:
      'While a majority can hear each other, they elect a leader and get commands through.',
    section: '§5.6',
    cause:
      'A step of Figure 2 is left out, its condition is too strict, or a timer is not set again.',
    lesson: 'timing',
  },
  'too-many-messages': {
    needs: [],
    headline: 'Too many messages',
    statement: 'Servers fall silent between heartbeats when there is nothing to do.',
    section: '§5.6',
    cause: 'Every reply causes a new request, or a refused request is sent again unchanged.',
    lesson: 'next-index',
  },
  exception: {
    needs: [],
    headline: 'Exception',
    statement: 'A server handles every message, however late or often it arrives.',
    section: '§5.1',
    cause: 'A name is misspelt, or the log is read at an index that it does not have.',
    lesson: 'late-message',
  },
} satisfies Record<string, Rule>

const allRules = { ...trafficRules, ...stateRules, ...simulatorRules, ...reportedRules }

export type RuleName = keyof typeof allRules

export const rules: Readonly<Record<RuleName, Rule>> = allRules

export const ruleNames = Object.keys(rules) as readonly RuleName[]

/** What a finding of this rule is called. */
export const headlineOfRule = (rule: RuleName): string => rules[rule].headline ?? 'Forbidden'
