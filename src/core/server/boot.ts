import { decodeStore } from '../kv/snapshot'
import { emptyStore, withoutSessions, type Store } from '../kv/store'
import { randomFrom } from '../lib/random'
import {
  chunksOf,
  bootRaft,
  configurationOf,
  term,
  type HardState,
  type Micros,
  type RaftOptions,
  type Rules,
  type ServerId,
  type Snapshot,
} from '../raft/index'
import type { Disk } from './disk'
import { isCompactedByBytes } from './execute'
import type { DraftServer, Server } from './server'

/** What a server starts with. */
export interface Boot {
  readonly id: ServerId
  readonly incarnation: number
  /** The voters before the first entry; empty for a server that waits to be added. */
  readonly voters: readonly ServerId[]
  readonly options: RaftOptions
  readonly rules: Rules
  readonly disk: Disk
  /** The time on the server's own clock. */
  readonly now: Micros
  /** The seed for this start, for the server's own random numbers. */
  readonly seed: number
  /** The version of the link rules that it starts with. */
  readonly links: number
}

/**
 * A server that starts from its disk. The entries in its snapshot are committed and applied, and no client is
 * waiting. Its store is rebuilt by executing the rest of the log again, as the server learns which entries
 * are committed.
 */
export function bootServer(boot: Boot): Server {
  const { log, snapshot, serial } = boot.disk
  const { rules } = boot
  const restored = restore(snapshot, rules)
  const raft = bootRaft({
    id: boot.id,
    bootstrap: configurationOf(boot.voters),
    options: boot.options,
    rules,
    hardState: hardStateOf(boot),
    log,
    snapshot,
    now: boot.now,
    random: randomFrom(boot.seed),
  })
  const server: DraftServer = {
    id: boot.id,
    incarnation: boot.incarnation,
    n: 0,
    raft,
    lastApplied: raft.commitIndex,
    store: restored.store,
    waiting: [],
    reads: [],
    nextRead: boot.incarnation * readsPerIncarnation,
    writing: null,
    lastSerial: serial,
    links: boot.links,
    failure: restored.failure,
  }
  if (isCompactedByBytes(raft.options)) server.appliedBytes = 0
  return server
}

/**
 * Keeps the numbers of reads unique across incarnations, so that a late answer to an earlier incarnation is
 * not taken for one to a new read.
 */
const readsPerIncarnation = 2 ** 32

/** A rule may make the server forget its term or vote, although both are on the disk. */
function hardStateOf({ disk, rules }: Boot): HardState {
  return {
    currentTerm: rules.rememberTerm ? disk.currentTerm : term(0),
    votedFor: rules.rememberVote && rules.rememberTerm ? disk.votedFor : null,
  }
}

/** The store in a snapshot, including the sessions (§7; thesis §6.3). */
export function restore(
  snapshot: Snapshot | null,
  rules: Rules,
): { readonly store: Store; readonly failure: string | null } {
  if (snapshot === null) return { store: emptyStore(), failure: null }
  const store = decodeStore(chunksOf(snapshot))
  if (store === null) {
    const failure = `The snapshot of entry ${snapshot.lastIncludedIndex} does not hold a store.`
    return { store: emptyStore(), failure }
  }
  return { store: rules.snapshotCarriesSessions ? store : withoutSessions(store), failure: null }
}
