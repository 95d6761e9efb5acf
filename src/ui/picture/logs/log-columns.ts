import type { LogLayout } from './log-layout'

/** The columns that there are, and how many of them are in view. */
export interface Span {
  readonly start: number
  readonly end: number
  readonly seen: number
}

/** More cells keep their commands only while this many columns stay in view. */
const wantedColumns = 8
const leastColumns = 3

/** How many columns fit into `room` pixels. Two to four of them keep their commands, so that a write can be read. */
export function columnsSeen(room: number, { wide, narrow }: LogLayout): number {
  const extra = wide - narrow
  const forCommands = Math.max(2 * extra, Math.min(4 * extra, room - wantedColumns * narrow))
  return Math.max(leastColumns, Math.floor((room - forCommands) / narrow))
}

/** The first column in view when the grid is scrolled to its end. */
export function lastPage({ start, end, seen }: Span): number {
  return Math.max(start, end - seen + 1)
}

/**
 * The first column in view unless the user scrolls: the newest entries, but while logs conflict, the conflict and
 * the end of the leader's log (`newest`).
 */
export function followedColumn(span: Span, conflict: number | null, newest: number): number {
  if (conflict === null) return lastPage(span)
  return Math.min(lastPage(span), Math.max(span.start, conflict - 1, newest - span.seen + 2))
}

/** The number of a column. gap: stands for those between its neighbours. more: for all after the last one. */
export type Place = number | 'gap' | 'more'

/** The columns from `first` on. If `pinned` is before them, it is shown too, and a gap after it. */
export function placesFrom(span: Span, first: number, pinned: number | null): readonly Place[] {
  const length = Math.min(span.seen, span.end - first + 1)
  const places: Place[] = Array.from({ length }, (_, i) => first + i)
  if (first < lastPage(span)) places[length - 1] = 'more'
  if (pinned === null || pinned >= first) return places
  const kept = Array.from({ length: Math.floor(length / 4) }, (_, i) => pinned + i)
  return [...kept, 'gap', ...places.slice(kept.length + 1)]
}

/** The width in which a column shows its texts, and how much that matters. */
export interface Wish {
  readonly width: number
  /** The width in which none of them is shortened. */
  readonly whole: number
  /**
   * changed: a command that the step is about. urgent: a conflict or a snapshot. quiet: no-ops and sessions.
   * none: it has no text.
   */
  readonly rank: 'changed' | 'urgent' | 'command' | 'quiet' | 'none'
}

/** The order in which wishes are fulfilled. */
const turns = [
  ['changed', 'width'],
  ['urgent', 'width'],
  ['changed', 'whole'],
  ['command', 'width'],
  ['urgent', 'whole'],
  ['command', 'whole'],
  ['quiet', 'width'],
] as const

/**
 * Shares `room` pixels among the columns. Each has room for a term. What is left fulfils wishes, by their rank and
 * the newest first. The other columns share the rest evenly.
 */
export function shareWidth(wishes: readonly Wish[], room: number, narrow: number): number[] {
  const granted = new Map<Wish, number>()
  let left = room - wishes.length * narrow
  const hasShrunk = (wish: Wish) => !granted.has(wish) && !['quiet', 'none'].includes(wish.rank)
  for (const [rank, size] of turns) {
    // A no-op or a session never has its text while a command lacks its own.
    if (rank === 'quiet' && wishes.some(hasShrunk)) break
    for (const wish of wishes.filter((each) => each.rank === rank).toReversed()) {
      const more = wish[size] - (granted.get(wish) ?? narrow)
      if (more > left) continue
      granted.set(wish, wish[size])
      left -= more
    }
  }
  const even = narrow + Math.max(0, Math.floor(left / (wishes.length - granted.size)))
  return wishes.map((wish) => granted.get(wish) ?? Math.min(wish.width, even))
}
