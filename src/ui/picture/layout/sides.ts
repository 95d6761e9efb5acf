import type { ServerId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import { distance, type Point } from './lane'
import { gapBetween, hullOf, nearestIn } from './outline'
import { haloRoom } from './ring'
import type { StageLayout } from './stage-layout'

type Places = Pick<StageLayout, 'servers' | 'disc'>

/** The distance of an outline from the middle of its servers: outside their halos, unless another side is too near. */
export function sideRoom(sides: readonly Side[], layout: Places): number {
  const gap = gapBetween(sides.map((side) => pointsOf(side, layout)))
  return Math.max(layout.disc / 2 + 2, Math.min(layout.disc / 2 + haloRoom + 1, gap / 2 - 3))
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
