import type { Side } from '../../../core/world/partition'
import { distance, pairOf, type Point } from './lane'
import { hullOf, nearestIn, outlineAround } from './outline'
import { isLinePartition, pointsOf, sideRoom, sitsTogether } from './sides'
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
 * island with a fence. Null without a partition.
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
  const islands = bySize.slice(0, -1)
  const groups = islands.flatMap((side) => fencedGroupsOf(side, layout))
  const room = sideRoom([...groups, ...bySize.slice(-1)], layout)
  const fences = groups.map((group) => outlineAround(hullOf(pointsOf(group, layout)), room))
  return { path: fences.join(''), line: null, fenced: islands.flat() }
}

/** Neighbours share a fence, unless a server of another side was moved between them. Otherwise each server has its own. */
function fencedGroupsOf(side: Side, layout: StageLayout): readonly Side[] {
  const hull = hullOf(pointsOf(side, layout))
  const isClear = [...layout.servers].every(
    ([id, at]) =>
      side.some((each) => each === id) || distance(nearestIn(hull, at), at) > layout.disc,
  )
  const sharesFence = isClear && sitsTogether(side, [...layout.servers.keys()])
  return sharesFence ? [side] : side.map((id) => [id])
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
