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
  /** An optional note is left out unless it finds a free place beside its anchor, and no note is shortened for it. */
  readonly isOptional: boolean
  /** A label doesn't name its server, so it must stand beside it and on its side of a partition. */
  readonly isLabel?: boolean
  /** Its place from the last time on the same ground. It stays there unless another note then finds no place. */
  readonly kept?: Box | undefined
}

/** What is on the stage before the notes. */
export interface Ground {
  readonly size: Size
  readonly discs: readonly Disc[]
  /** How far a note may reach into a disc if it has no other place: the outer part is only the room for a timer. */
  readonly rim: number
  /** The part of the stage that notes may fill before they give way; by default all that is free. */
  readonly mostFilled?: number | undefined
  readonly boxes: readonly Box[]
  /** Points of a straight line. A note covers or crosses it only if it would otherwise be far from its anchor. */
  readonly linePoints: readonly Point[]
  /** Circles that together cover the lines around groups of servers. A note keeps off them if it can. */
  readonly outline?: readonly Disc[] | undefined
  /** Messages that stand still are placed after the notes, and one with entries may have room only in the middle of the ring. */
  readonly keepsMiddleFree?: boolean
}

const stepPx = 6
/** Notes are measured in whole pixels, so a corner may be this much further out. */
const roundingPx = Math.SQRT1_2
/** The space between two notes, and to the edge of the stage. */
const margin = 3
/** A note that is nearer than this to a line covers it. */
const lineRoom = 6
/** The space to the left and right edges that a note keeps if it can. A low stage has none to spare. */
const edgeRoom = 14
/** How many other orders are tried on a crowded stage. */
const mostTries = 10

/** In pixels of distance from the anchor. */
const costs = {
  direction: 0.2,
  line: 90,
  nearerDisc: 70,
  inside: 150,
  edgePerPx: 5,
  leftOut: 300,
  apart: 1000,
  behind: 500,
  middle: 1500,
  across: 500,
  overlap: 2000,
  overlapPerPx: 200,
  stray: 10_000,
  farMenu: 100_000,
  missing: 100_000,
  ownServer: 1_000_000,
}

/**
 * Places the notes in turn, each as near to its anchor as it can be. If that leaves one without a good place, it
 * chooses first in the next try.
 *
 * Invariant: only a menu covers a disc or another note, or leaves the stage. Any other note without a free place is
 * left out, and its place is null.
 */
export function placeNotes(wishes: readonly NoteWish[], ground: Ground): readonly (Box | null)[] {
  let best = placeInTurn(wishes, wishes, ground)
  if (wishes.some(({ kept }) => kept)) {
    const freed = wishes.map((wish) => ({ ...wish, kept: undefined }))
    return isComplete(wishes, best.boxes) ? best.boxes : placeNotes(freed, ground)
  }
  let [order, { worst }] = [wishes, best]
  for (let tries = 0; tries < mostTries && worst !== null && worst !== order[0]; tries++) {
    order = [worst, ...order.filter((wish) => wish !== worst)]
    const tried = placeInTurn(wishes, order, ground)
    // If a note has to give way, the first order decides which.
    if (tried.cost < best.cost && isComplete(wishes, tried.boxes)) best = tried
    worst = tried.worst
  }
  return best.boxes
}

/** The places of the notes, or null if they fill too much, or one that is not optional is left out. */
export function placeIfRoomy(
  wishes: readonly NoteWish[],
  ground: Ground,
): readonly (Box | null)[] | null {
  const needed = wishes.filter(({ isMenu, isOptional }) => !isMenu && !isOptional)
  const filled = needed.reduce((sum, { width, height }) => sum + width * height, 0)
  if (filled > (ground.mostFilled ?? 1) * ground.size.width * ground.size.height) return null
  const boxes = placeNotes(wishes, ground)
  return isComplete(wishes, boxes) ? boxes : null
}

/** Whether about a disc would fit between a label and its server, and another server is nearer. Otherwise its line is enough. */
export function isStray(box: Box | null, wish: NoteWish, discs: readonly Disc[]): boolean {
  const { isLabel = false, anchor } = wish
  if (!isLabel || box === null || gapTo(box, anchor) <= 2.9 * anchor.radius) return false
  return discs.some((disc) => isNearer(box, disc, anchor))
}

function isComplete(wishes: readonly NoteWish[], boxes: readonly (Box | null)[]): boolean {
  return wishes.every((wish, i) => wish.isOptional || boxes[i] !== null)
}

/** The places of the notes if they choose in this order, and the note that fares worst, unless all fare well. */
function placeInTurn(wishes: readonly NoteWish[], order: readonly NoteWish[], ground: Ground) {
  const boxes = wishes.map(({ kept }) => kept ?? null)
  let total = 0
  let worst: NoteWish | null = null
  let worstCost = costs.nearerDisc
  for (const wish of order) {
    if (wish.kept) continue
    const placed = boxes.filter((box) => box !== null)
    const { box, cost } = bestPlace(wish, ground, placed)
    boxes[wishes.indexOf(wish)] = box
    // A menu must not push other notes away.
    if (wish.isMenu) continue
    const paid = box !== null ? cost : wish.isOptional ? costs.overlap : costs.missing
    total += paid
    if (paid > worstCost) [worst, worstCost] = [wish, paid]
  }
  return { boxes, cost: total, worst }
}

interface Place {
  readonly box: Box | null
  readonly cost: number
}

function bestPlace(wish: NoteWish, ground: Ground, notes: readonly Box[]): Place {
  const { anchor, towards, width, height } = wish
  const most = wish.isOptional ? costs.leftOut + 2 * anchor.radius : Infinity
  let best: Place = { box: null, cost: most }
  const isTooLarge = width + margin > ground.size.width || height + margin > ground.size.height
  if (isTooLarge && !wish.isMenu) return best
  const taken = [...ground.boxes, ...notes]
  const ys = stepsFrom(anchor.y, height, ground.size.height)
  for (const x of stepsFrom(anchor.x, width, ground.size.width)) {
    const aside = costs.direction * Math.abs(x - towards.x)
    if (Math.abs(x - anchor.x) - width / 2 + aside >= best.cost) continue
    // Only these can touch a note in this column.
    const isNear = (other: Point, reach: number) => Math.abs(other.x - x) < width / 2 + reach + 1
    const boxes = taken.filter((other) => isNear(other, other.width / 2))
    const discs = ground.discs.filter((disc) => isNear(disc, disc.radius))
    const line = ground.linePoints.filter((point) => isNear(point, lineRoom))
    for (const y of ys) {
      const box = { x, y, width, height }
      const gap = gapTo(box, anchor)
      // The rest of the column is even further from the anchor.
      if (gap + aside >= best.cost) break
      const away = gap + costs.direction * Math.hypot(x - towards.x, y - towards.y)
      if (away >= best.cost) continue
      if (!wish.isMenu && !isFree(box, boxes, discs, ground.rim)) continue
      const onLine = line.some((point) => gapTo(box, point) < lineRoom) ? costs.line : 0
      if (away + onLine >= best.cost) continue
      const cost = away + onLine + coveringCost(box, wish, ground, notes)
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
  // A note begins at a whole pixel, so that its text is sharp.
  return steps
    .map((at) => Math.round(at - length / 2) + length / 2)
    .toSorted((a, b) => Math.abs(a - start) - Math.abs(b - start))
}

function isFree(box: Box, taken: readonly Box[], discs: readonly Disc[], rim: number): boolean {
  return (
    taken.every((other) => overlapOf(box, other) <= -roundingPx) &&
    discs.every((disc) => gapTo(box, disc) >= disc.radius - rim + roundingPx)
  )
}

/** How deep two boxes overlap; negative if they are apart. */
export function overlapOf(a: Box, b: Box): number {
  const across = (a.width + b.width) / 2 - Math.abs(a.x - b.x)
  return Math.min(across, (a.height + b.height) / 2 - Math.abs(a.y - b.y))
}

function coveringCost(
  box: Box,
  wish: NoteWish,
  { size, discs, boxes, linePoints, outline, keepsMiddleFree = false }: Ground,
  notes: readonly Box[],
): number {
  const { anchor, isMenu } = wish
  const overlapCost = (depth: number) =>
    depth > 0 ? costs.overlap + depth * costs.overlapPerPx : 0
  let cost = isStray(box, wish, discs) ? costs.stray : 0
  if (wish.isLabel === true && gapTo(box, anchor) > 2.4 * anchor.radius) cost += costs.apart
  const middle = { x: size.width / 2, y: size.height / 2 }
  if (keepsMiddleFree && !isMenu && gapTo(box, middle) < anchor.radius / 2) cost += costs.middle
  // Inside the ring, trails would strike a label through.
  if (wish.isLabel === true && distance(box, middle) < distance(anchor, middle) - anchor.radius)
    cost += costs.inside
  if (anchor.radius > 0 && sideOf(box, linePoints) !== sideOf(anchor, linePoints))
    cost += wish.isLabel === true ? costs.stray : costs.across
  if (outline?.some((disc) => gapTo(box, disc) < disc.radius)) cost += costs.line
  const toEdge = Math.min(box.x, size.width - box.x) - box.width / 2
  if (size.height >= lowStage) cost += Math.max(0, edgeRoom - toEdge) * costs.edgePerPx
  if (isMenu && gapTo(box, anchor) < anchor.radius) cost += costs.ownServer
  if (isMenu && anchor.radius > 0 && gapTo(box, anchor) > 2 * anchor.radius) cost += costs.farMenu
  for (const disc of discs) {
    cost += overlapCost(disc.radius - gapTo(box, disc))
    if (isNearer(box, disc, anchor)) cost += costs.nearerDisc
    if (isBehind(box, disc, anchor)) cost += costs.behind
  }
  for (const other of [...boxes, ...notes]) {
    // A menu may cover a note for a moment, but what is fixed on the stage would print over it.
    const weight = isMenu && notes.includes(other) ? 0.02 : 1
    cost += weight * overlapCost(overlapOf(box, other) + margin)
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
  return anchor.radius > 0 && gapTo(box, disc) < gapTo(box, anchor)
}

/** Whether the shortest line from a box to its server crosses another disc. */
function isBehind(box: Box, disc: Disc, anchor: Disc): boolean {
  if (anchor.radius === 0 || (disc.x === anchor.x && disc.y === anchor.y)) return false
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
  const down = Math.max(0, Math.abs(point.y - y) - height / 2)
  // This is the innermost loop, and Math.hypot is slow.
  return Math.sqrt(across * across + down * down)
}
