import { distance, nearestOn, type Disc, type Point } from './lane'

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

/** The smallest distance from a point of one group to the hull of another. */
export function gapBetween(groups: readonly (readonly Point[])[]): number {
  const distances = groups.flatMap((group) => {
    const hull = hullOf(group)
    const others = groups.filter((other) => other !== group).flat()
    return others.map((point) => distance(nearestIn(hull, point), point))
  })
  return Math.min(...distances)
}

/** An outline at a distance from the corners of a convex polygon, which go clockwise. Its own corners are round. */
export function outlineAround(points: readonly Point[], distance: number): string {
  const [first] = points
  if (first === undefined) return ''
  if (points.length === 1) {
    const { x, y } = first
    const [left, right] = [at(x - distance, y), at(x + distance, y)]
    return `M${left}A${distance} ${distance} 0 1 1 ${right}A${distance} ${distance} 0 1 1 ${left}Z`
  }
  const sides = points.map((from, i) =>
    sideOf(from, points[(i + 1) % points.length] ?? from, distance),
  )
  const path = sides.map(({ start, end }, i) => {
    const next = sides[(i + 1) % sides.length]
    return `${i === 0 ? `M${start}` : ''}L${end}A${distance} ${distance} 0 0 1 ${next?.start ?? start}`
  })
  return `${path.join('')}Z`
}

/** Circles along the sides of a polygon, whose outer edges follow `outlineAround`. */
export function discsAlong(points: readonly Point[], radius: number): readonly Disc[] {
  return points.flatMap(({ x, y }, i) => {
    const to = points[(i + 1) % points.length] ?? { x, y }
    return [0, 0.2, 0.4, 0.6, 0.8].map((part) => ({
      x: x + (to.x - x) * part,
      y: y + (to.y - y) * part,
      radius,
    }))
  })
}

/** Moves one side of the outline outwards. The order is clockwise on the screen, so outwards is to the left. */
function sideOf(from: Point, to: Point, distance: number) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const out = {
    x: ((to.y - from.y) / length) * distance,
    y: (-(to.x - from.x) / length) * distance,
  }
  return { start: at(from.x + out.x, from.y + out.y), end: at(to.x + out.x, to.y + out.y) }
}

function at(x: number, y: number): string {
  return `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`
}
