import { unreachable } from '../../core/lib/assert'
import type { Dice } from '../../core/lib/dice'
import { serverId, type ServerId } from '../../core/raft/index'
import { linkKey } from '../../core/server/links'
import type { ClientId, Peer } from '../../core/server/messages'
import type { Target } from './target'

/** A way to partition the network. */
export type Shape =
  /** Two sides without a connection. Peers that are not named are on the other side. */
  | { readonly type: 'halves'; readonly side: readonly Peer[] }
  /** Each server reaches a majority, but no two servers reach the same one. */
  | { readonly type: 'ring' }
  /** One server alone with these clients. */
  | { readonly type: 'alone'; readonly server: Target; readonly clients: readonly ClientId[] }
  /** The server can send but not receive. */
  | { readonly type: 'deaf'; readonly server: Target }
  /** The server can receive but not send. */
  | { readonly type: 'mute'; readonly server: Target }
  /** Cuts one more direction, in addition to the existing cuts. */
  | { readonly type: 'oneWay'; readonly from: Peer; readonly to: Peer }
  /** Two sides that are connected only through one server. */
  | { readonly type: 'bridge'; readonly middle: ServerId }

export interface Peers {
  readonly servers: readonly ServerId[]
  readonly clients: readonly ClientId[]
  readonly leader: ServerId | null
  /** The directions that are cut already. */
  readonly cuts: readonly string[]
}

/** The directions that this partition cuts. */
export function cutsOf(shape: Shape, { servers, clients, leader, cuts }: Peers): readonly string[] {
  const peers: readonly Peer[] = [...servers, ...clients]
  switch (shape.type) {
    case 'halves':
      return bothWays(shape.side, peers)
    case 'alone':
    case 'deaf':
    case 'mute': {
      const server = shape.server === 'leader' ? leader : shape.server
      if (server === null) return cuts
      if (shape.type === 'alone') return bothWays([server, ...shape.clients], peers)
      return others(peers, [server]).map((other) =>
        shape.type === 'deaf' ? linkKey(other, server) : linkKey(server, other),
      )
    }
    case 'oneWay':
      return [...new Set([...cuts, linkKey(shape.from, shape.to)])]
    case 'ring':
      return ring(servers)
    case 'bridge': {
      const sides = others(servers, [shape.middle])
      const side = sides.slice(0, Math.ceil(sides.length / 2))
      return bothWays(side, sides)
    }
    default:
      return unreachable(shape)
  }
}

/** Every direction between one side and all others. */
function bothWays(side: readonly Peer[], peers: readonly Peer[]): readonly string[] {
  const pairs = side.flatMap((a) => others(peers, side).map((b) => ({ a, b })))
  return pairs.flatMap(({ a, b }) => [linkKey(a, b), linkKey(b, a)])
}

/** Each server reaches its nearest neighbours on a ring, just enough for a majority. */
function ring(servers: readonly ServerId[]): readonly string[] {
  const reach = Math.ceil(Math.floor(servers.length / 2) / 2)
  return servers.flatMap((a, i) =>
    servers.flatMap((b, j) => {
      const apart = Math.abs(i - j)
      const distance = Math.min(apart, servers.length - apart)
      return distance > reach ? [linkKey(a, b)] : []
    }),
  )
}

function others<T extends Peer>(peers: readonly T[], side: readonly Peer[]): readonly T[] {
  return peers.filter((peer) => !side.includes(peer))
}

interface Drawn extends Pick<Peers, 'servers' | 'clients'> {
  readonly spares: readonly ServerId[]
}

/** Draws a partition: usually into two sides, and usually against the leader. */
export function drawShape({ servers, spares, clients }: Drawn, dice: Dice): Shape {
  const all = [...servers, ...spares]
  const peers: readonly Peer[] = [...all, ...clients]
  const kind = dice.pick(shapes)
  const server: Target = dice.chance(60) ? 'leader' : (dice.oneOf(all) ?? 'leader')
  switch (kind) {
    case 'halves':
      return { type: kind, side: peers.filter(() => dice.chance(50)) }
    case 'alone':
      return { type: kind, server, clients: clients.filter(() => dice.chance(50)) }
    case 'deaf':
    case 'mute':
      return { type: kind, server }
    case 'oneWay': {
      const [from, to] = [dice.oneOf(all), dice.oneOf(all)]
      return from === undefined || to === undefined || from === to
        ? { type: 'ring' }
        : { type: kind, from, to }
    }
    case 'ring':
      return { type: kind }
    case 'bridge':
      return { type: kind, middle: dice.oneOf(all) ?? serverId('S1') }
    default:
      return unreachable(kind)
  }
}

const shapes = [
  'halves',
  'halves',
  'alone',
  'alone',
  'ring',
  'deaf',
  'mute',
  'oneWay',
  'bridge',
] as const
