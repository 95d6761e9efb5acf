import { decodeCommand } from '../../core/kv/command'
import { encodeStore } from '../../core/kv/snapshot'
import { emptyStore, withSessions, type Store } from '../../core/kv/store'
import { get } from '../../core/lib/persistent-map'
import { RequestError } from '../../core/lib/request-error'
import { seedOf } from '../../core/lib/seed-of'
import {
  configurationOf,
  entriesBetween,
  entryAt,
  lastIndex,
  logAfter,
  logIndex,
  snapshotOf,
  term,
  termAt,
  type Entry,
  type Log,
  type Snapshot,
} from '../../core/raft/index'
import { restore } from '../../core/server/boot'
import type { Disk } from '../../core/server/disk'
import { executeEntries } from '../../core/server/execute'
import { noteCommitted } from '../../core/world/committed'
import { diskOf } from '../../core/world/disk-of'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader } from '../../core/world/record'
import type { ServerSlot, World } from '../../core/world/world'
import {
  bareEntry,
  pageClientWithSession,
  scenarioHeader,
  slotWithDisk,
} from '../scenario/run/first-world'
import {
  highestTerm,
  maxBoardEntries,
  serverOfRow,
  termOf,
  type Board,
  type BoardRow,
} from './board'
import { checkBoard } from './check-board'

/** A long log is cut to so many columns, which leaves room to lengthen it. */
const usualColumns = 40

/**
 * The logs, terms, votes and crashes of a world. Throws a RequestError that says why if it can't be a board.
 *
 * Behind a snapshot or in a long log, the board begins after a committed entry. A server that lacks this entry gets an
 * empty row, as if it had just been sent the snapshot. Learners, spares and removed servers become voters. If they
 * could then help to win an old term again, all servers are put into the highest term.
 */
export function boardOf(world: World): Board {
  const slots = slotsInOrder(world)
  if (slots.length === 0) throw new RequestError('There are no servers yet.')
  const whole = fullestState(world)
  const longest = Math.max(...slots.map((slot) => lastIndex(stateOf(slot).log)))
  const wanted = Math.min(longest - usualColumns, world.committed.index)
  const before = Math.max(indexOf(whole?.snapshot ?? null), wanted)
  if (longest - before > maxBoardEntries)
    throw new RequestError(
      `These logs can’t be edited, because more than ${maxBoardEntries} of their entries are not committed.`,
    )
  const rows = slots.map((slot): BoardRow => {
    const { log, currentTerm, votedFor } = stateOf(slot)
    const voted = slots.findIndex(({ id }) => id === votedFor)
    return {
      log: termsAfter(before, log, whole?.log ?? log),
      term: currentTerm,
      vote: voted >= 0 ? serverOfRow(voted) : null,
      isDown: slot.status === 'down' || slot.status === 'refused',
    }
  })
  const board: Board = { first: before + 1, rows }
  const raised = inHighestTerm(board)
  const needsRaise = checkBoard(board) !== null && checkBoard(raised) === null
  return withoutImpliedTerms(needsRaise ? raised : board)
}

/**
 * A world in which all servers are followers and voters, nothing is in flight and no link is cut. The board must have
 * passed `checkBoard`.
 *
 * With the `source` that is being edited, its options and rules stay, and so do the values before `first`, and the
 * commands of entries whose index and term are unchanged. Without one, the options are a scenario's: Figure 2 alone.
 */
export function worldOf(board: Board, source?: World): World {
  const servers = board.rows.map((_, row) => serverOfRow(row))
  const logs = board.rows.map(({ log }) =>
    log.map((each, column) => keptEntry(source, board.first + column, each) ?? bareEntry(each)),
  )
  // A command must still be executed if the entry that opened its session was edited away.
  const store = withSessions(storeBefore(board.first, source), clientsIn(logs.flat()))
  const { options, rules } = source ?? scenarioHeader
  const { seed } = source?.header ?? scenarioHeader
  const run = unusedRunName(store)
  const header: RunHeader = { ...scenarioHeader, run, seed, servers, options, rules }
  const clients = pageClientWithSession(header)
  const [baseIndex, baseTerm] = [logIndex(board.first - 1), term(snapshotTerm(board, source))]
  const data = encodeStore(withSessions(store, Object.keys(clients)))
  const snapshot = snapshotOf(baseIndex, baseTerm, configurationOf(servers), data)
  const slots = board.rows.map((row, i) => {
    const id = serverOfRow(i)
    const disk: Disk = {
      serial: 1,
      currentTerm: term(termOf(board, row)),
      votedFor: row.vote,
      log: logAfter(baseIndex, baseTerm, logs[i] ?? []),
      snapshot,
    }
    return slotWithDisk({ ...header, seed: seedOf(seed, id) }, id, servers, disk, row.isDown)
  })
  return noteCommitted({
    ...newWorld(header),
    committed: { index: baseIndex, term: baseTerm },
    clients,
    servers: Object.fromEntries(slots.map((slot) => [slot.id, slot])),
  })
}

type State = Pick<Disk, 'currentTerm' | 'votedFor' | 'log' | 'snapshot'>

function stateOf(slot: ServerSlot): State {
  return slot.server?.raft ?? diskOf(slot)
}

function slotsInOrder({ servers }: World): readonly ServerSlot[] {
  return Object.values(servers).toSorted((a, b) => (a.id < b.id ? -1 : 1))
}

/** Of the servers that hold the last committed entry, the one with the earliest snapshot. */
function fullestState({ servers, committed }: World): State | undefined {
  return Object.values(servers)
    .map(stateOf)
    .filter(({ log }) => termAt(log, committed.index) === committed.term)
    .toSorted((a, b) => indexOf(a.snapshot) - indexOf(b.snapshot))[0]
}

/** The terms of a log after a committed index. `whole` has those that this log has compacted. */
function termsAfter(before: number, log: Log, whole: Log): readonly number[] {
  const at = logIndex(before)
  if (log.baseIndex < before && termAt(log, at) !== termAt(whole, at)) return []
  const indexes = Array.from({ length: lastIndex(log) - before }, (_, i) =>
    logIndex(before + 1 + i),
  )
  return indexes.map((index) => termAt(log, index) ?? termAt(whole, index) ?? log.baseTerm)
}

function inHighestTerm(board: Board): Board {
  const highest = highestTerm(board)
  const rows = board.rows.map((row) =>
    row.term === highest ? row : { ...row, term: null, vote: null },
  )
  return { ...board, rows }
}

/** If the newest entry gives the highest term, that term need not be written, and so follows the edits. */
function withoutImpliedTerms(board: Board): Board {
  const implied = highestTerm({ ...board, rows: board.rows.map((row) => ({ ...row, term: null })) })
  if (highestTerm(board) > implied) return board
  const rows = board.rows.map((each) => (each.term === implied ? { ...each, term: null } : each))
  return { ...board, rows }
}

/** The source's entry with this index and term. A change of members is not kept, because all rows are voters. */
function keptEntry(source: World | undefined, index: number, wanted: number): Entry | undefined {
  const found = Object.values(source?.servers ?? {})
    .map((slot) => entryAt(stateOf(slot).log, logIndex(index)))
    .find((entry) => entry?.term === wanted)
  return found?.type === 'configuration' ? undefined : found
}

function clientsIn(entries: readonly Entry[]): readonly string[] {
  const clients = [...new Set(entries)].flatMap((entry) => {
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    return command?.type === 'operation' ? [command.client] : []
  })
  return [...new Set(clients)]
}

/** By the source, for the `first` that was last asked for. Each keystroke asks again. */
const storeCache = new WeakMap<World, { readonly first: number; readonly store: Store }>()

/** The source's store after the entries before `first`. Empty if the source doesn't know that state as committed. */
function storeBefore(first: number, source: World | undefined): Store {
  const whole = source && fullestState(source)
  if (source === undefined || whole === undefined) return emptyStore()
  const cached = storeCache.get(source)
  if (cached?.first === first) return cached.store
  const from = logIndex(indexOf(whole.snapshot) + 1)
  if (first < from || first - 1 > source.committed.index) return emptyStore()
  const entries = entriesBetween(whole.log, from, logIndex(first - 1))
  const { store: restored } = restore(whole.snapshot, source.rules)
  const { store } = executeEntries(restored, from, entries, source.rules.executeOnce)
  storeCache.set(source, { first, store })
  return store
}

function indexOf(snapshot: Snapshot | null): number {
  return snapshot?.lastIncludedIndex ?? 0
}

/** A board doesn't write the term of the entry before `first`. It is the source's, or the highest that is possible. */
function snapshotTerm(board: Board, source: World | undefined): number {
  if (board.first === 1) return 0
  const whole = source && fullestState(source)
  const known = (whole && termAt(whole.log, logIndex(board.first - 1))) ?? Infinity
  return Math.min(known, ...board.rows.map((row) => row.log[0] ?? termOf(board, row)))
}

/**
 * The page's client is named after the run, and counts its commands from 1. Under the name of an earlier board's
 * client, they would be taken for retries.
 */
function unusedRunName({ sessions }: Store): string {
  let name = 'board'
  for (let number = 2; get(sessions, `C1.${name}`) !== undefined; number++) name = `board${number}`
  return name
}
