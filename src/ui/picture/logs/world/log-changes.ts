import { entryAt, lastIndex, logIndex, type Log, type ServerId } from '../../../../core/raft/index'
import type { DiskFault } from '../../../../core/server/disk-fault'
import { lastWriteOf } from '../../../../core/world/last-write'
import type { ServerSlot, World } from '../../../../core/world/world'
import type { Overwrites } from '../../../parts/picture-context'
import { attemptKey, firstDifference } from '../log-story'
import { rowView, type RowView } from '../log-view'

/** What has happened to one server's log between two worlds of one branch. */
export interface LogChange {
  /** The entries from this index on are new. Infinity if none is marked. */
  readonly firstNew: number
  /** The server has learned that the entries after the first index, up to the second, are committed. */
  readonly committed: readonly [number, number]
  /** How far the cluster had committed before. An entry up to here that arrives is part of a catch-up. */
  readonly settled: number
  readonly isSnapshotNew: boolean
  /** The earlier log, whose entries from `first` on were replaced or lost. */
  readonly gone: { readonly log: Log; readonly first: number } | null
}

const unchanged: LogChange = {
  firstNew: Infinity,
  committed: [0, 0],
  settled: 0,
  isSnapshotNew: false,
  gone: null,
}

/** If more entries than this were committed, an outline on each would tell nothing. */
const maxOutlined = 8
/** A restarted server learns again which entries are committed. If they are more than this, none is outlined. */
const maxRelearned = 3

/** The change of a server's log. Without the earlier world, nothing is marked. */
export function logChange(before: World | null, after: World | null, id: ServerId): LogChange {
  if (before === null || after === null) return unchanged
  const [was, is] = [rowView(before, id), rowView(after, id)]
  const first = firstDifference(was.log, is.log)
  // The entries of an unfinished write are still drawn, with a torn edge, so they get no ghosts.
  const slot = after.servers[id]
  const firstGone = firstDifference(was.log, (slot && tearOf(slot))?.log ?? is.log)
  // The entries before a snapshot's index can't be compared. Earlier tries of a lost command are lost with it.
  const firstTry = firstGone === is.log.baseIndex ? firstAttempt(was, firstGone) : firstGone
  const isBusy = after.committed.index - before.committed.index > maxOutlined
  const hasForgotten = (slot?.incarnation ?? 0) > 1 && was.commitIndex === was.snapshotIndex
  const relearned = Math.min(is.commitIndex, before.committed.index)
  const isRebuilt = hasForgotten && relearned - was.commitIndex > maxRelearned
  const knew = isRebuilt ? relearned : was.commitIndex
  return {
    firstNew: isBusy ? Infinity : first,
    committed: isBusy ? unchanged.committed : [knew, is.commitIndex],
    settled: before.committed.index,
    isSnapshotNew: is.snapshotIndex > was.snapshotIndex,
    gone: firstGone <= lastIndex(was.log) ? { log: was.log, first: firstTry } : null,
  }
}

/** Where the uncommitted attempts of one command begin that end at this index. */
function firstAttempt({ log, commitIndex }: RowView, index: number): number {
  const keyAt = (at: number) => {
    const entry = entryAt(log, logIndex(at))
    return entry === undefined ? null : attemptKey(entry)
  }
  const key = keyAt(index)
  let first = index
  while (key !== null && first - 1 > commitIndex && keyAt(first - 1) === key) first--
  return first
}

/** The overwrites that still hold in the last of a run's worlds. One ends when its server crashes, or gets the entries back. */
export function overwritesIn(worlds: readonly World[]): Overwrites {
  const found = new Map<ServerId, World>()
  for (const [i, world] of worlds.entries()) {
    for (const { id, server } of Object.values(world.servers)) {
      const earlier = found.get(id) ?? worlds[i - 1] ?? world
      const was = earlier.servers[id]?.server
      if (server && was && firstDifference(was.raft.log, server.raft.log) <= was.lastApplied)
        found.set(id, earlier)
      else found.delete(id)
    }
  }
  return Object.fromEntries(found)
}

/** A write that is not whole on the disk of a server that is down. */
export interface Tear {
  /** The log with the entries of that write. They begin at `first`, which is Infinity if it had none. */
  readonly log: Log
  readonly first: number
  /** Its name, in two lines. */
  readonly words: readonly [string, string]
}

export function tearOf({ server, disk, writing, fault }: ServerSlot): Tear | null {
  if (server !== null) return null
  if (writing !== null && fault === null) {
    const first = lastIndex(disk.log) + 1
    const isAppend = firstDifference(disk.log, writing.log) === first
    const hasEntries = isAppend && entryAt(writing.log, logIndex(first)) !== undefined
    return hasEntries ? { log: writing.log, first, words: ['unfinished', 'write'] } : null
  }
  if (!isTorn(fault)) return null
  // Only the restart shows whether an unfinished write has reached the disk.
  const write = writing === null ? lastWriteOf(disk) : null
  if (write === null) return { log: disk.log, first: Infinity, words: ['torn', 'write'] }
  const first = firstDifference(write.logBefore, disk.log)
  return first <= lastIndex(disk.log)
    ? { log: disk.log, first, words: ['torn', recordNames.entries] }
    : { log: disk.log, first: Infinity, words: ['torn', recordNames[write.record]] }
}

const recordNames = { entries: 'record', snapshot: 'snapshot', hardState: 'term and vote' } as const

function isTorn(fault: DiskFault | null): boolean {
  return fault?.type === 'several' ? fault.faults.every(isTorn) : fault?.type === 'tearLast'
}
