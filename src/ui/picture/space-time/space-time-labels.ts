import { ellipsize } from '../../../core/lib/printable'
import { chipWidth } from '../../parts/server/server-view'
import type { Point, Standing } from './space-time'
import type { Lit } from './space-time-cone'
import type { At, Layout, LineAt, PointAt, View } from './space-time-layout'
import { isEmphasized, pointOf } from './space-time-shapes'

/** A label with its position. */
export interface PlacedLabel {
  readonly event: number
  readonly text: string
  /** The number of a term, if the label marks the term's beginning on a lane, else null. */
  readonly term: number | null
  readonly x: number
  /** The position of the baseline. */
  readonly y: number
  readonly width: number
  readonly standing: Standing
}

interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** The width of a letter at 12 pixels, a little more than in most fonts. */
export const letter = 6.6
const line = 15
/** Longer labels are cut. The event's accessible name has the full text. */
const longest = 18

/**
 * Places the labels so that they don't overlap: first those of the selection, then by weight. A label that has
 * no room beside its event is left out. Of the free places, it takes the one that hides the least.
 */
export function placeLabels(
  layout: Layout,
  { width, height }: Pick<View, 'width' | 'height'>,
  lit: Lit | null,
): readonly PlacedLabel[] {
  const edge = layout.isDown ? { x: 36, y: layout.begin } : { x: layout.begin, y: 16 }
  const isInside = (box: Box) =>
    box.x >= edge.x && box.x + box.width <= width && box.y >= edge.y && box.y + box.height <= height
  const taken: Box[] = layout.points.map((at) => around(layout, at))
  const wanted = [...wantedTexts(layout, lit), ...wantedTerms(layout)].toSorted(
    (a, b) => b.weight - a.weight || a.event - b.event,
  )
  return wanted.flatMap(({ at, event, text, term, standing }) => {
    const size = { width: term === null ? text.length * letter + 4 : chipWidth(term), height: line }
    const free = places(layout, at, size).filter(
      (box) => isInside(box) && !taken.some((other) => overlaps(box, other)),
    )
    const costs = free.map((box) => costOf(layout, box))
    const spot = free[costs.indexOf(Math.min(...costs))]
    if (spot === undefined) return []
    // Downwards, most labels are wider than the space between two lanes.
    if (Math.min(...costs) >= laneCost && !layout.isDown && !isEmphasized(standing)) return []
    taken.push(spot)
    return [{ event, text, term, x: spot.x, y: spot.y + 11.5, width: size.width, standing }]
  })
}

interface Wanted extends Pick<PlacedLabel, 'event' | 'text' | 'term' | 'standing'> {
  readonly at: At
  readonly weight: number
}

function wantedTexts({ points }: Layout, lit: Lit | null): readonly Wanted[] {
  return points
    .filter(({ point, standing }) => point.label !== null || standing === 'picked')
    .map((at) => {
      const { point, standing } = at
      const full = textOf(point, lit)
      const text =
        standing === 'proof' || standing === 'forbidden'
          ? full
          : ellipsize(full, longest, longest - 1)
      return { at, event: point.event, text, term: null, standing, weight: weightOf(at) }
    })
}

/** The two ends of a selected message are labelled as sent and received, whatever else happened there. */
function textOf({ label, events, event }: Point, lit: Lit | null): string {
  const isOf = (anchor: number | null) => anchor !== null && events.includes(anchor)
  const isMessage = lit !== null && lit.message !== null
  if (isMessage && isOf(lit.first)) return 'sent'
  return label?.text ?? (isMessage && isOf(lit.last) ? 'arrives' : String(event))
}

/** The terms without a label of their own event that names them. */
function wantedTerms({ lanes, points }: Layout): readonly Wanted[] {
  const said = new Map(points.map((at) => [at.point.event, at]))
  return lanes.flatMap(({ bars, u }) =>
    bars
      .filter(
        ({ term, role }, i) => i > 0 && term > 0 && role !== 'down' && term !== bars[i - 1]?.term,
      )
      .filter(({ event }) => said.get(event)?.point.label?.namesTerm !== true)
      .map(({ t, event, term }) => {
        const standing = said.get(event)?.standing ?? 'plain'
        return { at: { t, u }, event, text: String(term), term, standing, weight: 1.5 }
      }),
  )
}

function weightOf({ point, standing }: PointAt): number {
  const weight = point.label?.weight ?? 0
  if (standing === 'forbidden' || standing === 'proof') return weight + 20
  return standing === 'picked' ? weight + 10 : standing === 'far' ? weight - 1 : weight
}

/** The possible positions of a label, the best first: above, below, beside. */
function places(
  layout: Layout,
  at: At,
  { width, height }: Pick<Box, 'width' | 'height'>,
): readonly Box[] {
  const { x, y } = pointOf(layout, at)
  const box = (left: number, top: number): Box => ({ x: left, y: top, width, height })
  const [above, below, middle] = [y - 9 - height, y + 9, y - height / 2]
  return layout.isDown
    ? [
        box(x + 9, middle),
        box(x - 9 - width, middle),
        box(x + 9, y - height),
        box(x - width / 2, above),
        box(x - width / 2, below),
      ]
    : [
        box(x - width / 2, above),
        box(x - width / 2, below),
        box(x - 4, above),
        box(x - width + 4, above),
        box(x - 4, below),
        box(x - width + 4, below),
        box(x + 9, middle),
      ]
}

function around(layout: Layout, at: At): Box {
  const { x, y } = pointOf(layout, at)
  return { x: x - 4, y: y - 4, width: 8, height: 8 }
}

const laneCost = 100

/** How much a label would hide. A lane counts most, because a gap in it looks like a crash. */
function costOf(layout: Layout, box: Box): number {
  const [from, size] = layout.isDown ? [box.x, box.width] : [box.y, box.height]
  const lanes = layout.lanes.filter(
    ({ lane, u }) => lane.kind === 'server' && u > from && u < from + size,
  )
  return laneCost * lanes.length + layout.lines.filter((each) => crosses(layout, each, box)).length
}

/** Whether a message's line passes through a box. */
function crosses({ isDown }: Layout, { from, to }: LineAt, { x, y, width, height }: Box): boolean {
  const [t0, t1, u0, u1] = isDown ? [y, y + height, x, x + width] : [x, x + width, y, y + height]
  if (Math.max(from.t, to.t) < t0 || Math.min(from.t, to.t) > t1) return false
  if (Math.max(from.u, to.u) < u0 || Math.min(from.u, to.u) > u1) return false
  const side = (t: number, u: number) =>
    Math.sign((to.t - from.t) * (u - from.u) - (to.u - from.u) * (t - from.t))
  return Math.abs(side(t0, u0) + side(t0, u1) + side(t1, u0) + side(t1, u1)) < 4
}

function overlaps(a: Box, b: Box): boolean {
  const isApart =
    a.x + a.width + 2 <= b.x ||
    b.x + b.width + 2 <= a.x ||
    a.y + a.height <= b.y ||
    b.y + b.height <= a.y
  return !isApart
}
