import { distance, nearestOn, pairOf, towards, type Point } from './lane'

/** The corners of the smallest convex polygon around some points, clockwise on the screen. */
export function hullOf(points: readonly Point[]): readonly Point[] {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y)
  if (sorted.length < 3) return sorted
  return [...halfHull(sorted), ...halfHull(sorted.toReversed())]
}

/** From the first point to the last, without the last. */
function halfHull(points: readonly Point[]): readonly Point[] {
  const hull: Point[] = []
  for (const point of points) {
    while (hull.length > 1 && !turnsRight(hull.at(-2), hull.at(-1), point)) hull.pop()
    hull.push(point)
  }
  return hull.slice(0, -1)
}

function turnsRight(a: Point | undefined, b: Point | undefined, c: Point): boolean {
  if (a === undefined || b === undefined) return true
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 0
}

/** The point of a convex polygon that is nearest to another point: that point itself if it is inside. */
export function nearestIn(hull: readonly Point[], to: Point): Point {
  if (hull.length > 2 && hull.every((a, i) => turnsRight(a, hull[(i + 1) % hull.length], to)))
    return to
  const onSides = hull.map((a, i) => nearestOn(a, hull[(i + 1) % hull.length] ?? a, to))
  return onSides.toSorted((a, b) => distance(a, to) - distance(b, to))[0] ?? to
}

/** The smallest distance from the hull of an island to a point of another group. All groups but the largest are islands. */
export function gapBetween(groups: readonly (readonly Point[])[]): number {
  const islands = groups.toSorted((a, b) => a.length - b.length).slice(0, -1)
  const distances = islands.flatMap((group) => {
    const hull = hullOf(group)
    const others = groups.filter((other) => other !== group).flat()
    return others.map((point) => distance(nearestIn(hull, point), point))
  })
  return Math.min(...distances)
}

/** An outline at the distance `radius` around the corners of a convex polygon, which go clockwise. */
export function outlineAround(points: readonly Point[], radius: number): string {
  const [first] = points
  if (first === undefined) return ''
  const arc = `A${radius} ${radius} 0`
  if (points.length === 1) {
    const [left, right] = [-radius, radius].map((dx) => pairOf({ x: first.x + dx, y: first.y }))
    return `M${left}${arc} 1 1 ${right}${arc} 1 1 ${left}Z`
  }
  const sides = points.map((from, i) => sideOf(from, points[i + 1] ?? first, radius))
  const path = sides.map(({ start, end }, i) => {
    const next = sides[(i + 1) % sides.length]?.start ?? start
    return `${i === 0 ? `M${pairOf(start)}` : ''}L${pairOf(end)}${arc} 0 1 ${pairOf(next)}`
  })
  return `${path.join('')}Z`
}

/** One side of the outline. The order is clockwise on the screen, so outwards is to the left. */
function sideOf(from: Point, to: Point, radius: number): { start: Point; end: Point } {
  const along = towards(from, to)
  const outside = ({ x, y }: Point) => ({ x: x + radius * along.y, y: y - radius * along.x })
  return { start: outside(from), end: outside(to) }
}
