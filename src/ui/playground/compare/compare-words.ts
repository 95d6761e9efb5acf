import { describeEntry } from '../../../core/explain/operation-words'
import { count } from '../../../core/explain/words'
import { digest } from '../../../core/lib/digest'
import {
  entriesOf,
  entryAt,
  firstIndex,
  lastIndex,
  logIndex,
  type Entry,
  type Log,
} from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { cellText, fitText } from '../../picture/logs/log-texts'
import type { Both, ComparedRow, Comparison, Side } from './differences'
import type { ServerDifference } from './differences-state'
import { endsSentence, outcomeSentence } from './outcome'
import type { Compared } from './read-comparison'

/** One log entry, drawn beside the entry at the same index of the other log. */
export interface ComparedCell {
  readonly index: number
  /** null: the log has no entry here. */
  readonly term: number | null
  readonly text: string
  /** The length of the longer text of this entry and the one beside it, so that both are equally wide. */
  readonly letters: number
  readonly isCommitted: boolean
  /** Whether a snapshot has replaced the entry. */
  readonly isCut: boolean
  readonly differs: boolean
  readonly label: string
}

/** The most columns that are drawn. */
const mostColumns = 9
const lettersInCell = 12

/** The indexes to draw: around the first entry that differs, or else the end of the logs. */
export function columnsOf({ logs, firstDifference }: ServerDifference): readonly number[] {
  const last = Math.max(
    logs.a === null ? 0 : lastIndex(logs.a),
    logs.b === null ? 0 : lastIndex(logs.b),
  )
  const newest = Math.max(1, last - mostColumns + 1)
  const first = Math.min(newest, Math.max(1, (firstDifference ?? Infinity) - 3))
  return Array.from({ length: Math.min(mostColumns, last - first + 1) }, (_, i) => first + i)
}

/** The cells of one log. Entries up to `committed` are committed. */
export function cellsOf(
  server: string,
  mine: Log,
  other: Log | null,
  columns: readonly number[],
  committed: number,
): readonly ComparedCell[] {
  return columns.map((index) => {
    const entry = entryAt(mine, logIndex(index)) ?? null
    const theirs = other === null ? null : (entryAt(other, logIndex(index)) ?? null)
    const isCut = index <= mine.baseIndex
    const isOtherCut = other !== null && index <= other.baseIndex
    const differs = !isCut && !isOtherCut && digest(entry) !== digest(theirs)
    const isCommitted = isCut || index <= committed
    const what = isCut
      ? 'in the snapshot'
      : entry === null
        ? 'no entry'
        : `term ${entry.term}, ${describeEntry(entry)}, ${isCommitted ? 'committed' : 'stored'}`
    const label = `${server}, index ${index}: ${what}${differs ? ', differs' : ''}`
    const text = textOf(entry)
    const letters = Math.max(text.length, textOf(theirs).length)
    return { index, term: entry?.term ?? null, text, letters, isCommitted, isCut, differs, label }
  })
}

function textOf(entry: Entry | null): string {
  return entry === null ? '' : fitText(cellText(entry), lettersInCell)
}

/** The terms of the newest entries, such as `1,2,4`, for tests and tools. */
export function termsOf(log: Log): string {
  const from = logIndex(Math.max(firstIndex(log), lastIndex(log) - 19))
  return entriesOf(log, from)
    .map((entry) => entry.term)
    .join(',')
}

/** `12 events are the same, 3 differ, 14 are only in main, 20 only in fork 1.` */
export function countWords({ counts }: Comparison, a: string, b: string): string {
  const { both, differs, onlyA, onlyB } = counts
  if (differs + onlyA + onlyB === 0) return `${count(both, 'event')} in both, no differences.`
  const parts = [
    `${count(both, 'event')} in both`,
    `${differs} ${differs === 1 ? 'differs' : 'differ'}`,
    `${onlyA} only in ${a}`,
    `${onlyB} only in ${b}`,
  ]
  return `${parts.join(', ')}.`
}

/** Says first how far the branches are compared, and then what came of them. */
export function headline(compared: Compared, names: Both<string>): string {
  const { a, b } = compared.outcomes
  const sentence = compared.duration === null ? endsSentence : outcomeSentence
  return `${scopeWords(compared, names)} ${sentence(a, b, names)}`
}

function scopeWords({ partedAt, duration, goesOn }: Compared, names: Both<string>): string {
  if (partedAt === null)
    return 'These branches have no stored moment in common, so each is shown at its own end.'
  if (duration === null) return 'Each branch is shown at its own end.'
  const ms = Math.round(duration / 1000)
  const time = ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`
  if (goesOn.a && goesOn.b) return `This compares only the first ${time} after the branches part.`
  if (!goesOn.a && !goesOn.b) return 'Both branches are compared to their ends.'
  const shorter = goesOn.a ? names.b : names.a
  // While time is paused, many events take no time.
  const when = ms === 0 ? '' : `, ${time} after they part`
  return `This compares only up to the end of the shorter branch, ${shorter}${when}.`
}

/** How many servers differ. Entries that a snapshot has replaced can't be compared. */
export function statesWords(states: readonly ServerDifference[]): string {
  const differing = states.filter(({ isSame }) => !isSame).length
  if (differing > 0) return `${differing} of ${states.length} servers differ`
  const logs = states.flatMap((state) => [state.logs.a, state.logs.b])
  const hasSnapshot = logs.some((log) => log !== null && log.baseIndex > 0)
  return hasSnapshot ? 'no differences; snapshots are not compared' : 'no differences'
}

/** The row as one branch has it, or null if the event is not in that branch. */
export function sideOf(row: ComparedRow, side: Side): RecordedStep | null {
  if (side === 'a') return 'a' in row ? row.a : null
  return 'b' in row ? row.b : null
}
