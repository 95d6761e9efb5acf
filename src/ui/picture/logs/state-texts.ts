import { quoted } from '../../../core/explain/words'
import { operationIn } from '../../../core/server/execute'
import { entries, get } from '../../../core/lib/persistent-map'
import {
  asText,
  entryAt,
  isJoint,
  lastIndex,
  logIndex,
  type Entry,
  type Log,
} from '../../../core/raft/index'
import type { Server } from '../../../core/server/server'
import { halvesOf, logOf, placedOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import { commandText, fitText, lengthOf, maxWholeLength } from './log-texts'

/** The column of values has room for the words that say why there are none. */
export const minValuesLength = 5

const maxValuesInLine = 3
/** How many of a log's last entries are read, so that its length doesn't matter. */
const tailLength = 16

export interface ShownValue {
  /** Null for the mark that stands for the other values. */
  readonly key: string | null
  readonly text: string
}

const restMark: ShownValue = { key: null, text: '…' }
const restLength = ' …'.length

/** The values that fit into one line. */
function valueTexts(server: Server, room: number): readonly string[] {
  return shownValues(server, room, 1).map(({ text }) => text)
}

/**
 * A server's values in so many lines of about `room` characters: `x=1`, `y=2`, and `…` for the rest. If not all fit, those
 * of its latest commands are chosen.
 */
export function shownValues(server: Server, room: number, lines: number): readonly ShownValue[] {
  const { values } = server.store
  const maxValues = lines * maxValuesInLine
  const keys = new Set<string>()
  for (const entry of tailOf(server.raft.log, server.lastApplied)) {
    const key = operationIn(entry)?.key
    if (key !== undefined && get(values, key) !== undefined) keys.add(key)
  }
  for (const [key] of entries(values)) {
    if (keys.size >= maxValues) break
    keys.add(key)
  }
  const roomBesideRest = values.size > 1 ? room - restLength : room
  const chosen: ShownValue[] = [...keys].slice(0, maxValues).map((key) => {
    const whole = `${quoted(key)}=${quoted(get(values, key) ?? '')}`
    return { key, text: lengthOf(whole) > room ? fitText(whole, roomBesideRest) : whole }
  })
  const rest = () => (values.size > chosen.length ? [restMark] : [])
  const inOrder = () => [...chosen.toSorted((a, b) => (a.text < b.text ? -1 : 1)), ...rest()]
  while (chosen.length > 1 && linesFor(inOrder(), room) > lines) chosen.pop()
  const [only] = chosen
  if (only === undefined || chosen.length > 1) return inOrder()
  return [{ ...only, text: fitText(only.text, roomBesideRest) }, ...rest()]
}

/** How many lines of `room` characters these values fill. A value is never broken. */
function linesFor(values: readonly ShownValue[], room: number): number {
  let lines = 1
  let free = room
  for (const { text } of values) {
    const length = lengthOf(text)
    if (length > free) {
      lines++
      free = room
    }
    free -= length + 1
  }
  return lines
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
): { readonly valuesLength: number; readonly votersLength: number; readonly termLength: number } {
  const slots = Object.values(world?.servers ?? {})
  const newest = slots.flatMap((slot) => tailOf(logOf(slot), lastIndex(logOf(slot))))
  const values = slots.map(({ server }) => (server ? valueTexts(server, valuesRoom).join(' ') : ''))
  const hasValues = longest(values) > 0 || newest.some(({ type }) => type === 'command')
  const lists = slots.map((slot) => placedOf(slot).configuration)
  const hasVoters = lists.some(isJoint) || new Set(lists.map(asText).filter(Boolean)).size > 1
  return {
    termLength: longest(newest.map(({ term }) => String(term))),
    valuesLength: hasValues ? Math.min(valuesRoom, Math.max(minValuesLength, longest(values))) : 0,
    votersLength: hasVoters ? Math.max(7, longest(slots.flatMap(voterTexts))) : 0,
  }
}

/** The length of the longest command among the newest entries, or 0 if these are all no-ops. */
export function commandLength(world: World | null): number {
  const logs = Object.values(world?.servers ?? {}).map(logOf)
  const newest = logs.flatMap((log) => tailOf(log, lastIndex(log)))
  const named = [...new Set(newest)].filter(({ type }) => type !== 'noop')
  const commands = named.filter((entry) => operationIn(entry) !== null).map(commandText)
  if (named.length === 0) return 0
  return Math.min(maxWholeLength, Math.max('x=1'.length, longest(commands)))
}

/** The room for one whole value, and for the mark that stands for the others. */
export function oneValueLength(world: World | null, room: number): number {
  const servers = Object.values(world?.servers ?? {}).flatMap(({ server }) => server ?? [])
  const texts = servers.flatMap((server) => valueTexts(server, room))
  return Math.max(minValuesLength, longest(texts) + restLength)
}

export function longest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(lengthOf))
}

/** The entries up to an index, the newest first. */
export function tailOf(log: Log, last: number, most = tailLength): readonly Entry[] {
  const length = Math.min(most, last)
  return Array.from({ length }, (_, i) => entryAt(log, logIndex(last - i)) ?? []).flat()
}
