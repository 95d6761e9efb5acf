import { decodeCommand } from '../../../core/kv/command'
import { entriesBetween, lastIndex, logIndex, type Log } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

/** What a lesson has to repeat of each server, as texts that can be compared: its role, its term and its log. */
export function serverStates({ servers }: World): readonly string[] {
  return Object.values(servers).map((slot) => {
    const raft = slot.server?.raft
    const entries = distinctEntries(logOf(slot))
    // Followers learn of a commit with the next heartbeat, which a lesson may leave out.
    const commitIndex = raft?.role.type === 'leader' ? raft.commitIndex : 0
    const log = entries.map(({ index, text }) => (index <= commitIndex ? `${text}!` : text))
    return [slot.id, raft?.role.type, raft?.currentTerm, ...log].join(' ')
  })
}

/** Whether a log holds a command twice in one term, because its client has retried. */
export function hasRetries({ servers }: World): boolean {
  return Object.values(servers)
    .map(logOf)
    .some((log) => distinctEntries(log).length < lastIndex(log) - log.baseIndex)
}

interface DistinctEntry {
  readonly index: number
  readonly text: string
}

const entryCache = new WeakMap<Log, readonly DistinctEntry[]>()

/** The entries without a client's retries. Their texts don't name the client, since a lesson renames it. */
function distinctEntries(log: Log): readonly DistinctEntry[] {
  const known = entryCache.get(log)
  if (known !== undefined) return known
  const first = logIndex(log.baseIndex + 1)
  const seen = new Set<string>()
  const entries = entriesBetween(log, first, lastIndex(log)).flatMap((entry, i) => {
    const index = first + i
    if (entry.type !== 'command') return { index, text: `${entry.term}:${entry.type}` }
    const command = decodeCommand(entry.command)
    const key = `${entry.term} ${command?.client} ${command?.serial}`
    if (seen.has(key)) return []
    seen.add(key)
    const what = command?.type === 'operation' ? Object.values(command.operation) : command?.type
    return { index, text: `${entry.term}:${JSON.stringify(what)}` }
  })
  entryCache.set(log, entries)
  return entries
}
