import { assert } from '../../../core/lib/assert'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { contentOf, type EventContent } from './differences-content'

/** The comparison of two branches, event by event. */
export interface Comparison {
  readonly rows: readonly ComparedRow[]
  /** The index of the first row that is not the same in both, or null if there is none. */
  readonly firstDifference: number | null
  readonly counts: Readonly<Record<ComparedRow['type'], number>>
  /** Whether a branch has more events than are compared. */
  readonly isCut: { readonly a: boolean; readonly b: boolean }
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
  const partners = pairUp(left.events, right.events)
  const rows = inRows(left.events, right.events, partners)
  const first = rows.findIndex(({ type }) => type !== 'both')
  const counts = { both: 0, differs: 0, onlyA: 0, onlyB: 0 }
  for (const { type } of rows) counts[type]++
  return {
    rows,
    firstDifference: first < 0 ? null : first,
    counts,
    isCut: { a: left.isCut, b: right.isCut },
  }
}

interface Counted {
  readonly step: RecordedStep
  readonly content: EventContent
}

function countedOf(steps: readonly RecordedStep[]): {
  readonly events: readonly Counted[]
  readonly isCut: boolean
} {
  const events: Counted[] = []
  for (const step of steps) {
    const content = contentOf(step)
    if (content === null) continue
    if (events.length === maxCompared) return { events, isCut: true }
    events.push({ step, content })
  }
  return { events, isCut: false }
}

interface Partner {
  readonly place: number
  readonly isSame: boolean
}

/** For each matched event of `a` and of `b`, its partner in the other branch. */
interface Partners {
  readonly ofA: ReadonlyMap<number, Partner>
  readonly ofB: ReadonlyMap<number, Partner>
}

/**
 * Matches events server by server: first the equal ones, then, in the gaps between them, those with the same
 * cause.
 */
function pairUp(a: readonly Counted[], b: readonly Counted[]): Partners {
  const ofA = new Map<number, Partner>()
  const ofB = new Map<number, Partner>()
  const pair = (i: number, j: number, isSame: boolean) => {
    ofA.set(i, { place: j, isSame })
    ofB.set(j, { place: i, isSame })
  }
  const lanes = { a: placesByLane(a), b: placesByLane(b) }
  for (const [lane, inA] of lanes.a) {
    const inB = lanes.b.get(lane) ?? []
    const same = paired(
      inA,
      inB,
      (i) => a[i]?.content.text ?? '',
      (j) => b[j]?.content.text ?? '',
    )
    let [fromA, fromB] = [0, 0]
    for (const [i, j] of [...same, [inA.length, inB.length] as const]) {
      const gapA = inA.slice(fromA, i)
      const gapB = inB.slice(fromB, j)
      const alike = paired(
        gapA,
        gapB,
        (k) => a[k]?.content.kind ?? '',
        (k) => b[k]?.content.kind ?? '',
      )
      for (const [k, l] of alike) pair(gapA[k] ?? -1, gapB[l] ?? -1, false)
      const [placeA, placeB] = [inA[i], inB[j]]
      if (placeA !== undefined && placeB !== undefined) pair(placeA, placeB, true)
      fromA = i + 1
      fromB = j + 1
    }
  }
  return { ofA, ofB }
}

function paired(
  inA: readonly number[],
  inB: readonly number[],
  textInA: (place: number) => string,
  textInB: (place: number) => string,
): Pairs {
  return commonPairs(inA.map(textInA), inB.map(textInB))
}

function placesByLane(events: readonly Counted[]): ReadonlyMap<string, readonly number[]> {
  const lanes = new Map<string, number[]>()
  events.forEach(({ content }, place) => {
    const lane = lanes.get(content.lane)
    if (lane === undefined) lanes.set(content.lane, [place])
    else lane.push(place)
  })
  return lanes
}

/** Merges both branches into rows. An event without a partner comes before the next one that has a partner. */
function inRows(
  a: readonly Counted[],
  b: readonly Counted[],
  { ofA, ofB }: Partners,
): readonly ComparedRow[] {
  const rows: ComparedRow[] = []
  const left = sideOf(a, ofA, ({ step }) => rows.push({ type: 'onlyA', a: step }))
  const right = sideOf(b, ofB, ({ step }) => rows.push({ type: 'onlyB', b: step }))
  for (;;) {
    const [i, j] = [left.next(), right.next()]
    const [forA, forB] = [ofA.get(i), ofB.get(j)]
    if (forA === undefined || forB === undefined) return rows
    // The partners are in a different order in the two branches: take the pair whose events are closer
    // together.
    const [waitA, waitB] = [forA.place - j, forB.place - i]
    const isAFirst = waitA < waitB || (waitA === waitB && textAt(a, i) <= textAt(b, j))
    const [placeA, placeB] = isAFirst ? [i, forA.place] : [forB.place, j]
    const [one, other] = [left.take(placeA), right.take(placeB)]
    const isSame = ofA.get(placeA)?.isSame === true
    rows.push({ type: isSame ? 'both' : 'differs', a: one.step, b: other.step })
  }
}

/** One branch while it is merged into rows. */
interface Side {
  /**
   * Emits the events without a partner, and returns the index of the next one that has a partner, or of the
   * end.
   */
  next(): number
  /** Takes an event that has a partner. Earlier events of the same server or client are emitted before it. */
  take(place: number): Counted
}

function sideOf(
  events: readonly Counted[],
  partners: ReadonlyMap<number, Partner>,
  emit: (event: Counted) => void,
): Side {
  const done = new Set<number>()
  let at = 0
  const putAlone = (place: number, event: Counted) => {
    if (done.has(place) || partners.has(place)) return
    done.add(place)
    emit(event)
  }
  return {
    next() {
      for (let event = events[at]; event !== undefined; event = events[++at]) {
        putAlone(at, event)
        if (!done.has(at)) return at
      }
      return at
    },
    take(place) {
      const taken = events[place]
      assert(taken !== undefined, 'an event with a partner is there')
      for (let before = at; before < place; before++) {
        const event = events[before]
        if (event?.content.lane === taken.content.lane) putAlone(before, event)
      }
      done.add(place)
      return taken
    },
  }
}

function textAt(events: readonly Counted[], place: number): string {
  return events[place]?.content.text ?? ''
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
