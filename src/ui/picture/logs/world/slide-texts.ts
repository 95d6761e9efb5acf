import { peerName, quoted } from '../../../../core/explain/words'
import { decodeCommand } from '../../../../core/kv/command'
import { operationIn } from '../../../../core/server/execute'
import type { Session } from '../../../../core/kv/session'
import { decodeStore } from '../../../../core/kv/snapshot'
import { emptyStore } from '../../../../core/kv/store'
import { entries } from '../../../../core/lib/persistent-map'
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
  type Log,
} from '../../../../core/raft/index'
import { declaredClient } from '../../../../runtime/scenario/language/syntax'
import { addressOf } from '../../../../core/server/messages'
import { diskOf } from '../../../../core/world/disk-of'
import { logOf } from '../../../../core/world/queries'
import type { ServerSlot, World } from '../../../../core/world/world'
import { showsSerials, type Parts, type PictureSpec } from '../../../parts/picture-context'
import type { LogContent } from '../log-layout'
import { cellText, fitText, maxCommandLength, rangeText } from '../log-texts'
import {
  longest,
  minValuesLength,
  oneValueLength,
  tailOf,
  textLengths,
  voterTexts,
} from '../state-texts'
import type { LogsView } from '../log-view'

const minNotesLength = 12

/** What the logs have to show with these parts of the picture. `valuesRoom` is in characters. */
export function logContent(
  world: World | null,
  view: LogsView,
  { kind, parts, hasWrites = false, votersRoom = 0 }: PictureSpec,
  head: LogContent['head'],
  valuesRoom: number,
): LogContent {
  const { valuesLength, votersLength, termLength } = textLengths(world, valuesRoom)
  const notes = notesColumn(world, parts)
  const lines = Object.values(world?.servers ?? {}).flatMap(notes.linesOf)
  const voters = parts.has('members') ? Math.max(votersLength, votersRoom) : 0
  const others = Math.max(minNotesLength, longest(lines))
  return {
    rows: view.servers.length,
    head,
    termLength: parts.has('terms') ? termLength : 0,
    valuesLength: parts.has('values') ? Math.max(valuesLength, hasWrites ? minValuesLength : 0) : 0,
    // A lesson or an article may speak of any value.
    leastValuesLength: kind === 'run' ? oneValueLength(world, valuesRoom) : valuesRoom,
    notesLength: notes.title === 'voters' ? voters : others,
    hasSerials: showsSerials(parts),
    hasTwoNotes: notes.title === 'progress',
  }
}

export interface NotesColumn {
  readonly title: string
  readonly linesOf: (slot: ServerSlot) => readonly string[]
}

/** The column between the entries and the values. */
export function notesColumn(world: World | null, parts: Parts): NotesColumn {
  if (parts.has('sessions'))
    return { title: 'sessions', linesOf: (slot) => sessionTexts(world, slot) }
  if (parts.has('applied')) return { title: 'progress', linesOf: appliedTexts }
  return { title: 'voters', linesOf: voterTexts }
}

/**
 * The text of a cell, with what the rest of the log adds to it. `log` is given
 * if it is not the slot's own.
 */
export function entryText(
  slots: readonly ServerSlot[],
  slot: ServerSlot & { readonly log?: Log },
  index: number,
  room = maxCommandLength,
): string {
  const log = slot.log ?? logOf(slot)
  const entry = entryAt(log, logIndex(index))
  if (entry === undefined) return ''
  if (entry.type !== 'configuration') {
    const text = fitText(cellText(entry), room)
    return mayFindKey(log, index) ? `${text} if new` : text
  }
  // A server that joins doesn't know the first members, but the others that have the entry do.
  const before = [slot, ...slots]
    .filter((each) => termAt(logOf(each), logIndex(index)) === entry.term)
    .map((each) => configurationBefore(each, index))
    .find((each) => each !== null && each.voters.length > 0)
  return changeText(before ?? null, entry.configuration)
}

/** Whether an entry has a client's operation. The text of the others is drawn smaller. */
export function isCommand(entry: Entry | undefined): boolean {
  return operationIn(entry) !== null
}

/** Whether an entry sets a key only if it is absent, and an earlier entry may have set it. If none has, it is a put. */
function mayFindKey(log: Log, index: number): boolean {
  const operationAt = (at: number) => operationIn(entryAt(log, logIndex(at)))
  const operation = operationAt(index)
  if (operation?.type !== 'cas' || operation.expected !== null) return false
  if (log.baseIndex > 0 || index > lookBack) return true
  return Array.from({ length: index }, (_, i) => operationAt(i)?.key).includes(operation.key)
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
    const sign = known.includes(id) ? '' : '+'
    if (after.learners.includes(id))
      return before.learners.includes(id) ? [] : `${sign}${id} learner`
    if (!after.voters.includes(id)) return `${id} leaves`
    return before.voters.includes(id) ? [] : `${sign}${id} voter`
  })
  return changes.length === 1 ? changes.join('') : 'members'
}

/** The client and the serial number of a command: `c1 #2`. Empty for other entries. */
export function serialText(entry: Entry | undefined): string {
  const command = entry?.type === 'command' ? decodeCommand(entry.command) : null
  if (command === null || command.client === declaredClient) return ''
  const client = peerName(addressOf(command.client))
  return command.type === 'register' ? client : `${client} #${command.serial}`
}

function appliedTexts({ server }: ServerSlot): readonly string[] {
  if (server === null) return []
  return [`commitIndex ${server.raft.commitIndex}`, `lastApplied ${server.lastApplied}`]
}

const maxSessions = 3

/** A server's session table: each client's latest serial number and its answer, such as `c1 #2 → 5`. */
function sessionTexts(world: World | null, slot: ServerSlot): readonly string[] {
  const { server } = slot
  if (server === null) return []
  if (!server.raft.rules.executeOnce) return ['not used']
  // A session doesn't say what was asked. After a snapshot, only another server's log does.
  const commands = [slot, ...Object.values(world?.servers ?? {})].flatMap((each) => {
    const log = logOf(each)
    return tailOf(log, lastIndex(log), lookBack).flatMap(
      (entry) => (entry.type === 'command' && decodeCommand(entry.command)) || [],
    )
  })
  const lines = [...entries(server.store.sessions)].flatMap(([client, session]) => {
    const own = commands.filter((command) => command.client === client)
    const last = session.replies.at(-1)
    if (client === declaredClient) return []
    const owner = addressOf(client)
    const isRegistered = owner !== client || own.some(({ type }) => type === 'register')
    // A scenario opens the sessions of its other clients unseen.
    if (last === undefined) return isRegistered ? `${peerName(owner)} open` : []
    const asked = own.find(({ serial }) => serial === last.serial)
    const isPut = asked?.type === 'operation' && ['put', 'delete'].includes(asked.operation.type)
    return `${peerName(owner)} #${last.serial} → ${isPut ? 'done' : answerText(last)}`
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

/** The two lines of a server's snapshot. If a lesson asks for its contents, the second has its values. */
export function snapshotTexts(slot: ServerSlot, parts: Parts): readonly [string, string] {
  const snapshot = slot.server?.raft.snapshot ?? diskOf(slot).snapshot
  if (snapshot === null) return ['', '']
  const { lastIncludedIndex, lastIncludedTerm } = snapshot
  if (!parts.has('snapshot')) return ['snapshot', rangeText(1, lastIncludedIndex)]
  const values = [...entries(decodeStore(chunksOf(snapshot))?.values ?? emptyStore().values)]
    .map(([key, value]) => `${quoted(key)}=${quoted(value)}`)
    .toSorted()
  const term = parts.has('terms') ? `, term ${lastIncludedTerm}` : ''
  return [
    `snapshot to index ${lastIncludedIndex}${term}`,
    [...values.slice(0, maxValues), ...(values.length > maxValues ? ['…'] : [])].join(' ') ||
      'no values',
  ]
}
