import { digest } from '../../../core/lib/digest'
import { lastPosition, type ServerId } from '../../../core/raft/index'
import type { MessageId, Peer } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'

/** Heartbeats that a scenario can do without. */
export interface IdleHeartbeats {
  /** The events in which a leader sends them. */
  readonly events: ReadonlySet<number>
  /** The events with a quorum check that changes nothing. Without the heartbeats it would fail. */
  readonly checks: ReadonlySet<number>
  /** The heartbeats and their replies. */
  readonly messages: ReadonlySet<MessageId>
}

export const noHeartbeats: IdleHeartbeats = {
  events: new Set(),
  checks: new Set(),
  messages: new Set(),
}

/** The heartbeats of one timeout, with their replies. */
interface Round {
  readonly event: number
  readonly messages: MessageId[]
  /** The leader, and the followers that have heard it. */
  readonly servers: Set<Peer>
  /** When the last of its messages arrived. */
  end: number
  isNeeded: boolean
}

/**
 * The rounds of heartbeats that change nothing. Votes, leases and quorum checks depend on recent heartbeats, so a round
 * is needed if one of its servers does anything else within an election timeout. So is one shortly before an event
 * that is `shown`, because the picture has its messages and timers.
 */
export function idleHeartbeats(
  first: World,
  steps: readonly RecordedStep[],
  shown: ReadonlySet<number>,
): IdleHeartbeats {
  const checks = idleChecks(steps)
  const rounds = new Map<MessageId, Round>()
  const recent = new Set<Round>()
  for (const [i, step] of steps.entries()) {
    const { event, record, applied } = step
    const { at, options } = applied.world
    const isIdle = isIdleStep(step, steps[i - 1]?.applied.world ?? first, checks)
    if (record.type === 'step') {
      const received = applied.taken.flatMap(({ id }) => rounds.get(id) ?? [])
      const begun: Round = { event, messages: [], servers: new Set(), end: at, isNeeded: false }
      for (const { id, message } of isIdle ? [...applied.sent, ...applied.lost] : []) {
        const round = message.type === 'AppendEntries' ? begun : received[0]
        round?.messages.push(id)
        if (round !== undefined) rounds.set(id, round)
      }
      for (const round of begun.messages.length > 0 ? [begun, ...received] : received) {
        round.servers.add(record.server)
        round.end = at
        recent.add(round)
      }
    }
    const isByHand =
      'message' in record && (record.type !== 'discard' || record.reason === 'byHand')
    const handled = isByHand ? rounds.get(record.message) : undefined
    if (handled !== undefined) handled.isNeeded = true
    for (const round of recent) {
      const isBusy = record.type === 'step' && !isIdle && round.servers.has(record.server)
      if (at - round.end > options.electionTimeoutMin) recent.delete(round)
      else if (isBusy || shown.has(event)) round.isNeeded = true
    }
  }
  const idle = [...new Set(rounds.values())].filter(({ isNeeded }) => !isNeeded)
  return {
    events: new Set(idle.map(({ event }) => event)),
    checks,
    messages: new Set(idle.flatMap(({ messages }) => messages)),
  }
}

/** The quorum checks that pass, except the last before one that fails: that one counts the replies since then. */
function idleChecks(steps: readonly RecordedStep[]): ReadonlySet<number> {
  const idle = new Set<number>()
  const latest = new Map<ServerId, number>()
  for (const { event, record, applied } of steps) {
    if (record.type !== 'step' || !applied.decisions.some(({ type }) => type === 'quorumChecked'))
      continue
    if (applied.world.servers[record.server]?.server?.raft.role.type === 'leader') idle.add(event)
    else idle.delete(latest.get(record.server) ?? event)
    latest.set(record.server, event)
  }
  return idle
}

/** Whether a server only sends heartbeats, answers a single one, or takes replies that tell it nothing new. */
function isIdleStep(step: RecordedStep, before: World, checks: ReadonlySet<number>): boolean {
  const { record, applied } = step
  if (record.type !== 'step') return false
  const { taken, sent, lost, world } = applied
  const decisions = applied.decisions.filter(
    ({ type }) => type !== 'quorumChecked' || !checks.has(step.event),
  )
  const messages = [...taken, ...sent, ...lost]
  if (!messages.every(({ message }) => message.type.startsWith('AppendEntries'))) return false
  if (!decisions.every(({ type }) => type === 'heartbeatAccepted')) return false
  if (essenceOf(before, record.server) !== essenceOf(world, record.server)) return false
  if (decisions.length > 0) return taken.length === 1
  return (
    messages.length === taken.length ||
    record.inputs.some(({ type }) => type === 'wake' || type === 'timeout')
  )
}

/** A digest of what matters of a server. An idle heartbeat leaves it the same. */
export function essenceOf({ servers }: World, id: ServerId): number {
  const raft = servers[id]?.server?.raft
  if (raft === undefined) return 0
  const { role, currentTerm, commitIndex, log } = raft
  const progress = role.type === 'leader' ? Object.values(role.progress) : []
  const leader = role.type === 'follower' ? role.leaderId : null
  const matches = progress.map(({ matchIndex }) => matchIndex)
  const successor = role.type === 'leader' ? (role.transfer?.to ?? null) : null
  return digest([
    role.type,
    leader,
    successor,
    currentTerm,
    commitIndex,
    lastPosition(log),
    matches,
  ])
}
