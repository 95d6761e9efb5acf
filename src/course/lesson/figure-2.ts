import type { RuleName } from '../../core/raft/rule-table'

/** One line of the paper's Figure 2, in our own words. */
export interface Figure2Line {
  /** In addresses: `#/learn/figure-2/ID`. It never changes. */
  readonly id: string
  /** The paper's name for a variable or a field; null for a rule. */
  readonly field: string | null
  readonly text: string
  /** The step that teaches it, as in its address: `figure-8/who-could-vote`. */
  readonly lesson: string
  readonly damage: Damage
}

/** What shows that a line is needed. It has rules, an omission or a note. */
interface Damage {
  /** The rules in this line that can be switched off. Each has a run. */
  readonly rules?: readonly RuleName[]
  /** What a reader must know about those runs. */
  readonly caveat?: string
  /** A file of `course/omissions`, in which a fault stands in for the missing line. */
  readonly omission?: string
  /** What happens without the line, where no run shows it. */
  readonly note?: string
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
      field('current-term', 'currentTerm', 'The highest term that this server knows of. It begins at 0 and only grows.', 'lost-vote/term-lost', { rules: ['rememberTerm'] }),
      field('voted-for', 'votedFor', 'The candidate that has this server’s vote in currentTerm, if any.', 'lost-vote/vote-lost', { rules: ['rememberVote'] }),
      field('log', 'log[]', 'The entries, numbered from 1. Each holds a command and the term in which a leader created it.', 'lost-vote/entry-lost', { rules: ['answerWhenDurable'], omission: 'log-on-disk' }),
    ],
    'On every server, lost in a crash': [
      field('commit-index', 'commitIndex', 'How far this server knows its log to be committed. It begins at 0 and only grows.', 'commit/commit-index', { rules: ['matchOnlyGrows'] }),
      field('last-applied', 'lastApplied', 'How far the state machine has executed the log. It begins at 0 and only grows.', 'commit/last-applied', { note: 'Without it, a server would skip commands or execute them twice.' }),
    ],
    'On a leader, for each follower, new after every election': [
      field('next-index', 'nextIndex[]', 'A guess at the first entry that the follower needs. It begins just after the leader’s last entry.', 'next-index/next-index', { rules: ['ignoreStaleRefusals'], caveat: 'A wrong guess only costs messages.' }),
      field('match-index', 'matchIndex[]', 'How far the follower has confirmed that its log equals the leader’s. It begins at 0 and only grows.', 'next-index/match-index', { rules: ['matchOnlyGrows'] }),
    ],
  }),
  box('RequestVote RPC', {
    'A candidate sends': [
      field('vote-term', 'term', 'The term that it wants to lead.', 'first-leader/term', { rules: ['stepDownOnHigherTerm'] }),
      field('candidate-id', 'candidateId', 'Its name, which the voter keeps in votedFor.', 'first-leader/one-vote', { rules: ['oneVotePerTerm'] }),
      field('last-log', 'lastLogIndex, lastLogTerm', 'The index and the term of its last entry.', 'failover/last-log', { rules: ['voteOnlyForUpToDateLog', 'compareLastTermFirst'] }),
    ],
    'The receiver': [
      rule('vote-older-term', 'Refuses if term is below its currentTerm.', 'terms/refuse-lower-term', { note: 'Without it, a voter could spend this term’s vote on an election that is over.' }),
      rule('vote-once', 'Refuses if votedFor names another candidate.', 'split-vote/split', { rules: ['oneVotePerTerm'] }),
      rule('vote-up-to-date', 'Refuses if its own log is more up-to-date: it ends in a later term, or in the same term and is longer. Otherwise it grants the vote.', 'failover/restriction', { rules: ['voteOnlyForUpToDateLog', 'compareLastTermFirst', 'equalLogIsUpToDate'] }),
    ],
    'The reply': [
      field('vote-reply-term', 'term', 'The voter’s currentTerm. It shows which election the reply belongs to.', 'reordered/old-vote', { rules: ['countOwnTermsVotesOnly'] }),
      field('vote-granted', 'voteGranted', 'Whether the candidate has the vote.', 'first-leader/vote-restarts-timer', { note: 'Without it, a refusal would count as a vote, so one server could help two candidates win.' }),
    ],
  }),
  box('AppendEntries RPC', {
    'A leader sends': [
      field('append-term', 'term', 'The term that it leads.', 'terms/old-heartbeat', { rules: ['refuseOlderTerms'] }),
      field('leader-id', 'leaderId', 'Its name, so that a follower can send clients to it.', 'commit/leader-id', { note: 'Nothing breaks without it. Clients would try one server after another.' }),
      field('prev-log', 'prevLogIndex, prevLogTerm', 'The index and the term of the entry just before the new ones.', 'consistency-check/previous-entry', { rules: ['checkPreviousEntry'] }),
      field('entries', 'entries[]', 'The new entries. A heartbeat has none.', 'commit/append-entries', { omission: 'entries' }),
      field('leader-commit', 'leaderCommit', 'Its own commitIndex.', 'commit/leader-commit', { omission: 'leader-commit' }),
    ],
    'The receiver': [
      rule('append-older-term', 'Refuses if term is below its currentTerm.', 'terms/refuse-lower-term', { rules: ['refuseOlderTerms'] }),
      rule('append-check', 'Refuses unless its log has an entry of prevLogTerm at prevLogIndex.', 'consistency-check/check', { rules: ['checkPreviousEntry'] }),
      rule('append-conflict', 'Looks for an index where its own entry and a new one differ in term. Only then does it delete, from that index on.', 'consistency-check/conflict', { rules: ['truncateOnlyOnConflict'] }),
      rule('append-new', 'Adds those of the new entries that it lacks.', 'consistency-check/append-missing', { omission: 'entries' }),
      rule('append-commit', 'Raises its commitIndex to leaderCommit, but not past the last entry that this message confirms.', 'reordered/commit-only-checked', { rules: ['commitOnlyMatched'] }),
    ],
    'The reply': [
      field('append-reply-term', 'term', 'The follower’s currentTerm. It tells an outdated leader to step down.', 'terms/step-down', { rules: ['answerOlderTerms'], caveat: 'That run uses pre-vote, an extension. In the paper’s Raft, the leader only learns the news later.' }),
      field('success', 'success', 'Whether the follower accepted. It vouches for the log up to the end of this message, and no further.', 'next-index/success', { rules: ['acknowledgeOnlyMatched'] }),
    ],
  }),
  box('Rules for servers', {
    'Every server': [
      rule('apply', 'Executes the entries after lastApplied in order, as far as commitIndex.', 'commit/last-applied', { note: 'Without it, no command would take effect. A server that went past commitIndex could execute an entry that is later replaced.' }),
      rule('higher-term', 'On any request or reply with a term above currentTerm: adopts that term, with no vote in it yet, and becomes a follower.', 'terms/step-down', { rules: ['stepDownOnHigherTerm'] }),
    ],
    'A follower': [
      rule('follower-replies', 'Replies to the requests of candidates and leaders.', 'commit/first-copy', { omission: 'replies' }),
      rule('follower-timeout', 'Becomes a candidate when its election timer runs out. AppendEntries from the current leader restarts the timer, and so does granting a vote.', 'first-leader/candidate', { omission: 'timeouts' }),
    ],
    'A candidate': [
      rule('candidate-term', 'Begins by adding 1 to currentTerm.', 'first-leader/term', { note: 'Without it, a candidate would ask for votes that are given already, and no second leader could be elected.' }),
      rule('candidate-own-vote', 'Votes for itself.', 'first-leader/candidate', { note: 'Without it, a candidate would need a majority among the others, so three servers could not elect with one of them down.' }),
      rule('candidate-timer', 'Restarts its election timer, with a new random timeout.', 'split-vote/new-election', { note: 'Without it, a candidate would begin the next election before any vote could arrive.' }),
      rule('candidate-asks', 'Sends RequestVote to every other server.', 'first-leader/request-vote', { omission: 'vote-requests' }),
      rule('candidate-wins', 'Becomes the leader once a majority has voted for it in this term.', 'first-leader/elected', { rules: ['majorityElects', 'countOwnTermsVotesOnly'] }),
      rule('candidate-yields', 'Becomes a follower when AppendEntries arrives from the leader of its term.', 'split-vote/rival-wins', { note: 'Without it, the loser would time out and depose the winner. Safety doesn’t depend on it.' }),
      rule('candidate-again', 'Begins another election if its timer runs out first.', 'split-vote/new-election', { omission: 'second-election' }),
    ],
    'A leader': [
      rule('heartbeats', 'Sends AppendEntries to all as soon as it is elected, and again whenever it has been silent for a while.', 'first-leader/heartbeats', { omission: 'heartbeats' }),
      rule('client-command', 'Adds a client’s command to its own log, and answers once it has applied that entry.', 'commit/append', { rules: ['answerOwnEntry'] }),
      rule('send-entries', 'Sends each follower the entries from its nextIndex on, if there are any.', 'next-index/refusal', { rules: ['sendNextBatch'], omission: 'entries' }),
      rule('on-success', 'When a follower accepts: moves matchIndex to the end of what was sent, and nextIndex just past it.', 'next-index/success', { rules: ['acknowledgeOnlyMatched', 'matchOnlyGrows'] }),
      rule('on-refusal', 'When a follower refuses because the logs differ: lowers nextIndex and sends again.', 'next-index/refusal', { omission: 'going-back' }),
      rule('commit-rule', 'Raises commitIndex to N when a majority has matchIndex ≥ N and entry N is of currentTerm.', 'figure-8/commit-rule', { rules: ['majorityCommits', 'commitOnlyOwnTerm'] }),
    ],
  }),
]

export const figure2Lines: readonly Figure2Line[] = figure2.flatMap(({ groups }) =>
  groups.flatMap(({ lines }) => lines),
)

function box(title: string, groups: Record<string, readonly Figure2Line[]>): Figure2Box {
  return { title, groups: Object.entries(groups).map(([name, lines]) => ({ title: name, lines })) }
}

function field(
  id: string,
  name: string,
  text: string,
  lesson: string,
  damage: Damage,
): Figure2Line {
  return { id, field: name, text, lesson, damage }
}

function rule(id: string, text: string, lesson: string, damage: Damage): Figure2Line {
  return { id, field: null, text, lesson, damage }
}
