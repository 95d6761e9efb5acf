import { weakMemoize } from '../../../core/lib/memoize'
import {
  entriesOf,
  lastIndex,
  logIndex,
  type Entry,
  type Log,
  type LogIndex,
} from '../../../core/raft/index'
import { sentIn } from '../../../core/server/sent-command'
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
  const first = Math.max(log.baseIndex, lastIndex(log) - searchedEntries) + 1
  const indexes = new Map<string, LogIndex>()
  for (const [i, entry] of entriesOf(log, logIndex(first)).entries()) {
    const id = commandIdOf(entry)
    if (id !== null && !indexes.has(id)) indexes.set(id, logIndex(first + i))
  }
  return indexes
})

/** Logs share their entries, so a large command is decoded once, and not again for each new log. */
const commandIdOf = weakMemoize((entry: Entry): string | null =>
  entry.type === 'command' ? (sentIn(entry.command)?.id ?? null) : null,
)
