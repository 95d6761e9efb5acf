import { isMoreUpToDate } from '../../../../core/lib/log-order'
import type { Position, TraceEntry } from '../trace'

/** An entry, and the `state` line that showed it first. */
export interface StatedEntry extends TraceEntry {
  readonly line: number
}

/** A log as `state` lines show it. Its versions share `entries` while it only grows, so only `last` says where it ends. */
export interface StatedLog {
  /** The position before the first entry: index 0, or the end of a snapshot. */
  readonly base: Position
  readonly entries: StatedEntry[]
  readonly last: number
}

export const emptyLog = (base: Position = { index: 0, term: 0 }): StatedLog => ({
  base,
  entries: [],
  last: base.index,
})

export const statedEntry = (log: StatedLog, index: number): StatedEntry | undefined =>
  index <= log.last ? log.entries[index - log.base.index - 1] : undefined

/** Undefined beyond the end, and inside the snapshot. */
export const termAt = (log: StatedLog, index: number): number | undefined =>
  index === log.base.index ? log.base.term : statedEntry(log, index)?.term

/** Whether the log does not have this entry. An index inside the snapshot counts as held. */
export const lacks = (log: StatedLog, { index, term }: Position): boolean =>
  index >= log.base.index && termAt(log, index) !== term

/** Whether `log` is less up to date than `other` (§5.4.1). */
export const isBehind = (log: StatedLog, other: StatedLog): boolean =>
  isMoreUpToDate(lastPosition(other), lastPosition(log))

export const lastPosition = (log: StatedLog): Position => ({
  index: log.last,
  term: termAt(log, log.last) ?? 0,
})

/** The log with `entries` in place of everything from index `from`, and the entries that are new in it. */
export function replaceFrom(
  log: StatedLog,
  from: number,
  entries: readonly TraceEntry[],
  line: number,
): { readonly log: StatedLog; readonly added: readonly StatedEntry[]; readonly kept: number } {
  const firstNew = entries.findIndex(({ term, command }, at) => {
    const old = statedEntry(log, from + at)
    return old?.term !== term || old.command !== command
  })
  const same = firstNew < 0 ? entries.length : firstNew
  const kept = from - 1 + same
  const added = entries.slice(same).map(({ term, command }) => ({ term, command, line }))
  const length = kept - log.base.index
  // Earlier versions of the log use the same array, so it is copied before an entry is overwritten.
  const canShare = added.length === 0 || length === log.entries.length
  const shared = canShare ? log.entries : log.entries.slice(0, length)
  for (const entry of added) shared.push(entry)
  return { log: { base: log.base, entries: shared, last: kept + added.length }, added, kept }
}
