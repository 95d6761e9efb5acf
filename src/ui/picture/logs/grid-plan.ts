import type { Span } from './log-columns'
import type { LogLayout } from './log-layout'
import type { Column, Piece } from './logs-model'

/** The measures of logs in their box. Nothing in it depends on where the user has scrolled to. */
export interface Plan {
  readonly layout: LogLayout
  /** The columns, while the view follows their end. */
  readonly span: Span
  /** The same, once the user has scrolled back to this index. */
  readonly spanFrom: (first: number) => Span
  /** The least width of the column of ghosts and words, and whether a ghost has room for its note. */
  readonly aside: number
  readonly hasNotes: boolean
  readonly widthsOf: (columns: readonly Column[], pieces: readonly Piece[]) => readonly number[]
}

/** At least this many columns are in view, however narrow the box is. */
export const leastSeen = 2

export function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, each) => sum + each, 0)
}
