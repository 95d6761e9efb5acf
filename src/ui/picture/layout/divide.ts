import type { Side } from '../../../core/world/partition'
import { distance, pairOf, type Point } from './lane'
import { hullOf, nearestIn, outlineAround } from './outline'
import { isLinePartition, pointsOf, sideRoom } from './sides'
import { within, type StageLayout } from './stage-layout'

/** The drawing of a partition. */
export interface Divide {
  readonly path: string
  /** The ends of a straight line. Null if the path goes around islands. */
  readonly line: readonly [Point, Point] | null
  /** The servers on islands. */
  readonly fenced: readonly string[]
}

/**
 * One straight line between two sides. If there are more, or no such line fits, every side but the largest is an
 * island. Its line is narrow between its servers, so that it passes those of other sides. Null without a partition.
 */
export function divideOf(sides: readonly Side[], layout: StageLayout): Divide | null {
  const bySize = sides.toSorted((a, b) => a.length - b.length)
  const hulls = bySize.map((side) => hullOf(pointsOf(side, layout)))
  const [one, other] = hulls
  if (one === undefined || other === undefined) return null
  const straight = isLinePartition(sides, [...layout.servers.keys()])
    ? lineBetween(one, other, layout)
    : null
  if (straight !== null) return straight
  const room = sideRoom(sides, layout)
  const outlines = hulls.slice(0, -1).map((hull) => outlineAround(hull, room, layout.disc / 6))
  return { path: outlines.join(''), line: null, fenced: bySize.slice(0, -1).flat() }
}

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
  const endAt = (at: number) => ({
    x: within(middle.x - across.y * at, size.width, font / 2),
    y: within(middle.y + across.x * at, size.height, font / 2),
  })
  const [first, last] = [Math.min(...reaches) - disc / 2, Math.max(...reaches) + disc / 2]
  const line = [endAt(first), endAt(last)] as const
  return { path: `M${pairOf(line[0])}L${pairOf(line[1])}`, line, fenced: [] }
}
