import {
  configurationOf,
  emptyLog,
  entryAt,
  firstIndex,
  hasQuorum,
  lastIndex,
  lastIndexOfTerm,
  logIndex,
  termAt,
  type Configuration,
  type Log,
  type ServerId,
  type Term,
} from '../../../core/raft/index'
import { committedLog } from '../../../core/world/committed'
import { diskOf } from '../../../core/world/disk-of'
import {
  halvesOf,
  currentLeaderOf,
  leaderOf,
  logOf,
  membersOf,
  mostUpToDate,
  serversOf,
} from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import { drawnRole, type DrawnRole } from '../../parts/server/server-view'

/** What all rows of the log grid have in common. */
export interface LogsView {
  readonly servers: readonly ServerId[]
  /** The configuration whose majority commits entries. */
  readonly configuration: Configuration
  /** The leader of the highest term. Null if there is none, or if it was replaced. */
  readonly leader: ServerId | null
  /** The log that the others are compared with: the leader's, else the most up-to-date one. */
  readonly reference: Log
  /** The log of a server that has every committed entry. */
  readonly committed: Log
  readonly commitIndex: number
  /** The server whose matchIndex and nextIndex are marked if it leads, or null. With `followed`, each row has its own leader's. */
  readonly marked: ServerId | 'followed' | null
  /** Whether a row shows only what its own server knows, and nothing that takes a look at all servers. */
  readonly isLocal: boolean
  /**
   * The first index that is drawn. It is 1, or if every server has a snapshot, the last entry that all snapshots
   * cover, which stands for those before it.
   */
  readonly start: number
  /** The last index that is drawn: the end of the longest log, or the largest nextIndex. */
  readonly end: number
}

/** One row: a server's log, and the indexes that the server knows. */
export interface RowView {
  readonly id: ServerId
  readonly log: Log
  /** The index of the server's snapshot, or 0 without one. The log may still have some of the entries before it. */
  readonly snapshotIndex: number
  readonly snapshotTerm: number
  /** It is not on disk, so a crashed server has only that of its snapshot. */
  readonly commitIndex: number
  readonly lastApplied: number
  readonly status: ServerSlot['status']
  readonly role: DrawnRole
  /** The leader's matchIndex for this server. Null for the leader itself, or if there is no leader. */
  readonly matchIndex: number | null
  readonly nextIndex: number | null
}

export type CellState = 'snapshot' | 'stored' | 'majority' | 'committed' | 'applied'

export interface Cell {
  readonly term: Term
  readonly state: CellState
  /**
   * Whether the entry is committed. known: yes, and this server knows it; unknown: yes, but only other servers
   * know it.
   */
  readonly seal: 'none' | 'known' | 'unknown'
  /** Whether the leader's log has another entry at this index, or none. */
  readonly differs: boolean
}

/** The shortest time between two drawings of the logs, in milliseconds. Faster changes can't be read. */
export const logRestMs = 100

/** The most columns that are kept for the contents of a snapshot. */
const snapshotColumns = 6

const noLogs: LogsView = {
  servers: [],
  configuration: configurationOf([]),
  leader: null,
  reference: emptyLog,
  committed: emptyLog,
  commitIndex: 0,
  marked: null,
  isLocal: false,
  start: 1,
  end: 0,
}

interface LogsOptions extends Partial<Pick<LogsView, 'isLocal'>> {
  /** Whose matchIndex and nextIndex are marked: true for the leader of the highest term. */
  readonly showsProgress?: boolean | ServerId | 'followed'
  /** The only server that has a row. */
  readonly only?: ServerId | undefined
  /** Whether some of the indexes that all logs have compacted keep their columns. */
  readonly keepsCompacted?: boolean
}

export function logsView(
  world: World | null,
  { only, showsProgress = true, isLocal = false, keepsCompacted = false }: LogsOptions = {},
): LogsView {
  if (world === null) return noLogs
  const leader = currentLeaderOf(world)
  const referenceOf = leader ?? mostUpToDate(world)
  let base = Infinity
  let end = 0
  for (const slot of Object.values(world.servers)) {
    const log = logOf(slot)
    end = Math.max(end, lastIndex(log))
    const snapshot = slot.server?.raft.snapshot ?? diskOf(slot).snapshot
    if (lastIndex(log) > 0) base = Math.min(base, snapshot?.lastIncludedIndex ?? log.baseIndex)
  }
  const marked = showsProgress === true ? leaderOf(world) : showsProgress || null
  for (const id of serversOf(world))
    end = Math.max(end, progressOf(world, markedLeader(world, marked, id))[id]?.nextIndex ?? 0)
  const reference = referenceOf === null ? undefined : world.servers[referenceOf]
  return {
    servers: only === undefined ? serversOf(world) : [only],
    configuration: membersOf(world).configuration,
    leader,
    reference: reference === undefined ? emptyLog : logOf(reference),
    committed: committedLog(world),
    commitIndex: world.committed.index,
    marked,
    isLocal,
    start: base === Infinity ? 1 : Math.max(1, keepsCompacted ? base - snapshotColumns + 1 : base),
    end,
  }
}

/** The leader whose marks a server's row has. A server that follows nobody has those of the newest leader. */
export function markedLeader(
  world: World,
  marked: LogsView['marked'],
  id: ServerId,
): ServerId | null {
  if (marked !== 'followed') return marked
  const role = world.servers[id]?.server?.raft.role
  if (role?.type === 'leader') return null
  const followed = role?.type === 'follower' ? role.leaderId : null
  return id in progressOf(world, followed) ? followed : leaderOf(world)
}

/** `leader` is the one whose matchIndex and nextIndex are wanted, by default that of the highest term. */
export function rowView(world: World | null, id: ServerId, leader?: ServerId | null): RowView {
  const slot = world?.servers[id]
  const server = slot?.server
  const raft = server?.raft
  const snapshot = raft === undefined ? slot && diskOf(slot).snapshot : raft.snapshot
  const progress = world && progressOf(world, leader === undefined ? leaderOf(world) : leader)[id]
  return {
    id,
    log: slot === undefined ? emptyLog : logOf(slot),
    snapshotIndex: snapshot?.lastIncludedIndex ?? 0,
    snapshotTerm: snapshot?.lastIncludedTerm ?? 0,
    commitIndex: raft?.commitIndex ?? snapshot?.lastIncludedIndex ?? 0,
    lastApplied: server?.lastApplied ?? 0,
    status: slot?.status ?? 'starting',
    role: slot === undefined ? 'down' : drawnRole(slot),
    matchIndex: progress?.matchIndex ?? null,
    nextIndex: progress?.nextIndex ?? null,
  }
}

/** How to draw a server's entry at an index, or null if its log has none there. */
export function cellOf(
  row: RowView,
  view: LogsView,
  index: number,
  isOnQuorum: boolean,
): Cell | null {
  if (index > 0 && index <= row.log.baseIndex) {
    return { term: row.log.baseTerm, state: 'snapshot', seal: 'known', differs: false }
  }
  const entry = entryAt(row.log, logIndex(index))
  if (entry === undefined) return null
  const isKnown = index <= row.commitIndex
  const isCommitted =
    isKnown ||
    (!view.isLocal && index <= view.commitIndex && holds(view.committed, index, entry.term))
  return {
    term: entry.term,
    state: stateOf(index <= row.lastApplied, isCommitted, isOnQuorum && !view.isLocal),
    seal: isKnown ? 'known' : isCommitted ? 'unknown' : 'none',
    differs: !view.isLocal && view.leader !== null && !holds(view.reference, index, entry.term),
  }
}

/** The log on each server's disk. */
export type Disks = Readonly<Record<string, Log>>

/** The number of voters that have an entry on disk, and whether they are a majority. */
export interface Stored {
  /** One number, or during joint consensus two: one for the old and one for the new voters. */
  readonly on: readonly number[]
  readonly isQuorum: boolean
}

export function storedOn(
  disks: Disks,
  { configuration }: Pick<LogsView, 'configuration'>,
  index: number,
  term: Term,
): Stored {
  const isOn = (id: ServerId) => holds(disks[id] ?? emptyLog, index, term)
  return {
    on: halvesOf(configuration).map(({ voters }) => voters.filter(isOn).length),
    isQuorum: configuration.voters.length > 0 && hasQuorum(configuration, isOn),
  }
}

export function disksOf(world: World | null): Disks {
  if (world === null) return {}
  return Object.fromEntries(Object.values(world.servers).map((slot) => [slot.id, diskOf(slot).log]))
}

/** Whether the log has this entry. A compacted entry counts, because it is committed and so the same everywhere. */
export function holds(log: Log, index: number, term: Term): boolean {
  return index <= log.baseIndex || termAt(log, logIndex(index)) === term
}

/** Consecutive entries of one term. `first` and `last` are included. */
export interface TermRun {
  readonly term: Term
  readonly first: number
  readonly last: number
}

/** The terms of a log, in order. */
export function termRuns(log: Log): readonly TermRun[] {
  const runs: TermRun[] = []
  for (let first: number = firstIndex(log); first <= lastIndex(log);) {
    const term = termAt(log, logIndex(first))
    if (term === null) break
    const last = Math.max(first, lastIndexOfTerm(log, term) ?? first)
    runs.push({ term, first, last })
    first = last + 1
  }
  return runs
}

function progressOf(world: World, leader: ServerId | null) {
  const role = leader === null ? undefined : world.servers[leader]?.server?.raft.role
  return role?.type === 'leader' ? role.progress : {}
}

function stateOf(isApplied: boolean, isCommitted: boolean, isOnQuorum: boolean): CellState {
  if (isApplied) return 'applied'
  if (isCommitted) return 'committed'
  return isOnQuorum ? 'majority' : 'stored'
}

/** How far a server has committed and applied its log. */
export function progressText(row: RowView): string {
  if (row.status === 'down') return 'on disk'
  if (row.status !== 'up') return row.status
  return row.lastApplied === row.commitIndex
    ? `commit ${row.commitIndex}`
    : `applied ${row.lastApplied} of ${row.commitIndex}`
}

/** Whether the current leader has committed another entry in the place of this one. */
export function isOverruled(world: World, index: number, term: number | null): boolean {
  const leader = currentLeaderOf(world)
  const raft = leader === null ? undefined : world.servers[leader]?.server?.raft
  if (raft === undefined || index > raft.commitIndex) return false
  return (termAt(raft.log, logIndex(index)) ?? term) !== term
}
