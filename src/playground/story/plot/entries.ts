import type { Operation } from '../../../core/kv/operation'
import { digest } from '../../../core/lib/digest'
import {
  commitRules,
  emptyLog,
  entryAt,
  lastIndex,
  lastPosition,
  logIndex,
  members,
  obeysAll,
  termAt,
  type Configuration,
  type Decision,
  type Log,
  type LogIndex,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import { committedLog } from '../../../core/world/committed'
import { configurationIn, logOf, standingOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { afterCommitLearned, commandAt } from './commands'
import { holds } from './copies'
import type { EpisodeOf, MembersChange, Writes } from './episode'
import { advance, begin, lastTold, type Plot } from './plot'
import { isQuorumWeak, reachOf } from './reach'

type DecisionOf<Type extends Decision['type']> = Extract<Decision, { readonly type: Type }>
type Snapshot = Omit<EpisodeOf<'snapshot'>, 'type' | 'key' | 'from' | 'event' | 'servers'>

/** The number of terms whose commits are remembered. */
const maxCommittedTerms = 256

/** Follows commits, replaced entries, snapshots and changes of members through one decision of a server. */
export function followEntries(
  plot: Plot,
  applied: Applied,
  raft: RaftNode,
  decision: ServerDecision,
): Plot {
  const { world } = applied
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
      return afterTruncation(notBehind(plot, raft.id), applied, raft, decision)
    case 'appended':
      return afterAppend(plot, world, raft, decision.from)
    case 'heartbeatAccepted':
      // Without a no-op, a heartbeat is all that a server gets from the leader of a new term.
      return lacksOnlyTerm(plot, raft.id) ? afterAppend(plot, world, raft, decision.from) : plot
    case 'becameLeader':
      return lacksOnlyTerm(plot, raft.id) ? notBehind(plot, raft.id) : plot
    case 'snapshotInstalled': {
      const { from: sender, lastIncludedIndex: index, lastIncludedTerm } = decision
      // The snapshot is still being written, so the disk has the old log.
      const old = world.servers[raft.id]?.disk.log ?? emptyLog
      const isNeeded = index > old.baseIndex && termAt(old, index) !== lastIncludedTerm
      const discarded = isNeeded && raft.rules.dropConflictingLog ? uncommittedIn(plot, old) : null
      const snapshot = { sender, isByHand: false, isNeeded, index, kept: 0, discarded }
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
  const kept = index - baseIndex
  const snapshot = { sender: null, isByHand, isNeeded: true, index, kept, discarded: null }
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

/** Notes that a server restarts in an older term than the leader's, so that its return is told even without writes. */
export function noteOldTerm(plot: Plot, { servers }: World, server: ServerId): Plot {
  const raft = servers[server]?.server?.raft
  if (raft === undefined || plot.leader === null || raft.currentTerm >= plot.ledTerm) return plot
  return {
    ...plot,
    behind: [...notBehind(plot, server).behind, { server, fromIndex: 1, toIndex: 0 }],
  }
}

function lacksOnlyTerm({ behind }: Plot, id: ServerId): boolean {
  return behind.some(({ server, toIndex }) => server === id && toIndex === 0)
}

function notBehind(plot: Plot, id: ServerId): Plot {
  return { ...plot, behind: plot.behind.filter(({ server }) => server !== id) }
}

/** Whether a log has every committed entry, and none that the leader lacks. */
function hasCaughtUp({ servers, committed }: World, log: Log, leader: ServerId): boolean {
  const slot = servers[leader]
  return slot !== undefined && holds(log, committed) && holds(logOf(slot), lastPosition(log))
}

function afterAppend(before: Plot, world: World, raft: RaftNode, leader: ServerId): Plot {
  const { count: event } = world
  const { id, log, currentTerm: term } = raft
  const missing = before.behind.find(({ server }) => server === id)
  if (missing === undefined || !hasCaughtUp(world, log, leader)) return before
  // Following a replaced leader is not catching up.
  if (lacksOnlyTerm(before, id) && term < before.ledTerm) return before
  const plot = notBehind(before, id)
  const writes = newWritesIn(log, missing.fromIndex, missing.toIndex)
  const last = lastTold(plot)
  if (
    last?.type === 'catchUp' &&
    last.leader === leader &&
    last.term === term &&
    !last.servers.includes(id)
  ) {
    const most = writes.count > last.writes.count ? writes : last.writes
    return advance(plot, { ...last, servers: [...last.servers, id], writes: most }, event)
  }
  if (writes.count === 0 && missing.toIndex > 0) return plot
  return begin(plot, event, { type: 'catchUp', servers: [id], leader, term, writes })
}

function afterTruncation(
  plot: Plot,
  { world, decisions }: Applied,
  raft: RaftNode,
  { fromIndex: cutFrom, toIndex, oldTerm }: DecisionOf<'truncated'>,
): Plot {
  const { id: server, log } = raft
  const { count: event, servers } = world
  // The new log is still being written, so the disk has the old entries.
  const old = servers[server]?.disk.log
  const isOld = old !== undefined && termAt(old, cutFrom) === oldTerm
  const fromIndex = isOld ? firstChange(old, log, cutFrom, toIndex) : cutFrom
  if (fromIndex > toIndex) return plot
  const term = (isOld ? termAt(old, fromIndex) : null) ?? oldTerm
  const isDeleted = fromIndex > lastIndex(log)
  const retries = retriesOf(world, log, isOld ? commandsIn(old, fromIndex, toIndex) : new Map())
  const writes = isOld ? writesIn(old, fromIndex, toIndex) : { count: 0, first: [] }
  const cut = isOld ? undoneChange(raft, old, fromIndex) : null
  const undone = cut === null || isInForce(cut, configurationIn(world)) ? null : cut
  const last = plot.episodes.findLast((each) => each.type === 'replacement')
  const wasCommitted = (plot.committed[term] ?? 0) >= fromIndex
  const isSame =
    last?.fromIndex === fromIndex &&
    last.oldTerm === term &&
    last.wasCommitted === wasCommitted &&
    last.isDeleted === isDeleted
  // The old leader may step down between two replacements.
  const isRecent = (each: { event: number; type: string }) =>
    each.event <= (last?.event ?? 0) || ['sum', 'stepDown', 'catchUp'].includes(each.type)
  if (isSame && last.writes.count === writes.count && plot.episodes.every(isRecent))
    return advance(
      plot,
      {
        ...last,
        ...retries,
        undone: last.undone ?? undone,
        servers: [...new Set([...last.servers, server])],
      },
      event,
    )
  const proposed = decisions.filter((each) => each.type === 'proposed')
  const facts = {
    servers: [server],
    fromIndex,
    oldTerm: term,
    writes,
    undone,
    isDeleted,
    justAppended: proposed[0]?.index === fromIndex ? proposed.length : 0,
    ...retries,
  }
  return begin(plot, event, {
    type: 'replacement',
    ...facts,
    wasCommitted,
    hasAllRules: plot.hasAllRules,
  })
}

/** The first change of members that a server has cut off its old log. Without a rule, it stays in force. */
function undoneChange(raft: RaftNode, old: Log, fromIndex: LogIndex): MembersChange | null {
  const before = raft.configurations.findLast(({ index }) => index < fromIndex)?.configuration
  if (before === undefined || !raft.rules.rollBackConfiguration) return null
  for (let index = fromIndex; index <= lastIndex(old); index = logIndex(index + 1)) {
    const entry = entryAt(old, index)
    if (entry?.type === 'configuration') return { before, after: entry.configuration }
  }
  return null
}

/** Whether a new leader has made the same change, perhaps among others. */
function isInForce({ before, after }: MembersChange, now: Configuration): boolean {
  const goalOf = (of: Configuration, id: ServerId) => standingOf({ ...of, outgoing: [] }, id)
  const changed = [...members(before), ...members(after)].filter(
    (id) => goalOf(before, id) !== goalOf(after, id),
  )
  if (changed.length === 0) return digest(after) === digest(now)
  return changed.every((id) =>
    goalOf(before, id) === 'outside'
      ? goalOf(now, id) !== 'outside'
      : goalOf(now, id) === goalOf(after, id),
  )
}

/** Without `truncateOnlyOnConflict`, a follower cuts off entries and appends the same ones again. */
function firstChange(old: Log, log: Log, fromIndex: LogIndex, toIndex: LogIndex): LogIndex {
  let index = fromIndex
  while (index <= toIndex && termAt(old, index) === termAt(log, index)) index = logIndex(index + 1)
  return index
}

/** What has become of other copies of the commands that a server has lost. `log` is its new log. */
function retriesOf(
  world: World,
  log: Log,
  lost: CommandsById,
): Pick<EpisodeOf<'replacement'>, 'committedAt' | 'hasRetry'> {
  if (lost.size === 0) return { committedAt: null, hasRetry: false }
  const whole = committedLog(world)
  const committed = commandsIn(whole, 1, world.committed.index)
  const kept = commandsIn(log, 1, lastIndex(log))
  const ids = [...lost.keys()]
  const indexes = ids.flatMap((id) => committed.get(id)?.index ?? [])
  return {
    committedAt: indexes.length === ids.length ? indexes : null,
    // A snapshot may hold any command.
    hasRetry: whole.baseIndex > 0 || indexes.length > 0 || ids.some((id) => kept.has(id)),
  }
}

function writesIn(log: Log, fromIndex: number, toIndex: number): Writes {
  return writesOf([...commandsIn(log, fromIndex, toIndex).values()])
}

/** The same without retries of commands that the log has further down. */
function newWritesIn(log: Log, fromIndex: number, toIndex: number): Writes {
  const commands = [...commandsIn(log, 1, toIndex).values()]
  return writesOf(commands.filter(({ index }) => index >= fromIndex))
}

function writesOf(commands: readonly { readonly operation: Operation }[]): Writes {
  return { count: commands.length, first: commands.slice(0, 2).map(({ operation }) => operation) }
}

type CommandsById = ReadonlyMap<string, { readonly operation: Operation; readonly index: number }>

/** Retries put a command into a log several times. It counts once, at its first index. */
function commandsIn(log: Log, fromIndex: number, toIndex: number): CommandsById {
  const commands = new Map<string, { operation: Operation; index: number }>()
  for (let index = Math.max(fromIndex, log.baseIndex + 1); index <= toIndex; index++) {
    const command = commandAt({ log }, logIndex(index))
    if (command !== undefined && !commands.has(command.id))
      commands.set(command.id, { operation: command.operation, index })
  }
  return commands
}

/** The commands and changes of members at the end of a log that are not known to be committed. */
function uncommittedIn({ committed }: Plot, log: Log): Snapshot['discarded'] {
  let index = lastIndex(log)
  let hasMembers = false
  while (index > log.baseIndex && index > (committed[termAt(log, index) ?? 0] ?? 0)) {
    hasMembers ||= entryAt(log, index)?.type === 'configuration'
    index = logIndex(index - 1)
  }
  const writes = writesIn(log, index + 1, lastIndex(log))
  return writes.count > 0 || hasMembers ? { writes, hasMembers } : null
}

function withSnapshot(plot: Plot, event: number, server: ServerId, snapshot: Snapshot): Plot {
  const last = lastTold(plot)
  const isSame =
    last?.type === 'snapshot' &&
    last.sender === snapshot.sender &&
    last.isByHand === snapshot.isByHand &&
    last.isNeeded === snapshot.isNeeded &&
    Math.min(last.kept, 2) === Math.min(snapshot.kept, 2) &&
    digest(last.discarded) === digest(snapshot.discarded) &&
    (last.index === snapshot.index || snapshot.sender === null) &&
    !last.servers.includes(server)
  if (!isSame) return begin(plot, event, { type: 'snapshot', servers: [server], ...snapshot })
  const index = last.index === snapshot.index && last.kept === snapshot.kept ? last.index : null
  return advance(plot, { ...last, index, servers: [...last.servers, server] }, event)
}

function afterConfiguration(
  plot: Plot,
  world: World,
  { id: server, role, configurations, rules }: RaftNode,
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
  const reach = reachOf(world, server, commitRules(rules))
  const obstacle = reach.isQuorum ? null : reach
  const isWeak = isQuorumWeak(rules, after)
  return begin(plot, world.count, { type: 'members', ...facts, obstacle, isQuorumWeak: isWeak })
}

/**
 * Moves the latest change's moment on while the servers learn of its commit. If the change has waited and the story
 * has moved on, its commit is a new episode.
 */
function spreadMembers(plot: Plot, { count }: World, raft: RaftNode, fromIndex: number): Plot {
  const latest = raft.configurations.at(-1)
  if (latest === undefined || latest.index < fromIndex || latest.index > raft.commitIndex)
    return plot
  // Another leader may have put another change at the same index.
  const told = plot.episodes.findLast(
    (each): each is EpisodeOf<'members'> =>
      each.type === 'members' &&
      each.index === latest.index &&
      digest(each.after) === digest(latest.configuration),
  )
  if (told === undefined) return plot
  const committed = { ...told, obstacle: null }
  if (told === plot.episodes.at(-1)) return advance(plot, committed, count)
  if (told.obstacle === null) return plot
  return begin(plot, count, { ...committed, isQuorumWeak: isQuorumWeak(raft.rules, told.after) })
}
