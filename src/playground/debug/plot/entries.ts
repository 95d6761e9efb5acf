import type { Operation } from '../../../core/kv/operation'
import {
  lastIndex,
  logIndex,
  obeysAll,
  termAt,
  type Decision,
  type Log,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import type { World } from '../../../core/world/world'
import { afterCommitLearned, commandAt } from './commands'
import type { Writes } from './episode'
import { advance, begin, lastTold, type Plot } from './plot'
import { reachOf } from './reach'

type DecisionOf<Type extends Decision['type']> = Extract<Decision, { readonly type: Type }>

/** The number of terms whose commits are remembered. */
const maxCommittedTerms = 256

/** Follows commits, replaced entries, snapshots and changes of members through one decision of a server. */
export function followEntries(
  plot: Plot,
  world: World,
  raft: RaftNode,
  decision: ServerDecision,
): Plot {
  switch (decision.type) {
    case 'committed': {
      const next = withCommitted(plot, raft.log, decision.fromIndex, decision.toIndex)
      return spreadMembers(next, world, raft, decision.fromIndex)
    }
    case 'commitLearned': {
      const { fromIndex, toIndex } = decision
      // If a rule is off, a follower may commit an entry that no leader has committed.
      const known = obeysAll(raft.rules) ? plot : withCommitted(plot, raft.log, fromIndex, toIndex)
      const next = afterCommitLearned(known, world, raft, fromIndex)
      return spreadMembers(next, world, raft, fromIndex)
    }
    case 'truncated':
      return afterTruncation(notBehind(plot, raft.id), world, raft.id, decision)
    case 'appended':
      return afterAppend(plot, world.count, raft, decision.from)
    case 'snapshotInstalled': {
      const facts = { sender: decision.from, isByHand: false, kept: 0 }
      const snapshot = { ...facts, index: decision.lastIncludedIndex }
      return withSnapshot(notBehind(plot, raft.id), world.count, raft.id, snapshot)
    }
    case 'configurationTaken':
      return afterConfiguration(plot, world, raft, decision)
    default:
      return plot
  }
}

/** A server has taken a snapshot. */
export function afterCompaction(
  plot: Plot,
  event: number,
  server: ServerId,
  { lastIncludedIndex: index, baseIndex }: DecisionOf<'compacted'>,
  isByHand: boolean,
): Plot {
  const snapshot = { sender: null, isByHand, index, kept: index - baseIndex }
  return withSnapshot(plot, event, server, snapshot)
}

/** Remembers that these entries of a log are committed. */
export function withCommitted(plot: Plot, log: Log, fromIndex: number, toIndex: number): Plot {
  const committed: Record<number, number> = { ...plot.committed }
  let { lastWrite } = plot
  for (let index = toIndex; index >= Math.max(1, fromIndex, log.baseIndex); index--) {
    const term = termAt(log, logIndex(index)) ?? 0
    committed[term] = Math.max(committed[term] ?? 0, index)
    if (index > lastWrite && commandAt({ log }, logIndex(index)) !== undefined) lastWrite = index
  }
  const latest = Object.entries(committed).slice(-maxCommittedTerms)
  return { ...plot, committed: Object.fromEntries(latest), lastWrite }
}

/** Notes which running servers lack committed writes, so that their catching up can be told. */
export function noteBehind(plot: Plot, { servers }: World, ids: readonly ServerId[]): Plot {
  return ids.reduce((before, server) => {
    const log = servers[server]?.server?.raft.log
    if (log === undefined || lastIndex(log) >= plot.lastWrite) return before
    const missing = { server, fromIndex: lastIndex(log) + 1, toIndex: plot.lastWrite }
    return { ...before, behind: [...notBehind(before, server).behind, missing] }
  }, plot)
}

function notBehind(plot: Plot, id: ServerId): Plot {
  return { ...plot, behind: plot.behind.filter(({ server }) => server !== id) }
}

function afterAppend(before: Plot, event: number, { id, log }: RaftNode, leader: ServerId): Plot {
  const missing = before.behind.find(({ server }) => server === id)
  if (missing === undefined || lastIndex(log) < missing.toIndex) return before
  const plot = notBehind(before, id)
  const writes = writesIn(log, missing.fromIndex, missing.toIndex)
  const last = lastTold(plot)
  if (last?.type === 'catchUp' && last.leader === leader && !last.servers.includes(id)) {
    const most = writes.count > last.writes.count ? writes : last.writes
    return advance(plot, { ...last, servers: [...last.servers, id], writes: most }, event)
  }
  if (writes.count === 0) return plot
  return begin(plot, event, { type: 'catchUp', servers: [id], leader, writes })
}

function afterTruncation(
  plot: Plot,
  { count: event, servers, rules }: World,
  server: ServerId,
  { fromIndex, toIndex, oldTerm }: DecisionOf<'truncated'>,
): Plot {
  // The new log is still being written, so the disk has the old entries.
  const old = servers[server]?.disk.log
  const isOld = old !== undefined && termAt(old, fromIndex) === oldTerm
  const writes = isOld ? writesIn(old, fromIndex, toIndex) : { count: 0, first: [] }
  const last = plot.episodes.findLast((each) => each.type === 'replacement')
  const wasCommitted = (plot.committed[oldTerm] ?? 0) >= fromIndex
  const isSame =
    last?.fromIndex === fromIndex && last.oldTerm === oldTerm && last.wasCommitted === wasCommitted
  // The old leader may step down between two replacements.
  const isRecent = (each: { event: number; type: string }) =>
    each.event <= (last?.event ?? 0) || ['sum', 'stepDown', 'catchUp'].includes(each.type)
  if (isSame && last.writes.count === writes.count && plot.episodes.every(isRecent))
    return advance(plot, { ...last, servers: [...new Set([...last.servers, server])] }, event)
  const facts = { servers: [server], fromIndex, oldTerm, writes, wasCommitted }
  return begin(plot, event, { type: 'replacement', ...facts, hasAllRules: obeysAll(rules) })
}

/** Retries put a command into a log several times. It counts once. */
function writesIn(log: Log, fromIndex: number, toIndex: number): Writes {
  const operations = new Map<string, Operation>()
  for (let index = Math.max(fromIndex, log.baseIndex + 1); index <= toIndex; index++) {
    const command = commandAt({ log }, logIndex(index))
    if (command !== undefined) operations.set(command.id, command.operation)
  }
  return { count: operations.size, first: [...operations.values()].slice(0, 2) }
}

function withSnapshot(
  plot: Plot,
  event: number,
  server: ServerId,
  snapshot: { sender: ServerId | null; isByHand: boolean; index: number; kept: number },
): Plot {
  const last = lastTold(plot)
  const isSame =
    last?.type === 'snapshot' &&
    last.sender === snapshot.sender &&
    last.isByHand === snapshot.isByHand &&
    !last.servers.includes(server)
  // Servers that reach their threshold do so at slightly different indexes, which the story doesn't name.
  const isAutomatic = snapshot.sender === null && !snapshot.isByHand
  if (isSame && (isAutomatic || (last.index === snapshot.index && last.kept === snapshot.kept)))
    return advance(plot, { ...last, servers: [...last.servers, server] }, event)
  return begin(plot, event, { type: 'snapshot', servers: [server], ...snapshot })
}

function afterConfiguration(
  plot: Plot,
  world: World,
  { id: server, role, configurations }: RaftNode,
  { index, configuration: after, because }: DecisionOf<'configurationTaken'>,
): Plot {
  const isByHand = because === 'byHand'
  if (!isByHand && (because !== 'appended' || role.type !== 'leader')) return plot
  const before = configurations.findLast((each) => each.index < index)?.configuration ?? after
  const membersOf = ({ voters, outgoing, learners }: typeof after) =>
    [voters, outgoing, learners].join(' ')
  // Marking a learner for promotion changes no member yet.
  if (!isByHand && membersOf(before) === membersOf(after)) return plot
  const facts = { server, index: isByHand ? null : index, before, after }
  return begin(plot, world.count, { type: 'members', ...facts, reach: reachOf(world, server) })
}

/** Moves the latest change's moment on while the servers learn of its commit. */
function spreadMembers(plot: Plot, { count }: World, raft: RaftNode, fromIndex: number): Plot {
  const last = plot.episodes.at(-1)
  if (last?.type !== 'members' || last.index === null) return plot
  const isLatest = raft.configurations.at(-1)?.index === last.index
  const isLearned = fromIndex <= last.index && last.index <= raft.commitIndex
  return isLatest && isLearned ? advance(plot, last, count) : plot
}
