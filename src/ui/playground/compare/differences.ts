import { assert } from '../../../core/lib/assert'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { contentOf, type EventContent } from './differences-content'

export type Side = 'a' | 'b'
export type Both<T> = Readonly<Record<Side, T>>

/** The comparison of two branches, event by event. */
export interface Comparison {
  readonly rows: readonly ComparedRow[]
  readonly counts: Readonly<Record<ComparedRow['type'], number>>
  /** Whether a branch has more events than are compared. */
  readonly isCut: Both<boolean>
}

/** One event of one branch, or a pair of matching events. */
export type ComparedRow =
  | { readonly type: 'both'; readonly a: RecordedStep; readonly b: RecordedStep }
  /** Both events have the same cause, but their content or their result differs. */
  | { readonly type: 'differs'; readonly a: RecordedStep; readonly b: RecordedStep }
  | { readonly type: 'onlyA'; readonly a: RecordedStep }
  | { readonly type: 'onlyB'; readonly b: RecordedStep }

/** The most events that are compared of each branch. */
export const maxCompared = 2000

/**
 * Matches the events of two branches, from where they parted or from their beginning. Events of each server and
 * client are matched separately, so a different interleaving is no difference. Rows keep the order of both
 * branches where the two agree.
 */
export function compare(a: readonly RecordedStep[], b: readonly RecordedStep[]): Comparison {
  const left = countedOf(a)
  const right = countedOf(b)
  pairUp(left.events, right.events)
  const rows = inRows(left.events, right.events)
  const counts = { both: 0, differs: 0, onlyA: 0, onlyB: 0 }
  for (const { type } of rows) counts[type]++
  return { rows, counts, isCut: { a: left.isCut, b: right.isCut } }
}

interface Counted extends EventContent {
  readonly step: RecordedStep
  /** Its index among the compared events of its branch. */
  readonly place: number
  /** The matching event of the other branch. */
  partner?: Counted
  hasRow?: true
}

function countedOf(steps: readonly RecordedStep[]) {
  const events: Counted[] = []
  for (const step of steps) {
    const content = contentOf(step)
    if (content === null) continue
    if (events.length === maxCompared) return { events, isCut: true }
    events.push({ ...content, step, place: events.length })
  }
  return { events, isCut: false }
}

/**
 * Matches events server by server: first the equal ones, then, in the gaps between them, those with the same
 * cause.
 */
function pairUp(a: readonly Counted[], b: readonly Counted[]): void {
  for (const lane of new Set(a.map((event) => event.lane))) {
    const inA = a.filter((event) => event.lane === lane)
    const inB = b.filter((event) => event.lane === lane)
    const same = pairBy('text', inA, inB)
    let [fromA, fromB] = [0, 0]
    for (const [i, j] of [...same, [inA.length, inB.length] as const]) {
      pairBy('kind', inA.slice(fromA, i), inB.slice(fromB, j))
      fromA = i + 1
      fromB = j + 1
    }
  }
}

/** Makes partners of the events that agree in a field, keeping their order. */
function pairBy(field: 'text' | 'kind', a: readonly Counted[], b: readonly Counted[]): Pairs {
  const pairs = commonPairs(
    a.map((event) => event[field]),
    b.map((event) => event[field]),
  )
  for (const [i, j] of pairs) {
    const [one, other] = [a[i], b[j]]
    assert(one !== undefined && other !== undefined, 'a pair has two events')
    one.partner = other
    other.partner = one
  }
  return pairs
}

/** Merges both branches into rows. An event without a partner comes before the next one that has a partner. */
function inRows(a: readonly Counted[], b: readonly Counted[]): readonly ComparedRow[] {
  const rows: ComparedRow[] = []
  const left = sideOf(a, (step) => rows.push({ type: 'onlyA', a: step }))
  const right = sideOf(b, (step) => rows.push({ type: 'onlyB', b: step }))
  for (;;) {
    const [nextA, nextB] = [left.next(), right.next()]
    if (nextA?.partner === undefined || nextB?.partner === undefined) return rows
    // The partners are in a different order in the two branches: take the pair whose events are closer
    // together.
    const [waitA, waitB] = [nextA.partner.place - nextB.place, nextB.partner.place - nextA.place]
    const isAFirst = waitA < waitB || (waitA === waitB && nextA.text <= nextB.text)
    const [one, other] = isAFirst ? [nextA, nextA.partner] : [nextB.partner, nextB]
    left.take(one)
    right.take(other)
    rows.push({ type: one.text === other.text ? 'both' : 'differs', a: one.step, b: other.step })
  }
}

/** One branch while it is merged into rows. */
function sideOf(events: readonly Counted[], emit: (step: RecordedStep) => void) {
  let at = 0
  const putAlone = (event: Counted) => {
    if (event.hasRow || event.partner !== undefined) return
    event.hasRow = true
    emit(event.step)
  }
  return {
    /** Emits the events without a partner, and returns the next one that has a partner. */
    next(): Counted | undefined {
      for (let event = events[at]; event !== undefined; event = events[++at]) {
        putAlone(event)
        if (!event.hasRow) return event
      }
      return undefined
    },
    /** Takes an event that has a partner. Earlier events of the same server or client are emitted before it. */
    take(taken: Counted): void {
      for (const event of events.slice(at, taken.place))
        if (event.lane === taken.lane) putAlone(event)
      taken.hasRow = true
    },
  }
}

/** Indexes of matching elements of two lists. Elements without a match are left out. */
type Pairs = readonly (readonly [a: number, b: number])[]

/**
 * The longest common subsequence of two lists. If there are several, swapping the lists finds the same one: of
 * two texts that don't match, the one that sorts first is skipped.
 */
export function commonPairs(a: readonly string[], b: readonly string[]): Pairs {
  let start = 0
  while (start < a.length && start < b.length && a[start] === b[start]) start++
  let [aEnd, bEnd] = [a.length, b.length]
  while (aEnd > start && bEnd > start && a[aEnd - 1] === b[bEnd - 1]) {
    aEnd--
    bEnd--
  }
  const pairs: (readonly [number, number])[] = []
  for (let i = 0; i < start; i++) pairs.push([i, i])
  for (const [i, j] of inMiddle(a.slice(start, aEnd), b.slice(start, bEnd)))
    pairs.push([i + start, j + start])
  for (let i = aEnd; i < a.length; i++) pairs.push([i, i - aEnd + bEnd])
  return pairs
}

/** Dynamic programming: `lengths[i][j]` is the length of the longest common subsequence from i and j on. */
function inMiddle(a: readonly string[], b: readonly string[]): Pairs {
  const width = b.length + 1
  const lengths = new Uint16Array((a.length + 1) * width)
  const lengthAt = (i: number, j: number) => lengths[i * width + j] ?? 0
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      lengths[i * width + j] =
        a[i] === b[j]
          ? lengthAt(i + 1, j + 1) + 1
          : Math.max(lengthAt(i + 1, j), lengthAt(i, j + 1))
    }
  }
  const pairs: (readonly [number, number])[] = []
  let [i, j] = [0, 0]
  for (;;) {
    const [one, other] = [a[i], b[j]]
    if (one === undefined || other === undefined) return pairs
    const [passOne, passOther] = [lengthAt(i + 1, j), lengthAt(i, j + 1)]
    if (one === other) pairs.push([i++, j++])
    else if (passOne > passOther || (passOne === passOther && one < other)) i++
    else j++
  }
}
