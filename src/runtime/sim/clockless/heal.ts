import { runningTimers, type ServerId, type Timer } from '../../../core/raft/index'
import type { ClientId } from '../../../core/server/messages'
import { worldTime } from '../../../core/server/own-clock'
import type { World } from '../../../core/world/world'
import { whyNoProgress, whyNotAgreed } from '../liveness'
import type { Found } from '../oracles'
import { leaderOf } from '../target'
import { execute, type Execution } from './execution'
import type { MoveInput } from './moves'

/** A healed cluster needs a few timeouts. These limits only end a run that would never settle. */
const maxTimeouts = 200
const maxDeliveries = 20_000

/**
 * Restarts all servers and schedules fairly: new messages arrive once and in order, and then the earliest timer
 * fires. The cluster must commit a new command, and all members must apply the same log. Returns why not, or null.
 */
export function heal(execution: Execution, client: ClientId): Found | null {
  const id = execution.moveId + 1
  const step = (server: ServerId, ...inputs: MoveInput[]) =>
    execute(execution, { id, type: 'step', server, inputs, defersWrite: false })
  let delivered = execution.sent.length
  const limit = delivered + maxDeliveries
  for (const { id: server } of Object.values(execution.world.servers)) {
    execute(execution, { id, type: 'restart', server, keepsWrite: false })
    step(server)
  }
  /** Without no-ops, each new leader needs a command of its own term. */
  let askedInTerm = 0
  let disagreement: string | null = null
  for (let timeouts = 0; timeouts < maxTimeouts; timeouts++) {
    const leader = leaderOf(execution.world)
    if (
      leader !== null &&
      (leader.raft.currentTerm > askedInTerm || !execution.sessions.has(client))
    ) {
      askedInTerm = leader.raft.currentTerm
      execution.sessions.delete(client)
      step(leader.id, { type: 'register', client, limit: 512 })
    }
    for (let next; (next = execution.sent[delivered]) !== undefined; delivered++) {
      if (delivered === limit)
        return { what: 'Liveness', detail: 'The servers never stop sending messages.' }
      step(next.receive.to, next.receive)
    }
    if (execution.sessions.has(client)) {
      disagreement = whyNotAgreed({ ...execution.world, clients: {} })
      if (disagreement === null) return null
    }
    const due = earliestTimer(execution.world)
    if (due !== null) step(due.server, { type: 'timeout', timer: due.timer })
  }
  if (disagreement !== null) return { what: 'Agreement', detail: disagreement }
  return { what: 'Liveness', detail: whyNoProgress(execution.world) }
}

function earliestTimer({ servers }: World): { server: ServerId; timer: Timer } | null {
  let earliest: { server: ServerId; timer: Timer; at: number } | null = null
  for (const { id, server, clock } of Object.values(servers))
    for (const { timer, deadline } of server === null ? [] : runningTimers(server.raft)) {
      const at = worldTime(clock, deadline)
      if (earliest === null || at < earliest.at) earliest = { server: id, timer, at }
    }
  return earliest
}
