import { observedEntry, type ObservedServer } from '../../judge/trace-run/trace-run'
import { clip, commandText } from '../../judge/trace-run/trace-words'
import type { Scale } from './use-cursor'

/** What a trace shows of one index of one server's log. */
export interface TraceCell {
  /** Null if there is no entry, or the trace doesn't show it. */
  readonly term: number | null
  /** Empty if the trace doesn't show it. */
  readonly command: string
  readonly isCommitted: boolean
  /** All of it in words, for the tooltip and for screen readers. */
  readonly description: string
}

export function traceCell(server: ObservedServer, index: number, scale: Scale): TraceCell {
  const entry = observedEntry(server, index)
  if (entry === null) {
    const { log } = server
    // Only `state` lines tell where a log ends.
    const isAfterEnd = log !== null && 'stated' in log && index > log.through
    const description = isAfterEnd ? 'no entry' : 'unknown'
    return { term: null, command: '', isCommitted: false, description }
  }
  const isCommitted = server.commit !== null && index <= server.commit
  const command = clip(commandText(entry.command ?? ''), 60)
  const words = [
    `term ${entry.term}`,
    command || 'command unknown',
    `from ${scale.unit} ${scale.numberOf(entry.line)}`,
    ...(isCommitted ? ['announced as committed'] : []),
  ]
  return { term: entry.term, command, isCommitted, description: words.join(', ') }
}

interface ColumnRange {
  /** The first and the last index that can be shown. */
  readonly start: number
  readonly end: number
  /** How many columns fit. */
  readonly columns: number
}

/** The first index in view. `focus` is a third of the way in, until the user pages by `offset` columns. */
export function firstVisibleIndex(range: ColumnRange, focus: number, offset: number): number {
  const { start, end, columns } = range
  const clamp = (index: number) => Math.max(start, Math.min(end - columns + 1, index))
  return clamp(clamp(focus - Math.floor(columns / 3)) + offset)
}
