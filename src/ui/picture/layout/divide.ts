import type { Side } from '../../../core/world/partition'
import { distance, type Point } from './lane'
import { hullOf, nearestIn, outlineAround } from './outline'
import { pointsOf, sideRoom } from './sides'
import type { StageLayout } from './stage-layout'

/** The drawing of a partition. */
export interface Divide {
  readonly path: string
  /** Where its chip belongs. */
  readonly end: Point
  /** Points along a straight divide, for notes to keep clear of. */
  readonly points: readonly Point[]
}

/**
 * One straight line between two sides. If there are more, or no such line fits, every side but the largest gets a
 * line around it. That line is narrow between its servers, so that it passes those of other sides. Null without a partition.
 */
export function divideOf(sides: readonly Side[], layout: StageLayout): Divide | null {
  const hulls = sides
    .toSorted((a, b) => a.length - b.length)
    .map((side) => hullOf(pointsOf(side, layout)))
  const [one, other] = hulls
  if (one?.[0] === undefined || other === undefined) return null
  const straight = hulls.length === 2 ? lineBetween(one, other, layout) : null
  if (straight !== null) return straight
  const room = sideRoom(sides, layout)
  const outlines = hulls.slice(0, -1).map((hull) => outlineAround(hull, room, layout.disc / 6))
  return { path: outlines.join(''), end: one[0], points: [] }
}

const stepPx = 10

/** The line halfway between the nearest points of two hulls, or null if it would touch a disc. */
function lineBetween(
  one: readonly Point[],
  other: readonly Point[],
  { size, disc, font }: StageLayout,
): Divide | null {
  const pairs = [
    ...one.map((a) => ({ a, b: nearestIn(other, a) })),
    ...other.map((b) => ({ a: nearestIn(one, b), b })),
  ]
  const { a, b } = pairs.reduce((p, q) => (distance(q.a, q.b) < distance(p.a, p.b) ? q : p))
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
  const across = { x: (b.x - a.x) / distance(a, b), y: (b.y - a.y) / distance(a, b) }
  const offset = ({ x, y }: Point) => (x - middle.x) * across.x + (y - middle.y) * across.y
  const isApart =
    one.every((at) => offset(at) < -disc / 2) && other.every((at) => offset(at) > disc / 2)
  if (!isApart) return null
  const along = ({ x, y }: Point) => (y - middle.y) * across.x - (x - middle.x) * across.y
  const reaches = [...one, ...other].map(along)
  const points: Point[] = []
  for (let at = Math.min(...reaches) - disc; at < Math.max(...reaches) + disc; at += stepPx) {
    const [x, y] = [middle.x - across.y * at, middle.y + across.x * at]
    if (Math.min(x, y, size.width - x, size.height - y) > font) points.push({ x, y })
  }
  const [first = middle, last = middle] = [points[0], points.at(-1)]
  // The chip is at the upper end, or at the left end of a level line.
  const end = first.y + first.x / 10 < last.y + last.x / 10 ? first : last
  return { path: `M${first.x} ${first.y}L${last.x} ${last.y}`, end, points }
}
