import type { RaftMessage, Substep } from '../../raft/index'
import {
  compared,
  decisionIn,
  done,
  fails,
  holds,
  ms,
  newTimer,
  notReached,
  printed,
  rulesFor,
  switchedOff,
  type PrintedLine,
  type RuleBox,
  type RuleLine,
} from './rule-box'
import { roleName } from '../phrase'

/** The rules that apply to every message first (Figure 2, Rules for Servers, All Servers). */
export function allServers(substep: Substep, message: RaftMessage): RuleBox {
  return rulesFor('All Servers', [higherTerm(substep, message), ...stale(substep, message)])
}

const line = printed(
  'All 2',
  'A server that sees a higher term in any message adopts it, and becomes a follower',
  '§5.1',
)

function higherTerm(substep: Substep, message: RaftMessage): RuleLine {
  const { before, after } = substep
  if (decisionIn(substep, 'voteRequestIgnored') !== null) return notReached(line)
  const isOnlyAsked =
    message.type === 'PreVote' || (message.type === 'PreVoteResponse' && message.voteGranted)
  if (isOnlyAsked) {
    return notReached(line, `term ${message.term} is only asked about: nobody takes it on`)
  }
  const words = compared(message.term, '>', before.currentTerm)
  if (message.term <= before.currentTerm) return fails(line, words)
  const fell = decisionIn(substep, 'becameFollower')
  if (fell === null) return holds(line, `${words}: term ${message.term}, ${stays(after.role.type)}`)
  const stepsDown = fell.wasRole !== 'follower'
  const role = stepsDown ? 'steps down to follower' : 'follower'
  return holds(line, `${words}: ${role} of term ${message.term}`, stepsDown)
}

const staleLine = printed('All 3', 'A message of an older term has no effect', '§5.1')

/** A response from an older term. Requests have a line of their own for this. */
function stale(substep: Substep, { term }: RaftMessage): readonly RuleLine[] {
  const { currentTerm } = substep.before
  const isIgnored = decisionIn(substep, 'answerIgnored')?.because === 'stale'
  if (!isIgnored || term >= currentTerm) return []
  return [holds(staleLine, `${compared(term, '<', currentTerm)}: ignored`, true)]
}

function stays(role: Substep['after']['role']['type']): string {
  return `but stepping down is switched off: it stays ${roleName(role)}`
}

/** The term in which a message is handled after those rules. */
export function termInForce({ before }: Substep, { type, term }: RaftMessage): number {
  return type === 'PreVote' ? before.currentTerm : Math.max(before.currentTerm, term)
}

/** The first line of AppendEntries and of InstallSnapshot. It holds if the message is refused. */
export function olderLeader(line: PrintedLine, substep: Substep, message: RaftMessage): RuleLine {
  const { currentTerm, rules } = substep.before
  const words = compared(message.term, '<', termInForce(substep, message))
  if (message.term >= currentTerm) return fails(line, words)
  if (!rules.refuseOlderTerms) return switchedOff(line, words)
  const answer = rules.answerOlderTerms
    ? `the answer carries term ${currentTerm}`
    : 'not answered, which is switched off'
  return holds(line, `${words}: refused, ${answer}`, true)
}

const responds = printed(
  'Followers 1',
  'A follower answers what candidates and leaders ask',
  '§5.2',
)
const timesOut = printed(
  'Followers 2',
  'A follower campaigns when its timer runs out. Hearing the leader or giving a vote restarts the timer',
  '§5.2',
)

/** How a follower answers a request (Figure 2, Rules for Servers, Followers). */
export function followerAnswers(substep: Substep, message: RaftMessage): RuleBox | null {
  const { after, messages } = substep
  if (after.role.type !== 'follower') return null
  const answer = messages.some(({ to }) => to === message.from)
  return rulesFor('Followers', [
    answer
      ? done(responds, `answers ${message.from}`)
      : notReached(responds, `${message.from} gets no answer`),
    timer(substep),
  ])
}

function timer(substep: Substep): RuleLine {
  const length = newTimer(substep)
  return fails(
    timesOut,
    length === null ? 'the timer runs on' : `the timer starts anew: ${ms(length)}`,
  )
}

/** The election timer ran out, or the user fired it. */
export function followerTimesOut(substep: Substep): RuleBox | null {
  const { before, now } = substep
  const { role } = before
  if (role.type !== 'follower' || decisionIn(substep, 'timedOut') === null) return null
  const heard =
    role.heardAt === null || role.leaderId === null
      ? 'it knows no leader'
      : `it heard ${role.leaderId} ${ms(now - role.heardAt)} ago`
  return rulesFor('Followers', [holds(timesOut, `${elapsed(substep)}; ${heard}`, true)])
}

/** Why the election timer fired. */
export function elapsed({ before: { role }, input, now }: Substep): string {
  // While time is paused, a timer that is due arrives as a timeout too.
  const isDue = role.type !== 'leader' && now >= role.electionDeadline
  if (input.type === 'timeout' && !isDue) return 'the timer is fired by hand'
  return role.type === 'leader' ? 'the timer ran out' : `${ms(role.electionTimeout)} are over`
}

/**
 * A timer without effect: a leader has no election timer, and a server without a vote does not
 * campaign.
 */
export function timerForNothing(substep: Substep): RuleBox | null {
  const { input, before } = substep
  const isElection = input.type === 'timeout' && input.timer === 'election'
  if (!isElection || decisionIn(substep, 'timedOut') !== null) return null
  const why =
    before.role.type === 'leader'
      ? 'it leads, and has no such timer'
      : 'it has no vote, and does not campaign'
  return rulesFor('Followers', [notReached(timesOut, why)])
}
