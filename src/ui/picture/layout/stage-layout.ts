import type { ServerId } from '../../../core/raft/index'
import type { Peer } from '../../../core/server/messages'

import type { Size } from '../../parts/use-size'
import { between, distance, laneAlong, linkLine, reversed, type Lane, type Point } from './lane'
import { fontFor, haloRoom, layoutRing } from './ring'

/**
 * The positions of the servers, and the paths between them. A pure function of the servers, the stage's size, and
 * the servers that the user has moved.
 */
export interface StageLayout {
  readonly size: Size
  /** The diameter of a server's disc. */
  readonly disc: number
  /** The size of text, in pixels. */
  readonly font: number
  readonly servers: ReadonlyMap<string, Point>
  /** Every link between two servers, once. */
  readonly links: readonly Link[]
  /** The path of a message, or null if neither end is a server on the stage. */
  lane(from: Peer, to: Peer): Lane | null
  /** The line between the centres of two servers. */
  line(a: Peer, b: Peer): Lane | null
  /** Where the letter of a server's client stands: on the outer rim of its disc. `place` counts the clients there, and `letters` is the length of its name. */
  dockOf(server: string, place: number, letters: number): Point | null
  /** The middle of the word beside each server: above the upper ones, and below the others. Empty beside rows. */
  readonly captions: ReadonlyMap<string, Point>
  /** Whether two servers have seats next to each other, so that the way between them is short. */
  areNeighbours(a: Peer, b: Peer): boolean
  placeAt(spot: Spot): Point
  /** The spot to keep for a server that is moved to this point. It is never outside the stage. */
  spotAt(point: Point): Spot
}

export interface Link {
  readonly a: ServerId
  readonly b: ServerId
}

/** A place on the stage as a part of its width and height, so that it fits every size of it. */
type Spot = Point

export type Moved = Readonly<Record<string, Spot>>

export function layoutStage(
  servers: readonly ServerId[],
  size: Size,
  moved: Moved = {},
  hasCaptions = false,
): StageLayout {
  const ring = layoutRing(servers.length, size, hasCaptions)
  // Spots keep a disc's distance from the edges of the stage.
  const edge = ring.disc / 2 + haloRoom
  const room = { x: size.width - 2 * edge, y: size.height - 2 * edge }
  const placeAt = ({ x, y }: Spot) => ({ x: edge + x * room.x, y: edge + y * room.y })
  const font = fontFor(size)
  const places = new Map<string, Point>()
  servers.forEach((id, i) => {
    const spot = moved[id]
    const place = spot === undefined ? ring.places[i] : placeAt(spot)
    if (place !== undefined) places.set(id, place)
  })
  const seats: Seats = { size, font, radius: ring.disc / 2, places }
  const isRing = servers.every((id) => moved[id] === undefined)
  const line = (a: Peer, b: Peer) => lineBetween(seats, a, b, isRing)
  return {
    size,
    disc: ring.disc,
    font,
    servers: places,
    links: servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ a, b }))),
    line,
    dockOf: (server, place, letters) => dockOf(seats, server, place, letters),
    captions: hasCaptions ? captionsOf(seats) : new Map(),
    areNeighbours: (a, b) => servers.length > 3 && seatsApart(seats, a, b) === 1,
    placeAt,
    spotAt: ({ x, y }) => ({ x: partOf(x - edge, room.x), y: partOf(y - edge, room.y) }),
    lane(from, to) {
      const way = line(from, to)
      const rim = seats.radius + 0.65 * font
      return way === null ? clientLane(seats, from, to) : laneAlong(way, rim, rim)
    },
  }
}

interface Seats {
  readonly size: Size
  readonly font: number
  readonly radius: number
  /** In the order of the ring. */
  readonly places: ReadonlyMap<string, Point>
}

function captionsOf({ places, size, radius, font }: Seats): ReadonlyMap<string, Point> {
  return new Map(
    Array.from(places, ([id, { x, y }]) => {
      const side = y < size.height / 2 ? -1 : 1
      return [id, { x, y: y + side * (radius + 1.45 * font) }]
    }),
  )
}

function seatsApart({ places }: Seats, a: Peer, b: Peer): number {
  const ids = [...places.keys()]
  const ahead = Math.abs(ids.indexOf(a) - ids.indexOf(b))
  return Math.min(ahead, ids.length - ahead)
}

function lineBetween(seats: Seats, a: Peer, b: Peer, isRing: boolean): Lane | null {
  const { places, radius, size } = seats
  const [from, to] = [places.get(a), places.get(b)]
  if (from === undefined || to === undefined) return null
  if (isRing) {
    const middle = between(from, to, 0.5)
    // In a large ring, a way that skips one seat bends inwards to clear it.
    if (places.size < 7 || seatsApart(seats, a, b) !== 2) return { from, to, bend: middle }
    const centre = { x: size.width / 2, y: size.height / 2 }
    return { from, to, bend: between(middle, centre, (1.4 * radius) / distance(middle, centre)) }
  }
  const discs = [...places.values()]
    .filter((at) => at !== from && at !== to)
    .map((at) => ({ ...at, radius }))
  // Both directions must bend to the same side.
  return a < b ? linkLine(from, to, discs) : reversed(linkLine(to, from, discs))
}

/** The directions from a server to the nearest corner of the stage. The ring leaves the corners free. */
function outwardsOf({ size }: Seats, { x, y }: Point): Point {
  return { x: x < size.width / 2 - 1 ? -1 : 1, y: y < size.height * 0.6 ? -1 : 1 }
}

function dockOf(seats: Seats, server: string, place: number, letters: number): Point | null {
  const at = seats.places.get(server)
  if (at === undefined) return null
  const out = outwardsOf(seats, at)
  const away = seats.radius + 0.85 * seats.font
  // High on the upper seats and low on the others, clear of the disc's words.
  const turn = (out.y < 0 ? 0.75 : 0.6) - (place * 1.9 * seats.font) / away
  // A longer name grows away from the disc.
  const grown = 0.28 * seats.font * (letters - 1)
  const x = at.x + out.x * (away * Math.cos(turn) + grown)
  return {
    x: within(x, seats.size.width, grown + 0.6 * seats.font),
    y: at.y + out.y * away * Math.sin(turn),
  }
}

/** A client's messages come from the corner: from the side to a server at the top or the bottom, and else from above or below. */
function clientLane(seats: Seats, from: Peer, to: Peer): Lane | null {
  const { places, size, font, radius } = seats
  const server = places.get(from) ?? places.get(to)
  if (server === undefined) return null
  const out = outwardsOf(seats, server)
  const reach = radius + 5.5 * font
  const hasRoomBeside = (out.x < 0 ? server.x : size.width - server.x) > radius + 4.5 * font
  const client = hasRoomBeside
    ? { x: within(server.x + out.x * reach, size.width, font), y: server.y - 0.4 * out.y * radius }
    : { x: server.x - 0.5 * out.x * radius, y: within(server.y + out.y * reach, size.height, font) }
  const inwards = linkLine(client, server, [])
  const rim = radius + 0.65 * font
  return places.has(to) ? laneAlong(inwards, 0, rim) : laneAlong(reversed(inwards), rim, 0)
}

/** Keeps a coordinate a margin away from both ends of a length. */
export function within(at: number, length: number, margin: number): number {
  return Math.max(margin, Math.min(length - margin, at))
}

/** The part of a length, from 0 to 1. */
function partOf(at: number, length: number): number {
  return Math.min(1, Math.max(0, at / (length || 1)))
}
