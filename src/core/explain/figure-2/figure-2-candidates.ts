import {
  currentConfiguration,
  isJoint,
  lastPosition,
  type PreVoteResponse,
  type RequestVoteResponse,
  type Substep,
} from '../../raft/index'
import { neededWords } from '../election-words'
import { elapsed } from './figure-2-terms'
import {
  decisionIn,
  done,
  fails,
  holds,
  messagesIn,
  ms,
  newTimer,
  notReached,
  place,
  printed,
  ruleBox,
  rulesFor,
  test,
  type RuleBox,
  type RuleLine,
} from './rule-box'
import { listed } from '../words'
import { roleName } from '../phrase'

const increments = printed('Candidates 1a', 'A new candidate moves on to the next term', '§5.2')
const votesForItself = printed('Candidates 1b', 'It gives its vote to itself', '§5.2')
const resetsTimer = printed('Candidates 1c', 'It draws a new election timeout', '§5.2')
const asks = printed('Candidates 1d', 'It asks each other voter with a RequestVote', '§5.2')
const wins = printed('Candidates 2', 'With a majority of the votes, it leads', '§5.2')
const yields = printed(
  'Candidates 3',
  'When the winner’s AppendEntries arrives, it gives up and follows',
  '§5.2',
)
const again = printed(
  'Candidates 4',
  'When its timer runs out undecided, it campaigns again',
  '§5.2',
)

/** The rules for candidates (Figure 2, Rules for Servers, Candidates), as far as the server got. */
export function candidates(substep: Substep): RuleBox {
  return rulesFor('Candidates', [
    ...timesOutAgain(substep),
    ...conversion(substep),
    ...gaveUp(substep),
  ])
}

function timesOutAgain(substep: Substep): readonly RuleLine[] {
  const { role } = substep.before
  const isWaiting = role.type === 'candidate' || role.type === 'preCandidate'
  if (!isWaiting || decisionIn(substep, 'timedOut') === null) return []
  const isDecided = decisionIn(substep, 'becameCandidate') === null
  return [holds(again, `${elapsed(substep)} as ${roleName(role.type)}`, isDecided)]
}

function conversion(substep: Substep): readonly RuleLine[] {
  const became = decisionIn(substep, 'becameCandidate')
  if (became === null) return []
  const { before } = substep
  const timer = newTimer(substep)
  const to = messagesIn(substep, 'RequestVote').map((request) => request.to)
  const end = place(lastPosition(before.log))
  return [
    done(increments, `${before.currentTerm} → ${became.term}`, true),
    done(votesForItself, `votedFor = ${before.id}`),
    done(resetsTimer, timer === null ? null : ms(timer)),
    to.length === 0
      ? notReached(asks, 'nobody else votes')
      : done(asks, `to ${listed(to)}: its log ends at ${end}`),
    elected(substep, null),
  ]
}

function gaveUp(substep: Substep): readonly RuleLine[] {
  const fell = decisionIn(substep, 'becameFollower')
  const wasWaiting = fell?.wasRole === 'candidate' || fell?.wasRole === 'preCandidate'
  if (fell === null || fell.because !== 'leaderOfTerm' || !wasWaiting) return []
  return [holds(yields, `${fell.from} leads term ${fell.term}`, true)]
}

/** A response to RequestVote was counted. */
export function voteCounted(substep: Substep, message: RequestVoteResponse): RuleBox | null {
  const counted = decisionIn(substep, 'voteCounted')
  if (counted !== null) return rulesFor('Candidates', [elected(substep, counted)])
  const ignored = decisionIn(substep, 'voteIgnored')
  return ignored === null
    ? null
    : rulesFor('Candidates', [notReached(wins, notCounted(substep, message, ignored.because))])
}

interface Tally {
  readonly votes: number
  readonly voters: number
}

/** Without `counted`, it is for a server that has just voted for itself. */
function elected(substep: Substep, counted: Tally | null): RuleLine {
  const won = decisionIn(substep, 'becameLeader')
  const { after } = substep
  const isBothHalves = isJoint(currentConfiguration(after))
  const tally = won ?? counted
  if (tally === null) return fails(wins, 'its own vote alone does not decide')
  const needs = neededWords(substep.before.rules, tally.voters, isBothHalves)
  const words = `${tally.votes} of ${tally.voters} votes, needs ${needs}`
  return { ...test(wins, won !== null, words), decides: true }
}

function notCounted(
  { before }: Substep,
  { type, from, term }: RequestVoteResponse | PreVoteResponse,
  because: 'olderTerm' | 'notCandidate' | 'notVoter',
): string {
  switch (because) {
    case 'olderTerm':
      return `${from}’s answer is of term ${term}, not ${before.currentTerm}: not counted`
    case 'notCandidate':
      return `it is no ${type === 'PreVoteResponse' ? 'pre-candidate' : 'candidate'}: ${from}’s answer is not counted`
    case 'notVoter':
      return `${from} does not vote in this configuration: not counted`
  }
}

const asksFirst = printed('PreVote 4', 'Before an election, ask who would vote', 'thesis §9.6')
const begins = printed('PreVote 5', 'If a majority would vote: start the election', 'thesis §9.6')

/** The pre-vote on the side of the server that asks for it. */
export function preCandidates(substep: Substep): RuleBox | null {
  const became = decisionIn(substep, 'becamePreCandidate')
  if (became === null) return null
  const to = messagesIn(substep, 'PreVote').map((request) => request.to)
  const isWelcome = decisionIn(substep, 'becameCandidate') !== null
  return preVoteBox([
    done(asksFirst, `${listed(to)}, about term ${became.term}`, !isWelcome),
    isWelcome
      ? holds(begins, 'its own vote is enough')
      : fails(begins, 'its own vote alone does not decide'),
  ])
}

export function preVoteCounted(substep: Substep, message: PreVoteResponse): RuleBox | null {
  const counted = decisionIn(substep, 'voteCounted')
  if (counted !== null) {
    const isBothHalves = isJoint(currentConfiguration(substep.before))
    const needs = neededWords(substep.before.rules, counted.voters, isBothHalves)
    const words = `${counted.votes} of ${counted.voters} would vote, needs ${needs}`
    const isWelcome = decisionIn(substep, 'becameCandidate') !== null
    return preVoteBox([{ ...test(begins, isWelcome, words), decides: true }])
  }
  const ignored = decisionIn(substep, 'voteIgnored')
  if (ignored === null) return null
  const words =
    ignored.because === 'olderTerm'
      ? `${message.from}’s answer is about term ${message.term}, not ${substep.before.currentTerm + 1}: not counted`
      : notCounted(substep, message, ignored.because)
  return preVoteBox([notReached(begins, words)])
}

function preVoteBox(lines: readonly RuleLine[]): RuleBox {
  return ruleBox('PreVote', 'thesis §9.6, sender', lines)
}
