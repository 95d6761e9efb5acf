import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { distance, type Point } from './lane'
import { gapBetween, hullOf, nearestIn } from './outline'
import { haloRoom } from './ring'
import type { StageLayout } from './stage-layout'

type Places = Pick<StageLayout, 'servers' | 'disc'>

/** The distance of an outline from the middle of its servers: outside their timers, unless another side is too near. */
export function sideRoom(
  sides: readonly Side[],
  layout: Places & Pick<StageLayout, 'font'>,
): number {
  const gap = gapBetween(sides.map((side) => pointsOf(side, layout)))
  return Math.max(layout.disc / 2 + 2, Math.min(layout.disc / 2 + 0.8 * layout.font, gap / 2 - 3))
}

/** Whether one line can show a partition: it has two sides, and each sits together in a ring of at most five. */
export function isLinePartition(sides: readonly Side[], servers: readonly string[]): boolean {
  const [one = []] = sides
  // Beside one server of five, a line would graze its neighbours.
  const hasRoom =
    servers.length < 5 || (servers.length === 5 && sides.every(({ length }) => length > 1))
  return sides.length === 2 && sitsTogether(one, servers) && hasRoom
}

/** Whether the servers of a side have neighbouring seats in the ring. */
export function sitsTogether(side: Side, servers: readonly string[]): boolean {
  const isOnSide = servers.map((id) => side.some((each) => each === id))
  return isOnSide.filter((is, i) => is !== isOnSide.at(i - 1)).length === 2
}

export function pointsOf(side: Side, { servers }: Places): readonly Point[] {
  return side.flatMap((id) => servers.get(id) ?? [])
}

/**
 * The side that a server joins when it is dragged from one point to another, as its place in `sides`. Null if it stays
 * on its side: because it is nearer to that, or has hardly moved.
 */
export function sideAt(
  sides: readonly Side[],
  server: ServerId,
  { from, to }: { readonly from: Point; readonly to: Point },
  layout: Places,
): number | null {
  const own = sides.findIndex((side) => side.includes(server))
  if (own === -1 || distance(from, to) < layout.disc) return null
  const away = sides.map((side) => {
    const rest = side.filter((id) => id !== server)
    const hull = hullOf(pointsOf(rest, layout))
    return hull.length === 0 ? Infinity : distance(nearestIn(hull, to), to)
  })
  const least = Math.min(...away)
  return least < (away[own] ?? 0) && least < layout.disc + haloRoom ? away.indexOf(least) : null
}
