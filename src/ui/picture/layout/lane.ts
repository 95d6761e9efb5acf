/**
 * The path of a message from the edge of one disc to the edge of another. It is bent if a straight line would
 * pass behind a third disc. Messages in opposite directions each keep to their right.
 */
export interface Lane {
  readonly from: Point
  readonly to: Point
  /** The control point of the quadratic Bézier curve. For a straight path it is the middle. */
  readonly bend: Point
}

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Disc extends Point {
  readonly radius: number
}

/** The distance between a message's path and the link's line, in pixels. */
export const sideStep = 8

/** How far a line can be bent, in the order in which the bends are tried. */
const bends = [0, 20, -20, 40, -40, 70, -70, 110, -110, 150, -150, 200, -200]

/** The line of a link between the centres of two discs. It is bent around other discs if necessary. */
export function linkLine(from: Point, to: Point, others: readonly Disc[]): Lane {
  const along = towards(from, to)
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
  for (const offset of bends) {
    const bend = { x: middle.x - along.y * offset, y: middle.y + along.x * offset }
    const line = { from, to, bend }
    if (others.every((disc) => isClear(line, disc))) return line
  }
  return { from, to, bend: middle }
}

function isClear(line: Lane, disc: Disc): boolean {
  for (let i = 1; i < 32; i++)
    if (distance(pointAt(line, i / 32), disc) < disc.radius + 9) return false
  return true
}

/** The path of messages along a link's line, on the right-hand side, from edge to edge. */
export function laneAlong(line: Lane, fromRadius: number, toRadius: number): Lane {
  const out = towards(line.from, line.bend)
  const into = towards(line.bend, line.to)
  const along = towards(line.from, line.to)
  const aside = { x: -along.y * sideStep, y: along.x * sideStep }
  return {
    from: {
      x: line.from.x + out.x * fromRadius + aside.x,
      y: line.from.y + out.y * fromRadius + aside.y,
    },
    to: {
      x: line.to.x - into.x * toRadius + aside.x,
      y: line.to.y - into.y * toRadius + aside.y,
    },
    bend: { x: line.bend.x + aside.x, y: line.bend.y + aside.y },
  }
}

/** The same line in the opposite direction. */
export function reversed({ from, to, bend }: Lane): Lane {
  return { from: to, to: from, bend }
}

/** The position after a part of the path, 0 to 1. */
export function pointAt({ from, bend, to }: Lane, part: number): Point {
  const rest = 1 - part
  return {
    x: rest * rest * from.x + 2 * rest * part * bend.x + part * part * to.x,
    y: rest * rest * from.y + 2 * rest * part * bend.y + part * part * to.y,
  }
}

/** The path from its start up to a part of it. */
export function laneUntil(lane: Lane, part: number): Lane {
  return { from: lane.from, bend: between(lane.from, lane.bend, part), to: pointAt(lane, part) }
}

/** The point after a part of the straight way from `a` to `b`. */
export function between(a: Point, b: Point, part: number): Point {
  return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part }
}

/** The direction in degrees: 0 to the right, clockwise. */
export function headingOf({ from, to }: Lane): number {
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
}

export function pathOf({ from, bend, to }: Lane): string {
  return `M${pairOf(from)}Q${pairOf(bend)} ${pairOf(to)}`
}

/** A point as it is written in a path. */
export function pairOf({ x, y }: Point): string {
  return `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`
}

/** The point between `a` and `b` that is nearest to another point. */
export function nearestOn(a: Point, b: Point, to: Point): Point {
  const length = distance(a, b) ** 2 || 1
  const part = ((to.x - a.x) * (b.x - a.x) + (to.y - a.y) * (b.y - a.y)) / length
  const along = Math.min(1, Math.max(0, part))
  return between(a, b, along)
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

/** The part of a lane at which it crosses a straight line, or null if it doesn't. */
export function crossingOf(lane: Lane, [from, to]: readonly [Point, Point]): number | null {
  const along = towards(from, to)
  const offsetOf = ({ x, y }: Point) => along.x * (y - from.y) - along.y * (x - from.x)
  const [start, end] = [offsetOf(lane.from), offsetOf(lane.to)]
  return start * end < 0 ? start / (start - end) : null
}

/** The direction from `a` to `b`, with the length 1. */
export function towards(a: Point, b: Point): Point {
  const length = distance(a, b) || 1
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length }
}
