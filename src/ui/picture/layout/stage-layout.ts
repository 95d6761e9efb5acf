import type { ServerId } from '../../../core/raft/index'
import type { Peer } from '../../../core/server/messages'
import type { Spot } from '../../../playground/store/selection-store'
import type { Size } from '../../parts/use-size'
import { laneAlong, linkLine, reversed, type Lane, type Point } from './lane'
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
  /** Where the clients of the server at this point stand: outside the ring, beside it if there is room. */
  clientPlace(server: Point): Point
  placeAt(spot: Spot): Point
  /** The spot to keep for a server that is moved to this point. It is never outside the stage. */
  spotAt(point: Point): Spot
}

export interface Link {
  readonly a: ServerId
  readonly b: ServerId
}

export type Moved = Readonly<Record<string, Spot>>

export function layoutStage(
  servers: readonly ServerId[],
  size: Size,
  moved: Moved = {},
): StageLayout {
  const ring = layoutRing(servers.length, size)
  // Spots keep a disc's distance from the edges of the stage.
  const edge = ring.disc / 2 + haloRoom
  const room = { x: size.width - 2 * edge, y: size.height - 2 * edge }
  const placeAt = ({ x, y }: Spot) => ({ x: edge + x * room.x, y: edge + y * room.y })
  const [radius, font] = [ring.disc / 2, fontFor(size)]
  const places = new Map<string, Point>()
  servers.forEach((id, i) => {
    const spot = moved[id]
    const place = spot === undefined ? ring.places[i] : placeAt(spot)
    if (place !== undefined) places.set(id, place)
  })
  // On the ring, no server is between two others.
  const isRing = servers.every((id) => moved[id] === undefined)
  function line(a: Peer, b: Peer): Lane | null {
    const [from, to] = [places.get(a), places.get(b)]
    if (from === undefined || to === undefined) return null
    const others = isRing ? [] : [...places.values()].filter((at) => at !== from && at !== to)
    const discs = others.map((at) => ({ ...at, radius }))
    // Both directions must bend to the same side.
    return a < b ? linkLine(from, to, discs) : reversed(linkLine(to, from, discs))
  }
  const clientPlace = (server: Point) => placeOutside(server, radius, font, size)
  return {
    size,
    disc: ring.disc,
    font,
    servers: places,
    links: servers.flatMap((a, i) => servers.slice(i + 1).map((b) => ({ a, b }))),
    line,
    clientPlace,
    placeAt,
    spotAt: ({ x, y }) => ({ x: partOf(x - edge, room.x), y: partOf(y - edge, room.y) }),
    lane(from, to) {
      const way = line(from, to)
      if (way !== null) return laneAlong(way, radius + font, radius + font)
      const server = places.get(from) ?? places.get(to)
      if (server === undefined) return null
      const inwards = linkLine(clientPlace(server), server, [])
      return places.has(to)
        ? laneAlong(inwards, 0, radius)
        : laneAlong(reversed(inwards), radius, 0)
    },
  }
}

function placeOutside({ x, y }: Point, radius: number, font: number, size: Size): Point {
  const wanted = x + (x < size.width / 2 - 1 ? -1 : 1) * (radius + 7 * font)
  const inView = Math.max(3 * font, Math.min(size.width - 3 * font, wanted))
  if (Math.abs(inView - x) >= radius + 5 * font) return { x: inView, y }
  const away = radius + 4 * font
  const isUp = y < size.height / 2 ? y > away : y + away > size.height
  return { x: inView, y: isUp ? y - away : y + away }
}

/** The part of a length, from 0 to 1. */
function partOf(at: number, length: number): number {
  return Math.min(1, Math.max(0, at / (length || 1)))
}
