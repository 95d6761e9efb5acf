import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { gapBetween } from './outline'
import { anglesOf, layoutRing, type Ring } from './ring'
import type { Size } from '../../parts/use-size'

/** The gaps between two sides that are tried, in distances of neighbours. */
const gaps = [0, 0.3, 0.6, 1, 1.5, 2]
/** The space between the discs of two sides: for two timers and the divide. */
const sideClearance = 20

/** The ring on which the servers of each side are neighbours, and the sides are apart. */
export function arrangeRing(
  servers: readonly ServerId[],
  sides: readonly Side[],
  size: Size,
): Ring {
  const plain = layoutRing(servers.length, size)
  if (sides.flat().length !== servers.length || sides.length < 2) return plain
  const groups = sides.map((side) =>
    clockwise(
      side.map((id) => servers.indexOf(id)),
      servers.length,
    ),
  )
  const order = groups.flat()
  const rings = gaps.map((gap) => {
    const ring = layoutRing(servers.length, size, anglesWithGaps(groups, gap))
    const places = servers.flatMap((_, i) => ring.places[order.indexOf(i)] ?? [])
    const apart = gapBetween(groups.map((group) => group.flatMap((i) => places[i] ?? [])))
    return { ...ring, places, disc: Math.min(ring.disc, apart - sideClearance) }
  })
  // Servers move only for a disc that is clearly larger.
  const best = rings.reduce((a, b) => (b.disc > a.disc + 2 ? b : a))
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
