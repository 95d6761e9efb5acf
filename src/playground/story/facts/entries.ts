import type { DecisionOf } from '../../../core/explain/phrase'
import type { Operation } from '../../../core/kv/operation'
import { digest } from '../../../core/lib/digest'
import {
  emptyLog,
  entriesBetween,
  entryAt,
  lastIndex,
  lastPosition,
  logIndex,
  members,
  obeysAll,
  termAt,
  type Configuration,
  type Log,
  type LogIndex,
  type Position,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import { commandAt, commandsBetween, type CommandsById } from '../../../core/server/sent-command'
import { committedLog } from '../../../core/world/committed'
import { configurationIn, logOf, standingOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { copiesOf, holds } from './copies'
import type { FactOf, MembersChange, Writes } from './fact'
import {
  note,
  noteAct,
  remember,
  type Behind,
  type Known,
  type Observer,
  type StepObserver,
} from './observer'

/** The number of terms whose commits are remembered. */
const maxCommittedTerms = 256

/** Follows commits, replaced entries and snapshots through one decision of a server. */
export function followEntries(observer: StepObserver, decision: ServerDecision): void {
  const { raft, known } = observer
  switch (decision.type) {
    case 'committed':
      return rememberCommitted(observer, raft.log, decision.fromIndex, decision.toIndex)
    case 'commitLearned':
      // If a rule is off, a follower may commit an entry that no leader has committed.
      if (!obeysAll(raft.rules))
        rememberCommitted(observer, raft.log, decision.fromIndex, decision.toIndex)
      return
    case 'commitWaits':
      return afterCommitWaits(observer, decision)
    case 'truncated':
      setBehind(observer, raft.id, null)
      return afterTruncation(observer, decision)
    case 'appended':
      return afterAppend(observer, decision.from)
    case 'heartbeatAccepted':
      // Without a no-op, a heartbeat is all that a server gets from the leader of a new term.
      if (isOnlyInOldTerm(known.behind[raft.id])) afterAppend(observer, decision.from)
      return
    case 'becameLeader':
      return setBehind(observer, raft.id, null)
    case 'snapshotInstalled':
      setBehind(observer, raft.id, null)
      return afterInstall(observer, decision)
    default:
  }
}

/** Once for each leader. An entry that an earlier leader has committed is news only if no later one follows it. */
function afterCommitWaits(observer: StepObserver, decision: DecisionOf<'commitWaits'>): void {
  const { world, known, raft } = observer
  const { index, entryTerm, term } = decision
  const isCommitted = index <= (known.committed[entryTerm] ?? 0)
  const isNews = index > world.committed.index || (isCommitted && index === lastIndex(raft.log))
  if (term === known.waitingTerm || !isNews) return
  remember(observer, { waitingTerm: term })
  const entry = { index, term: entryTerm }
  const operation = commandAt(raft.log, index)?.operation ?? null
  const copies = copiesOf(world, raft, entry)
  note(observer, { type: 'commitWaits', server: raft.id, entry, operation, copies, isCommitted })
}

/** A server has taken a snapshot. */
export function afterCompaction(
  observer: StepObserver,
  { lastIncludedIndex: index, baseIndex }: DecisionOf<'compacted'>,
  isByHand: boolean,
): void {
  const snapshot = { type: 'snapshot', servers: [observer.raft.id], sender: null, index } as const
  const taken = { ...snapshot, isNeeded: true, kept: index - baseIndex, discarded: null }
  if (isByHand) noteAct(observer, taken)
  else note(observer, taken)
}

function afterInstall(observer: StepObserver, decision: DecisionOf<'snapshotInstalled'>): void {
  const { id, rules } = observer.raft
  const { from: sender, lastIncludedIndex: index, lastIncludedTerm } = decision
  // The snapshot is still being written, so the disk has the old log.
  const old = observer.world.servers[id]?.disk.log ?? emptyLog
  const isNeeded = index > old.baseIndex && termAt(old, index) !== lastIncludedTerm
  const discarded = isNeeded && rules.dropConflictingLog ? uncommittedIn(observer.known, old) : null
  const snapshot = { type: 'snapshot', servers: [id], sender, index } as const
  note(observer, { ...snapshot, isNeeded, kept: 0, discarded })
}

/** Remembers that these entries of a log are committed. */
export function rememberCommitted(
  observer: Observer,
  log: Log,
  fromIndex: number,
  toIndex: number,
): void {
  const committed: Record<number, number> = { ...observer.known.committed }
  let { lastWrite } = observer.known
  for (let index = toIndex; index >= Math.max(1, fromIndex, log.baseIndex); index--) {
    const term = termAt(log, logIndex(index)) ?? 0
    committed[term] = Math.max(committed[term] ?? 0, index)
    if (index > lastWrite && commandAt(log, logIndex(index)) !== undefined) lastWrite = index
  }
  const latest = Object.entries(committed).slice(-maxCommittedTerms)
  remember(observer, { committed: Object.fromEntries(latest), lastWrite })
}

/** Remembers it if a running server lacks entries up to an index, so that its catching up is noticed. */
export function rememberBehind(
  observer: Observer,
  server: ServerId,
  toIndex: number,
  waiting?: Position,
): void {
  const log = observer.world.servers[server]?.server?.raft.log
  if (log !== undefined && lastIndex(log) < Math.max(toIndex, waiting?.index ?? 0))
    setBehind(observer, server, { fromIndex: lastIndex(log) + 1, toIndex, waiting })
}

/** Remembers it if a server restarts in an older term than the leader's, so that its return is noticed without writes. */
export function rememberOldTerm(observer: Observer, server: ServerId): void {
  const raft = observer.world.servers[server]?.server?.raft
  const { leader, ledTerm } = observer.known
  if (raft !== undefined && leader !== null && raft.currentTerm < ledTerm)
    setBehind(observer, server, { fromIndex: 1, toIndex: 0 })
}

function isOnlyInOldTerm(behind: Behind | null | undefined): boolean {
  return behind?.toIndex === 0 && behind.waiting === undefined
}

function setBehind(observer: Observer, server: ServerId, behind: Behind | null): void {
  remember(observer, { behind: { ...observer.known.behind, [server]: behind } })
}

/** Whether a log has every committed entry, and none that the leader lacks. */
function hasCaughtUp({ servers, committed }: World, log: Log, leader: ServerId): boolean {
  const slot = servers[leader]
  return slot !== undefined && holds(log, committed) && holds(logOf(slot), lastPosition(log))
}

function afterAppend(observer: StepObserver, leader: ServerId): void {
  const { world, known } = observer
  const { id, log, currentTerm: term } = observer.raft
  const missing = known.behind[id]
  if (missing == null || !hasCaughtUp(world, log, leader)) return
  // Following a replaced leader is not catching up.
  if (isOnlyInOldTerm(missing) && term < known.ledTerm) return
  const { fromIndex, toIndex, waiting } = missing
  const leaderLog = world.servers[leader]?.server?.raft.log
  const wanted = Math.max(toIndex, waiting?.index ?? 0)
  // An earlier copy has arrived, and the missing one is still to come.
  if (lastIndex(log) < Math.min(wanted, leaderLog ? lastIndex(leaderLog) : Infinity))
    return rememberBehind(observer, id, toIndex, waiting)
  setBehind(observer, id, null)
  const waitingIndex = waiting !== undefined && holds(log, waiting) ? waiting.index : 0
  const missed = newWritesIn(log, fromIndex, Math.max(toIndex, waitingIndex))
  const writes = missed.count > 0 ? newWritesIn(log, fromIndex, lastIndex(log)) : missed
  if (writes.count > 0 || isOnlyInOldTerm(missing))
    note(observer, { type: 'catchUp', servers: [id], leader, term, writes })
}

function afterTruncation(observer: StepObserver, decision: DecisionOf<'truncated'>): void {
  const { world, raft, decisions } = observer
  const { fromIndex: cutFrom, toIndex, oldTerm } = decision
  const { id: server, log } = raft
  // The new log is still being written, so the disk has the old entries.
  const onDisk = world.servers[server]?.disk.log ?? emptyLog
  const isOld = termAt(onDisk, cutFrom) === oldTerm
  const old = isOld ? onDisk : emptyLog
  const fromIndex = isOld ? firstChange(old, log, cutFrom, toIndex) : cutFrom
  if (fromIndex > toIndex) return
  const term = termAt(old, fromIndex) ?? oldTerm
  const cut = undoneChange(raft, old, fromIndex)
  const lost = commandsBetween(old, fromIndex, toIndex)
  const proposed = decisions.filter((each) => each.type === 'proposed')
  note(observer, {
    type: 'replacement',
    servers: [server],
    fromIndex,
    oldTerm: term,
    writes: writesOf([...lost.values()]),
    undone: cut === null || isInForce(cut, configurationIn(world)) ? null : cut,
    isDeleted: fromIndex > lastIndex(log),
    justAppended: proposed[0]?.index === fromIndex ? proposed.length : 0,
    ...retriesOf(world, log, lost),
    wasCommitted: (observer.known.committed[term] ?? 0) >= fromIndex,
    hasAllRules: observer.known.hasAllRules,
  })
}

/** The first change of members that a server has cut off its old log. Without a rule, it stays in force. */
function undoneChange(raft: RaftNode, old: Log, fromIndex: LogIndex): MembersChange | null {
  const before = raft.configurations.findLast(({ index }) => index < fromIndex)?.configuration
  if (before === undefined || !raft.rules.rollBackConfiguration) return null
  const cut = entriesBetween(old, fromIndex, lastIndex(old))
  const change = cut.find((entry) => entry.type === 'configuration')
  return change === undefined ? null : { before, after: change.configuration }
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
): Pick<FactOf<'replacement'>, 'committedAt' | 'hasRetry'> {
  if (lost.size === 0) return { committedAt: null, hasRetry: false }
  const whole = committedLog(world)
  const committed = commandsBetween(whole, 1, world.committed.index)
  const kept = commandsBetween(log, 1, lastIndex(log))
  const ids = [...lost.keys()]
  const indexes = ids.flatMap((id) => committed.get(id)?.index ?? [])
  return {
    committedAt: indexes.length === ids.length ? indexes : null,
    // A snapshot may hold any command.
    hasRetry: whole.baseIndex > 0 || indexes.length > 0 || ids.some((id) => kept.has(id)),
  }
}

/** The commands in a part of a log, without retries of those that the log has further down. */
function newWritesIn(log: Log, fromIndex: number, toIndex: number): Writes {
  const commands = [...commandsBetween(log, 1, toIndex).values()]
  return writesOf(commands.filter(({ index }) => index >= fromIndex))
}

export function writesOf(commands: readonly { readonly operation: Operation }[]): Writes {
  return { count: commands.length, first: commands.slice(0, 2).map(({ operation }) => operation) }
}

/** The commands and changes of members at the end of a log that are not known to be committed. */
function uncommittedIn({ committed }: Known, log: Log): FactOf<'snapshot'>['discarded'] {
  let index = lastIndex(log)
  let hasMembers = false
  while (index > log.baseIndex && index > (committed[termAt(log, index) ?? 0] ?? 0)) {
    hasMembers ||= entryAt(log, index)?.type === 'configuration'
    index = logIndex(index - 1)
  }
  const writes = writesOf([...commandsBetween(log, index + 1, lastIndex(log)).values()])
  return writes.count > 0 || hasMembers ? { writes, hasMembers } : null
}
