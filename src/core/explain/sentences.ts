import { entryAt, isBare, isJoint, type Entry, type RaftNode, type ServerId } from '../raft/index'
import { isRoutine, type ServerDecision } from '../server/server'
import type { About, Sentence, AppliedRecord } from '../world/recorded-step'
import { configurationAt } from './configuration-at'
import { describeDecision } from './decision-words'
import { describeEntry } from './operation-words'
import { quietSentence } from './quiet-words'
import { describeRecord } from './record-words'
import { count } from './words'
import { sentence } from './phrase'

export function sentenceText({ subject, text, section }: Sentence): string {
  return `${subject} ${text}${section === null ? '' : ` (${section})`}.`
}

/**
 * All sentences about a record, in order. Routine decisions are described only if there is nothing
 * else. Consecutive entries that were appended or applied in one step share a line.
 */
export function sentencesOf(step: AppliedRecord): readonly Sentence[] {
  const { record, applied } = step
  if (record.type !== 'step') return describeRecord(record, applied)
  const { server } = record
  const raft = applied.world.servers[server]?.server?.raft
  const { role } = raft ?? {}
  const speaker = {
    self: server,
    leaderId: role?.type === 'follower' ? role.leaderId : null,
    isJoint: false,
    rules: raft?.rules ?? applied.world.rules,
  }
  const worth = applied.decisions.filter((decision) => !isRoutine(decision))
  const chosen = worth.length > 0 ? worth : applied.decisions.slice(0, 1)
  return runs(withoutTwins(chosen)).map((run): Sentence => {
    const [first] = run
    const isMilestone = isMilestoneOf(first, raft?.role.type === 'leader')
    if ('index' in first && run.length > 1) {
      const verb = first.type === 'applied' ? 'applies' : 'adds to its log'
      const last = first.index + run.length - 1
      const text = `${verb} ${count(run.length, 'entry', 'entries')}, index ${first.index} to ${last}`
      return sentence(server, text, { section: '§5.3', about: aboutOf(server, first), isMilestone })
    }
    const isJointThen =
      raft !== undefined && isJoint(configurationAt(raft, applied.decisions, first))
    const { text, section } = describeDecision(first, { ...speaker, isJoint: isJointThen })
    const entry = raft === undefined ? undefined : entryOf(first, raft)
    return {
      subject: server,
      text: entry === undefined || isBare(entry) ? text : `${text}: ${describeEntry(entry)}`,
      section,
      about: aboutOf(server, first),
      kind: first.type === 'committed' ? 'commit' : 'other',
      isMilestone,
    }
  })
}

/** The entry that a decision has appended or applied, unless a later decision of the step has replaced it. */
function entryOf(decision: ServerDecision, { log }: RaftNode): Entry | undefined {
  if (decision.type !== 'proposed' && decision.type !== 'applied') return undefined
  const entry = entryAt(log, decision.index)
  return decision.type === 'proposed' && entry?.term !== decision.term ? undefined : entry
}

const milestones: ReadonlySet<ServerDecision['type']> = new Set([
  'becameCandidate',
  'becameLeader',
  'committed',
  'truncated',
  'commitWaits',
  'storeFailed',
  'asked',
  'transferStarted',
  'timeoutNowSent',
  'transferGivenUp',
  'timeoutNowTaken',
  'compacted',
  'snapshotInstalled',
  'voteRequestIgnored',
])

/**
 * Whether a decision is a milestone. These are not: a server that only moves to a new term or
 * learns of its leader, a pre-vote, a repeated request, and a membership change on a follower,
 * since the leader's is one already.
 */
function isMilestoneOf(decision: ServerDecision, isLeader: boolean): boolean {
  switch (decision.type) {
    case 'becameFollower':
      return decision.wasRole !== 'follower'
    case 'becamePreCandidate':
      return !decision.isAgain
    case 'voteGranted':
      return !decision.isPreVote
    case 'voteRefused':
      // A log that is behind decides elections, so this refusal is a milestone for pre-votes too.
      return !decision.isPreVote || decision.because.type === 'logBehind'
    case 'configurationTaken':
      return isLeader || decision.because !== 'appended'
    default:
      return milestones.has(decision.type)
  }
}

/**
 * Removes one of two decisions that describe the same thing and keeps the more detailed one: a
 * refused proposal or read and the redirect of its client; an admin request and the change it
 * makes; a configuration entry and its content.
 */
function withoutTwins(decisions: readonly ServerDecision[]): readonly ServerDecision[] {
  const has = (type: ServerDecision['type']) => decisions.some((each) => each.type === type)
  if (!has('clientRefused') && !has('asked') && !has('configurationTaken')) return decisions
  const isMade = has('configurationTaken') || has('transferStarted')
  return decisions.filter((decision) => {
    switch (decision.type) {
      case 'proposalRefused':
      case 'readRefused':
        return !has('clientRefused')
      case 'asked':
        return decision.outcome.type === 'refused' || !isMade
      case 'proposed':
        return !decisions.some(
          (each) => each.type === 'configurationTaken' && each.index === decision.index,
        )
      default:
        return true
    }
  })
}

type JoinedDecisions = readonly [ServerDecision, ...ServerDecision[]]

/** Joins consecutive decisions that say the same about consecutive indexes. */
function runs(decisions: readonly ServerDecision[]): readonly JoinedDecisions[] {
  const joined: [ServerDecision, ...ServerDecision[]][] = []
  for (const decision of decisions) {
    const run = joined.at(-1)
    if (run !== undefined && continues(run[0], run.length, decision)) run.push(decision)
    else joined.push([decision])
  }
  return joined
}

function continues(first: ServerDecision, length: number, next: ServerDecision): boolean {
  if (first.type === 'proposed' && next.type === 'proposed')
    return first.index + length === next.index
  return (
    first.type === 'applied' &&
    next.type === 'applied' &&
    !next.isRetry &&
    next.reply.type === 'ok' &&
    first.index + length === next.index
  )
}

function aboutOf(server: ServerId, decision: ServerDecision): About {
  switch (decision.type) {
    case 'proposed':
    case 'applied':
    case 'commitWaits':
    case 'configurationTaken':
      return { type: 'entry', server, index: decision.index }
    case 'committed':
    case 'commitLearned':
      return { type: 'entry', server, index: decision.toIndex }
    default:
      return { type: 'server', server }
  }
}

/** A record as one text, for announcements and transcripts. Every record has one. */
export function describeStep(step: AppliedRecord): string {
  return allSentencesOf(step).map(sentenceText).join(' ')
}

/** All sentences about a record. A routine record gets a single quiet line. */
export function allSentencesOf(step: AppliedRecord): readonly Sentence[] {
  const found = sentencesOf(step)
  return found.length > 0 ? found : [quietSentence(step)]
}
