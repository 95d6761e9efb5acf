import { createDice, type Dice } from '../../core/lib/dice'
import { serverId, type ServerId } from '../../core/raft/index'
import { defaultLinkRule, defaultLinks, linkKey, type LinkRule } from '../../core/server/links'
import type { ClientId, Peer } from '../../core/server/messages'
import { drawFaultOfKind } from '../../runtime/sim/draw-actions'
import { cutsOf, type Shape } from '../../runtime/sim/partition'
import type { Action } from '../../runtime/sim/plan'
import type { Target } from '../../runtime/sim/target'
import { leaderOf, serversOf } from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'

/** The kinds of faults, each with the fuzzer's name for it. */
const fuzzerKinds = {
  crash: 'crash',
  partition: 'partition',
  'one-way': 'partition',
  loss: 'linkFaults',
  freeze: 'freeze',
} as const
const kinds = ['crash', 'partition', 'one-way', 'loss', 'freeze', 'minority'] as const
type FaultKind = (typeof kinds)[number]

export interface Fault {
  readonly kind: FaultKind
  /** `S2 crashes`. */
  readonly text: string
  /** How long it lasts, in world time. */
  readonly ms: number
  readonly begin: readonly Request[]
  readonly end: readonly Request[]
}

interface Peers {
  readonly servers: readonly ServerId[]
  readonly clients: readonly ClientId[]
  readonly leader: ServerId
}

/** Long enough for the other side to elect a leader. */
const networkFaultMs = 1200

/**
 * The nth fault of a seed, counted from 0. Every six have one of each kind. The world only says who leads: a fault that
 * is meant for the leader hits the first server while there is none.
 */
export function drawFault(seed: number, n: number, world: World): Fault {
  const order = createDice(seed, `order ${Math.floor(n / kinds.length)}`)
  const kind = shuffled(kinds, order)[n % kinds.length] ?? 'crash'
  const dice = createDice(seed, `fault ${n}`)
  const { servers } = world.header
  const clients = Object.values(world.clients).map(({ id }) => id)
  const peers = { servers, clients, leader: leaderOf(world) ?? serverId('S1') }
  if (kind === 'minority') return minority(peers, dice)
  const plan = { servers, clients, spares: [], links: defaultLinks, options: world.options }
  // The fuzzer also draws repairs, and faults without effect.
  for (;;) {
    const fault = faultOf(drawFaultOfKind(plan, dice, fuzzerKinds[kind], new Set()), peers)
    if (fault?.kind === kind) return fault
  }
}

function shuffled<T>(items: readonly T[], dice: Dice): readonly T[] {
  const ranked = items.map((item) => ({ item, rank: dice.fraction() }))
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item)
}

/** The leader, one server short of a majority. The fuzzer gets there by chance in many runs, but chaos has only one. */
function minority(peers: Peers, dice: Dice): Fault {
  const { servers, clients, leader } = peers
  const followers = shuffled(servers, dice).filter((id) => id !== leader)
  const side = [leader, ...followers].slice(0, Math.max(1, Math.floor(servers.length / 2)))
  return { ...split([...side, ...clients.slice(0, 1)], peers), kind: 'minority' }
}

function faultOf(actions: readonly Action[], peers: Peers): Fault | null {
  const [action] = actions
  switch (action?.type) {
    case 'crash': {
      const servers = actions.length > 1 ? peers.servers : [resolve(action.server, peers)]
      return {
        kind: 'crash',
        text: servers.length > 1 ? 'All servers crash' : `${servers[0]} crashes`,
        ms: action.downMs,
        begin: servers.map((server) => ({ type: 'crash', server, fault: null })),
        end: servers.map((server) => ({ type: 'restart', server })),
      }
    }
    case 'freeze': {
      const server = resolve(action.server, peers)
      return {
        kind: 'freeze',
        text: `${server} freezes`,
        ms: action.ms,
        begin: [{ type: 'freeze', server }],
        end: [{ type: 'thaw', server }],
      }
    }
    case 'linkFaults': {
      const { lossPercent, delayMaxMs } = action.servers
      if (lossPercent === 0) return null
      const text = `${lossPercent} % loss, delays to ${delayMaxMs} ms`
      return {
        kind: 'loss',
        text,
        ms: networkFaultMs,
        begin: [setLinks(action.servers)],
        end: [setLinks(defaultLinkRule)],
      }
    }
    case 'partition':
      return partition(action.shape, peers)
    default:
      return null
  }
}

function partition(shape: Shape, peers: Peers): Fault | null {
  const cuts = cutsOf(shape, { ...peers, cuts: [] })
  if (cuts.length === 0) return null
  const all = [...peers.servers, ...peers.clients]
  const begin = all
    .flatMap((from) => all.map((to) => ({ type: 'cut', from, to }) as const))
    .filter(({ from, to }) => cuts.includes(linkKey(from, to)))
  const cut = (kind: FaultKind, text: string): Fault => ({ ...healed, kind, text, begin })
  switch (shape.type) {
    case 'halves':
      return split(shape.side, peers)
    case 'alone':
      return split([resolve(shape.server, peers), ...shape.clients], peers)
    case 'ring':
      return cut('partition', 'Only neighbours are linked')
    case 'bridge':
      return cut('partition', `Only ${shape.middle} links two halves`)
    case 'deaf':
      return cut('one-way', `${resolve(shape.server, peers)} can’t receive`)
    case 'mute':
      return cut('one-way', `${resolve(shape.server, peers)} can’t send`)
    case 'oneWay':
      return cut('one-way', `${shape.from} can’t reach ${shape.to}`)
  }
}

const healed = { ms: networkFaultMs, end: [{ type: 'heal', from: null, to: null }] } as const

function split(side: readonly Peer[], { servers, clients }: Peers): Fault {
  const rest = [...servers, ...clients].filter((peer) => !side.includes(peer))
  const names = (side.length <= rest.length ? side : rest).map((peer) => peer.split('.')[0])
  const text = `${names.join(', ')} ${names.length > 1 ? 'are' : 'is'} cut off`
  return {
    ...healed,
    kind: 'partition',
    text,
    begin: [{ type: 'partition', groups: [side, rest] }],
  }
}

function resolve(target: Target, { leader }: Peers): ServerId {
  return target === 'leader' ? leader : target
}

function setLinks(rule: LinkRule): Request {
  return { type: 'link', which: { type: 'servers' }, rule }
}

/** The requests that end cuts, loss, crashes and freezes, also those that the user has added. */
export function repairsOf(world: World): readonly Request[] {
  const ofServers = serversOf(world).flatMap((server): readonly Request[] => {
    const status = world.servers[server]?.status
    if (status === 'down') return [{ type: 'restart', server }]
    return status === 'frozen' ? [{ type: 'thaw', server }] : []
  })
  const { cuts, servers } = world.links
  return [
    ...(cuts.length > 0 ? healed.end : []),
    ...(servers.lossPercent > 0 ? [setLinks(defaultLinkRule)] : []),
    ...ofServers,
  ]
}
