import type { FoldedRecord } from '../../core/invariants/checker'
import {
  isJoint,
  isLearner,
  isVoter,
  lastIndex,
  termAt,
  type Configuration,
  type Micros,
  type RaftNode,
  type ServerId,
} from '../../core/raft/index'
import { linkKey } from '../../core/server/links'
import type { Server } from '../../core/server/server'
import {
  count as countIn,
  countDecision,
  type Count,
  type Coverage,
  type Decided,
  type CoveragePoint,
} from './coverage'

/** Counts everything that the records of one run show. */
export function watchInto(coverage: Coverage): (folded: FoldedRecord) => void {
  const count = (point: CoveragePoint) => countIn(coverage, point)
  const before = new Map<ServerId, Server>()
  const disks = watchDisks(count)
  const messages = watchMessages(count)
  const elections = watchTransfers(count)
  const pieces = watchPieces(count)
  return (folded) => {
    const { record, applied } = folded
    disks(folded)
    messages(folded)
    for (const { result } of applied.settled) if (result.type === 'unknown') count('unknown')
    switch (record.type) {
      case 'freeze':
        return count('frozen')
      case 'clock':
        return record.ratePerMille === 1000 ? undefined : count('clockSkewed')
      case 'hash':
        return count('hashCompared')
      case 'options':
        return count('configured')
      case 'discard':
        return record.reason === 'cut' ? count('cutAtDelivery') : undefined
      case 'step': {
        const server = applied.world.servers[record.server]?.server ?? null
        if (server === null) return
        const last = before.get(server.id)
        for (const decision of applied.decisions) {
          countDecision(coverage, decision)
          elections(server.id, decision)
          pieces(server.id, decision)
          countChange(decision, last?.raft, server.raft, count)
        }
        const isByHand = record.inputs.some(({ type }) => type === 'ask')
        if (isByHand && applied.decisions.some(({ type }) => type === 'compacted'))
          count('compactedByHand')
        countWindow(server.raft, count)
        if (last !== undefined) countSessions(applied.decisions, last, server, count)
        before.set(server.id, server)
        return
      }
      default:
    }
  }
}

/** Counts changes of members, and logs replaced by snapshots. */
function countChange(
  decision: Decided,
  before: RaftNode | undefined,
  { configurations }: RaftNode,
  count: Count,
): void {
  if (before === undefined) return
  if (decision.type === 'snapshotInstalled') {
    const { log } = before
    const { lastIncludedIndex: index, lastIncludedTerm } = decision
    if (index <= lastIndex(log) && termAt(log, index) !== lastIncludedTerm)
      count('conflictingLogDropped')
  }
  if (decision.type !== 'configurationTaken') return
  if (decision.because === 'cutOff') return count('configurationRolledBack')
  if (decision.because === 'snapshot') return count('configurationFromSnapshot')
  const place = configurations.findIndex(({ index }) => index === decision.index)
  const old = configurations[place - 1]?.configuration
  if (old !== undefined) countStep(old, decision.configuration, count)
}

function countStep(old: Configuration, now: Configuration, count: Count): void {
  if (isJoint(now)) count('jointEntered')
  else if (isJoint(old)) count('jointLeft')
  const wereLearners = old.learners
  if (now.learners.some((id) => !isLearner(old, id))) count('learnerAdded')
  if (wereLearners.some((id) => isVoter(now, id))) count('learnerPromoted')
  if (old.voters.some((id) => !isVoter(now, id))) count('voterRemoved')
}

function countWindow({ role, options }: RaftNode, count: Count): void {
  if (role.type !== 'leader' || !options.flow) return
  const isFull = Object.values(role.progress).some(
    ({ inflight }) => inflight.length >= options.maxInflight,
  )
  if (isFull) count('windowFull')
}

/** If the number of sessions doesn't grow with a registration, another session was closed. */
function countSessions(
  decisions: readonly Decided[],
  before: Server,
  after: Server,
  count: Count,
): void {
  const opened = decisions.filter(
    (decision) => decision.type === 'applied' && decision.kind === 'register' && !decision.isRetry,
  ).length
  if (opened > 0 && after.store.sessions.size < before.store.sessions.size + opened)
    count('sessionEvicted')
}

/** Counts leadership transfers that reached the intended server. */
function watchTransfers(count: Count): (server: ServerId, decision: Decided) => void {
  const asked = new Map<ServerId, number>()
  return (server, decision) => {
    if (decision.type === 'timeoutNowTaken') asked.set(server, decision.term + 1)
    if (decision.type === 'becameLeader' && asked.get(server) === decision.term)
      count('transferDone')
  }
}

/** Counts snapshots that a new leader continued where the previous one stopped. */
function watchPieces(count: Count): (server: ServerId, decision: Decided) => void {
  const lastOf = new Map<string, { readonly from: ServerId; readonly nextOffset: number }>()
  return (server, decision) => {
    if (decision.type !== 'snapshotPieceTaken') return
    const { from, nextOffset } = decision
    const key = `${server}/${decision.lastIncludedIndex}`
    const last = lastOf.get(key)
    const isOther = last !== undefined && last.from !== from
    if (isOther && nextOffset >= last.nextOffset) count('snapshotResumed')
    lastOf.set(key, { from, nextOffset })
  }
}

/** Counts what restarts found of the write that was in progress at the crash. */
function watchDisks(count: Count): (folded: FoldedRecord) => void {
  const out = new Map<ServerId, number | null>()
  return ({ record, applied }) => {
    if (record.type === 'step') {
      out.set(record.server, applied.world.servers[record.server]?.server?.writing?.serial ?? null)
    } else if (record.type === 'boot') {
      const serial = out.get(record.server) ?? null
      if (serial !== null) count(record.serial < serial ? 'writeLost' : 'writeLandedUnseen')
      out.delete(record.server)
    }
  }
}

/** Counts messages that were lost, copied, or overtaken. */
function watchMessages(count: Count): (folded: FoldedRecord) => void {
  /** By link: when the latest message was sent that has arrived. */
  const latest = new Map<string, Micros>()
  return ({ applied }) => {
    for (let lost = applied.lost.length; lost > 0; lost--) count('messageLost')
    for (const { id, from, to, sentAt } of applied.taken) {
      if (id.endsWith('+1')) count('messageDuplicated')
      const link = linkKey(from, to)
      if (sentAt < (latest.get(link) ?? 0)) count('messageReordered')
      else latest.set(link, sentAt)
    }
  }
}
