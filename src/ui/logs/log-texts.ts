import { quoted, shortOperation } from '../../explain/words'
import { decodeCommand } from '../../kv/command'
import { entries, get } from '../../lib/persistent-map'
import { asText, entryAt, isJoint, lastIndex, logIndex } from '../../raft/index'
import type { Entry, Log } from '../../raft/index'
import type { Server } from '../../server/server'
import { halvesOf, logOf, placedOf } from '../../world/queries'
import type { ServerSlot, World } from '../../world/world'
import type { LogContent } from './log-layout'

/** The text of an entry's cell: `x=5`. A no-op has none. */
export function commandText(entry: Entry): string {
  if (entry.type === 'noop') return ''
  if (entry.type === 'configuration') {
    const { configuration } = entry
    if (isJoint(configuration)) return 'old+new'
    return `{${configuration.voters.map((id) => id.slice(1)).join('')}}`
  }
  const command = decodeCommand(entry.command)
  if (command === null) return '?'
  return command.type === 'register' ? sessionText : shortOperation(command.operation)
}

/** It is drawn smaller than a command, and fits every cell. */
export const sessionText = 'session'

const maxValues = 3
const maxCommandLength = 8
/** How many of a log's last entries are read, so that its length doesn't matter. */
const tailLength = 16

/**
 * A server's values in about `room` characters: `x=1`, `y=2`, and `…` for the rest. If not all fit, those of its
 * latest commands are chosen.
 */
export function valueTexts(server: Server, room: number): readonly string[] {
  const { values } = server.store
  const keys = new Set<string>()
  for (const entry of tailOf(server.raft.log, server.lastApplied)) {
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type === 'operation' && get(values, command.operation.key) !== undefined)
      keys.add(command.operation.key)
  }
  for (const [key] of entries(values)) {
    if (keys.size >= maxValues) break
    keys.add(key)
  }
  const texts = [...keys]
    .slice(0, maxValues)
    .map((key) => `${quoted(key)}=${quoted(get(values, key) ?? '')}`)
  const shown = () => texts.toSorted().concat(values.size > texts.length ? ['…'] : [])
  while (texts.length > 1 && shown().join(' ').length > room) texts.pop()
  return shown()
}

/** The voters that a server knows: one line, or during joint consensus two. */
export function voterTexts(slot: ServerSlot): readonly string[] {
  return halvesOf(placedOf(slot).configuration).map(({ name, voters }) =>
    name === 'voters' ? voters.join(' ') || 'none' : `${name} ${voters.join(' ')}`,
  )
}

/** The lengths of the longest texts. Voters are shown only while servers disagree about them, or have two lists. */
export function textLengths(
  world: World | null,
  valuesRoom: number,
): Pick<LogContent, 'commandLength' | 'valuesLength' | 'votersLength'> {
  const slots = Object.values(world?.servers ?? {})
  const newest = slots.flatMap((slot) => tailOf(logOf(slot), lastIndex(logOf(slot))))
  const commands = newest.map(commandText).map((text) => (text === sessionText ? ' ' : text))
  const values = slots.map(({ server }) => (server ? valueTexts(server, valuesRoom).join(' ') : ''))
  const hasValues = longest(values) > 0 || newest.some(({ type }) => type === 'command')
  const lists = slots.map((slot) => placedOf(slot).configuration)
  const hasVoters = lists.some(isJoint) || new Set(lists.map(asText).filter(Boolean)).size > 1
  return {
    commandLength: Math.min(maxCommandLength, longest(commands)),
    valuesLength: hasValues ? Math.min(valuesRoom, Math.max(6, longest(values))) : 0,
    votersLength: hasVoters ? Math.max(7, longest(slots.flatMap(voterTexts))) : 0,
  }
}

function longest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map((text) => text.length))
}

/** The entries up to an index, the newest first. */
function tailOf(log: Log, last: number): readonly Entry[] {
  const length = Math.min(tailLength, last)
  return Array.from({ length }, (_, i) => entryAt(log, logIndex(last - i)) ?? []).flat()
}
