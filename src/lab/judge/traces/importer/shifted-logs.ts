import { printable } from '../../../../core/lib/printable'
import type { Doubt } from '../doubt'
import { integer, leavesOf } from './fields'
import type { Knowledge } from '../rules/knowledge'
import type { Position, Sent, TraceEntry } from '../trace'
import type { ImportedEvent } from './imported-event'
import type { RuleName } from '../verdict'

type StateEvent = Extract<ImportedEvent, { ev: 'state' }>

/** The rules that read the log in a server's variables, and on its disk. */
const rulesOf = {
  variables: [
    'deletes-without-conflict',
    'match-unproven',
    'commits-unmatched',
    'commits-too-early',
    'commits-differently',
  ],
  disk: ['commits-too-early', 'unsaved'],
} as const satisfies Record<string, readonly RuleName[]>
type Place = keyof typeof rulesOf
type Sign = { readonly line: number; readonly sign: string }

const offsetName =
  /snap|(?<!data)base|offset|first|start|compact|trunc|trim|include|purg|discard|index0/
const otherMeaning = /(time|clock|election)[^.]*$|(ms|at|restarts|every|threshold|interval|limit)$/
const advice =
  'After a snapshot, write lastIncludedIndex and lastIncludedTerm, and only the entries after it.'
const otherAdvice = 'If no server compacts its log, write "compacts": false in the start line.'

const snapshotKey = (node: string, index: number): string => `${index} ${node}`

/** Notices whole logs in `state` lines that may begin at another index than the judge takes, because of a compaction. */
export class ShiftedLogs {
  /** By place and server. */
  private readonly lastLogs = new Map<string, { lastIndex: number; base: Position | undefined }>()
  /** The first log whose own first entry speaks against its place. */
  private readonly misplaced = new Map<Place, Sign>()
  /** The first line with a log that names no snapshot, and has lost entries or may have an offset. */
  private readonly shortened = new Map<Place, number>()
  /** By place and server: those that have shown no entry or snapshot since a restart. */
  private readonly restoring = new Set<string>()
  /** The snapshots that were sent, by the `snapshotKey` of their receiver. */
  private readonly sentSnapshots = new Set<string>()
  /** The servers that have sent a snapshot that nobody sent them, so they have made it themselves. */
  private readonly snapshotMakers = new Set<string>()
  /** By place and server: those that have named a snapshot that was neither installed nor restored. */
  private readonly namesCompactions = new Set<string>()
  /** An unread field that may say where a log begins. */
  private offsetField: string | undefined

  takeMessage({ src, dest, message }: Sent): void {
    if (message.kind !== 'InstallSnapshot') return
    const index = message.lastIncludedIndex
    if (!this.sentSnapshots.has(snapshotKey(src, index))) this.snapshotMakers.add(src)
    this.sentSnapshots.add(snapshotKey(dest, index))
  }

  takeRestart(node: string): void {
    for (const place in rulesOf)
      if (this.lastLogs.has(place + node)) this.restoring.add(place + node)
  }

  take({ node, change, unread, line }: StateEvent): void {
    const { log, lastIncluded, commitIndex = 0 } = change
    if (log === undefined) return
    const place = change.isSaved ? 'disk' : 'variables'
    if (lastIncluded !== undefined && this.isCompaction(place, node, lastIncluded))
      this.namesCompactions.add(place + node)
    if (log.entries.length > 0 || lastIncluded?.index) this.restoring.delete(place + node)
    const last = this.lastLogs.get(place + node)
    const base = lastIncluded ?? last?.base
    const firstIndex = log.from ?? (base?.index ?? 0) + 1
    const lastIndex = firstIndex + log.entries.length - 1
    this.lastLogs.set(place + node, { lastIndex, base })
    if (log.from !== null) return
    const sign = signInFirstEntry(log.entries, log.firstEntryIndex, base)
    if (sign !== null && !this.misplaced.has(place)) this.misplaced.set(place, { line, sign })
    if (lastIncluded !== undefined) return
    const fields = base === undefined ? leavesOf(unread) : []
    const offset = fields.find(({ path, value }) => mayBeOffset(path, value))
    this.offsetField ??= offset?.path
    const isShort = lastIndex < Math.max(commitIndex, last?.lastIndex ?? 0)
    if ((isShort || offset !== undefined) && !this.shortened.has(place))
      this.shortened.set(place, line)
  }

  doubts({ compacts, hasSnapshots }: Knowledge): Doubt[] {
    if (!compacts) return []
    const remedy = hasSnapshots ? advice : `${advice} ${otherAdvice}`
    return [...this.misplaced, ...this.unnamedSnapshots()].map(([place, { line, sign }]) => ({
      text: `Line ${line}: ${sign}. ${remedy}`,
      undermines: rulesOf[place],
      from: line,
      allowsPass: true,
      remark: 'shifted-log',
    }))
  }

  private isCompaction(place: Place, node: string, { index }: Position): boolean {
    const isNew = index > (this.lastLogs.get(place + node)?.base?.index ?? 0)
    const isInstalled = this.sentSnapshots.has(snapshotKey(node, index))
    return isNew && !isInstalled && !this.restoring.has(place + node)
  }

  /** The recorder is trusted if every server that has made a snapshot also names a compaction. */
  private unnamedSnapshots(): (readonly [Place, Sign])[] {
    const { shortened, offsetField, snapshotMakers, namesCompactions } = this
    const hidesCompactions = (place: Place): boolean =>
      [...snapshotMakers].some((node) => !namesCompactions.has(place + node))
    const reason =
      offsetField === undefined
        ? 'the servers send snapshots'
        : `"${printable(offsetField, 60)}" is not read`
    const sign = `the line names no snapshot, but its log may have been compacted, since ${reason}`
    return [...shortened]
      .filter(([place]) => offsetField !== undefined || hidesCompactions(place))
      .map(([place, line]) => [place, { line, sign }])
  }
}

/** A field such as `firstIndex` is 1 before any compaction. */
function mayBeOffset(path: string, value: unknown): boolean {
  const name = path.toLowerCase()
  const uncompacted = /first|start/.test(name) ? 1 : 0
  return (integer(value) ?? 0) > uncompacted && offsetName.test(name) && !otherMeaning.test(name)
}

function signInFirstEntry(
  [first, second]: readonly TraceEntry[],
  ownIndex: number | null,
  base: Position | undefined,
): string | null {
  const from = (base?.index ?? 0) + 1
  if (first === undefined || ownIndex === from) return null
  // An index of 0 may only fill the field.
  if (ownIndex)
    return `the log is read from index ${from}, but its first entry has index ${ownIndex}`
  // A no-op would begin a new term.
  const isPlaceholder =
    first.term === base?.term && first.command === null && second?.command != null
  return isPlaceholder
    ? 'the log begins with an empty entry, which may stand for the snapshot'
    : null
}
