import { peerName, quoted } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import type { Session } from '../../../core/kv/session'
import { decodeStore } from '../../../core/kv/snapshot'
import { emptyStore } from '../../../core/kv/store'
import { entries } from '../../../core/lib/persistent-map'
import {
  chunksOf,
  configurationOf,
  entryAt,
  isJoint,
  lastIndex,
  logIndex,
  members,
  termAt,
  type Configuration,
  type Entry,
} from '../../../core/raft/index'
import { declaredClient } from '../../../runtime/scenario/language/syntax'
import { diskOf } from '../../../core/world/disk-of'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Parts, PictureSpec } from '../../parts/picture-context'
import { isCampaign } from '../../parts/server-view'
import { voteText } from '../../parts/vote-text'
import { maxCommandLength, type LogContent } from './log-layout'
import { cellText, fitText, lengthOf, longest, voterTexts } from './log-texts'

/** What the logs of a slide have to show. `usual` is what they would show in a pane. */
export function slideContent(
  usual: LogContent,
  world: World | null,
  { parts, bareTerm, hasWrites = false }: PictureSpec,
): LogContent {
  const slots = Object.values(world?.servers ?? {})
  const notes = notesColumn(world, parts)
  const lengths = slots.flatMap((slot) =>
    Array.from({ length: 16 }, (_, i) => {
      const index = Math.max(0, lastIndex(logOf(slot)) - i)
      const length = lengthOf(slideText(slots, slot, index, bareTerm))
      return isCommand(entryAt(logOf(slot), logIndex(index))) ? length : Math.ceil(0.6 * length)
    }),
  )
  return {
    ...usual,
    commandLength: Math.min(maxCommandLength, Math.max(0, ...lengths)),
    valuesLength: parts.has('values') ? Math.max(usual.valuesLength, hasWrites ? 6 : 0) : 0,
    votersLength:
      notes.title !== 'voters'
        ? Math.max(13, longest(slots.flatMap(notes.linesOf)) + 2)
        : parts.has('members')
          ? usual.votersLength
          : 0,
    hasSerials: parts.has('sessions'),
    hasCopies: parts.has('copies'),
  }
}

export interface NotesColumn {
  readonly title: string
  readonly linesOf: (slot: ServerSlot) => readonly string[]
}

/** The column between the entries and the values. Without the ring, it shows an election. */
export function notesColumn(world: World | null, parts: Parts): NotesColumn {
  if (parts.has('sessions')) return { title: 'sessions', linesOf: sessionTexts }
  const hasTally = parts.has('tally')
  if (parts.has('ring') || !parts.has('roles') || !(hasTally || isCampaign(world)))
    return { title: 'voters', linesOf: voterTexts }
  const nodes = Object.values(world?.servers ?? {}).flatMap(({ server }) => server?.raft ?? [])
  const newest = Math.max(...nodes.map(({ currentTerm }) => currentTerm))
  const roles = nodes.filter(({ currentTerm }) => currentTerm === newest).map(({ role }) => role)
  const linesOf = ({ id, server }: ServerSlot) => {
    if (server?.raft.currentTerm !== newest) return ['']
    const hasRefused = roles.some((role) => role.type !== 'follower' && role.votes[id] === false)
    return [voteText(world, id, hasTally) || (hasRefused ? 'refused' : '')]
  }
  return { title: 'votes', linesOf }
}

/** The text of a cell on a slide, in plain words. `bareTerm` is that of the picture's spec. */
export function slideText(
  slots: readonly ServerSlot[],
  slot: ServerSlot,
  index: number,
  bareTerm: number,
): string {
  const entry = entryAt(logOf(slot), logIndex(index))
  if (entry === undefined || (entry.type === 'noop' && entry.term <= bareTerm)) return ''
  if (entry.type !== 'configuration') return fitText(cellText(entry), maxCommandLength)
  // A server that joins doesn't know the first members, but the others that have the entry do.
  const before = [slot, ...slots]
    .filter((each) => termAt(logOf(each), logIndex(index)) === entry.term)
    .map((each) => configurationBefore(each, index))
    .find((each) => each !== null && each.voters.length > 0)
  return changeText(before ?? null, entry.configuration)
}

/** Whether an entry has a client's operation. The text of the others is drawn smaller. */
export function isCommand(entry: Entry | undefined): boolean {
  return entry?.type === 'command' && decodeCommand(entry.command)?.type === 'operation'
}

/** How many entries are read for the configuration before an entry, so that a log's length doesn't matter. */
const lookBack = 256

function configurationBefore(slot: ServerSlot, index: number): Configuration | null {
  const log = logOf(slot)
  for (let i = index - 1; i > log.baseIndex; i--) {
    const entry = entryAt(log, logIndex(i))
    if (entry?.type === 'configuration') return entry.configuration
    if (index - i >= lookBack) return null
  }
  const snapshot = slot.server?.raft.snapshot ?? diskOf(slot).snapshot
  if (snapshot === null) return configurationOf(slot.voters)
  return snapshot.lastIncludedIndex < index ? snapshot.configuration : null
}

/** What a configuration entry changes. */
function changeText(before: Configuration | null, after: Configuration): string {
  if (isJoint(after)) return 'old+new'
  if (before === null) return 'members'
  if (isJoint(before)) return 'new'
  const known = members(before)
  const changes = [...new Set([...known, ...members(after)])].flatMap((id) => {
    if (after.learners.includes(id)) return before.learners.includes(id) ? [] : `${id} learner`
    if (!after.voters.includes(id)) return `remove ${id}`
    if (before.learners.includes(id)) return `${id} voter`
    return known.includes(id) ? [] : `add ${id}`
  })
  return changes.length === 1 ? changes.join('') : 'members'
}

/** The client and the serial number of a command: `c1 #2`. Empty for other entries. */
export function serialText(entry: Entry | undefined): string {
  const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
  if (command === null || command.client === declaredClient) return ''
  const client = peerName(command.client)
  return command.type === 'register' ? client : `${client} #${command.serial}`
}

const maxSessions = 3

/** A server's session table: each client's latest serial number and its answer, such as `c1 #2 → 5`. */
function sessionTexts(slot: ServerSlot): readonly string[] {
  const { server } = slot
  if (server === null) return []
  if (!server.raft.rules.executeOnce) return ['not used']
  const log = logOf(slot)
  const commands = Array.from({ length: Math.min(lookBack, lastIndex(log)) }, (_, i) => {
    const entry = entryAt(log, logIndex(lastIndex(log) - i))
    return (entry?.type === 'command' && decodeCommand(entry.command)) || []
  }).flat()
  const lines = [...entries(server.store.sessions)].flatMap(([client, session]) => {
    const own = commands.filter((command) => command.client === client)
    const last = session.replies.at(-1)
    if (client === declaredClient) return []
    // A scenario opens the sessions of its other clients unseen.
    if (last === undefined)
      return own.some(({ type }) => type === 'register') ? `${peerName(client)} open` : []
    const asked = own.find(({ serial }) => serial === last.serial)
    const isPut = asked?.type === 'operation' && ['put', 'delete'].includes(asked.operation.type)
    return `${peerName(client)} #${last.serial} → ${isPut ? 'done' : answerText(last)}`
  })
  const shown = lines.toSorted()
  if (shown.length > maxSessions) return [...shown.slice(0, maxSessions - 1), '…']
  return shown.length === 0 ? ['none'] : shown
}

function answerText({ reply }: Session['replies'][number]): string {
  if (reply.type !== 'ok') return 'failed'
  return reply.value === null ? 'done' : quoted(reply.value)
}

const maxValues = 4

/** What a server's snapshot holds: where it ends, and its values. Null without one that replaces entries. */
export function snapshotTexts(slot: ServerSlot, hasTerms: boolean): readonly string[] | null {
  const snapshot = slot.server?.raft.snapshot ?? diskOf(slot).snapshot
  if (snapshot === null || logOf(slot).baseIndex === 0) return null
  const { lastIncludedIndex, lastIncludedTerm } = snapshot
  const values = [...entries(decodeStore(chunksOf(snapshot))?.values ?? emptyStore().values)]
    .map(([key, value]) => `${quoted(key)}=${quoted(value)}`)
    .toSorted()
  return [
    `snapshot to index ${lastIncludedIndex}${hasTerms ? `, term ${lastIncludedTerm}` : ''}`,
    [...values.slice(0, maxValues), ...(values.length > maxValues ? ['…'] : [])].join(' ') ||
      'no values',
  ]
}
