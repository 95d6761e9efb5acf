import { isVoter, votersOf } from './configuration'
import type { VoteRefusal } from './decisions'
import { term } from './ids'
import { becomeLeader } from './leader'
import { lastPosition, type Position } from './log'
import type { RequestVoteResponse, PreVote, PreVoteResponse, RequestVote } from './messages'
import { voteResult, electionRules, countVotes } from './quorum'
import type { Rules } from './rules'
import { startElectionTimer, heardLeader } from './timers'
import {
  currentConfiguration,
  mayCampaign,
  type DraftCandidate,
  type Transition,
  type DraftPreCandidate,
} from './transition'

/**
 * Starts a new term and asks all voters for their votes (§5.2). With `isTransfer`, the leader has asked for
 * this election (thesis §3.10).
 */
export function campaign(t: Transition, isTransfer: boolean): void {
  const candidate = becomeCandidate(t)
  askForVotes(t, isTransfer)
  becomeLeaderIfElected(t, candidate)
}

/** Increments currentTerm, votes for itself, and restarts the election timer (Figure 2, Candidates). */
function becomeCandidate(t: Transition): DraftCandidate {
  const { node } = t
  node.currentTerm = term(node.currentTerm + 1)
  node.votedFor = node.id
  const candidate: DraftCandidate = {
    type: 'candidate',
    votes: { [node.id]: true },
    ...startElectionTimer(t),
  }
  node.role = candidate
  t.decisions.push({ type: 'becameCandidate', term: node.currentTerm })
  return candidate
}

/** Counts a vote, once for each voter, and only if it is for the current candidacy. */
export function onRequestVoteResponse(t: Transition, message: RequestVoteResponse): void {
  const { node } = t
  const { from, voteGranted: granted } = message
  if (node.rules.countOwnTermsVotesOnly && message.term !== node.currentTerm)
    return ignoreVote(t, message, 'olderTerm')
  if (node.role.type !== 'candidate') return ignoreVote(t, message, 'notCandidate')
  if (!isVoter(currentConfiguration(node), from)) return ignoreVote(t, message, 'notVoter')
  node.role.votes[from] ||= granted
  const counted = { from, granted, term: node.currentTerm, isPreVote: false }
  t.decisions.push({
    type: 'voteCounted',
    ...counted,
    ...countVotes(currentConfiguration(node), node.role.votes),
  })
  becomeLeaderIfElected(t, node.role)
}

function askForVotes({ node, messages }: Transition, isTransfer: boolean): void {
  const last = lastPosition(node.log)
  for (const to of votersOf(currentConfiguration(node))) {
    if (to === node.id) continue
    messages.push({
      type: 'RequestVote',
      from: node.id,
      to,
      term: node.currentTerm,
      lastLogIndex: last.index,
      lastLogTerm: last.term,
      isTransfer,
    })
  }
}

function becomeLeaderIfElected(t: Transition, { votes }: DraftCandidate): void {
  const { node } = t
  const result = voteResult(currentConfiguration(node), votes, electionRules(node.rules))
  if (result === 'won') becomeLeader(t, votes)
}

/**
 * The election timer ran out: a follower or candidate starts an election (§5.2), or a pre-vote if that is
 * enabled (thesis §9.6). Leaders have no such timer, and servers without a vote don't campaign.
 */
export function onElectionTimeout(t: Transition): void {
  const { node } = t
  if (node.role.type === 'leader' || !mayCampaign(node)) return
  const isEarly = t.now < node.role.electionDeadline
  t.decisions.push({ type: 'timedOut', term: node.currentTerm, isEarly })
  if (node.options.preVote) becomePreCandidate(t)
  else campaign(t, false)
}

/**
 * Asks whether this server could win before it starts a new term, so that a server that can't win doesn't
 * disturb the others (thesis §9.6). This changes no persistent state and no timers.
 */
function becomePreCandidate(t: Transition): void {
  const { node } = t
  const asked = term(node.currentTerm + 1)
  const isAgain = node.role.type === 'preCandidate'
  const candidate: DraftPreCandidate = {
    type: 'preCandidate',
    votes: { [node.id]: true },
    ...startElectionTimer(t),
  }
  node.role = candidate
  t.decisions.push({ type: 'becamePreCandidate', term: asked, isAgain })
  const last = lastPosition(node.log)
  for (const to of votersOf(currentConfiguration(node))) {
    if (to === node.id) continue
    const position = { lastLogIndex: last.index, lastLogTerm: last.term }
    t.messages.push({ type: 'PreVote', from: node.id, to, term: asked, ...position })
  }
  campaignIfPreVoteWon(t, candidate)
}

/**
 * Grants the pre-vote if this server would vote for the candidate in that term, unless it hears from a leader
 * (thesis §9.6; §6).
 */
export function onPreVote(t: Transition, request: PreVote): void {
  const { currentTerm } = t.node
  const heard = heardLeader(t)
  const isOwnTerm = request.term === currentTerm
  const because =
    heard !== null
      ? ({ type: 'leaderHeard', ...heard } as const)
      : ((isOwnTerm ? votedForAnother(t, request) : null) ?? logBehind(t, request))
  if (because !== null) return refusePreVote(t, request, because)
  const { from, term: asked } = request
  const granted = { to: from, term: asked, isPreVote: true }
  t.decisions.push({ type: 'voteGranted', ...granted, ...positions(t, request) })
  answerPreVote(t, request, true)
}

export function refusePreVote(t: Transition, request: PreVote, because: VoteRefusal): void {
  const { from: to, term: asked } = request
  t.decisions.push({ type: 'voteRefused', to, term: asked, because, isPreVote: true })
  answerPreVote(t, request, false)
}

/** Counts an answer to the current pre-vote. */
export function onPreVoteResponse(t: Transition, response: PreVoteResponse): void {
  const { node } = t
  const { from, voteGranted: granted } = response
  const asked = term(node.currentTerm + 1)
  if (node.role.type !== 'preCandidate') return ignoreVote(t, response, 'notCandidate')
  if (granted && response.term !== asked) return ignoreVote(t, response, 'olderTerm')
  if (!isVoter(currentConfiguration(node), from)) return ignoreVote(t, response, 'notVoter')
  node.role.votes[from] ||= granted
  const counted = { from, granted, term: asked, isPreVote: true }
  t.decisions.push({
    type: 'voteCounted',
    ...counted,
    ...countVotes(currentConfiguration(node), node.role.votes),
  })
  campaignIfPreVoteWon(t, node.role)
}

function ignoreVote(
  t: Transition,
  response: RequestVoteResponse | PreVoteResponse,
  because: 'olderTerm' | 'notCandidate' | 'notVoter',
): void {
  t.decisions.push({
    type: 'voteIgnored',
    from: response.from,
    granted: response.voteGranted,
    term: response.term,
    isPreVote: response.type === 'PreVoteResponse',
    because,
  })
}

function campaignIfPreVoteWon(t: Transition, { votes }: DraftPreCandidate): void {
  const configuration = currentConfiguration(t.node)
  const isWelcome = voteResult(configuration, votes, electionRules(t.node.rules)) === 'won'
  if (isWelcome && mayCampaign(t.node)) campaign(t, false)
}

/**
 * A granted pre-vote carries the requested term. Otherwise it would look like an answer from an older term.
 */
function answerPreVote({ node, messages }: Transition, request: PreVote, granted: boolean): void {
  const isNamed = granted && node.rules.preVoteNamesAskedTerm
  messages.push({
    type: 'PreVoteResponse',
    from: node.id,
    to: request.from,
    term: isNamed ? request.term : node.currentTerm,
    voteGranted: granted,
  })
}

/**
 * RequestVote, receiver implementation (Figure 2): one vote in a term, first come, first served (§5.2), and
 * only for a log at least as up-to-date as the voter's own (§5.4.1). Learners vote when asked, since they may
 * have become voters without knowing it yet.
 */
export function onRequestVote(t: Transition, request: RequestVote): void {
  const because = votedForAnother(t, request) ?? logBehind(t, request)
  if (because === null) grantVote(t, request)
  else refuseVote(t, request, because)
}

function votedForAnother(
  { node }: Transition,
  { from }: RequestVote | PreVote,
): VoteRefusal | null {
  const { rules, votedFor } = node
  const isFree = votedFor === null || votedFor === from
  return isFree || !rules.oneVotePerTerm ? null : { type: 'voted', votedFor }
}

function logBehind(t: Transition, request: RequestVote | PreVote): VoteRefusal | null {
  const { node } = t
  const { mine, theirs } = positions(t, request)
  const isGood = !node.rules.voteOnlyForUpToDateLog || isUpToDate(theirs, mine, node.rules)
  return isGood ? null : { type: 'logBehind', mine, theirs }
}

/** The ends of both logs. */
function positions(
  { node }: Transition,
  request: RequestVote | PreVote,
): { readonly mine: Position; readonly theirs: Position } {
  const theirs = { index: request.lastLogIndex, term: request.lastLogTerm }
  return { mine: lastPosition(node.log), theirs }
}

/** Whether a log that ends at `theirs` is at least as up-to-date as one that ends at `mine` (§5.4.1). */
export function isUpToDate(
  theirs: Position,
  mine: Position,
  {
    compareLastTermFirst,
    equalLogIsUpToDate,
  }: Pick<Rules, 'compareLastTermFirst' | 'equalLogIsUpToDate'>,
): boolean {
  const isEqual = theirs.term === mine.term && theirs.index === mine.index
  if (isEqual) return equalLogIsUpToDate
  if (!compareLastTermFirst && theirs.index !== mine.index) return theirs.index > mine.index
  return theirs.term === mine.term ? theirs.index >= mine.index : theirs.term > mine.term
}

/** Granting a vote restarts the election timer; refusing one doesn't (Figure 2, Followers). */
function grantVote(t: Transition, request: RequestVote): void {
  const { node } = t
  const { from } = request
  node.votedFor = from
  if (node.role.type !== 'leader') node.role = { ...node.role, ...startElectionTimer(t) }
  const granted = { to: from, term: node.currentTerm, isPreVote: false }
  t.decisions.push({ type: 'voteGranted', ...granted, ...positions(t, request) })
  answerVote(t, from, true)
}

export function refuseVote(t: Transition, request: RequestVote, because: VoteRefusal): void {
  const { from, term: asked } = request
  const term = because.type === 'olderTerm' ? asked : t.node.currentTerm
  t.decisions.push({ type: 'voteRefused', to: from, term, because, isPreVote: false })
  answerVote(t, from, false)
}

function answerVote(
  { node, messages }: Transition,
  to: RequestVote['from'],
  granted: boolean,
): void {
  messages.push({
    type: 'RequestVoteResponse',
    from: node.id,
    to,
    term: node.currentTerm,
    voteGranted: granted,
  })
}
