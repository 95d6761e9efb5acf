import type { Size } from '../../parts/use-size'
import { cutPart } from '../layout/detail'
import type { Divide } from '../layout/divide'
import {
  crossingOf,
  distance,
  laneUntil,
  pointAt,
  sideStep,
  towards,
  type Lane,
  type Point,
} from '../layout/lane'
import type { RingMessage, Tag } from '../layout/ring-model'
import { within, type StageLayout } from '../layout/stage-layout'
import { sizeOfTag } from './tag'

/*
 * The places of messages while time stands still. A message's word has one place, which follows from its two ends. If
 * that place is taken, the message keeps its arrow and becomes a dot.
 */

export interface Standing {
  /** As far as the message gets. */
  readonly way: Lane
  /** Null for a quiet message, which is only a dot. */
  readonly end: 'head' | 'cross' | null
  readonly tag: Tag | null
  readonly at: Point
}

type Box = Point & Size

/** The part of its lane that a message goes. */
export function reachOf({ from, loss }: RingMessage, lane: Lane, divide: Divide | null): number {
  if (loss == null) return 1
  if (loss === 'dropped') return 0.6
  if (loss === 'down') return 0.95
  if (divide === null) return cutPart
  if (divide.line !== null) return crossingOf(lane, divide.line) ?? cutPart
  // It ends at the first fence: its sender's, or else its receiver's.
  return divide.fenced.includes(from) ? 0.12 : 0.95
}

/** By the ids of the messages. */
export function standingMessages(
  messages: readonly RingMessage[],
  layout: StageLayout,
  divide: Divide | null,
): ReadonlyMap<string, Standing> {
  const written: Written[] = []
  const found = new Map<string, Standing>()
  for (const message of inOrderOfWords(messages, layout)) {
    const lane = layout.lane(message.from, message.to)
    if (lane === null) continue
    const way = laneUntil(lane, reachOf(message, lane, divide))
    const word = wordOf(message, way, { layout, messages, written })
    if (word !== null) written.push(word)
    const end = message.tags.length === 0 ? null : message.loss == null ? 'head' : 'cross'
    const at = word?.box ?? pointAt(way, dotPart(message, messages, way, layout.font))
    found.set(message.id, { way, end, tag: word?.tag ?? null, at: { x: at.x, y: at.y } })
  }
  return found
}

/** A verdict's messages come first, and then those on long ways, because a word that is said once needs room. */
function inOrderOfWords(messages: readonly RingMessage[], layout: StageLayout) {
  const rankOf = ({ mark, from, to }: RingMessage) =>
    mark != null ? 0 : layout.areNeighbours(from, to) ? 2 : 1
  return messages.toSorted((a, b) => rankOf(a) - rankOf(b))
}

interface Written {
  readonly message: RingMessage
  readonly tag: Tag
  readonly box: Box
}

interface Surroundings {
  readonly layout: StageLayout
  readonly messages: readonly RingMessage[]
  readonly written: readonly Written[]
}

function wordOf(message: RingMessage, way: Lane, scene: Surroundings): Written | null {
  const words = message.tags.map((tag) => {
    const size = sizeOfTag(tag, scene.layout.font, message.number)
    return { message, tag, box: boxOf(message, way, size, scene) }
  })
  const free = words.find(({ box }) => isFree(box, scene))
  // A verdict names its messages by their numbers, so they are always written.
  if (message.mark != null) return free ?? words.at(-1) ?? null
  const [first] = words
  // The cross at a cut says all.
  if (first === undefined || message.loss === 'cut' || isSaid(first, scene)) return null
  return free ?? null
}

/** A long word is said once for a server's messages. From six servers on, so is every word. */
function isSaid({ message, tag, box }: Written, { layout, written }: Surroundings): boolean {
  if (box.width < 5.5 * layout.font && layout.servers.size <= 5) return false
  return written.some(
    (other) =>
      (other.message.from === message.from || other.message.to === message.to) &&
      other.message.loss === message.loss &&
      JSON.stringify(other.tag) === JSON.stringify(tag),
  )
}

function boxOf(message: RingMessage, way: Lane, size: Size, scene: Surroundings): Box {
  const { layout } = scene
  const { from, to } = message
  const hasClient = !isServerOn(from, layout) || !isServerOn(to, layout)
  const at = hasClient
    ? atClient(message, way, size, scene)
    : layout.areNeighbours(from, to)
      ? besideWay(message, way, size, scene)
      : onWay(message, way, size, scene)
  return {
    ...size,
    x: within(at.x, layout.size.width, size.width / 2 + 1),
    y: within(at.y, layout.size.height, size.height / 2 + 1),
  }
}

function isServerOn(peer: string, { servers }: StageLayout): boolean {
  return servers.has(peer)
}

/** At the client's end. */
function atClient(message: RingMessage, way: Lane, size: Size, scene: Surroundings): Point {
  const [server, client] = isServerOn(message.from, scene.layout)
    ? [way.from, way.to]
    : [way.to, way.from]
  const out = towards(server, client)
  return moved(
    client,
    out,
    halfAlong(size, out) + 0.5 * scene.layout.font + queued(message, out, scene),
  )
}

/** Between neighbours, outside the ring. If words go both ways, each stands on its right. */
function besideWay(message: RingMessage, way: Lane, size: Size, scene: Surroundings): Point {
  const { size: stage, font } = scene.layout
  const along = towards(way.from, way.to)
  const right = { x: -along.y, y: along.x }
  const middle = pointAt(way, 0.5)
  const isRightOutside =
    (middle.x - stage.width / 2) * right.x + (middle.y - stage.height / 2) * right.y > 0
  const isOnRight = isRightOutside || isAnswered(message, scene)
  const side = isOnRight ? right : { x: -right.x, y: -right.y }
  const gap = 0.5 * font + (isOnRight ? 0 : sideStep)
  return moved(middle, side, halfAlong(size, side) + gap + queued(message, side, scene))
}

/** On a long way, near the follower. If words go both ways, each stands near its receiver. */
function onWay(message: RingMessage, way: Lane, size: Size, scene: Surroundings): Point {
  const along = towards(way.from, way.to)
  const inset = halfAlong(size, along) + 1.4 * scene.layout.font + queued(message, along, scene)
  const part = inset / distance(way.from, way.to)
  const isNearSender = message.isReply && message.loss == null && !isAnswered(message, scene)
  return pointAt(way, isNearSender ? part : 1 - part)
}

/** Whether a message with a word goes the other way. */
function isAnswered({ from, to }: RingMessage, { messages }: Surroundings): boolean {
  return messages.some((other) => other.from === to && other.to === from && other.tags.length > 0)
}

/** The room that the words of earlier messages on the same way take in a direction. */
function queued({ from, to }: RingMessage, direction: Point, { written }: Surroundings): number {
  return written
    .filter(({ message }) => message.from === from && message.to === to)
    .reduce((sum, { box }) => sum + 2 * halfAlong(box, direction) + 4, 0)
}

/** How far a box reaches from its middle in a direction. */
function halfAlong({ width, height }: Size, { x, y }: Point): number {
  return (Math.abs(x) * width + Math.abs(y) * height) / 2
}

function moved({ x, y }: Point, direction: Point, length: number): Point {
  return { x: x + direction.x * length, y: y + direction.y * length }
}

function isFree(box: Box, { layout, written }: Surroundings): boolean {
  const gapTo = (other: Point, width = 0, height = 0) =>
    Math.hypot(
      Math.max(0, Math.abs(other.x - box.x) - (box.width + width) / 2),
      Math.max(0, Math.abs(other.y - box.y) - (box.height + height) / 2),
    )
  return (
    [...layout.servers.values()].every((server) => gapTo(server) >= layout.disc / 2) &&
    [...layout.captions.values()].every((at) => gapTo(at, 8 * layout.font, layout.font) > 0) &&
    written.every(({ box: other }) => gapTo(other, other.width, other.height) > 0)
  )
}

/** A dot stands in the half of the leader or the candidate, where no word does. The next to arrive is ahead. */
function dotPart(
  message: RingMessage,
  all: readonly RingMessage[],
  way: Lane,
  font: number,
): number {
  const queue = all.filter(({ from, to }) => from === message.from && to === message.to)
  const behind = queue.length - 1 - queue.indexOf(message)
  // A long queue starts further back, and then moves closer together.
  const wanted = Math.max(24, 1.4 * font) / distance(way.from, way.to)
  const gap = Math.min(wanted, 1 / Math.max(1, queue.length - 1))
  const last = Math.min(message.isReply ? 0.55 : 0.25, 1 - gap * (queue.length - 1))
  return last + behind * gap
}
