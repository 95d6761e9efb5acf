import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { gapBetween } from './outline'
import { anglesOf, layoutRing, measureOf, type Ring, type StageKind } from './ring'
import type { Size } from '../../parts/use-size'
import type { ClientBox } from './stage-layout'

interface Peers {
  readonly servers: readonly ServerId[]
  readonly clients: readonly string[]
  /** The sides of a partition; empty without one. */
  readonly sides: readonly Side[]
}

interface Arrangement {
  readonly ring: Ring
  readonly clients: readonly ClientBox[]
}

const margin = 8
const cardHeight = 40
const rowPitch = cardHeight + 9

/**
 * Shares the stage between clients and servers. The clients stand in the corner that the ring leaves free. If they
 * don't fit there, they get columns beside the ring or rows above it, whichever leaves it larger.
 */
export function arrange(peers: Peers, size: Size, kind: StageKind): Arrangement {
  const count = peers.clients.length
  const width = kind === 'phone' ? 88 : 110
  const pitch = width + 5
  const { label } = measureOf(peers.servers.length, kind)
  const cardsIn = (columns: number) =>
    peers.clients.map((id, i) => ({
      id,
      x: margin + (i % columns) * pitch + width / 2,
      y: margin + Math.floor(i / columns) * rowPitch + cardHeight / 2,
      width,
      height: cardHeight,
    }))
  const ringAfter = (left: number, top: number): Ring => {
    const ring = ringOf(peers, { width: size.width - left, height: size.height - top }, kind)
    const places = ring.places.map((place) => ({ ...place, x: place.x + left, y: place.y + top }))
    return { ...ring, places }
  }
  const columns = Math.ceil(count / Math.max(1, Math.floor(size.height / rowPitch)))
  const inCorner = { ring: ringAfter(0, 0), clients: cardsIn(columns) }
  if (inCorner.clients.every((card) => isClear(card, inCorner.ring, label))) return inCorner
  const perRow = Math.max(1, Math.floor((size.width - margin) / pitch))
  const [left, top] = [columns * pitch + margin, Math.ceil(count / perRow) * rowPitch]
  const roomOf = (x: number, y: number) =>
    Math.min(size.width - x - 2 * label, size.height - y - 32)
  return roomOf(left, 0) > roomOf(0, top)
    ? { ring: ringAfter(left, 0), clients: inCorner.clients }
    : { ring: ringAfter(0, top), clients: cardsIn(perRow) }
}

/** Whether every server with its label is below the card or to its right. */
function isClear(card: ClientBox, { places, disc }: Ring, label: number): boolean {
  return places.every(
    ({ x, y, side }) =>
      y - disc / 2 - 12 > card.y + card.height / 2 ||
      x - disc / 2 - (side === 'left' ? label : 24) > card.x + card.width / 2,
  )
}

/** The gaps between two sides that are tried, in distances of neighbours. */
const gaps = [0, 0.3, 0.6, 1, 1.5, 2]
/** The space between the discs of two sides: for two timers, two outlines and a gap. */
const sideClearance = 30

/** The ring on which the servers of each side are neighbours, and the sides are apart. */
function ringOf({ servers, sides }: Peers, size: Size, kind: StageKind): Ring {
  const plain = layoutRing(servers.length, size, kind)
  if (sides.flat().length !== servers.length || sides.length < 2) return plain
  const groups = sides.map((side) =>
    clockwise(
      side.map((id) => servers.indexOf(id)),
      servers.length,
    ),
  )
  const order = groups.flat()
  const rings = gaps.map((gap) => {
    const ring = layoutRing(servers.length, size, kind, anglesWithGaps(groups, gap))
    const places = servers.flatMap((_, i) => ring.places[order.indexOf(i)] ?? [])
    const apart = gapBetween(groups.map((group) => group.flatMap((i) => places[i] ?? [])))
    return { ...ring, places, disc: Math.min(ring.disc, apart - sideClearance) }
  })
  const best = rings.reduce((a, b) => (b.disc > a.disc ? b : a))
  return { ...best, disc: Math.max(24, best.disc) }
}

/** Places on the ring, beginning after one that is not among them: 4, 0, 1. */
function clockwise(places: readonly number[], count: number): readonly number[] {
  const sorted = places.toSorted((a, b) => a - b)
  const first = sorted.findIndex((place) => !sorted.includes((place + count - 1) % count))
  return [...sorted.slice(first), ...sorted.slice(0, first)]
}

/** The angles of the groups' servers, one after the other, turned so that they move as little as possible. */
function anglesWithGaps(groups: readonly (readonly number[])[], gap: number): readonly number[] {
  const order = groups.flat()
  const home = anglesOf(order.length)
  const step = (2 * Math.PI) / (order.length + gap * groups.length)
  const angles = groups.flatMap((group, g) => group.map((i) => (order.indexOf(i) + g * gap) * step))
  const turns = order.map((i, k) => (home[i] ?? 0) - (angles[k] ?? 0))
  const sum = (of: (angle: number) => number) => turns.reduce((all, turn) => all + of(turn), 0)
  const mean = Math.atan2(sum(Math.sin), sum(Math.cos))
  // Without gaps the servers only exchange places.
  const [top = 0] = home
  const turn = gap === 0 ? top + Math.round((mean - top) / step) * step : mean
  return angles.map((angle) => angle + turn)
}
