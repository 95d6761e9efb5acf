import { weakMemoize } from '../../../core/lib/memoize'
import { lastIndex, type Log, type LogIndex } from '../../../core/raft/index'
import { commandsBetween } from '../../../core/server/sent-command'
import { committedLog } from '../../../core/world/committed'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

/** A client has at most so many pending commands, so their entries are this near to the end of a log. */
const searchedEntries = 1024

/** The index of a command's first entry, if that is committed. */
export function committedIndexOf(world: World, id: string): LogIndex | null {
  const index = commandsIn(committedLog(world)).get(id)
  return index !== undefined && index <= world.committed.index ? index : null
}

export function isInSomeLog({ servers }: World, id: string): boolean {
  return Object.values(servers).some((slot) => commandsIn(logOf(slot)).has(id))
}

/** The index of each recent command in a log, by its id. A retry adds a later entry, which is not executed. */
export const commandsIn = weakMemoize((log: Log): ReadonlyMap<string, LogIndex> => {
  const recent = commandsBetween(log, lastIndex(log) - searchedEntries + 1, lastIndex(log))
  return new Map([...recent].map(([id, { index }]) => [id, index]))
})
