import type { ClientResult } from '../../core/client/client'
import type { Operation } from '../../core/kv/operation'
import { unreachable } from '../../core/lib/assert'
import {
  currentConfiguration,
  isJoint,
  isMember,
  termAt,
  type AdminRequest,
  type ServerId,
} from '../../core/raft/index'
import type { Action } from './plan'
import { cutsOf } from './partition'
import type { Simulation } from './simulation'
import { leaderOf, targetIn } from './target'

/** The run that actions are applied to. */
export interface ActionContext {
  readonly simulation: Simulation
  /** Servers that are gone for good. */
  readonly retired: Set<ServerId>
  /**
   * Whether the phase of faults is over. Then temporary faults are repaired only by healing the whole
   * cluster.
   */
  readonly isOver: () => boolean
  readonly onSettled: (operation: Operation, result: ClientResult) => void
}

/** Applies an action to a running simulation. Does nothing if the target doesn't exist at the moment. */
export function perform(context: ActionContext, action: Action): void {
  const { simulation } = context
  switch (action.type) {
    case 'submit': {
      const { client, operation, server, mode } = action
      const onSettled = (result: ClientResult) => context.onSettled(operation, result)
      return simulation.submit(client, operation, server, onSettled, mode)
    }
    case 'partition': {
      const { header, clients, links } = simulation.world()
      const peers = {
        servers: [...header.servers, ...header.spares],
        clients: Object.values(clients).map(({ id }) => id),
        leader: targetIn(simulation.world(), 'leader'),
        cuts: links.cuts,
      }
      return simulation.setLinks({ cuts: cutsOf(action.shape, peers) })
    }
    case 'heal':
      return simulation.setLinks({ cuts: [] })
    case 'linkFaults':
      return simulation.setLinks({ servers: action.servers, clients: action.clients })
    case 'configure':
      return simulation.configure(action.options)
    case 'transfer':
    case 'add':
    case 'remove':
    case 'changeVoters':
      return askLeader(context, action)
    case 'retire':
      return retireIfRemoved(context, action.server)
    default: {
      const id = targetIn(simulation.world(), action.server)
      if (id !== null) performOn(context, id, action)
    }
  }
}

/** Actions that happen to one server, whatever the others do. */
type ServerAction = Extract<
  Action,
  {
    readonly type:
      'crash' | 'corrupt' | 'freeze' | 'skew' | 'timeout' | 'slowDisk' | 'fullDisk' | 'snapshot'
  }
>

function performOn(context: ActionContext, id: ServerId, action: ServerAction): void {
  const { simulation } = context
  switch (action.type) {
    case 'crash':
      simulation.crash(id, action.point)
      return later(context, action.downMs, () => restart(context, id))
    case 'corrupt':
      simulation.corrupt(id, action.fault)
      return later(context, action.downMs, () => restart(context, id))
    case 'freeze':
      simulation.order(id, (host) => host.freeze())
      return later(context, action.ms, () => simulation.order(id, (host) => host.thaw()))
    case 'skew':
      return simulation.order(id, (host) => host.setRate(action.ratePerMille))
    case 'timeout':
      return simulation.order(id, (host) => host.timeout(action.timer))
    case 'slowDisk':
      simulation.setDisk(id, action.delayMs, false)
      return later(context, action.ms, () => simulation.setDisk(id, 0, false))
    case 'fullDisk':
      simulation.setDisk(id, 0, true)
      // A server that could not write has stopped working, so it is restarted once there is room.
      later(context, action.ms, () => {
        simulation.setDisk(id, 0, false)
        simulation.crash(id, 'idle')
      })
      return later(context, action.ms + downAfterFullMs, () => restart(context, id))
    case 'snapshot':
      return simulation.order(id, (host) => host.ask({ type: 'snapshot' }))
    default:
      return unreachable(action)
  }
}

const downAfterFullMs = 20

function later({ simulation, isOver }: ActionContext, ms: number, act: () => void): void {
  simulation.later(ms, () => {
    if (!isOver()) act()
  })
}

function restart({ simulation, retired }: ActionContext, id: ServerId): void {
  if (!retired.has(id)) simulation.restart(id)
}

type MemberAction = Extract<
  Action,
  { readonly type: 'transfer' | 'add' | 'remove' | 'changeVoters' }
>

function askLeader({ simulation, retired }: ActionContext, action: MemberAction): void {
  const leader = targetIn(simulation.world(), 'leader')
  if (leader === null || (action.type === 'add' && retired.has(action.server))) return
  simulation.order(leader, (host) => host.ask(requestOf(action, leader, retired)))
}

function requestOf(
  action: MemberAction,
  leader: ServerId,
  retired: ReadonlySet<ServerId>,
): AdminRequest {
  switch (action.type) {
    case 'transfer':
      return { type: 'transfer', to: action.to }
    case 'add':
      return { type: 'addServer', server: action.server, as: action.as }
    case 'remove': {
      const server = action.server === 'leader' ? leader : action.server
      return { type: 'removeServer', server }
    }
    case 'changeVoters': {
      const voters = action.voters.filter((id) => !retired.has(id))
      return { type: 'changeVoters', how: action.how, voters }
    }
    default:
      return unreachable(action)
  }
}

/** Retires a server once a configuration without it is committed. */
function retireIfRemoved({ simulation, retired }: ActionContext, id: ServerId): void {
  const world = simulation.world()
  const leader = leaderOf(world)
  // A frozen or writing leader may have received a request to add the server but not handled it yet.
  const isFree = leader?.writing === null && world.servers[leader.id]?.status === 'up'
  if (leader === null || !isFree || leader.id === id) return
  const { raft } = leader
  const last = raft.configurations.at(-1)
  // Once an entry of the current term is committed, no older change can return.
  const isCommitted =
    last !== undefined &&
    last.index <= raft.commitIndex &&
    termAt(raft.log, raft.commitIndex) === raft.currentTerm
  const configuration = currentConfiguration(raft)
  if (!isCommitted || isJoint(configuration) || isMember(configuration, id)) return
  retired.add(id)
  simulation.crash(id, 'idle')
}
