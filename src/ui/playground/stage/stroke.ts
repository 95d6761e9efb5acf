import { serverId } from '../../../core/raft/index'
import type { Side } from '../../../core/world/partition'
import type { Point } from '../../picture/layout/lane'

/** A straight line, from where the pointer was pressed to where it is now. */
export interface Stroke {
  readonly from: Point
  readonly to: Point
}

/**
 * The two sides that a stroke separates, the first server's side first. Empty if all servers are on one side of it, or
 * if it crosses fewer than half of the links between its sides, because a slip of the hand must not split the network.
 */
export function sidesOfStroke(
  stroke: Stroke,
  servers: ReadonlyMap<string, Point>,
): readonly Side[] {
  const left = [...servers].filter(([, at]) => isLeftOf(stroke, at))
  const right = [...servers].filter(([, at]) => !isLeftOf(stroke, at))
  const links = left.flatMap(([, from]) => right.map(([, to]) => ({ from, to })))
  const crossed = links.filter((link) => isLeftOf(link, stroke.from) !== isLeftOf(link, stroke.to))
  if (links.length === 0 || crossed.length < links.length / 2) return []
  const sides = [left, right].map((side) => side.map(([id]) => serverId(id)))
  return sides.toSorted((a, b) => a.join().localeCompare(b.join()))
}

function isLeftOf({ from, to }: Stroke, { x, y }: Point): boolean {
  return (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x)
}
