import type { RuleName } from '../../judge/traces/verdict'
import { firstDifference } from '../server/learner-values'
import { type Effect, type EffectOf, matchesLog, type Step } from '../server/step'
import { isRaftMessage, lastIndexOf } from '../server/messages'
import {
  checkAnswer,
  checkApply,
  checkCommit,
  checkCommitInLog,
  checkMatchIndex,
} from './commit-checks'
import { checkRestart, checkSave, forgetUnsaved } from './disk-checks'
import { checkElection, checkTermAndVote, checkVote, checkVoteRequest } from './election-checks'
import type { Facts } from './facts'
import { accuse, fieldClue, type Finding } from './finding'
import { checkAppendRequest, checkConsistency, checkLogChange, checkStored } from './log-checks'

/** The rules that a server breaks by relying on a false message. */
const rulesOfTrust: readonly RuleName[] = [
  'leads-unelected',
  'match-unproven',
  'commit-without-majority',
  'commits-unmatched',
]

/** Checks a step against Figure 2, on the real state before and after it. All earlier steps must have passed. */
export function checkStep(facts: Facts, step: Step): Finding | null {
  recordState(facts, step)
  const finding = firstFinding(facts, step)
  recordAcknowledgement(facts, step)
  if (finding === null || step.received === null) return finding
  const doubt = facts.doubts.get(step.received)
  return doubt !== undefined && rulesOfTrust.includes(finding.rule)
    ? { ...doubt, consequence: finding }
    : finding
}

/** A handler that throws leaves its work half done. These mistakes are certain all the same. */
export function causeOfException(facts: Facts, step: Step): Finding | null {
  const ofLog = checkLogChange(facts, step)
  return ofLog?.rule === 'appends-without-leading' ? ofLog : checkCommitInLog(step)
}

/** A cause is checked before its effects. */
function firstFinding(facts: Facts, step: Step): Finding | null {
  return (
    (step.isBoot ? checkBoot(facts, step) : checkHandler(facts, step)) ??
    checkMatchIndex(facts, step) ??
    checkEffects(facts, step, 'send', checkStored) ??
    checkCommitInLog(step) ??
    checkCommit(facts, step) ??
    checkEffects(facts, step, 'persist', checkSave) ??
    checkEffects(facts, step, 'send', checkVoteRequest) ??
    checkEffects(facts, step, 'send', checkAppendRequest) ??
    checkEffects(facts, step, 'send', checkReplyTerm) ??
    checkEffects(facts, step, 'apply', checkApply) ??
    checkEffects(facts, step, 'answer', checkAnswer) ??
    checkEffects(facts, step, 'refusal', checkAnswer)
  )
}

function checkHandler(facts: Facts, step: Step): Finding | null {
  const hasLoweredTerm = step.after.currentTerm < step.before.currentTerm
  if (hasLoweredTerm) return checkTermAndVote(facts, step)
  return (
    checkEffects(facts, step, 'send', checkVote) ??
    checkEffects(facts, step, 'send', checkConsistency) ??
    checkTermAndVote(facts, step) ??
    checkElection(facts, step) ??
    checkLogChange(facts, step)
  )
}

function checkBoot(facts: Facts, step: Step): Finding | null {
  const disk = step.effects.find((effect) => effect.type === 'persist')?.old ?? step.disk
  if (step.number === 0 || disk === null) return checkElection(facts, step)
  forgetUnsaved(facts, step.move.server, disk)
  const { role, currentTerm, log } = step.after
  const leader = facts.leaders.get(currentTerm)
  // A leader may go on after a crash, if it has lost only entries that it never sent.
  if (role === 'leader' && leader?.id === step.move.server && leader.sentUpTo < log.length)
    leader.log = log
  return (
    checkRestart(facts, step, disk) ??
    checkElection(facts, step) ??
    (role === 'leader' ? checkLogChange(facts, step) : null)
  )
}

function checkEffects<Type extends Effect['type']>(
  facts: Facts,
  step: Step,
  type: Type,
  check: (facts: Facts, step: Step, effect: EffectOf<NoInfer<Type>>) => Finding | null,
): Finding | null {
  for (const effect of step.effects) {
    const finding = effect.type === type ? check(facts, step, effect as EffectOf<Type>) : null
    if (finding !== null) return finding
  }
  return null
}

/** A reply may have the term from before its request, or none. */
function checkReplyTerm(facts: Facts, step: Step, effect: EffectOf<'send'>): Finding | null {
  const { message, request } = effect.envelope
  if (request === null || !isRaftMessage(message)) return null
  const asked = isRaftMessage(request.message) ? request.message.term : 0
  const isTooHigh = message.term > Math.max(asked, step.after.currentTerm)
  const isTooLow = message.term > 0 && message.term < step.before.currentTerm
  if (!isTooHigh && !isTooLow) return null
  const text = `replies with term ${message.term}, but its currentTerm is ${step.after.currentTerm}`
  const finding = accuse(step, 'misstates', text, fieldClue(effect, 'term'))
  // The reply to a pre-vote may repeat the term of its request.
  return message.type === 'RequestVoteReply'
    ? facts.unlessExcused(effect.envelope, finding)
    : finding
}

function recordState(facts: Facts, step: Step): void {
  const { move, before, after, disk, received } = step
  const server = facts.of(move.server)
  const { currentTerm: term, votedFor } = after
  server.log = (disk ?? after).log
  server.logs.set(term, server.log)
  const firstNew = step.isBoot ? after.log.length : firstDifference(before.log, after.log)
  for (let index = firstNew; index < after.log.length; index++) server.storedIn.set(index, step)
  if (votedFor !== null && (votedFor !== before.votedFor || term !== before.currentTerm))
    server.backed.set(term, new Set(server.backed.get(term)).add(votedFor))
  const message = received?.message
  facts.hasOwnTypes ||= message?.type === 'own'
  if (message?.type === 'AppendEntries' && matchesLog(message, after))
    raise(server.matched, message.term, lastIndexOf(message))
  // What is committed matches every leader's log, and a reply may tell the leader so.
  raise(server.matched, term, before.commitIndex)
}

function recordAcknowledgement(facts: Facts, { move, sent, received, before, after }: Step): void {
  const server = facts.of(move.server)
  if (after.log !== before.log)
    server.acknowledged = Math.min(server.acknowledged, firstDifference(before.log, after.log) - 1)
  const request = received?.message
  if (request?.type !== 'AppendEntries') return
  const end = lastIndexOf(request)
  for (const { message } of sent)
    if (message.type === 'AppendEntriesReply' && message.success)
      server.acknowledged = Math.max(server.acknowledged, Math.min(end, message.matchIndex ?? end))
}

function raise(indexes: Map<number, number>, term: number, index: number): void {
  if (index > (indexes.get(term) ?? 0)) indexes.set(term, index)
}
