import { decodeCommand } from '../../../core/kv/command'
import { weakMemoize } from '../../../core/lib/memoize'
import {
  entriesBetween,
  lastIndex,
  logIndex,
  type Log,
  type LogIndex,
} from '../../../core/raft/index'
import { addressOf } from '../../../core/server/messages'
import { committedLog } from '../../../core/world/committed'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

/** A client has at most so many pending commands, so their entries are this near to the end of a log. */
const searchedEntries = 1024

export function commandId(client: string, serial: number): string {
  return `${client}/${serial}`
}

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
  const found = new Map<string, LogIndex>()
  const first = Math.max(log.baseIndex, lastIndex(log) - searchedEntries) + 1
  for (const [i, entry] of entriesBetween(log, logIndex(first), lastIndex(log)).entries()) {
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type !== 'operation') continue
    const id = commandId(addressOf(command.client), command.serial)
    if (!found.has(id)) found.set(id, logIndex(first + i))
  }
  return found
})
