/** One line of the paper's Figure 2, in our own words. */
export interface Figure2Line {
  /** In addresses: `#/learn/figure-2/ID`. It never changes. */
  readonly id: string
  /** The paper's name for a variable or a field; null for a rule. */
  readonly field: string | null
  readonly text: string
  /** The step that teaches it, as in its address: `figure-8/who-could-vote`. */
  readonly lesson: string
  readonly claim: Claim
}

/** The safety properties that the course teaches. */
export type SafetyProperty =
  | 'Election Safety'
  | 'Leader Append-Only'
  | 'Log Matching'
  | 'Leader Completeness'
  | 'State Machine Safety'
  | 'linearizability'

/** `progress`: the cluster stays safe, but even on a good network it may never keep a leader or bring a server up to date. */
export type Damage = SafetyProperty | 'progress' | 'nothing'

/**
 * What breaks if one line is changed. The test in `lab/workshop/figure-2` makes the change, and runs it. The changes in
 * `course/what-if` are kept for the final test, so no claim may be about one of them.
 */
export interface Claim {
  readonly change: string
  /** With the rules of Figure 2 alone. Other properties may break as a result. */
  readonly breaks: Damage
  /** The answer with chapter 7's rules, and also with pre-vote and check quorum, if it is another one. */
  readonly withLaterRules?: Damage
  /** Takes the place of a story, where a story would show nothing of interest. */
  readonly reason?: string
  /** The exercise that asks about this change. The page then folds the answer away. */
  readonly askedIn?: string
}

/** One of the figure's four boxes. */
export interface Figure2Box {
  readonly title: string
  readonly groups: readonly { readonly title: string; readonly lines: readonly Figure2Line[] }[]
}

// prettier-ignore
export const figure2: readonly Figure2Box[] = [
  box('State', {
    'On every server, saved to disk before it replies': [
      field('current-term', 'currentTerm', 'The highest term that this server knows of. It begins at 0 and only grows.', 'lost-vote/term-lost',
        { change: 'A server that restarts begins at term 0 again.', breaks: 'Election Safety' }),
      field('voted-for', 'votedFor', 'The candidate that has this server’s vote in currentTerm, if any.', 'lost-vote/vote-lost',
        { change: 'A server that restarts forgets its vote.', breaks: 'Election Safety', askedIn: 'forget-vote' }),
      field('log', 'log[]', 'The entries, numbered from 1. Each holds a command and the term in which a leader created it.', 'lost-vote/entry-lost',
        { change: 'A server that restarts has an empty log.', breaks: 'Leader Completeness' }),
    ],
    'On every server, lost in a crash': [
      field('commit-index', 'commitIndex', 'How far this server knows its log to be committed. It begins at 0 and only grows.', 'commit/commit-index',
        { change: 'A late message can lower a follower’s commitIndex.', breaks: 'nothing' }),
      field('last-applied', 'lastApplied', 'How far the state machine has applied the log. It begins at 0 and only grows.', 'commit/last-applied',
        { change: 'lastApplied survives a crash, although the state machine doesn’t.', breaks: 'linearizability' }),
    ],
    'On a leader, for each follower, new after every election': [
      field('next-index', 'nextIndex[]', 'A guess at the first entry that the follower needs. It begins just after the leader’s last entry.', 'next-index/next-index',
        { change: 'nextIndex begins at 1.', breaks: 'nothing' }),
      field('match-index', 'matchIndex[]', 'How far the follower has confirmed that its log equals the leader’s. It begins at 0 and only grows.', 'next-index/match-index',
        { change: 'A late reply can lower matchIndex.', breaks: 'nothing' }),
    ],
  }),
  box('RequestVote RPC', {
    'A candidate sends': [
      field('vote-term', 'term', 'The term that it wants to lead.', 'first-leader/term',
        { change: 'A voter treats every RequestVote as if it had the voter’s own term.', breaks: 'Election Safety' }),
      field('candidate-id', 'candidateId', 'Its name, which the voter keeps in votedFor.', 'first-leader/one-vote',
        { change: 'A voter knows only that it has voted, and not for which candidate.', breaks: 'nothing' }),
      field('last-log', 'lastLogIndex, lastLogTerm', 'The index and the term of its last entry.', 'failover/last-log',
        { change: 'A voter compares lastLogIndex first, so the longer log wins.', breaks: 'Leader Completeness' }),
    ],
    'The receiver': [
      rule('vote-older-term', 'Refuses if term is below its currentTerm.', 'terms/refuse-lower-term',
        { change: 'A voter may give its vote to a request of an older term.', breaks: 'nothing' }),
      rule('vote-once', 'Refuses if votedFor names another candidate.', 'split-vote/split',
        { change: 'A server may vote for several candidates in one term.', breaks: 'Election Safety' }),
      rule('vote-up-to-date', 'Refuses if its own log is more up-to-date: it ends in a later term, or in the same term and is longer. Otherwise it grants the vote.', 'failover/restriction',
        { change: 'A voter doesn’t compare the logs.', breaks: 'Leader Completeness' }),
    ],
    'The reply': [
      field('vote-reply-term', 'term', 'The voter’s currentTerm. It shows which election the reply belongs to.', 'reordered/old-vote',
        { change: 'A candidate also counts votes from its earlier elections.', breaks: 'Election Safety', askedIn: 'old-votes' }),
      field('vote-granted', 'voteGranted', 'Whether the candidate has the vote.', 'first-leader/vote-restarts-timer',
        { change: 'A candidate counts every reply as a vote.', breaks: 'Election Safety' }),
    ],
  }),
  box('AppendEntries RPC', {
    'A leader sends': [
      field('append-term', 'term', 'The term that it leads.', 'terms/old-heartbeat',
        { change: 'A server treats every AppendEntries as if it had the server’s own term.', breaks: 'Leader Completeness' }),
      field('leader-id', 'leaderId', 'Its name, so that a follower can send clients to it.', 'commit/leader-id',
        { change: 'AppendEntries has no leaderId.', breaks: 'nothing', reason: 'No rule reads it, but clients must then search for the leader.' }),
      field('prev-log', 'prevLogIndex, prevLogTerm', 'The index and the term of the entry just before the new ones.', 'consistency-check/previous-entry',
        { change: 'A follower checks prevLogIndex, but not prevLogTerm.', breaks: 'Log Matching' }),
      field('entries', 'entries[]', 'The new entries. A heartbeat has none.', 'commit/append-entries',
        { change: 'A message carries at most one entry.', breaks: 'nothing', reason: 'A follower that is behind needs more messages to catch up.', askedIn: 'one-by-one' }),
      field('leader-commit', 'leaderCommit', 'Its own commitIndex.', 'commit/leader-commit',
        { change: 'leaderCommit is always 0.', breaks: 'progress' }),
    ],
    'The receiver': [
      rule('append-older-term', 'Refuses if term is below its currentTerm.', 'terms/refuse-lower-term',
        { change: 'A server accepts AppendEntries of an older term.', breaks: 'Leader Completeness' }),
      rule('append-check', 'Refuses unless its log has an entry of prevLogTerm at prevLogIndex.', 'consistency-check/check',
        { change: 'A follower whose log is too short adds the new entries at its end.', breaks: 'State Machine Safety' }),
      rule('append-conflict', 'Looks for an index where its own entry and a new one differ in term. Only then does it delete, from that index on.', 'consistency-check/conflict',
        { change: 'A follower always deletes its entries after prevLogIndex.', breaks: 'Leader Completeness' }),
      rule('append-new', 'Adds those of the new entries that it lacks.', 'consistency-check/append-missing',
        { change: 'A follower also adds the entries that it already has.', breaks: 'Log Matching' }),
      rule('append-commit', 'Raises its commitIndex to leaderCommit, but not past the last entry that this message confirms.', 'reordered/commit-only-checked',
        { change: 'A follower commits up to leaderCommit, even entries that the message doesn’t confirm.', breaks: 'State Machine Safety' }),
    ],
    'The reply': [
      field('append-reply-term', 'term', 'The follower’s currentTerm. It tells an outdated leader to step down.', 'terms/step-down',
        { change: 'The reply repeats the term of the request, and hides a newer term.', breaks: 'nothing', withLaterRules: 'progress', askedIn: 'no-refusal' }),
      field('success', 'success', 'Whether the follower accepted. It confirms the log up to the end of this message, and no further.', 'next-index/success',
        { change: 'A follower that accepts a message confirms its whole log.', breaks: 'Leader Completeness', askedIn: 'whole-log' }),
    ],
  }),
  box('Rules for servers', {
    'Every server': [
      rule('apply', 'Applies the entries after lastApplied in order, as far as commitIndex.', 'commit/last-applied',
        { change: 'A server applies each entry as soon as the entry is in its log.', breaks: 'State Machine Safety' }),
      rule('higher-term', 'On any request or reply with a term above currentTerm: adopts that term, with no vote in it yet, and becomes a follower.', 'terms/step-down',
        { change: 'A server adopts the higher term, but keeps its role.', breaks: 'Election Safety' }),
    ],
    'A follower': [
      rule('follower-replies', 'Replies to the requests of candidates and leaders.', 'commit/first-copy',
        { change: 'A follower never replies.', breaks: 'progress', reason: 'No candidate learns of a vote, so no server becomes the leader.' }),
      rule('follower-timeout', 'Becomes a candidate when its election timer runs out. AppendEntries from the current leader restarts the timer, and so does granting a vote.', 'first-leader/candidate',
        { change: 'A follower never becomes a candidate.', breaks: 'progress', reason: 'Every server starts as a follower, so no election begins.' }),
    ],
    'A candidate': [
      rule('candidate-term', 'Begins by adding 1 to currentTerm.', 'first-leader/term',
        { change: 'A candidate stays in its current term.', breaks: 'Election Safety' }),
      rule('candidate-own-vote', 'Votes for itself.', 'first-leader/candidate',
        { change: 'A candidate doesn’t vote for itself.', breaks: 'progress' }),
      rule('candidate-timer', 'Restarts its election timer, with a new random timeout.', 'split-vote/new-election',
        { change: 'Every candidate waits for the same time, 200 ms.', breaks: 'progress' }),
      rule('candidate-asks', 'Sends RequestVote to every other server.', 'first-leader/request-vote',
        { change: 'A candidate always asks the same servers, just enough for a majority.', breaks: 'progress', reason: 'If one of those servers is down, the candidate can’t win.' }),
      rule('candidate-wins', 'Becomes the leader once a majority has voted for it in this term.', 'first-leader/elected',
        { change: 'A candidate counts the replies that grant a vote, and not the servers that sent them.', breaks: 'Election Safety' }),
      rule('candidate-yields', 'Becomes a follower when AppendEntries arrives from the leader of its term.', 'split-vote/rival-wins',
        { change: 'A candidate ignores the leader of its own term.', breaks: 'nothing' }),
      rule('candidate-again', 'Begins another election if its timer runs out first.', 'split-vote/new-election',
        { change: 'A candidate never begins another election.', breaks: 'progress' }),
    ],
    'A leader': [
      rule('heartbeats', 'Sends AppendEntries to all as soon as it is elected, and again whenever it has been silent for a while.', 'first-leader/heartbeats',
        { change: 'A leader sends no heartbeats after the first.', breaks: 'progress' }),
      rule('client-command', 'Adds a client’s command to its own log, and answers once it has applied that entry.', 'commit/append',
        { change: 'A leader answers a write as soon as the write is in its own log.', breaks: 'linearizability' }),
      rule('send-entries', 'Sends each follower the entries from its nextIndex on, if there are any.', 'next-index/refusal',
        { change: 'A leader sends only its last entry, whatever nextIndex says.', breaks: 'progress' }),
      rule('on-success', 'When a follower accepts: moves matchIndex to the end of what was sent, and nextIndex just past it.', 'next-index/success',
        { change: 'When a follower accepts, matchIndex moves to the end of the leader’s log.', breaks: 'Leader Completeness' }),
      rule('on-refusal', 'When a follower refuses because the logs differ: lowers nextIndex and sends again.', 'next-index/refusal',
        { change: 'After a refusal, a leader lowers nextIndex, but sends nothing until its next heartbeat.', breaks: 'nothing' }),
      rule('commit-rule', 'Raises commitIndex to N when a majority has matchIndex ≥ N and entry N is of currentTerm.', 'figure-8/commit-rule',
        { change: 'A leader commits an entry of any term once a majority has it.', breaks: 'Leader Completeness' }),
    ],
  }),
]

export const figure2Lines: readonly Figure2Line[] = figure2.flatMap(({ groups }) =>
  groups.flatMap(({ lines }) => lines),
)

/** A claim's answer to "What breaks?", in sentences. */
export function verdictOf({ breaks, withLaterRules }: Claim): string {
  if (withLaterRules === undefined) return `${damageText(breaks)}.`
  return `${damageText(breaks)} with Figure 2 alone. But ${withLaterRules} breaks if servers ignore RequestVote while they hear a leader (chapter 7), with or without pre-vote.`
}

function damageText(damage: Damage): string {
  if (damage === 'progress') return 'Only progress breaks'
  return `${damage.charAt(0).toUpperCase()}${damage.slice(1)} breaks`
}

function box(title: string, groups: Record<string, readonly Figure2Line[]>): Figure2Box {
  return { title, groups: Object.entries(groups).map(([name, lines]) => ({ title: name, lines })) }
}

function field(id: string, name: string, text: string, lesson: string, claim: Claim): Figure2Line {
  return { id, field: name, text, lesson, claim }
}

function rule(id: string, text: string, lesson: string, claim: Claim): Figure2Line {
  return { id, field: null, text, lesson, claim }
}
