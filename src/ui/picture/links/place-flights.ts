import { offsetFrom, pointAt, type Lane, type Point } from '../layout/lane'
import { overlapOf, type Box } from '../layout/place-notes'
import type { StageLayout } from '../layout/stage-layout'
import type { Size } from '../../parts/use-size'

/** A message with its size, and the part of its lane that it has gone. */
export interface FlightBox extends Size {
  readonly lane: Lane
  readonly part: number
}

/** What is on the stage before the messages. */
export interface Obstacles {
  readonly size: Size
  /** Names, terms and labels. A message covers them only if it has no other place. */
  readonly words: readonly Box[]
  /** On a crowded stage, a message may reach over the rim of a disc. */
  readonly discs: readonly Box[]
  /** Points of a partition's line. A message whose lane crosses it stays on the side of its sender. */
  readonly divide: readonly Point[]
}

export interface Placed extends Point {
  /** Whether the message has no good place: it covers words or much of another one, or is far from its link. */
  readonly isCramped: boolean
}

/** The space around a message, for its tip. */
const tipRoom = 5

/** In pixels of distance. A message far from its link would be read as another link's, so some overlap is better. */
const costs = {
  aside: 2.5,
  beyond: 4,
  words: 10_000,
  across: 2000,
  onLine: 90,
  tipPerPx: 3,
  discPerPx: 4,
  messagePerPx: 8,
}

const crampedCost = 220

const stepPx = 6
const offsets = Array.from({ length: 49 }, (_, i) => (i - 24) * stepPx)

/** Steps along the lane and to its right that a message may take to find room, the cheapest first. */
const detours = offsets
  .flatMap((aside) =>
    offsets.map((along) => ({ along, aside, cost: Math.hypot(along, costs.aside * aside) })),
  )
  .toSorted((a, b) => a.cost - b.cost || b.aside - a.aside || b.along - a.along)

/** Puts each message on the stage, as near to its true place as it can be without covering words or an earlier one. */
export function placeFlights(flights: readonly FlightBox[], scene: Obstacles): readonly Placed[] {
  const earlier: Box[] = []
  return flights.map((flight) => {
    const { box, cost } = bestPlace(flight, scene, earlier)
    earlier.push(box)
    return { x: box.x, y: box.y, isCramped: cost > crampedCost }
  })
}

/** The part of a disc's width and height that its name, its term and its crown take. */
const wordsInDisc = { width: 0.76, height: 0.8 }

export function sceneOf(
  { size, disc, servers }: StageLayout,
  labels: readonly Box[],
  divide: readonly Point[],
): Obstacles {
  const inDiscs = ({ width, height }: Size) =>
    [...servers.values()].map((at) => ({ ...at, width: width * disc, height: height * disc }))
  const words = [...inDiscs(wordsInDisc), ...labels]
  return { size, words, discs: inDiscs({ width: 0.9, height: 0.9 }), divide }
}

function bestPlace(
  flight: FlightBox,
  scene: Obstacles,
  earlier: readonly Box[],
): { box: Box; cost: number } {
  const { lane, part, width, height } = flight
  const [dx, dy] = [lane.to.x - lane.from.x, lane.to.y - lane.from.y]
  const length = Math.hypot(dx, dy) || 1
  const reach = crossingOf(lane, scene.divide)
  let best = { box: { ...lane.from, width, height }, cost: Infinity }
  for (const detour of detours) {
    if (detour.cost >= best.cost) break
    const wanted = Math.min(reach, part) + detour.along / length
    const onLane = pointAt(lane, within(wanted, 0, 1))
    // A short lane goes on straight beyond its ends.
    const beyond = wanted - within(wanted, 0, 1)
    const x = onLane.x + dx * beyond - (dy / length) * detour.aside
    const y = onLane.y + dy * beyond + (dx / length) * detour.aside
    const box = {
      x: within(x, width / 2 + 1, scene.size.width - width / 2 - 1),
      y: within(y, height / 2 + 1, scene.size.height - height / 2 - 1),
      width,
      height,
    }
    const cost =
      detour.cost +
      (reach < 1 ? crossingCost(box, scene.divide, lane.from) : 0) +
      Math.abs(beyond) * length * costs.beyond +
      coveringCost(box, scene, earlier)
    if (cost < best.cost) best = { box, cost }
  }
  return best
}

function coveringCost(box: Box, { words, discs }: Obstacles, earlier: readonly Box[]): number {
  let cost = 0
  for (const other of words) {
    // One pixel more, because places are rounded.
    if (depthIn(box, other, 1) > 0) cost += costs.words
    cost += depthIn(box, other, tipRoom) * costs.tipPerPx
  }
  for (const other of discs) cost += depthIn(box, other, tipRoom) * costs.discPerPx
  for (const other of earlier) cost += depthIn(box, other, 2 * tipRoom) * costs.messagePerPx
  return cost
}

/** The part of a lane at which it crosses a straight line, or 1 if it doesn't. */
export function crossingOf(lane: Lane, line: readonly Point[]): number {
  const [from, to] = [offsetFrom(line, lane.from), offsetFrom(line, lane.to)]
  return from * to < 0 ? from / (from - to) : 1
}

/** A box should be on the same side of a line as a point. If it has no room there, it may stand on the line. */
function crossingCost({ x, y, width, height }: Box, line: readonly Point[], from: Point): number {
  const side = offsetFrom(line, from)
  if (offsetFrom(line, { x, y }) * side < 0) return costs.across
  const isOnLine = [x - width / 2, x + width / 2].some((x) =>
    [y - height / 2, y + height / 2].some((y) => offsetFrom(line, { x, y }) * side < 0),
  )
  return isOnLine ? costs.onLine : 0
}

/** How far one box has to move to be `gap` pixels away from the other. */
function depthIn(a: Box, b: Box, gap: number): number {
  return Math.max(0, overlapOf(a, b) + gap)
}

function within(value: number, least: number, most: number): number {
  return Math.min(most, Math.max(least, value))
}
