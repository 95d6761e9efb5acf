import { logIndex, micros, type LogIndex, type ServerId, type Micros } from './ids'
import { termAt } from './log'
import type { ReadIndex, ReadIndexResponse } from './messages'
import type { PendingRead, Round, Leader, RaftNode } from './node'
import type { RaftOptions } from './options'
import { committedIndex, readRules } from './quorum'
import { currentConfiguration, type DraftLeader, type Transition } from './transition'

/**
 * Linearizable reads without a log entry (§8; thesis §6.4). The leader notes its commitIndex and then
 * confirms with a new round of messages that it still leads. After that, any server that has applied the log
 * up to that index may answer.
 */
export function onRead(t: Transition, id: number, isLease: boolean): void {
  const { node } = t
  const { role } = node
  if (role.type === 'leader') return noteRead(t, role, id, null, isLease)
  const leaderId = role.type === 'follower' ? role.leaderId : null
  if (leaderId !== null && node.options.forward) {
    t.messages.push({ type: 'ReadIndex', from: node.id, to: leaderId, term: node.currentTerm, id })
    t.decisions.push({ type: 'readForwarded', to: leaderId })
    return
  }
  t.reads.push({ type: 'notLeader', id, leaderId })
  t.decisions.push({ type: 'readRefused', because: 'notLeader' })
}

/** A follower asks on behalf of one of its clients. */
export function onReadIndex(t: Transition, { from, id }: ReadIndex): void {
  const { role } = t.node
  if (role.type === 'leader') return noteRead(t, role, id, from, false)
  t.decisions.push({ type: 'readRefused', because: 'notLeader' })
  answer(t, from, id, null)
}

export function onReadIndexResponse(t: Transition, { id, readIndex }: ReadIndexResponse): void {
  t.reads.push(
    readIndex === null ? { type: 'lostLeadership', id } : { type: 'ready', id, readIndex },
  )
}

/** Leadership has ended, so the waiting reads can no longer be confirmed. */
export function failReads(t: Transition, { reads }: DraftLeader): void {
  for (const { id, from } of reads) {
    t.decisions.push({ type: 'readRefused', because: 'lostLeadership' })
    if (from === null) t.reads.push({ type: 'lostLeadership', id })
    else answer(t, from, id, null)
  }
}

/** Sets the readIndex of reads that waited for this term's first commit (§8). */
export function noteWaitingReads(t: Transition, leader: DraftLeader): void {
  if (!canNote(t) || leader.reads.every(({ readIndex }) => readIndex !== null)) return
  const { commitIndex: readIndex } = t.node
  const round = leader.round + 1
  leader.reads = leader.reads.map((read): PendingRead => {
    return read.readIndex === null ? { ...read, readIndex, round } : read
  })
  t.isRoundDue = true
}

/** How many unanswered rounds are remembered. */
const maxRounds = 64

export function beginRound(t: Transition, leader: DraftLeader): void {
  leader.round++
  const begun: Round = { round: leader.round, startedAt: t.now }
  leader.rounds = [...leader.rounds.slice(-maxRounds + 1), begun]
}

/**
 * A follower answered a round. If a quorum has answered a round or a later one, this server was still the
 * leader when that round began.
 */
export function confirmReads(t: Transition, leader: DraftLeader): void {
  const { node } = t
  const ackedRound = (id: ServerId): LogIndex =>
    logIndex(id === node.id ? leader.round : (leader.progress[id]?.ackedRound ?? 0))
  const confirmed = committedIndex(currentConfiguration(node), ackedRound, readRules(node.rules))
  const newest = leader.rounds.findLast(({ round }) => round <= confirmed)
  if (newest !== undefined) {
    leader.rounds = leader.rounds.filter(({ round }) => round > confirmed)
    const isGivenUp = leader.isSuccessorAsked && node.rules.leaseEndsWithTransfer
    leader.leaseStart = isGivenUp ? null : newest.startedAt
  }
  if (leader.reads.length === 0) return
  const waiting: PendingRead[] = []
  for (const read of leader.reads) {
    if (read.readIndex === null || read.round > confirmed) waiting.push(read)
    else finish(t, read.from, read.id, read.readIndex, read.round)
  }
  leader.reads = waiting
}

function noteRead(
  t: Transition,
  leader: DraftLeader,
  id: number,
  from: ServerId | null,
  isLease: boolean,
): void {
  const { commitIndex, rules } = t.node
  const isNoted = canNote(t)
  const readIndex = isNoted ? commitIndex : null
  const round = leader.round + 1
  if (isNoted && isLease && isLeaseValid(t, leader)) {
    const end = leaseEnd(t.node, leader) ?? t.now
    t.decisions.push({ type: 'leaseRead', readIndex: commitIndex, leaseEnd: end, now: t.now })
    t.reads.push({ type: 'ready', id, readIndex: commitIndex })
    return
  }
  t.decisions.push({ type: 'readNoted', readIndex, round, from })
  if (isNoted && !rules.confirmReads) return finish(t, from, id, commitIndex, leader.round)
  leader.reads = [...leader.reads, { id, from, readIndex, round }]
  if (isNoted) t.isRoundDue = true
}

/** A leader knows what is committed only after it has committed an entry of its own term (§8). */
function canNote({ node }: Transition): boolean {
  const hasCommitted = termAt(node.log, node.commitIndex) === node.currentTerm
  return hasCommitted || !node.rules.readAfterOwnTermCommit
}

function finish(
  t: Transition,
  from: ServerId | null,
  id: number,
  readIndex: LogIndex,
  round: number,
): void {
  t.decisions.push({ type: 'readConfirmed', readIndex, round })
  if (from === null) t.reads.push({ type: 'ready', id, readIndex })
  else answer(t, from, id, readIndex)
}

function answer(
  { node, messages }: Transition,
  to: ServerId,
  id: number,
  readIndex: LogIndex | null,
): void {
  const { id: from, currentTerm } = node
  messages.push({ type: 'ReadIndexResponse', from, to, term: currentTerm, id, readIndex })
}

/**
 * Until when no other server can become leader: a server that answered a round votes for no other before the
 * shortest election timeout has passed (thesis §6.4.1). This requires that all clocks run at the same rate,
 * and the option `safeLeases`. null if there is no lease.
 */
export function leaseEnd(
  { options }: Pick<RaftNode, 'options'>,
  { leaseStart }: Pick<Leader, 'leaseStart'>,
): Micros | null {
  if (!allowsLeases(options)) return null
  return leaseStart === null ? null : micros(leaseStart + options.electionTimeoutMin)
}

/** A safe lease rests on sticky voters. */
export function allowsLeases({ safeLeases = false, sticky }: RaftOptions): boolean {
  return sticky || !safeLeases
}

/**
 * A leader that has asked another server to campaign has no lease any more, even if it gave up the transfer.
 */
function isLeaseValid(
  { node, now }: Transition,
  leader: Pick<Leader, 'leaseStart' | 'isSuccessorAsked'>,
): boolean {
  const isGivenUp = leader.isSuccessorAsked && node.rules.leaseEndsWithTransfer
  const end = leaseEnd(node, leader)
  return end !== null && now < end && !isGivenUp
}
