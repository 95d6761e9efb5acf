import type { ServerId } from '../../../core/raft/index'
import type { Peer } from '../../../core/server/messages'
import type { Spot } from '../../../playground/store/selection-store'
import { laneAlong, linkLine, reversed, type Disc, type Lane, type Point } from './lane'
import {
  haloRoom,
  layoutRing,
  measureOf,
  type Ring,
  type ServerPosition,
  type StageKind,
} from './ring'
import type { Size } from '../../parts/use-size'

/**
 * The positions of everything on the stage, and the paths between them. A pure function of the peers, the
 * stage's size, and the servers that the user has moved.
 */
export interface StageLayout {
  readonly kind: StageKind
  readonly size: Size
  /** The diameter of a server's disc. */
  readonly disc: number
  /** The smallest distance between a disc and the edge of the stage. */
  readonly besides: number
  readonly isTerse: boolean
  readonly servers: ReadonlyMap<string, ServerPosition>
  readonly clients: ReadonlyMap<string, ClientBox>
  /** Every link between two servers, once. */
  readonly links: readonly Link[]
  /** The path of a message, or null if one end is not on the stage. */
  lane(from: Peer, to: Peer): Lane | null
  /** The line between the centres of two peers. */
  line(a: Peer, b: Peer): Lane | null
  placeAt(spot: Spot): ServerPosition
  /** The spot to keep for a server that is moved to this point. It is never outside the stage. */
  spotAt(point: Point): Spot
}

/** A client's card. The point is its middle. */
export interface ClientBox extends Point, Size {
  readonly id: string
}

export interface Link {
  readonly a: ServerId
  readonly b: ServerId
}

/**
 * The space between the sender's edge and the beginning of a message's path. At its end the message's shape
 * must not cover the receiver.
 */
const roomAtStart = 14
const roomAtEnd = 20

type Moved = Readonly<Record<string, Spot>>

/** Lines keep this distance from the top and the left edge. */
const lineMargin = 6

export function layoutStage(
  servers: readonly ServerId[],
  clients: readonly ClientBox[],
  size: Size,
  kind: StageKind,
  moved: Moved = {},
  ring: Ring = layoutRing(servers.length, size, kind),
): StageLayout {
  const { placeAt, spotAt } = spotsOn(size, ring.disc, measureOf(servers.length, kind).label)
  const serverPlaces = new Map<string, ServerPosition>()
  servers.forEach((id, i) => {
    const spot = moved[id]
    const place = spot === undefined ? ring.places[i] : placeAt(spot)
    if (place !== undefined) serverPlaces.set(id, place)
  })
  const clientPlaces = new Map(clients.map((box) => [box.id, box]))

  const discs = new Map<string, Disc>([
    ...[...serverPlaces].map(([id, { x, y }]) => [id, { x, y, radius: ring.disc / 2 }] as const),
    ...[...clientPlaces].map(
      ([id, place]) => [id, { ...place, radius: place.height / 2 }] as const,
    ),
  ])
  const labels = [...serverPlaces.values()].map(labelBeside(ring.disc, ring.isTerse))
  // On the ring, no server is between two others.
  const isRing = servers.every((id) => moved[id] === undefined)
  const line = linesBetween(discs, (a, b, others) => {
    if (clientPlaces.has(a) || clientPlaces.has(b)) return [...others, ...labels]
    return isRing ? [] : others
  })
  return {
    kind,
    size,
    disc: ring.disc,
    besides: Math.min(...ring.places.map(({ x }) => Math.min(x, size.width - x) - ring.disc / 2)),
    isTerse: ring.isTerse,
    servers: serverPlaces,
    clients: clientPlaces,
    links: servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ a, b }))),
    line,
    placeAt,
    spotAt,
    lane(from, to) {
      const way = line(from, to)
      if (way === null) return null
      const radius = (peer: Peer) => discs.get(peer)?.radius ?? 0
      return laneAlong(way, radius(from) + roomAtStart, radius(to) + roomAtEnd)
    },
  }
}

/** Converts between spots and points, which keep a disc's distance from the edges of the stage. */
function spotsOn(size: Size, disc: number, label: number) {
  const edge = disc / 2 + haloRoom
  const room = { x: size.width - 2 * edge, y: size.height - 2 * edge }
  return {
    placeAt(spot: Spot): ServerPosition {
      const point = { x: edge + spot.x * room.x, y: edge + spot.y * room.y }
      const isLeft = point.x < size.width / 2
      const hasRoom = (isLeft ? point.x : size.width - point.x) >= disc / 2 + label
      return { ...point, side: isLeft === hasRoom ? 'left' : 'right' }
    },
    spotAt({ x, y }: Point): Spot {
      return { x: partOf(x - edge, room.x), y: partOf(y - edge, room.y) }
    },
  }
}

type Obstacles = (a: Peer, b: Peer, others: readonly Disc[]) => readonly Disc[]

/** Finds the line between two peers once, when it is first needed. */
function linesBetween(discs: ReadonlyMap<string, Disc>, obstaclesOf: Obstacles) {
  const lines = new Map<string, Lane>()
  return (a: Peer, b: Peer): Lane | null => {
    const [from, to] = [discs.get(a), discs.get(b)]
    if (from === undefined || to === undefined) return null
    const known = lines.get(`${a}>${b}`)
    if (known !== undefined) return known
    const others = [...discs.values()].filter((disc) => disc !== from && disc !== to)
    const found = linkLine(from, to, obstaclesOf(a, b, others), lineMargin)
    lines.set(`${a}>${b}`, found)
    lines.set(`${b}>${a}`, reversed(found))
    return found
  }
}

/** The part of a length, from 0 to 1. */
function partOf(at: number, length: number): number {
  return Math.min(1, Math.max(0, at / (length || 1)))
}

/** A label is kept free by a disc of about its size. */
function labelBeside(disc: number, isTerse: boolean): (place: ServerPosition) => Disc {
  const [away, radius] = isTerse ? [disc / 2 + 34, 13] : [disc / 2 + 50, 24]
  return ({ x, y, side }) => ({ x: side === 'left' ? x - away : x + away, y, radius })
}
