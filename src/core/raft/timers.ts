import { drawInteger, type RandomState } from '../lib/random'
import { micros, type Micros, type ServerId } from './ids'
import type { RaftNode, Timer } from './node'
import type { RaftOptions } from './options'
import { mayCampaign, type Transition } from './transition'

/** A running timer, and its deadline on the server's own clock. */
export interface RunningTimer {
  readonly timer: Timer
  readonly deadline: Micros
}

/** All running timers of a server. `nextDeadline` is the earliest of their deadlines. */
export function runningTimers(node: RaftNode): readonly RunningTimer[] {
  const { role, options, rules } = node
  if (role.type !== 'leader')
    return mayCampaign(node) ? [{ timer: 'election', deadline: role.electionDeadline }] : []
  const running: RunningTimer[] = [{ timer: 'heartbeat', deadline: role.heartbeatDeadline }]
  if (options.checkQuorum)
    running.push({ timer: 'quorumCheck', deadline: role.quorumCheckDeadline })
  if (role.transfer !== null && rules.giveUpTransfer)
    running.push({ timer: 'transfer', deadline: role.transfer.deadline })
  return running
}

/** When the node next needs a `wake`, on its own clock; null if no timer is running. */
export function nextDeadline(node: RaftNode): Micros | null {
  const { role, options, rules } = node
  if (role.type !== 'leader') return mayCampaign(node) ? role.electionDeadline : null
  let next = role.heartbeatDeadline
  if (options.checkQuorum && role.quorumCheckDeadline < next) next = role.quorumCheckDeadline
  const { transfer } = role
  if (transfer !== null && rules.giveUpTransfer && transfer.deadline < next)
    next = transfer.deadline
  return next
}

/** The deadline of a new election timer, and its random timeout. */
export interface ElectionTimer {
  readonly electionDeadline: Micros
  readonly electionTimeout: Micros
}

/** Restarts the election timer with a random timeout, so that split votes are rare (§5.2). */
export function startElectionTimer(t: Transition): ElectionTimer {
  const { timer, random } = drawElectionTimer(t.node.random, t.node.options, t.now)
  t.node.random = random
  return timer
}

export function drawElectionTimer(
  before: RandomState,
  { electionTimeoutMin, electionTimeoutMax }: RaftOptions,
  now: Micros,
): { readonly timer: ElectionTimer; readonly random: RandomState } {
  const { integer, state } = drawInteger(before, electionTimeoutMin, electionTimeoutMax)
  const timer = { electionDeadline: micros(now + integer), electionTimeout: micros(integer) }
  return { timer, random: state }
}

/**
 * The leader that elections must not disturb: this server itself, or one it heard from less than the shortest
 * election timeout ago (§6; thesis §4.2.3). null if there is none. `leaderId` is null after a restart or a new
 * term, when a leader from before may still hold a lease.
 */
export function heardLeader({
  node,
  now,
}: Transition): { readonly leaderId: ServerId | null } | null {
  const { role, options, id } = node
  if (role.type === 'leader') return { leaderId: id }
  if (role.type !== 'follower' || role.heardAt === null) return null
  return now - role.heardAt < options.electionTimeoutMin ? { leaderId: role.leaderId } : null
}

/** Whether a voter goes on withholding its vote after a restart or a new term. */
export function outwaitsLeases({ sticky, safeLeases = false }: RaftOptions): boolean {
  return sticky && safeLeases
}

/**
 * The user paused time and moved it forward. Timers whose deadlines passed meanwhile are restarted;
 * otherwise every server would campaign at once, and every leader would step down. An overdue heartbeat is
 * simply sent.
 */
export function onRestartTimers(t: Transition): void {
  const { node, now } = t
  const { role } = node
  const timers: Timer[] = []
  if (role.type !== 'leader') {
    if (role.electionDeadline > now) return
    Object.assign(role, startElectionTimer(t))
    timers.push('election')
  } else {
    const deadline = micros(now + node.options.electionTimeoutMax)
    if (role.transfer !== null && role.transfer.deadline <= now) {
      role.transfer = { ...role.transfer, deadline }
      timers.push('transfer')
    }
    if (role.quorumCheckDeadline <= now) {
      role.quorumCheckDeadline = deadline
      timers.push('quorumCheck')
    }
  }
  if (timers.length > 0) t.decisions.push({ type: 'timersRestarted', timers })
}
