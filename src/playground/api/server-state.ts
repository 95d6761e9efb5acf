import { decodeCommand } from '../../core/kv/command'
import type { Command } from '../../core/kv/operation'
import { weakMemoize } from '../../core/lib/memoize'
import { entries } from '../../core/lib/persistent-map'
import {
  configurationOf,
  entriesOf,
  firstIndex,
  isBare,
  isLearner,
  isVoter,
  lastIndex,
  leaseEnd,
  type Configuration,
  type Leader,
  type Log,
  type Progress,
  type RaftNode,
  type ReadMode,
  type Snapshot,
} from '../../core/raft/index'
import { diskOf } from '../../core/world/disk-of'
import type { ServerSlot } from '../../core/world/world'

/** One server as plain data, under the paper's names. */
export interface ServerState {
  /** `S1` to `S9`. */
  readonly id: string
  /** Whether it runs or is frozen. */
  readonly isUp: boolean
  /** `starting`, `up`, `frozen`, `down`, or `refused` if its disk is too damaged to start from. */
  readonly status: ServerSlot['status']
  /** How often it has started. */
  readonly incarnation: number
  /** The rate of its own clock; 1 is correct. */
  readonly clockRate: number
  /** `follower`, `preCandidate`, `candidate`, `leader` or `down`. */
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader' | 'down'
  /** `voter`, `learner` or `none`, according to the configuration that the server itself knows. */
  readonly membership: 'voter' | 'learner' | 'none'
  /** The configuration in force on this server, committed or not; null while it is crashed. */
  readonly configuration: ConfigurationState | null
  /** Its current term. */
  readonly term: number
  /** The candidate that it voted for in this term, or null. */
  readonly votedFor: string | null
  /** The leader that it knows, or null. */
  readonly leader: string | null
  /** The last entry that it knows is committed; 0 while it is crashed. */
  readonly commitIndex: number
  /** The last entry that it has applied. */
  readonly lastApplied: number
  /** The entries that are still in the log. */
  readonly log: readonly LogEntryState[]
  /** The index of the last entry, compacted or not. */
  readonly lastIndex: number
  /** The last index and term, length and configuration of its snapshot, or null. */
  readonly snapshot: SnapshotState | null
  /** What its disk is known to store: entries, term and vote. */
  readonly disk: {
    readonly term: number
    readonly votedFor: string | null
    readonly entries: number
    /** The last entry that its snapshot covers; 0 without a snapshot. */
    readonly snapshotIndex: number
  }
  /** For a leader, the next entry to send to each follower; otherwise null. */
  readonly nextIndex: Readonly<Record<string, number>> | null
  /** For a leader, the last entry that each follower is known to have; otherwise null. */
  readonly matchIndex: Readonly<Record<string, number>> | null
  /** For a leader, `probe`, `replicate` or `snapshot` for each follower; otherwise null. */
  readonly progress: Readonly<Record<string, Progress['state']>> | null
  /** When a leader's lease ends, in milliseconds of its own clock; null without a lease. */
  readonly leaseEnd: number | null
  /** The server to which it is transferring leadership. */
  readonly transferringTo: string | null
  /** The clients' reads that are waiting on this server. */
  readonly reads: readonly { readonly key: string; readonly mode: ReadMode }[]
  /** Its keys and values; empty while it is crashed. */
  readonly values: Readonly<Record<string, string>>
}

interface ConfigurationState extends Configuration {
  /** Its index in the log; 0 for the initial configuration. */
  readonly index: number
  readonly isCommitted: boolean
}

interface SnapshotState {
  readonly lastIncludedIndex: number
  readonly lastIncludedTerm: number
  /** The length of its data in UTF-16 units. */
  readonly length: number
  readonly configuration: Configuration
}

interface LogEntryState {
  readonly index: number
  readonly term: number
  /** `noop` is a new leader's empty entry. `bare` has only a term, from a board or a `node` line. */
  readonly type: 'noop' | 'bare' | 'command' | 'configuration'
  /** Null if the entry is not a command, or can't be decoded. */
  readonly command: Command | null
  /** Null if the entry is not a configuration. */
  readonly configuration: Configuration | null
}

/** The state of a server. A crashed server only has its disk. */
export function serverState(slot: ServerSlot): ServerState {
  const { id, server, status, incarnation, clock } = slot
  const disk = diskOf(slot)
  const raft = server?.raft ?? null
  const { log, snapshot, currentTerm, votedFor } = raft ?? disk
  const role = raft?.role ?? null
  const leader = role?.type === 'leader' ? role : null
  return {
    id,
    isUp: server !== null,
    status,
    incarnation,
    clockRate: clock.ratePerMille / 1000,
    role: role?.type ?? 'down',
    membership: membershipOf(slot),
    configuration: raft === null ? null : configurationState(raft),
    term: currentTerm,
    votedFor,
    leader: leader !== null ? id : role?.type === 'follower' ? role.leaderId : null,
    commitIndex: raft?.commitIndex ?? 0,
    lastApplied: server?.lastApplied ?? 0,
    get log() {
      return logState(log)
    },
    lastIndex: lastIndex(log),
    snapshot: snapshot === null ? null : snapshotState(snapshot),
    disk: {
      term: disk.currentTerm,
      votedFor: disk.votedFor,
      entries: disk.log.entries.size,
      snapshotIndex: disk.snapshot?.lastIncludedIndex ?? 0,
    },
    ...beliefsOf(raft, leader),
    reads: (server?.reads ?? []).map(({ key, mode }) => ({ key, mode })),
    // Created on access: most who wait for a state don't look at thousands of values.
    get values() {
      return server === null ? {} : Object.fromEntries(entries(server.store.values))
    },
  }
}

function beliefsOf(raft: RaftNode | null, leader: Leader | null) {
  const end = raft && leader && leaseEnd(raft, leader)
  const each = <T>(valueOf: (progress: Progress) => T) =>
    leader &&
    Object.fromEntries(
      Object.entries(leader.progress).map(([peer, progress]) => [peer, valueOf(progress)]),
    )
  return {
    nextIndex: each(({ nextIndex }) => nextIndex),
    matchIndex: each(({ matchIndex }) => matchIndex),
    progress: each(({ state }) => state),
    leaseEnd: end === null ? null : end / 1000,
    transferringTo: leader?.transfer?.to ?? null,
  }
}

function membershipOf({ id, server, voters }: ServerSlot): ServerState['membership'] {
  const placed = server?.raft.configurations.at(-1)
  const configuration = placed?.configuration ?? configurationOf(voters)
  if (isVoter(configuration, id)) return 'voter'
  return isLearner(configuration, id) ? 'learner' : 'none'
}

function configurationState({ configurations, commitIndex }: RaftNode): ConfigurationState | null {
  const placed = configurations.at(-1)
  if (placed === undefined) return null
  const { index, configuration } = placed
  return { ...configuration, index, isCommitted: index <= commitIndex }
}

function snapshotState(snapshot: Snapshot): SnapshotState {
  const { lastIncludedIndex, lastIncludedTerm, data, configuration } = snapshot
  return { lastIncludedIndex, lastIncludedTerm, length: data.length, configuration }
}

/**
 * The log's entries as plain data. They are created on access, and once for each version of the
 * log.
 */
const logState = weakMemoize((log: Log): readonly LogEntryState[] => {
  const first = firstIndex(log)
  return entriesOf(log, first).map((entry, i): LogEntryState => ({
    index: first + i,
    term: entry.term,
    type: isBare(entry) ? 'bare' : entry.type,
    command: entry.type === 'command' ? decodeCommand(entry.command) : null,
    configuration: entry.type === 'configuration' ? entry.configuration : null,
  }))
})
