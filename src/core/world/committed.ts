import {
  emptyLog,
  lastIndex,
  lastPosition,
  logIndex,
  termAt,
  type Log,
  type LogIndex,
  type Position,
} from '../raft/index'
import type { Server } from '../server/server'
import { diskOf } from './disk-of'
import type { World } from './world'

/** The position when nothing is known to be committed. */
export const nothingCommitted = lastPosition(emptyLog)

/** Records the last entry that any server knows to be committed. */
export function noteCommitted(world: World): World {
  let { committed } = world
  for (const { server } of Object.values(world.servers))
    committed = laterCommitted(committed, server)
  return { ...world, committed }
}

/** The later one: what was known to be committed, or what a server knows. */
export function laterCommitted(known: Position, server: Server | null): Position {
  if (server === null || server.raft.commitIndex <= known.index) return known
  const { commitIndex: index, log } = server.raft
  return { index, term: termAt(log, index) ?? log.baseTerm }
}

/**
 * A log, in memory or on a disk, that holds the last committed entry, and so all committed entries before it.
 * If there are several, the one with the most entries. Empty if there is none.
 */
export function committedLog({ committed: { index, term }, servers }: World): Log {
  let found: Log | null = null
  for (const slot of index === 0 ? [] : Object.values(servers)) {
    const onDisk = diskOf(slot).log
    for (const log of [slot.server?.raft.log ?? onDisk, onDisk]) {
      const isHeld = index <= log.baseIndex || termAt(log, index) === term
      if (isHeld && (found === null || log.baseIndex < found.baseIndex)) found = log
    }
  }
  return found ?? emptyLog
}

/** The last entry of a log that is committed, whether or not its server knows that. */
export function committedThrough(world: World, log: Log): LogIndex {
  const whole = committedLog(world)
  let index = Math.min(world.committed.index, lastIndex(log))
  // Logs that hold an entry with the same index and term are identical up to there (§5.3).
  const isOther = (at: LogIndex) => at > whole.baseIndex && termAt(log, at) !== termAt(whole, at)
  while (index > log.baseIndex && isOther(logIndex(index))) index--
  return logIndex(Math.max(index, log.baseIndex))
}
