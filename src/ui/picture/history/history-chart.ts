import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { initialClient, type HistoryOperation } from '../../../linearizability/history'
import { returnOf } from '../../../linearizability/value-origin'
import type { Band } from '../scene/run-reader'

export type HistoryFilter = 'all' | 'contradiction' | `key:${string}`

/** A history on an axis of columns: one for each call, answer, and end of a band. Only their order matters. */
export interface Chart {
  /** The position in the history of each column. */
  readonly positions: readonly number[]
  /** Both by their first column. */
  readonly bars: readonly Bar[]
  readonly bands: readonly Band[]
  /** The column to show at first: that of the wrong answer or of its later origin, or the last. */
  readonly focus: number
  /** The only key of a Jepsen register needs no name. */
  readonly isRegister: boolean
}

export interface Bar {
  readonly index: number
  readonly source: HistoryOperation
  readonly isContradicting: boolean
  /** Whether the verdict names this write as the origin of the wrong value. */
  readonly isOrigin?: boolean
  start: number
  /** Infinite without an answer. */
  end: number
  /** Where it takes effect in one legal order. */
  point: number | null
}

export function chartOf(
  history: ExplainedHistory,
  given: readonly Band[],
  filter: HistoryFilter,
): Chart {
  const contradiction = new Set(history.contradiction)
  const byIndex = callsOf(history).map((source, index): Bar | null => {
    const isContradicting = contradiction.has(index)
    const isOrigin = index === history.origin
    const isShown =
      filter === 'contradiction'
        ? isContradicting || isOrigin
        : filter === 'all'
          ? isContradicting || isOrigin || source.client !== initialClient
          : source.operation.key === filter.slice('key:'.length)
    if (!isShown) return null
    return {
      index,
      source,
      isContradicting,
      isOrigin,
      start: source.invokedAt,
      end: returnOf(source),
      point: null,
    }
  })
  const bars = byIndex.filter((bar) => bar !== null).sort(byStart)
  const faults = faultBands(history)
  const shownBands = filter === 'contradiction' ? faultsDuring(bars, faults) : [...given, ...faults]
  const bands = shownBands.map((band) => ({ ...band })).sort(byStart)
  const spans = [...bands, ...bars]
  const instants = new Set<object>(bands.filter(({ start, end }) => start === end))
  // The sort is stable, so calls come before answers at the same position: they overlap.
  const edges = (['start', 'end'] as const)
    .flatMap((side) => spans.map((span) => ({ span, side, at: span[side] })))
    .filter(({ at }) => Number.isFinite(at))
    .sort((a, b) => a.at - b.at)
  const positions: number[] = []
  for (const { span, side, at } of edges) {
    if ('source' in span || positions.at(-1) !== at) positions.push(at)
    span[side] = side === 'end' && instants.has(span) ? span.start : positions.length - 1
  }
  for (const order of history.orders) placePoints(order.flatMap((index) => byIndex[index] ?? []))
  const wrongAt = byIndex[history.contradiction.at(-1) ?? -1]?.end ?? positions.length - 1
  const origin = byIndex[history.origin ?? -1]
  // One column more leaves room for the origin's label.
  const focus = Math.max(wrongAt, origin ? origin.start + 1 : -1)
  return { positions, bars, bands, focus, isRegister: history.isRegister === true }
}

function callsOf({ operations, failed = [] }: ExplainedHistory): readonly HistoryOperation[] {
  return operations.concat(failed)
}

function faultBands({ faults = [] }: ExplainedHistory): readonly Band[] {
  return faults.map((fault) => ({ ...fault, label: `nemesis: ${fault.label}`, term: null }))
}

/** More faults would push the contradiction itself out of sight. */
const maxFaultsInContradiction = 3

function faultsDuring(bars: readonly Bar[], faults: readonly Band[]): readonly Band[] {
  const from = bars[0]?.start ?? Infinity
  const until = bars.findLast((bar) => bar.isContradicting)?.end ?? -Infinity
  return faults
    .filter(({ start, end }) => start <= until && end >= from)
    .slice(-maxFaultsInContradiction)
}

function byStart(a: { readonly start: number }, b: { readonly start: number }): number {
  return a.start === b.start ? 0 : a.start - b.start
}

/** Each point lies midway between the earliest and the latest column that the order allows. */
function placePoints(order: readonly Bar[]): void {
  let earliest = 0
  const ranges = order.map((bar) => ({ bar, from: (earliest = Math.max(earliest, bar.start)) }))
  const ties = new Map<number, Bar[]>()
  let latest = Infinity
  for (const { bar, from } of ranges.reverse()) {
    latest = Math.min(latest, bar.end)
    if (latest === Infinity) latest = from + 1
    const tied = ties.get((from + latest) / 2) ?? []
    ties.set((from + latest) / 2, tied)
    tied.push(bar)
  }
  // Different middles are at least half a column apart.
  for (const [middle, tied] of ties)
    for (const [i, bar] of tied.entries()) bar.point = middle + 0.25 - (i + 0.5) / tied.length / 2
}

/** The widest filter with which the whole contradiction and its origin fit into so many columns. */
export function defaultFilter(
  history: ExplainedHistory,
  given: readonly Band[],
  columns: number,
): HistoryFilter {
  const { operations, contradiction, origin = -1 } = history
  const [first, last] = [contradiction[0], contradiction.at(-1)].map((i) => operations[i ?? -1])
  if (first === undefined || last === undefined) return 'all'
  const calls = callsOf(history)
  const bands = [...given, ...faultBands(history)]
  const originAt = (calls[origin] ?? first).invokedAt
  const [from, until] = [Math.min(first.invokedAt, originAt), Math.max(returnOf(last), originAt)]
  const isInside = (at: number) => at >= from && at <= until
  const inside = calls.filter((each) => isInside(each.invokedAt) || isInside(returnOf(each)))
  const room =
    columns - new Set(bands.flatMap(({ start, end }) => [start, end]).filter(isInside)).size
  if (2 * inside.length < room) return 'all'
  const { key } = last.operation
  const ofKey = inside.filter(({ operation }) => operation.key === key)
  return 2 * ofKey.length < room ? `key:${key}` : 'contradiction'
}

/**
 * A long history opens as an overview, in which faults and waiting calls stand out. A short one, or one with a
 * contradiction, opens with labels that can be read. `columns` fit at that size. They shrink only to keep a file's evidence in view.
 */
export function defaultZoom({ positions, bars, focus }: Chart, columns: number): number {
  const first = bars.find((bar) => bar.isOrigin === true || bar.isContradicting)
  const isFromFile = bars.some(({ source }) => source.response?.place !== undefined)
  if (first !== undefined && isFromFile) {
    // `firstColumn` leaves a tenth free after the focus.
    const needed = 1.12 * (focus - first.start + 1)
    return Math.min(1, Math.max(1 / 4, columns / needed))
  }
  const isLong = positions.length > 8 * columns
  return isLong && !bars.some((bar) => bar.isContradicting) ? 1 / 8 : 1
}

/** The first of so many columns that end just after `focus`. */
export function firstColumn({ positions }: Chart, columns: number, focus: number): number {
  return Math.max(0, Math.min(positions.length, focus + 1 + Math.floor(columns / 10)) - columns)
}
