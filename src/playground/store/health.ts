import {
  term,
  logIndex,
  type LogIndex,
  type Micros,
  type ReadMode,
  type ServerId,
  type Term,
} from '../../core/raft/index'
import type { Message } from '../../core/server/messages'
import type { Server } from '../../core/server/server'
import type { ServerDecision } from '../../core/server/step'
import type { Applied } from '../../core/world/apply'
import type { AppliedRecord } from '../../core/world/recorded-step'
import { noLatencies, withLatency, type Latencies } from './latencies'

/**
 * Counts and latencies of one server since the run began, over all its incarnations, as plain data
 * of bounded size.
 */
export interface Health extends Readonly<typeof noCounts> {
  readonly term: Term
  /** The last leader that it knew, possibly itself. */
  readonly leader: { readonly id: ServerId; readonly term: Term } | null
  readonly sent: MessageCounts
  readonly received: MessageCounts
  /** The reads that it answered, by mode. Reads through the log count for the leader. */
  readonly reads: Readonly<Record<ReadMode, number>>
  readonly snapshots: Readonly<typeof noSnapshots>
  /** The time from its own proposal to the commit, while it leads. World time. */
  readonly commitLatency: Latencies
  /** The time from the start of a write to its completion. World time. */
  readonly writeLatency: Latencies
  /** Proposals that are not committed yet, by step, oldest first. */
  readonly proposals: readonly Proposed[]
  /** The write under way, or null. */
  readonly writing: { readonly serial: number; readonly at: Micros } | null
}

export type MessageCounts = Readonly<Partial<Record<Message['type'], number>>>

const noCounts = {
  /** Its crashes, and its starts after the first one. */
  crashes: 0,
  restarts: 0,
  /** Election timeouts, pre-votes and elections begun, elections won. */
  timeouts: 0,
  preVotes: 0,
  elections: 0,
  won: 0,
  /** How often it stopped leading, and how often of these because no quorum answered (thesis §6.2). */
  stepDowns: 0,
  quorumsLost: 0,
  /** How often its term changed, and how often another leader followed the one that it knew. */
  termChanges: 0,
  leaderChanges: 0,
  /** Entries appended to its log, and entries removed from it again. */
  appended: 0,
  truncated: 0,
  /** Entries that it learned were committed, and commands that it executed. */
  committed: 0,
  executed: 0,
  /** AppendEntries that it refused because of the consistency check (§5.3). */
  refusedAppends: 0,
  refusedClients: 0,
}

const noSnapshots = { taken: 0, sentPieces: 0, installed: 0 }

interface Proposed {
  readonly firstIndex: LogIndex
  readonly lastIndex: LogIndex
  readonly at: Micros
}

export type Healths = Readonly<Record<ServerId, Health>>

/** A mutable version, which a fold assigns to. */
type HealthDraft = { -readonly [K in keyof Health]: Health[K] }

/** Updates the health of all servers with one record. */
export function foldHealth(before: Healths, { record, applied }: AppliedRecord): Healths {
  if (record.type !== 'step' && record.type !== 'boot' && record.type !== 'crash') return before
  const { server: id, at } = record
  const draft: HealthDraft = { ...(before[id] ?? newHealth) }
  const server = applied.world.servers[id]?.server ?? null
  switch (record.type) {
    case 'crash':
      draft.crashes++
      draft.proposals = []
      draft.writing = null
      break
    case 'boot':
      if (record.incarnation > 1) draft.restarts++
      break
    case 'step':
      countMessages(draft, applied)
      if (server !== null) onStep(draft, server, applied, at)
      break
  }
  if (server !== null) look(draft, server)
  return { ...before, [id]: draft }
}

export const newHealth: Health = {
  ...noCounts,
  term: term(0),
  leader: null,
  sent: {},
  received: {},
  reads: { log: 0, readIndex: 0, lease: 0, local: 0 },
  snapshots: noSnapshots,
  commitLatency: noLatencies,
  writeLatency: noLatencies,
  proposals: [],
  writing: null,
}

function onStep(draft: HealthDraft, server: Server, applied: Applied, at: Micros): void {
  for (const decision of applied.decisions) onDecision(draft, decision, server, at)
  if (server.raft.role.type !== 'leader') draft.proposals = []
  const serial = server.writing?.serial ?? null
  if (serial === null) draft.writing = null
  else if (draft.writing?.serial !== serial) draft.writing = { serial, at }
}

/** Each message counts once, however many copies its link makes. */
function countMessages(draft: HealthDraft, { sent, lost, taken }: Applied): void {
  const firsts = [...sent, ...lost].filter(({ id }) => id.endsWith('+0'))
  for (const { message } of taken) draft.received = plusOne(draft.received, message.type)
  for (const { message } of firsts) {
    draft.sent = plusOne(draft.sent, message.type)
    if (message.type === 'InstallSnapshot') draft.snapshots = plusOne(draft.snapshots, 'sentPieces')
  }
}

function plusOne<Counts extends Partial<Record<keyof Counts, number>>>(
  counts: Counts,
  name: keyof Counts,
): Counts {
  return { ...counts, [name]: (counts[name] ?? 0) + 1 }
}

/** Reads the server's term and leader from its state. */
function look(draft: HealthDraft, { id, raft }: Server): void {
  const { currentTerm, role } = raft
  if (draft.term !== currentTerm) {
    draft.term = currentTerm
    draft.termChanges++
  }
  const known = role.type === 'leader' ? id : role.type === 'follower' ? role.leaderId : null
  if (known === null || (draft.leader?.id === known && draft.leader.term === currentTerm)) return
  if (draft.leader !== null && draft.leader.id !== known) draft.leaderChanges++
  draft.leader = { id: known, term: currentTerm }
}

/** Updates the health of the server that made a decision. */
function onDecision(
  draft: HealthDraft,
  decision: ServerDecision,
  server: Server,
  at: Micros,
): void {
  switch (decision.type) {
    case 'timedOut':
      draft.timeouts++
      return
    case 'becamePreCandidate':
      draft.preVotes++
      return
    case 'becameCandidate':
      draft.elections++
      return
    case 'becameLeader':
      draft.won++
      if (server.raft.options.noop) draft.appended++
      return
    case 'becameFollower':
      if (decision.wasRole === 'leader') draft.stepDowns++
      if (decision.because === 'quorumLost') draft.quorumsLost++
      return
    case 'proposed':
      draft.appended++
      draft.proposals = propose(draft.proposals, decision.index, at)
      return
    case 'appended':
      draft.appended += decision.added
      return
    case 'truncated':
      draft.truncated += decision.toIndex - decision.fromIndex + 1
      return
    case 'committed':
    case 'commitLearned':
      draft.committed += decision.toIndex - decision.fromIndex + 1
      if (decision.type === 'committed') commit(draft, decision.toIndex, at)
      return
    case 'applied':
      draft.executed++
      if (decision.kind === 'read' && server.raft.role.type === 'leader')
        draft.reads = plusOne(draft.reads, 'log')
      return
    case 'appendRefused':
      if (decision.because.type !== 'olderTerm') draft.refusedAppends++
      return
    case 'clientRefused':
      draft.refusedClients++
      return
    case 'readAnswered':
      draft.reads = plusOne(draft.reads, decision.mode)
      return
    case 'compacted':
      draft.snapshots = plusOne(draft.snapshots, 'taken')
      return
    case 'snapshotInstalled':
      draft.snapshots = plusOne(draft.snapshots, 'installed')
      return
    case 'stored': {
      const { writing } = draft
      if (writing?.serial !== decision.serial) return
      draft.writeLatency = withLatency(draft.writeLatency, at - writing.at)
      return
    }
    default:
  }
}

/**
 * Consecutive proposals at the same time are counted as one. If too many are pending, new ones are
 * not measured.
 */
function propose(before: readonly Proposed[], index: LogIndex, at: Micros): readonly Proposed[] {
  const last = before.at(-1)
  if (last?.at === at && last.lastIndex + 1 === index) {
    return before.with(-1, { ...last, lastIndex: index })
  }
  if (before.length >= mostProposals) return before
  return [...before, { firstIndex: index, lastIndex: index, at }]
}

/** Measures the latency of the server's own proposals that are now committed. */
function commit(draft: HealthDraft, toIndex: LogIndex, at: Micros): void {
  const waiting: Proposed[] = []
  for (const proposed of draft.proposals) {
    const { firstIndex, lastIndex, at: since } = proposed
    const reached = Math.min(lastIndex, toIndex)
    if (reached >= firstIndex) {
      draft.commitLatency = withLatency(draft.commitLatency, at - since, reached - firstIndex + 1)
    }
    if (reached < lastIndex) {
      const rest = Math.max(firstIndex, reached + 1)
      waiting.push({ ...proposed, firstIndex: logIndex(rest) })
    }
  }
  draft.proposals = waiting
}

const mostProposals = 256
