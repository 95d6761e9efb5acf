import type { Size } from '../../parts/use-size'
import { distance, nearestOn, offsetFrom, type Disc, type Point } from './lane'
import { lowStage } from './ring'

/** A rectangle. The point is its middle. */
export type Box = Point & Size

/** A label, a chip or a card, and where it belongs. */
export interface NoteWish extends Size {
  /** The note stays as near to the edge of this circle as it can. Around a point, the radius is 0. */
  readonly anchor: Disc
  /** Of equally near places, the note takes the nearest to this point. */
  readonly towards: Point
  /**
   * A menu is drawn on top, so it covers other notes rather than a disc, and any disc rather than its own.
   * It covers another disc rather than stand far from its own.
   */
  readonly isMenu: boolean
  /** Whether the note is left out if it finds no free place beside its anchor. */
  readonly isOptional: boolean
}

/** What is on the stage before the notes. */
export interface Ground {
  readonly size: Size
  readonly discs: readonly Disc[]
  readonly boxes: readonly Box[]
  /** Points of a straight line. A note covers or crosses it only if it would otherwise be far from its anchor. */
  readonly linePoints: readonly Point[]
}

const stepPx = 6
/** The space between two notes, and to the edge of the stage. */
const margin = 3
/** The space to the left and right edges that a note keeps if it can. A low stage has none to spare. */
const edgeRoom = 14

/** In pixels of distance from the anchor. */
const costs = {
  direction: 0.2,
  line: 90,
  nearerDisc: 70,
  edgePerPx: 5,
  leftOut: 300,
  behind: 500,
  overlap: 2000,
  overlapPerPx: 200,
  farMenu: 100_000,
  ownServer: 1_000_000,
}

/**
 * Places the notes in turn, each as near to its anchor as it can be without covering a disc or an earlier note. If
 * that leaves one without room or nearer to another server, the largest notes choose first. The place of a note that is left out is null.
 */
export function placeNotes(wishes: readonly NoteWish[], ground: Ground): readonly (Box | null)[] {
  const inTurn = placeInTurn(wishes, ground)
  if (inTurn.cost < costs.overlap && !inTurn.hasMisplaced) return inTurn.boxes
  // A menu must not push other notes away.
  const areaOf = ({ width, height, isMenu }: NoteWish) => (isMenu ? 0 : width * height)
  const sorted = wishes.toSorted((a, b) => areaOf(b) - areaOf(a))
  const bySize = placeInTurn(sorted, ground)
  if (bySize.cost >= inTurn.cost) return inTurn.boxes
  return wishes.map((wish) => bySize.boxes[sorted.indexOf(wish)] ?? null)
}

function placeInTurn(wishes: readonly NoteWish[], ground: Ground) {
  const boxes: (Box | null)[] = []
  let cost = 0
  let hasMisplaced = false
  for (const wish of wishes) {
    const best = bestPlace(
      wish,
      ground,
      boxes.filter((box) => box !== null),
    )
    boxes.push(best.box)
    if (wish.isMenu) continue
    const { box } = best
    cost += box === null ? costs.overlap : best.cost
    hasMisplaced ||= box !== null && ground.discs.some((disc) => isNearer(box, disc, wish.anchor))
  }
  return { boxes, cost, hasMisplaced }
}

interface Place {
  readonly box: Box | null
  readonly cost: number
}

function bestPlace(wish: NoteWish, ground: Ground, notes: readonly Box[]): Place {
  const { anchor, towards, width, height } = wish
  const most = wish.isOptional ? costs.leftOut + 2 * anchor.radius : Infinity
  let best: Place = { box: null, cost: most }
  const ys = stepsFrom(anchor.y, height, ground.size.height)
  for (const x of stepsFrom(anchor.x, width, ground.size.width)) {
    for (const y of ys) {
      const box = { x, y, width, height }
      const away = gapTo(box, anchor) + costs.direction * Math.hypot(x - towards.x, y - towards.y)
      if (away >= best.cost) continue
      const cost = away + coveringCost(box, wish, ground, notes)
      if (cost < best.cost) best = { box, cost }
    }
  }
  return best
}

/** The middles of a note along one axis that keep it on the stage, the nearest to `start` first. */
function stepsFrom(start: number, length: number, room: number): readonly number[] {
  const [least, most] = [margin + length / 2, room - margin - length / 2]
  const steps = [least, Math.max(least, most)]
  for (let at = start % stepPx; at < most; at += stepPx) if (at > least) steps.push(at)
  return steps.toSorted((a, b) => Math.abs(a - start) - Math.abs(b - start))
}

function coveringCost(
  box: Box,
  { anchor, isMenu }: NoteWish,
  { size, discs, boxes, linePoints }: Ground,
  notes: readonly Box[],
): number {
  const overlapCost = (depth: number) =>
    depth > 0 ? costs.overlap + depth * costs.overlapPerPx : 0
  let cost = linePoints.some((point) => gapTo(box, point) < 6) ? costs.line : 0
  if (anchor.radius > 0 && sideOf(box, linePoints) !== sideOf(anchor, linePoints))
    cost += costs.line
  const toEdge = Math.min(box.x, size.width - box.x) - box.width / 2
  if (size.height >= lowStage) cost += Math.max(0, edgeRoom - toEdge) * costs.edgePerPx
  if (isMenu && gapTo(box, anchor) < anchor.radius) cost += costs.ownServer
  if (isMenu && anchor.radius > 0 && gapTo(box, anchor) > 2 * anchor.radius) cost += costs.farMenu
  for (const disc of discs) {
    cost += overlapCost(disc.radius - gapTo(box, disc))
    if (isNearer(box, disc, anchor)) cost += costs.nearerDisc
    if (anchor.radius > 0 && isBehind(box, disc, anchor)) cost += costs.behind
  }
  for (const other of [...boxes, ...notes]) {
    const across = (box.width + other.width) / 2 - Math.abs(box.x - other.x)
    const down = (box.height + other.height) / 2 - Math.abs(box.y - other.y)
    // A menu may cover a note for a moment, but what is fixed on the stage would print over it.
    const weight = isMenu && notes.includes(other) ? 0.02 : 1
    cost += weight * overlapCost(Math.min(across, down) + margin)
  }
  return cost
}

/** A note reads as its server's only if every other server is this many times as far from its middle. */
const clearLead = 1.5

/** Whether a reader could take a note for that of another server, so that it needs a line to its own. */
export function needsTie(box: Box, anchor: Disc, servers: readonly Point[]): boolean {
  const away = (server: Point) => distance(box, server) - anchor.radius
  return servers
    .filter((server) => distance(server, anchor) > 0)
    .some(
      (other) => away(other) < clearLead * away(anchor) || gapTo(box, other) < gapTo(box, anchor),
    )
}

/** A note that is nearer to another server than to its own would be read as that server's. */
function isNearer(box: Box, disc: Disc, anchor: Disc): boolean {
  return anchor.radius > 0 && gapTo(box, disc) < gapTo(box, anchor) - 1
}

/** Whether the shortest line from a box to its anchor crosses another disc. */
function isBehind(box: Box, disc: Disc, anchor: Point): boolean {
  if (disc.x === anchor.x && disc.y === anchor.y) return false
  const x = Math.max(box.x - box.width / 2, Math.min(box.x + box.width / 2, anchor.x))
  const y = Math.max(box.y - box.height / 2, Math.min(box.y + box.height / 2, anchor.y))
  return distance(nearestOn({ x, y }, anchor, disc), disc) < disc.radius
}

function sideOf(point: Point, line: readonly Point[]): number {
  return Math.sign(offsetFrom(line, point))
}

/** The distance from the edge of a box to a point; 0 inside. */
function gapTo({ x, y, width, height }: Box, point: Point): number {
  const across = Math.max(0, Math.abs(point.x - x) - width / 2)
  return Math.hypot(across, Math.max(0, Math.abs(point.y - y) - height / 2))
}
