import { decodeCommand } from '../core/kv/command'
import type { OperationCommand } from '../core/kv/operation'
import { emptyStore, type Store } from '../core/kv/store'
import { entries } from '../core/lib/persistent-map'
import {
  allRules,
  currentConfiguration,
  entriesBetween,
  entriesOf,
  firstIndex,
  hasQuorum,
  isUpToDate,
  isVoter,
  lastIndex,
  lastPosition,
  logIndex,
  termAt,
  type Log,
  type Position,
} from '../core/raft/index'
import { restore } from '../core/server/boot'
import { executeEntries } from '../core/server/execute'
import type { Server } from '../core/server/server'
import { nothingCommitted } from '../core/world/committed'
import { diskOf } from '../core/world/disk-of'
import type { World } from '../core/world/world'

/** What clients may find when a run begins. */
export interface InitialState {
  /** The result of all entries that can no longer be lost. */
  readonly store: Store
  /** The commands in later entries and in flight. Each may still take effect, or never. */
  readonly undecided: readonly OperationCommand[]
}

/** A log, and the store after some of its entries. */
interface Replica {
  readonly log: Log
  readonly applied: number
  readonly store: () => Store
}

/** Some servers have not read their disks yet in the first world. `booted` has each of them right after it has. */
export function initialStateOf(first: World, booted: readonly Server[]): InitialState {
  const slots = Object.values(first.servers)
  const running = [...slots.flatMap(({ server }) => server ?? []), ...booted]
  const replicas = running.map(({ raft, lastApplied, store }): Replica => ({
    log: raft.log,
    applied: lastApplied,
    store: () => store,
  }))
  for (const slot of slots.filter(({ server }) => server === null)) {
    const { log, snapshot } = diskOf(slot)
    const store = () => restore(snapshot, first.rules).store
    replicas.push({ log, applied: snapshot?.lastIncludedIndex ?? 0, store })
  }
  replicas.sort((a, b) => b.applied - a.applied)
  const certain = booted.length > 0 ? heldByEveryWinner(running) : nothingCommitted
  const decided = certain.index > first.committed.index ? certain : first.committed
  const { store, applied } = applyThrough(decided, replicas, first.rules.executeOnce)

  const texts = new Set<string>()
  const writing = slots.flatMap((slot) => slot.writing ?? [])
  for (const { log } of [...replicas, ...writing]) {
    const from = logIndex(Math.max(applied + 1, firstIndex(log)))
    for (const entry of entriesOf(log, from)) if (entry.type === 'command') texts.add(entry.command)
  }
  for (const [, { message }] of entries(first.inFlight)) {
    if (message.type === 'ClientRequest') texts.add(message.command)
    if (message.type !== 'AppendEntries') continue
    for (const entry of message.entries.slice(Math.max(0, applied - message.prevLogIndex)))
      if (entry.type === 'command') texts.add(entry.command)
  }
  const commands = [...texts].map(decodeCommand)
  return { store, undecided: commands.filter((command) => command?.type === 'operation') }
}

/** The store after the entry at a position. `replicas` begins with the one that has applied the most, whose store is used if no log has that entry any more. */
function applyThrough(
  { index, term }: Position,
  replicas: readonly Replica[],
  executeOnce: boolean,
): { readonly store: Store; readonly applied: number } {
  const holder = replicas.find(
    ({ log, applied }) => applied >= index || termAt(log, index) === term,
  )
  if (holder === undefined || holder.applied >= index)
    return { store: replicas[0]?.store() ?? emptyStore(), applied: replicas[0]?.applied ?? 0 }
  const from = logIndex(holder.applied + 1)
  const rest = entriesBetween(holder.log, from, index)
  return { store: executeEntries(holder.store(), from, rest, executeOnce).store, applied: index }
}

/**
 * Disks don't say what was committed. But an entry survives if every server holds it that could win an election
 * (§5.4.1). Returns the last such entry.
 */
function heldByEveryWinner(servers: readonly Server[]): Position {
  const winners = servers.filter(({ id, raft }) => {
    const configuration = currentConfiguration(raft)
    if (!isVoter(configuration, id)) return false
    const last = lastPosition(raft.log)
    const voters = servers.filter((each) => isUpToDate(last, lastPosition(each.raft.log), allRules))
    return hasQuorum(configuration, (voter) => voters.some((each) => each.id === voter))
  })
  const candidates = winners.map(({ raft }) => raft.log)
  const [one] = candidates
  if (one === undefined) return nothingCommitted
  for (let index = lastIndex(one); index > one.baseIndex; index = logIndex(index - 1)) {
    const term = termAt(one, index)
    if (term !== null && candidates.every((log) => termAt(log, index) === term))
      return { index, term }
  }
  return nothingCommitted
}
