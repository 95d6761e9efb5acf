import { bisect } from '../../../core/lib/bisect'
import { decodeCommand } from '../../../core/kv/command'
import { weakMemoize } from '../../../core/lib/memoize'
import {
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  termAt,
  type Entry,
  type Log,
} from '../../../core/raft/index'
import { commandText } from './log-texts'

/**
 * The first index at which two logs have entries of different terms, or null. A log that is only shorter has no
 * conflict.
 */
export function firstConflict(logs: readonly Log[]): number | null {
  const [longest] = logs.toSorted((a, b) => lastIndex(b) - lastIndex(a))
  if (longest === undefined) return null
  const conflicts = logs.flatMap((log) => {
    const first = Math.max(firstIndex(longest), firstDifference(log, longest))
    return first <= lastIndex(log) ? first : []
  })
  return conflicts.length === 0 ? null : Math.min(...conflicts)
}

/**
 * The first entry of `was` that `is` doesn't have, or the index after its end. A compacted entry can't be compared,
 * and counts as kept. Two logs never agree again after a difference (§5.3), so it is found by binary search.
 */
export function firstDifference(was: Log, is: Log): number {
  const differs = (i: number) => termAt(was, logIndex(i)) !== termAt(is, logIndex(i))
  return bisect(Math.max(firstIndex(was), is.baseIndex), lastIndex(was) + 1, differs)
}

/** How many entries before the drawn ones are read for a first attempt, so that a log's length doesn't matter. */
const lookBack = 128

/**
 * The retries among a log's entries at these ascending indexes, each with the index of an earlier attempt: the
 * same command with the same session and serial number (§8).
 */
export function retriesIn(log: Log, indexes: readonly number[]): ReadonlyMap<number, number> {
  const attempts = new Map<string, number>()
  const retries = new Map<number, number>()
  let next: number = firstIndex(log)
  for (const wanted of indexes) {
    const last = Math.min(wanted, lastIndex(log))
    for (next = Math.max(next, wanted - lookBack); next <= last; next++) {
      const entry = entryAt(log, logIndex(next))
      const key = entry === undefined ? null : attemptKey(entry)
      if (key === null) continue
      const earlier = attempts.get(key)
      if (earlier === undefined) attempts.set(key, next)
      else retries.set(next, earlier)
    }
  }
  return retries
}

/** The same text for all attempts of one command. Null for an entry that no client has sent. */
export const attemptKey = weakMemoize((entry: Entry): string | null => {
  const command = entry.type === 'command' ? decodeCommand(entry.command) : null
  return command && `${command.client} ${command.serial} ${commandText(entry)}`
})
