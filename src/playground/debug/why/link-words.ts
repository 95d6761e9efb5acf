import { commandName, entryNames, missingNames } from '../../../core/explain/operation-words'
import type { DecisionOf } from '../../../core/explain/phrase'
import { allSentencesOf, sentenceText } from '../../../core/explain/sentences'
import { count, listed, peerName } from '../../../core/explain/words'
import { obeysAll, termAt, type Log, type RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/server'
import { logOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Fact } from '../../story/facts/fact'
import { changeOf } from '../../story/facts/faults'
import { storyOf } from '../../story/story'
import { factsAt } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import { wholeActAt } from '../moves/whole-act'
import type { Trial } from './suspects'

export interface LinkWords {
  readonly sentence: string
  /** The broken invariant whose reason the sentence gives, so that nothing else has to. */
  readonly explains?: string
}

/** A link's words for its event, or for the whole act that ends there. Null if the event is no longer stored. */
export async function linkWordsAt(
  { cluster, branch: { id, timeline } }: Pick<Trial, 'cluster' | 'branch'>,
  event: number,
): Promise<LinkWords | null> {
  const [step] = await cluster.events(event, event, id)
  if (step === undefined) return null
  const { title, events } = await wholeActAt(timeline.plot, event, (at) => cluster.worldAt(at, id))
  return title !== null && events.at(-1) === event ? { sentence: title } : linkWords(step, timeline)
}

/** What a link says of its event, in the story's words. The event's panel has the indexes and the bookkeeping. */
function linkWords(step: RecordedStep, timeline: Timeline): LinkWords {
  const { event, record, applied } = step
  const raft = record.type === 'step' ? applied.world.servers[record.server]?.server?.raft : null
  if (raft == null) return { sentence: recordSentence(step, timeline) }
  const explains = 'Leader Completeness'
  const isBroken = timeline.violations.some(
    (each) => each.event === event && each.invariant === explains,
  )
  const win = applied.decisions.find((each) => each.type === 'becameLeader')
  const missing = win !== undefined && isBroken ? missingIn(raft.log, applied.world) : null
  if (win !== undefined && missing !== null)
    return {
      sentence: `${raft.id} ${winWords(win)}, and leads without the committed ${missing}.`,
      explains,
    }
  const receivers = [...new Set(applied.sent.map(({ to }) => peerName(to)))]
  if (
    applied.decisions[0]?.type === 'stored' &&
    applied.decisions.length === 1 &&
    receivers.length > 0
  )
    return {
      sentence: `${raft.id} finishes a disk write, and sends the messages that have waited for it to ${listed(receivers)}.`,
    }
  const facts = factsAt(timeline.plot, event)
  const told = applied.decisions.filter((each) => !isImplied(each, applied.decisions))
  const texts = told.flatMap((decision) => {
    const words =
      decision.type === 'truncated'
        ? replacementWords(facts)
        : decisionWords(decision, raft, applied.decisions)
    if (words !== null) return `${raft.id} ${words}.`
    return textsOf({ ...step, applied: { ...applied, decisions: [decision] } })
  })
  const sentences = [...new Set(texts.length > 0 ? texts : textsOf(step))]
  // The next link explains this, and not the timeout.
  if (facts.some(({ type }) => type === 'stuck'))
    sentences.push('It reaches too few voters to win.')
  return { sentence: sentences.join(' ') }
}

function textsOf(step: RecordedStep): readonly string[] {
  return allSentencesOf(step).map((each) => sentenceText({ ...each, section: null }))
}

/** A fault has the title of its step in the story, unless that tells of several events. */
function recordSentence(step: RecordedStep, timeline: Timeline): string {
  const fault = storyOf(timeline).find(
    ({ kind, from, event, isMistake = false }) =>
      kind === 'fault' && from === event && event === step.event && !isMistake,
  )
  // The record of a partition or of a link's rule is as short, and has both the loss and the delay.
  const isRecordPlain = factsAt(timeline.plot, step.event).some(
    (fact) =>
      fact.type === 'links' &&
      (fact.sides.length > 0 || changeOf(fact.before, fact.after) === 'rule'),
  )
  if (fault !== undefined && !isRecordPlain) return `${fault.title}.`
  const texts = [...textsOf(step)]
  const details = factsAt(timeline.plot, step.event).flatMap((fact) =>
    fact.type === 'detail' ? fact.detail.type : [],
  )
  if (details.includes('resent')) texts.push('This is not its first try.')
  else if (details.includes('askedNext')) texts.push('It still has no result.')
  return [...new Set(texts)].join(' ')
}

type DecisionType = ServerDecision['type']

/** A decision is left out if its event has one of these, which tells what came of it. */
const impliedBy: Partial<Record<DecisionType, readonly DecisionType[]>> = {
  timedOut: ['becameCandidate'],
  voteCounted: ['becameLeader', 'becameCandidate'],
  matchAdvanced: ['committed', 'commitWaits'],
  commitLearned: ['appended', 'truncated'],
  proposed: ['becameLeader', 'configurationTaken'],
  configurationTaken: ['snapshotInstalled'],
  answerIgnored: ['becameFollower'],
  readNoted: ['readConfirmed'],
  readRefused: ['clientRefused'],
  proposalRefused: ['clientRefused'],
}

function isImplied(decision: ServerDecision, all: readonly ServerDecision[]): boolean {
  if (all.length === 1) return false
  switch (decision.type) {
    case 'stored':
    case 'heartbeatAccepted':
      return true
    case 'applied':
      return !decision.isRetry && decision.reply.type !== 'expired'
    case 'becameFollower':
      return decision.wasRole === 'follower'
    case 'asked':
      return decision.outcome.type === 'ok'
    default:
      return all.some(({ type }) => impliedBy[decision.type]?.includes(type))
  }
}

/** Null if the decision's own sentence is as plain as the story's. */
function decisionWords(
  decision: ServerDecision,
  raft: RaftNode,
  all: readonly ServerDecision[],
): string | null {
  const { log, rules } = raft
  switch (decision.type) {
    case 'becameCandidate': {
      const begins = `begins term ${decision.term}`
      return all.some(({ type }) => type === 'timedOut') ? `times out, and ${begins}` : begins
    }
    case 'voteGranted':
      return decision.isPreVote ? null : `votes for ${decision.to} in term ${decision.term}`
    case 'becameLeader':
      return winWords(decision)
    case 'proposed':
      // A later decision of the same event may have replaced the entry.
      if (termAt(log, decision.index) !== decision.term) return null
      return `appends ${entryNames(log, decision.index)} to its own log`
    case 'appended': {
      const { added, lastIndex, from } = decision
      return added === 0
        ? null
        : `stores ${entryNames(log, lastIndex - added + 1, lastIndex)} from ${from}`
    }
    case 'committed':
      return commitWords(decision, raft)
    case 'commitLearned':
      return `learns of the commit of ${entryNames(log, decision.fromIndex, decision.toIndex)}`
    case 'applied':
      return executionWords(decision, log)
    case 'snapshotInstalled':
      return `installs ${decision.from}’s snapshot`
    case 'readConfirmed':
      return obeysAll(rules)
        ? 'has a majority’s confirmation that it leads'
        : 'believes that it still leads'
    default:
      return null
  }
}

/** The log no longer has the entries, but the story has noted them. */
function replacementWords(facts: readonly Fact[]): string | null {
  const fact = facts.find((each) => each.type === 'replacement')
  if (fact === undefined || fact.writes.count === 0) return null
  const { count: writes, first } = fact.writes
  const names = writes > first.length ? count(writes, 'command') : listed(first.map(commandName))
  return `${fact.isDeleted ? 'deletes' : 'replaces'} ${names}`
}

/** A leader counts only copies of an entry of its own term (§5.4.2), unless that rule is off. */
function commitWords(
  { fromIndex, toIndex, stored, voters }: DecisionOf<'committed'>,
  { log, currentTerm }: RaftNode,
): string {
  const names = entryNames(log, fromIndex, toIndex)
  const servers = `${stored} of ${voters} servers`
  return termAt(log, toIndex) === currentTerm && termAt(log, fromIndex) !== currentTerm
    ? `has an entry of its own term on ${servers}, which commits ${names}`
    : `commits ${names}, counting copies on ${servers}`
}

function winWords({ term, votes, voters }: DecisionOf<'becameLeader'>): string {
  return `wins term ${term} with ${votes} of ${voters} votes`
}

function executionWords({ index, isRetry, reply }: DecisionOf<'applied'>, log: Log): string {
  const name = entryNames(log, index)
  if (isRetry) return `does not execute the retry of ${name}`
  return reply.type === 'expired'
    ? `does not execute ${name}, because its client has no session there`
    : `applies ${name}`
}

/** The committed entries that a log lacks. Null if no other log still has them. */
function missingIn(log: Log, { servers, committed }: World): string | null {
  const whole = Object.values(servers)
    .map(logOf)
    .find((each) => termAt(each, committed.index) === committed.term)
  const isMissing =
    committed.index > log.baseIndex && termAt(log, committed.index) !== committed.term
  return whole !== undefined && isMissing ? missingNames(log, whole, committed.index) : null
}
