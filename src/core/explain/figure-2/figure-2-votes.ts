import {
  lastPosition,
  type RequestVote,
  type Substep,
  type PreVote,
  type VoteRefusal,
} from '../../raft/index'
import { termInForce } from './figure-2-terms'
import {
  compared,
  fails,
  holds,
  notReached,
  printed,
  switchedOff,
  decisionIn,
  ms,
  place,
  type RuleBox,
  type RuleLine,
} from './rule-box'

const leaderHeard = printed(
  'RequestVote 0',
  'A server that has just heard from a leader ignores candidates',
  '§6',
)
const olderTerm = printed(
  'RequestVote 1',
  '1. A candidate whose term is below currentTerm is refused',
  '§5.1',
)
const grant = printed(
  'RequestVote 2',
  '2. The candidate gets the vote, unless it went to another server in this term or the candidate’s log is behind this one',
  '§5.2, §5.4',
)

/** RequestVote RPC, receiver implementation. */
export function requestVote(substep: Substep, message: RequestVote): RuleBox {
  const { options } = substep.before
  const ignored = decisionIn(substep, 'voteRequestIgnored')
  const lines = [
    ...(options.sticky ? [disturbance(substep, message)] : []),
    ...(ignored === null
      ? [older(substep, message, olderTerm), voted(substep, message)]
      : [notReached(olderTerm), notReached(grant)]),
  ]
  return {
    title: 'RequestVote RPC',
    source: 'Figure 2, receiver implementation',
    about: `from ${message.from}, term ${message.term}`,
    lines,
  }
}

function disturbance(substep: Substep, message: RequestVote): RuleLine {
  const { before, now } = substep
  const ignored = decisionIn(substep, 'voteRequestIgnored')
  if (ignored !== null) {
    const why = ignored.leaderId === before.id ? 'it leads itself' : `${heardAgo(substep)}`
    return holds(leaderHeard, `${why}: not answered, and no term taken on`, true)
  }
  if (message.isTransfer) return fails(leaderHeard, 'the leader itself wants this election')
  const { role } = before
  const heardAt = role.type === 'follower' ? role.heardAt : null
  if (heardAt === null) return fails(leaderHeard, 'it knows no leader')
  const since = now - heardAt
  return since < before.options.electionTimeoutMin
    ? notReached(leaderHeard)
    : fails(leaderHeard, heardAgo(substep))
}

/** How long ago a follower heard from its leader, compared with the shortest election timeout. */
function heardAgo({ before: { role, options }, now }: Substep): string {
  if (role.type !== 'follower' || role.heardAt === null) return 'it hears a leader'
  const since = now - role.heardAt
  const isRecent = since < options.electionTimeoutMin
  const against = `${isRecent ? 'less than' : 'not less than'} ${ms(options.electionTimeoutMin)}`
  const what = role.leaderId === null ? 'may have heard a leader' : `heard ${role.leaderId}`
  return `it ${what} ${ms(since)} ago, ${against}`
}

/** A request from a term that is older than this server's. */
function older(substep: Substep, message: RequestVote | PreVote, line: typeof olderTerm): RuleLine {
  const { before } = substep
  const words = compared(message.term, '<', termInForce(substep, message))
  if (message.term >= before.currentTerm) return fails(line, words)
  if (!before.rules.refuseOlderTerms) return switchedOff(line, words)
  return holds(line, `${words}: refused, the answer carries term ${before.currentTerm}`, true)
}

function voted(substep: Substep, message: RequestVote): RuleLine {
  const refused = decisionIn(substep, 'voteRefused')
  if (refused?.because.type === 'olderTerm') return notReached(grant)
  const { before } = substep
  const isNewTerm = termInForce(substep, message) > before.currentTerm
  const votedFor = isNewTerm ? null : before.votedFor
  const isFree = votedFor === null || votedFor === message.from
  const off =
    isFree || refused?.because.type === 'voted' ? '' : ' (one vote a term is switched off)'
  const votes = `votedFor is ${votedFor ?? 'null'}${off}`
  if (refused !== null) return fails(grant, `${refusal(refused.because, votes)}: refused`, true)
  const log = upToDate(substep, message)
  return holds(grant, `${votes}; ${log}: granted`, true)
}

function refusal(because: VoteRefusal, votes: string): string {
  switch (because.type) {
    case 'voted':
      return votes
    case 'logBehind':
      return `${votes}; ${place(because.theirs)} is behind ${place(because.mine)}`
    case 'leaderHeard':
      if (because.leaderId === null) return 'an earlier leader may still hold a lease'
      return `it hears from the leader ${because.leaderId}`
    case 'olderTerm':
      return `it is in term ${because.currentTerm}`
  }
}

/**
 * The last entries of both logs. The result is given only if the rules that compare them are on.
 */
function upToDate({ before }: Substep, message: RequestVote | PreVote): string {
  const mine = lastPosition(before.log)
  const theirs = { index: message.lastLogIndex, term: message.lastLogTerm }
  const { voteOnlyForUpToDateLog, compareLastTermFirst } = before.rules
  if (!voteOnlyForUpToDateLog) {
    return `logs end at ${place(theirs)} and ${place(mine)} (comparing them is switched off)`
  }
  if (theirs.term === mine.term && theirs.index === mine.index)
    return `both logs end at ${place(mine)}`
  return compareLastTermFirst
    ? `${place(theirs)} is newer than ${place(mine)}`
    : `${place(theirs)} counts as newer than ${place(mine)} (comparing terms first is switched off)`
}

const preOlder = printed(
  'PreVote 1',
  'The answer is no if the proposed term is below currentTerm',
  'thesis §9.6',
)
const preHeard = printed(
  'PreVote 2',
  'It is no while the server hears from a leader',
  'thesis §9.6',
)
const preGrant = printed(
  'PreVote 3',
  'It is yes if the sender’s log is not behind, and the vote of that term is free',
  'thesis §9.6',
)

/** PreVote, receiver: changes nothing in this server. */
export function preVote(substep: Substep, message: PreVote): RuleBox {
  const refused = decisionIn(substep, 'voteRefused')?.because ?? null
  return {
    title: 'PreVote',
    source: 'thesis §9.6, receiver',
    about: `from ${message.from}, about term ${message.term}`,
    lines: [
      older(substep, message, preOlder),
      refused?.type === 'olderTerm' ? notReached(preHeard) : heard(substep, refused),
      refused?.type === 'olderTerm' || refused?.type === 'leaderHeard'
        ? notReached(preGrant)
        : welcome(substep, message, refused),
    ],
  }
}

function heard(substep: Substep, refused: VoteRefusal | null): RuleLine {
  const { role, id } = substep.before
  if (refused?.type === 'leaderHeard') {
    const why = refused.leaderId === id ? 'it leads itself' : heardAgo(substep)
    return holds(preHeard, `${why}: refused`, true)
  }
  const isKnown = role.type === 'follower' && role.heardAt !== null
  return fails(preHeard, isKnown ? heardAgo(substep) : 'it knows no leader')
}

function welcome(substep: Substep, message: PreVote, refused: VoteRefusal | null): RuleLine {
  const { currentTerm, votedFor } = substep.before
  const isOwnTerm = message.term === currentTerm
  const votes = isOwnTerm
    ? `votedFor is ${votedFor ?? 'null'}`
    : `${message.term} is a term not begun here`
  if (refused !== null) return fails(preGrant, `${refusal(refused, votes)}: refused`, true)
  return holds(preGrant, `${votes}; ${upToDate(substep, message)}: it would`, true)
}
