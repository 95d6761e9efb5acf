import { listed } from '../../../core/explain/words'
import { isMoreUpToDate } from '../../../core/lib/log-order'
import type { Position } from '../../judge/traces/trace'
import type { MessageOf } from '../server/messages'
import type { EffectOf, Step } from '../server/step'
import type { Facts, Log } from './facts'
import { accuse, type Clue, fieldClue, type Finding } from './finding'

/** A term never falls, and a vote stays for its term. */
export function checkTermAndVote(facts: Facts, step: Step): Finding | null {
  const { before, after } = step
  const term = after.currentTerm
  if (term < before.currentTerm) {
    const text = `lowers currentTerm from ${before.currentTerm} to ${term}`
    return accuse(step, 'term-falls', text, { variable: 'currentTerm' })
  }
  if (term > before.currentTerm || before.votedFor === null) return null
  // Some Rafts keep their leader in votedFor. And a leader grants no vote, whatever its votedFor is.
  const isHarmless = after.role === 'leader' || after.votedFor === facts.leaders.get(term)?.id
  if (after.votedFor === before.votedFor || isHarmless) return null
  const text = `changes votedFor from ${before.votedFor} to ${after.votedFor} within term ${term}`
  return accuse(step, 'vote-changes', text, { variable: 'votedFor' })
}

export function checkVoteRequest(
  facts: Facts,
  step: Step,
  effect: EffectOf<'send'>,
): Finding | null {
  const { envelope } = effect
  const { message, from } = envelope
  if (message.type !== 'RequestVote') return null
  const { currentTerm, votedFor, log } = step.after
  const { candidacies } = facts.of(from)
  if (!candidacies.has(message.term)) {
    if (message.term !== currentTerm) {
      const text = `sends RequestVote with term ${message.term}, but its currentTerm is ${currentTerm}`
      return facts.unlessExcused(
        envelope,
        accuse(step, 'misstates', text, fieldClue(effect, 'term')),
      )
    }
    const mayBePreVote = envelope.unread.length > 0 && votedFor !== from
    if (mayBePreVote) return null
    candidacies.set(currentTerm, log)
    const secondVote = castVote(facts, step, from, currentTerm, { effect, variable: 'currentTerm' })
    if (secondVote !== null) return secondVote
  }
  const isTrueOf = (each: Log) =>
    message.lastLogIndex === each.length - 1 && message.lastLogTerm === each.at(-1)?.term
  if (!facts.hasLogs || isTrueOf(log) || isTrueOf(candidacies.get(message.term) ?? log)) return null
  const last = lastPosition(log)
  const [field, truth] =
    message.lastLogIndex === last.index
      ? (['lastLogTerm', `log[${last.index}] has term ${last.term}`] as const)
      : (['lastLogIndex', `the last index of its log is ${last.index}`] as const)
  const text = `sends RequestVote with ${field} ${message[field]}, but ${truth}`
  return accuse(step, 'misstates', text, fieldClue(effect, field))
}

export function checkVote(facts: Facts, step: Step, effect: EffectOf<'send'>): Finding | null {
  const { envelope, disk } = effect
  const { message, to } = envelope
  const request = envelope.request?.message
  const isYes = message.type === 'RequestVoteReply' && message.voteGranted
  if (!isYes || request?.type !== 'RequestVote') return null
  const { term } = request
  const isNewVote = step.after.votedFor === to && step.before.votedFor !== to
  const mayBePreVote = envelope.request?.unread.length !== 0 && !isNewVote
  if (mayBePreVote && !holdsVote(step, to, term))
    return facts.unlessExcused(envelope, unkeptVote(step, to, term))
  if (term < step.before.currentTerm) {
    const text = `votes for ${to} in term ${term}, although it has reached term ${step.before.currentTerm}`
    return accuse(step, 'accepts-older-term', text, { effect })
  }
  // That election is over, so the vote can do no harm.
  if (facts.leaders.get(term)?.id === to) return null
  const finding =
    castVote(facts, step, to, term, { effect }) ?? checkUpToDate(facts, step, effect, request)
  if (finding !== null || disk === null) return finding
  if (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === to)) return null
  if (!holdsVote(step, to, term)) return unkeptVote(step, to, term)
  const unsaved = disk.currentTerm < term ? `term ${term}` : 'that vote'
  const text = `votes for ${to} before it has saved ${unsaved}`
  return accuse(step, 'unsaved', text, { effect, variable: 'votedFor' })
}

function checkUpToDate(
  facts: Facts,
  step: Step,
  effect: EffectOf<'send'>,
  request: MessageOf<'RequestVote'>,
): Finding | null {
  const { to } = effect.envelope
  const own = lastPosition(step.before.log)
  const theirs = { index: request.lastLogIndex, term: request.lastLogTerm }
  // The voter may have got entries since it first gave this vote.
  const isRepeated = facts.of(step.move.server).votes.get(request.term)?.step !== step
  if (!facts.hasLogs || isRepeated || !isMoreUpToDate(own, theirs)) return null
  const text = `votes for ${to}, whose log ${describeEnd(theirs)}. Its own log is more up to date: it ${describeEnd(own)}`
  return accuse(step, 'vote-for-stale-log', text, { effect })
}

/** Records a vote. If it is the second, the mistake may be that the first was not kept. */
function castVote(
  facts: Facts,
  step: Step,
  candidate: string,
  term: number,
  clue: Clue,
): Finding | null {
  const { server } = step.move
  const { votes } = facts.of(server)
  const first = votes.get(term)
  if (first === undefined) votes.set(term, { candidate, step })
  if (first === undefined || first.candidate === candidate) return null
  const name = (id: string) => (id === server ? 'itself' : id)
  const act = candidate === server ? 'stands for election' : `votes for ${candidate}`
  const text = `${act} in term ${term}, after voting for ${name(first.candidate)} in move ${first.step.number}`
  const second = accuse(step, 'two-votes', text, clue)
  if (holdsVote(first.step, first.candidate, term)) return second
  return { ...unkeptVote(first.step, first.candidate, term), consequence: second }
}

function holdsVote({ after }: Step, candidate: string, term: number): boolean {
  return after.currentTerm === term && after.votedFor === candidate
}

function unkeptVote(step: Step, candidate: string, term: number): Finding {
  const variable = step.after.currentTerm === term ? 'votedFor' : 'currentTerm'
  const act = candidate === step.move.server ? 'asks for votes' : `grants ${candidate} its vote`
  const text = `${act} in term ${term}, but its ${variable} is ${step.after[variable]} afterwards`
  const effect = step.effects.find(({ type }) => type === 'send')
  return accuse(step, 'vote-changes', text, { effect, variable })
}

/** A server leads only a term in which a majority has voted for it. */
export function checkElection(facts: Facts, step: Step): Finding | null {
  const {
    before,
    after,
    move: { server },
  } = step
  const term = after.currentTerm
  const known = facts.leaders.get(term)
  if (after.role !== 'leader' || known?.id === server) return null
  // Of the two variables, the one that was set last has made it the leader of this term.
  // But an election rightly raises the term.
  const last = step.inspection?.changes.findLast(
    ({ name }) => name === 'role' || name === 'currentTerm',
  )
  const beginsElection = step.isBoot || (step.move.type === 'timeout' && before.role !== 'leader')
  const clue = { variable: beginsElection ? 'role' : last?.name }
  if (before.role === 'leader') {
    const act =
      last?.name === 'role' ? 'steps down, but becomes the leader again' : 'but stays the leader'
    const text = `moves from term ${before.currentTerm} to term ${term}, ${act}`
    return accuse(step, 'leads-unelected', text, clue)
  }
  const voters = facts.ids.filter((id) => {
    const { votes, backed } = facts.of(id)
    const vote = votes.get(term)?.candidate
    return vote === undefined ? id === server || backed.get(term)?.has(server) : vote === server
  })
  if (voters.length < facts.majority) {
    const votes = voters.map((id) => (id === server ? 'its own' : `${id}'s`))
    const whose = votes.length === 0 ? '' : `: ${listed(votes)}`
    const text = `becomes the leader of term ${term} with ${votes.length} of the ${facts.majority} votes that it needs${whose}${describeVoidVote(step)}`
    return accuse(step, 'leads-unelected', text, clue)
  }
  if (known !== undefined)
    return accuse(
      step,
      'two-leaders',
      `becomes the leader of term ${term}, which ${known.id} has won`,
      clue,
    )
  facts.leaders.set(term, { id: server, log: before.log, sentUpTo: 0 })
  if (!facts.of(server).votes.has(term))
    facts.of(server).votes.set(term, { candidate: server, step })
  const lacking = facts.committed.findIndex((entry, index) => entry.term !== after.log[index]?.term)
  // A candidate may hear of its votes after a later leader has committed more.
  if (lacking < 0 || facts.commitTerm > term) return null
  const text = `becomes the leader of term ${term} without the committed entry ${lacking}`
  return accuse(step, 'leader-lacks-committed', text, clue)
}

/** Why the reply that a new leader has just got is no vote for it. Empty if it is one. */
function describeVoidVote({ received, after }: Step): string {
  if (received?.message.type === 'preVote') return '. A pre-vote is no vote'
  const request = received?.request?.message
  if (received?.message.type !== 'RequestVoteReply' || request?.type !== 'RequestVote') return ''
  if (!received.message.voteGranted) return `. ${received.from}'s reply is a refusal`
  return request.term === after.currentTerm
    ? ''
    : `. ${received.from}'s reply is a vote in term ${request.term}`
}

export function lastPosition(log: Log): Position {
  return { index: log.length - 1, term: log.at(-1)?.term ?? 0 }
}

function describeEnd({ index, term }: Position): string {
  return index === 0 ? 'is empty' : `ends at index ${index} with term ${term}`
}
