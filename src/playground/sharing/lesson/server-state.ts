import { decodeCommand } from '../../../core/kv/command'
import { withTexts, type Operation } from '../../../core/kv/operation'
import { entriesBetween, lastIndex, logIndex, type Log } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { createTextWriter } from '../../../runtime/scenario/from-run/from-run-texts'

/**
 * What a lesson has to repeat of each server, as texts that can be compared: its role, its term, its log and which
 * entries it knows to be committed. Of the first `declared` entries only the terms count, because a `node` line can't
 * name every command.
 */
export function serverStates({ servers }: World, declared: number): readonly string[] {
  return Object.values(servers).map((slot) => {
    const raft = slot.server?.raft
    const commitIndex = raft?.commitIndex ?? 0
    const log = comparedEntries(logOf(slot)).flatMap(({ index, term, text, isRetry }) => {
      if (isRetry && index > declared) return []
      return `${term}:${index > declared ? text : ''}${index <= commitIndex ? '!' : ''}`
    })
    return [slot.id, raft?.role.type, raft?.currentTerm, ...log].join(' ')
  })
}

/** Whether a log holds a command twice in one term, because its client has retried. */
export function hasRetries(world: World): boolean {
  return entriesIn(world).some(({ isRetry }) => isRetry)
}

/** Returns a function that tells whether a later world has one of this world's commands in a higher term, too. */
export function retryDetector(world: World): (later: World) => boolean {
  const terms = new Map<string | null, number>()
  for (const { sender, term } of entriesIn(world))
    if (sender !== null) terms.set(sender, Math.max(term, terms.get(sender) ?? 0))
  return (later) =>
    entriesIn(later).some(({ sender, term }) => term > (terms.get(sender) ?? Infinity))
}

function entriesIn({ servers }: World): readonly ComparedEntry[] {
  return Object.values(servers).map(logOf).flatMap(comparedEntries)
}

interface ComparedEntry {
  readonly index: number
  readonly term: number
  /** The client and the serial number of a command. Null for other entries. */
  readonly sender: string | null
  /** It doesn't name the client, since a lesson renames it. */
  readonly text: string
  readonly isRetry: boolean
}

const entryCache = new WeakMap<Log, readonly ComparedEntry[]>()

function comparedEntries(log: Log): readonly ComparedEntry[] {
  const known = entryCache.get(log)
  if (known !== undefined) return known
  const first = logIndex(log.baseIndex + 1)
  const seen = new Set<string>()
  const entries = entriesBetween(log, first, lastIndex(log)).map((entry, i) => {
    const place = { index: first + i, term: entry.term }
    if (entry.type !== 'command')
      return { ...place, sender: null, text: entry.type, isRetry: false }
    const command = decodeCommand(entry.command)
    const sender = `${command?.client} ${command?.serial}`
    const key = `${entry.term} ${sender}`
    const isRetry = seen.has(key)
    seen.add(key)
    const text = command?.type === 'operation' ? textOf(command.operation) : `${command?.type}`
    return { ...place, sender, text, isRetry }
  })
  entryCache.set(log, entries)
  return entries
}

/** With keys and values as a scenario writes them. */
function textOf(operation: Operation): string {
  const { key, value } = createTextWriter(() => {})
  return JSON.stringify(Object.values(withTexts<Operation>(operation, key, value)))
}
