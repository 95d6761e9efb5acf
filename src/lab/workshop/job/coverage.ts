import type { Stage } from '../protocol'
import type { Coverage } from '../reports'
import type { WorkshopRun } from '../search/run'
import { firstDifference } from '../server/learner-values'
import { isYes, lastIndexOf, type MessageOf, type RaftMessage } from '../server/messages'
import { matchesLog, type Step } from '../server/step'

/** What has happened in a run before a step. */
interface Past {
  /** The highest term that has had a leader. */
  leaderTerm: number
  /** By server: the term of the vote with which it last started again. */
  readonly restoredVotes: Map<string, number>
}

type Situation = readonly [
  firstStage: Stage,
  name: string,
  occursIn: (step: Step, past: Past) => boolean,
]

/** The moments in which Rafts go wrong. */
const situations: readonly Situation[] = [
  [1, 'a second candidate asks a voter', isAskedByRival],
  [
    1,
    'a candidate gets a vote of an earlier term',
    (step) => step.before.role === 'candidate' && getsOldYes(step, 'RequestVoteReply'),
  ],
  [
    1,
    'a replaced leader sends a request',
    ({ received, before }) =>
      received?.message.type === 'AppendEntries' && received.message.term < before.currentTerm,
  ],
  [2, 'a candidate has a longer but older log', isAskedByLongOldLog],
  [2, 'a follower replaces entries', dropsEntries],
  [2, 'a request is overtaken', isOvertaken],
  [
    2,
    'a leader gets a yes of an earlier term',
    (step) => step.before.role === 'leader' && getsOldYes(step, 'AppendEntriesReply'),
  ],
  [3, 'a leader commits entries of an earlier term', commitsInherited],
  [
    3,
    'leaderCommit covers entries of a follower that the request does not reach',
    hasUncheckedTail,
  ],
  [
    3,
    'a replaced leader gets a read',
    ({ call, before }, past) =>
      call?.type === 'read' && before.role === 'leader' && before.currentTerm < past.leaderTerm,
  ],
  [
    4,
    'a server crashes as its term changes',
    ({ isCut, before, after }) => isCut && after.currentTerm > before.currentTerm,
  ],
  [
    4,
    'a server crashes as it stores entries',
    ({ isCut, before, after }) => isCut && after.log !== before.log,
  ],
  [
    4,
    'a second candidate asks a voter after its crash',
    (step, past) =>
      isAskedByRival(step) && past.restoredVotes.get(step.move.server) === step.before.currentTerm,
  ],
]

export function emptyCoverage(stage: Stage): Coverage {
  const names = situations.filter(([firstStage]) => firstStage <= stage).map(([, name]) => name)
  return {
    runs: 0,
    moves: 0,
    leaders: 0,
    lost: 0,
    duplicated: 0,
    conflicts: 0,
    committed: 0,
    crashes: 0,
    situations: Object.fromEntries(names.map((name) => [name, 0])),
  }
}

export function addCoverage(
  coverage: Coverage,
  { steps, moves, sent, ids, stage }: WorkshopRun,
): void {
  const delivered = new Set<number>()
  const past: Past = { leaderTerm: 0, restoredVotes: new Map() }
  const reached = new Set<string>()
  let committed = 0
  for (const step of steps.slice(ids.length)) {
    const { move, before, after, received } = step
    for (const [firstStage, name, occursIn] of situations)
      if (firstStage <= stage && occursIn(step, past)) reached.add(name)
    if (received !== null) {
      if (delivered.has(received.id)) coverage.duplicated++
      delivered.add(received.id)
    }
    if (step.isCut) continue
    if (after.role === 'leader' && before.role !== 'leader') {
      coverage.leaders++
      past.leaderTerm = Math.max(past.leaderTerm, after.currentTerm)
    }
    if (step.isBoot) coverage.crashes++
    if (step.isBoot && after.votedFor !== null)
      past.restoredVotes.set(move.server, after.currentTerm)
    if (dropsEntries(step)) coverage.conflicts++
    committed = Math.max(committed, after.commitIndex)
  }
  for (const name of reached) coverage.situations[name] = (coverage.situations[name] ?? 0) + 1
  coverage.runs++
  coverage.moves += moves.length
  coverage.lost += sent.length - delivered.size
  coverage.committed += committed
}

function dropsEntries({ before, after }: Step): boolean {
  return firstDifference(before.log, after.log) < before.log.length
}

function isAskedByRival({ received, before }: Step): boolean {
  if (received?.message.type !== 'RequestVote' || before.votedFor === null) return false
  return received.message.term === before.currentTerm && received.from !== before.votedFor
}

function getsOldYes({ received, before }: Step, type: RaftMessage['type']): boolean {
  const reply = received?.message
  return reply?.type === type && reply.term < before.currentTerm && isYes(reply)
}

function isAskedByLongOldLog({ received, before: { log, currentTerm } }: Step): boolean {
  if (received?.message.type !== 'RequestVote') return false
  const { term, lastLogIndex, lastLogTerm } = received.message
  return term > currentTerm && lastLogIndex >= log.length && lastLogTerm < (log.at(-1)?.term ?? 0)
}

/** The current leader's request, if it fits the log and ends before the log does. */
function shortRequest({ received, after }: Step): MessageOf<'AppendEntries'> | null {
  const request = received?.message
  if (request?.type !== 'AppendEntries' || request.term !== after.currentTerm) return null
  return matchesLog(request, after) && lastIndexOf(request) < after.log.length - 1 ? request : null
}

function isOvertaken(step: Step): boolean {
  return shortRequest(step) !== null && step.after.log.at(-1)?.term === step.after.currentTerm
}

function hasUncheckedTail(step: Step): boolean {
  const request = shortRequest(step)
  if (request === null || isOvertaken(step)) return false
  return request.leaderCommit > lastIndexOf(request)
}

function commitsInherited({ before, after }: Step): boolean {
  if (after.role !== 'leader' || after.commitIndex <= before.commitIndex) return false
  return after.log[before.commitIndex + 1]?.term !== after.currentTerm
}
