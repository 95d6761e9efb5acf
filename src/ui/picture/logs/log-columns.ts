import { entryAt, logIndex, type Log } from '../../../core/raft/index'
import { maxCommandLength, textWidth, type LogLayout } from './log-layout'
import { cellText, fitText, isQuiet, lengthOf } from './log-texts'

/** A column of the grid, with its width in pixels. */
export type Column = { readonly width: number } & (
  | { readonly type: 'entries'; readonly index: number; readonly showsCommands: boolean }
  /** gap: stands for the indexes between its neighbours. more: for all after the last one. */
  | { readonly type: 'gap' | 'more' }
)

/** The indexes that there are, and how many columns are in view. */
export interface Span {
  readonly start: number
  readonly end: number
  readonly seen: number
}

/** More cells keep their commands only while this many columns stay in view. */
const wantedColumns = 13
const leastColumns = 4

/** How many columns fit into `room` pixels. One to four of them keep their commands, so that a write can be read. */
export function columnsSeen(room: number, { pitch, narrow }: LogLayout): number {
  const extra = pitch - narrow
  // Short commands take little, so even a phone has room for three.
  const least = Math.max(extra, Math.min(3 * extra, 30))
  const forCommands = Math.max(least, Math.min(4 * extra, room - wantedColumns * narrow))
  return Math.max(leastColumns, Math.floor((room - forCommands) / narrow))
}

/** The first index in view when the grid is scrolled to its end. */
export function lastPage({ start, end, seen }: Span): number {
  return Math.max(start, end - seen + 1)
}

/**
 * The first index in view unless the user scrolls: the newest entries, but while logs conflict, the conflict and
 * the end of the leader's log (`newest`).
 */
export function followedIndex(span: Span, conflict: number | null, newest: number): number {
  if (conflict === null) return lastPage(span)
  return Math.min(lastPage(span), Math.max(span.start, conflict - 1, newest - span.seen + 2))
}

/** An index, or a column without entries. */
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

export interface LogWithRetries {
  readonly log: Log
  readonly retries: ReadonlyMap<number, number>
}

/** The width of the narrowest cell with a command, and of such a cell where there is much room. */
const commandWidths = { least: 30, most: 44 }

/**
 * Shares `room` pixels among the columns. Each has room for a term. What is left goes to commands: first to the
 * two at a conflict, then to the newest. A retry gets none, so that a command is read once.
 */
export function shareWidth(
  places: readonly Place[],
  logs: readonly LogWithRetries[],
  { room, narrow, conflict }: { room: number; narrow: number; conflict: number | null },
): readonly Column[] {
  const even = Math.floor((room - 24) / Math.max(1, places.length))
  const least = Math.max(narrow, commandWidths.least, Math.min(commandWidths.most, even))
  const wanted = places
    .filter((place) => typeof place === 'number')
    .map((index) => ({ index, texts: textsAt(logs, index) }))
    .filter(({ texts }) => texts.length > 0)
  const commands = wanted.filter(({ texts }) => !texts.every(isQuiet))
  const from = conflict !== null && places.includes(conflict) ? conflict : Infinity
  const atConflict = commands.filter(({ index }) => index >= from).slice(0, 2)
  const widths = new Map<number, number>()
  let left = room - places.length * narrow
  for (const group of [atConflict, commands.toReversed(), wanted.toReversed()])
    for (const { index, texts } of group) {
      if (widths.has(index)) continue
      const width = Math.max(least, ...texts.map(widthOfCell))
      if (width - narrow > left) break
      widths.set(index, width)
      left -= width - narrow
    }
  return places.map((place) =>
    typeof place === 'number'
      ? {
          type: 'entries',
          index: place,
          width: widths.get(place) ?? narrow,
          showsCommands: widths.has(place),
        }
      : { type: place, width: narrow },
  )
}

/** Columns of one width, for a slide. */
export function evenColumns(places: readonly Place[], layout: LogLayout): readonly Column[] {
  const [width, showsCommands] = [layout.pitch, layout.form !== 'term']
  return places.map((place) =>
    typeof place === 'number'
      ? { type: 'entries', index: place, width, showsCommands }
      : { type: place, width },
  )
}

function textsAt(logs: readonly LogWithRetries[], index: number): readonly string[] {
  return logs.flatMap(({ log, retries }) => {
    const entry = retries.has(index) ? undefined : entryAt(log, logIndex(index))
    return entry === undefined ? [] : [cellText(entry)]
  })
}

function widthOfCell(text: string): number {
  return isQuiet(text)
    ? 5 * text.length + 8
    : textWidth(lengthOf(fitText(text, maxCommandLength))) + 8
}
