import type { ServerId } from '../raft/index'
import { isCut } from '../server/links'
import { clientId, type Peer } from '../server/messages'
import { serversOf } from './queries'
import type { Request } from './request'
import type { World } from './world'

/** Servers that are on the same side of a partition. */
export type Side = readonly ServerId[]

/**
 * The sides of the network if its cuts are exactly those of a partition: every link within a side works, and none
 * between two sides. Else empty.
 */
export function partitionOf(world: World): readonly Side[] {
  if (world.links.cuts.length === 0) return []
  const sides = sidesOf(world)
  const isApart = (a: ServerId, b: ServerId) => isCut(world.links, a, b) && isCut(world.links, b, a)
  const isClean = sides.every(
    (side) =>
      isWhole(world, side) &&
      sides.every(
        (other) => other === side || side.every((a) => other.every((b) => isApart(a, b))),
      ),
  )
  return isClean && sides.length > 1 ? sides : []
}

/**
 * Moves a server to the side with this place in `partitionOf`, or to the next side. The last server to leave a side
 * ends the partition. Empty if there is none.
 */
export function changeSide(world: World, server: ServerId, to?: number): readonly Request[] {
  const sides = partitionOf(world)
  if (sides.length === 0) return []
  const from = sides.findIndex((side) => side.includes(server))
  const after = withServerOn(sides, server, to ?? (from + 1) % sides.length)
  if (after.length < 2) return [{ type: 'heal', from: null, to: null }]
  const others = serversOf(world).filter((id) => id !== server)
  // A client that is cut off from all other sides stays on its own.
  const clients = Object.keys(world.clients).map(clientId)
  const isOn = (client: Peer, side: Side) =>
    others.every((id) => isLinked(world, client, id) === side.includes(id))
  const groups = after.map((side) => [...side, ...clients.filter((client) => isOn(client, side))])
  return [{ type: 'partition', groups }]
}

/** The sides after a server has moved to one of them. */
export function withServerOn(
  sides: readonly Side[],
  server: ServerId,
  to: number,
): readonly Side[] {
  return sides
    .map((side, i) => {
      const rest = side.filter((id) => id !== server)
      return i === to ? [...rest, server].toSorted() : rest
    })
    .filter((side) => side.length > 0)
}

/** Groups of servers that can reach each other, directly or through others. */
export function sidesOf(world: World): readonly Side[] {
  const left = new Set(serversOf(world))
  const sides: ServerId[][] = []
  for (const first of serversOf(world)) {
    if (!left.delete(first)) continue
    const side = [first]
    for (const here of side) {
      for (const there of left) {
        if (isLinked(world, here, there)) {
          left.delete(there)
          side.push(there)
        }
      }
    }
    sides.push(side.toSorted())
  }
  return sides
}

/** Whether every link within a side works. */
function isWhole(world: World, side: Side): boolean {
  return side.every((a) => side.every((b) => a === b || isLinked(world, a, b)))
}

/** Whether messages pass in both directions. */
export function isLinked(world: World, a: Peer, b: Peer): boolean {
  return !isCut(world.links, a, b) && !isCut(world.links, b, a)
}
