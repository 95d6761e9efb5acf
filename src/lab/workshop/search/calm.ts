import { firstStageWith } from '../protocol'
import type { Server } from '../server/server'
import type { WorkshopRun } from './run'
import { Scheduler } from './scheduler'

/** The goal that the cluster did not reach in the calm, and the server that fell short of it. */
export interface MissedGoal {
  readonly goal: 'leader' | 'replicated' | 'applied' | 'answered' | 'read'
  readonly server: string
  readonly leader: string | undefined
  /** The id of the command that should get through. */
  readonly command: number | null
  readonly connected: readonly string[]
  /** When the calm began, and when it was given up. */
  readonly from: number
  readonly to: number
}

/** The numbers of the calm. Its times grow with the learner's longest timer, so that a slow Raft is not taken for a stuck one. */
const calmLimits = {
  delayMs: 2,
  checkEveryMs: 100,
  /** How long all servers must follow one leader. */
  steady: { timeouts: 2, minMs: 700, maxMs: 5000 },
  /** How long the calm waits for its goals. */
  patience: { timeouts: 30, minMs: 10_000 },
  /** It waits one more timeout for each entry beyond these, because a leader may repair one entry with each heartbeat. */
  usualEntries: 20,
  /** After so many messages, the calm waits only for the minimum, so that a stuck run is not reported as a flood. */
  manyMessages: 10_000,
} as const

/** A time in which all connected servers follow one leader in one term. */
interface Leadership {
  readonly leader: Server
  readonly term: number
  readonly since: number
  /** The ids of the last write and the last read that the leader was sent. */
  command: number | null
  read: number | null
}

type Shortfall = Pick<MissedGoal, 'goal' | 'server'>

/**
 * Runs without lost or late messages until the goals are reached: all connected servers follow one leader for a while,
 * and a new write and then a read get through. Returns the goal that was missed, or null.
 */
export function playCalm(run: WorkshopRun, calm: 'all' | 'majority'): MissedGoal | null {
  const servers = calm === 'all' ? run.servers : run.servers.slice(0, run.facts.majority)
  const connected = servers.map(({ id }) => id)
  const scheduler = new Scheduler(run, {
    delays: () => [calmLimits.delayMs],
    connects: (from, to) => connected.includes(from) && connected.includes(to),
    crashAfter: () => undefined,
  })
  const from = scheduler.now
  const sentBefore = run.sent.length
  const entries = Math.max(...servers.map(({ state }) => state.log.length))
  let leadership = null as Leadership | null
  while (!run.isOver) {
    scheduler.advance(calmLimits.checkEveryMs)
    const leader = run.newestLeader(servers)
    const term = leader?.state.currentTerm ?? 0
    const nonFollower = servers.find((each) => each !== leader && !isFollowerIn(each, term))
    if (leader === undefined || nonFollower !== undefined) leadership = null
    else if (leadership?.leader !== leader || leadership.term !== term)
      leadership = { leader, term, since: scheduler.now, command: null, read: null }
    if (leadership !== null) sendCommands(run, scheduler, leadership, servers)
    const command = leadership?.command ?? null
    const shortfall: Shortfall | null =
      leadership === null || scheduler.now - leadership.since < steadyMs(run)
        ? { goal: 'leader', server: (nonFollower ?? leader)?.id ?? 'S1' }
        : commandShortfall(run, leadership, servers)
    if (shortfall === null) return null
    if (scheduler.now - from >= patienceMs(run, run.sent.length - sentBefore, entries))
      return { ...shortfall, leader: leader?.id, command, connected, from, to: scheduler.now }
  }
  return null
}

function isFollowerIn({ state }: Server, term: number): boolean {
  return state.role === 'follower' && state.currentTerm === term
}

function sendCommands(
  run: WorkshopRun,
  scheduler: Scheduler,
  leadership: Leadership,
  connected: readonly Server[],
): void {
  const { leader, command, read } = leadership
  // A new leader may refuse commands until it is ready, so a refused command is sent again.
  const isDue = (id: number | null) => id === null || run.answers.get(id) === 'refused'
  if (run.stage >= firstStageWith.commands && isDue(command))
    leadership.command = scheduler.act(leader.id, { type: 'command', operation: 'write' })
  // The write must get through by itself. An earlier read would carry its commit along.
  else if (isDue(read) && commandShortfall(run, leadership, connected)?.goal === 'read')
    leadership.read = scheduler.act(leader.id, { type: 'command', operation: 'read' })
}

function isAnswered(run: WorkshopRun, id: number | null): boolean {
  return id !== null && run.answers.get(id) === 'answered'
}

function steadyMs(run: WorkshopRun): number {
  const { timeouts, minMs, maxMs } = calmLimits.steady
  return Math.min(maxMs, Math.max(minMs, timeouts * run.longestTimer))
}

function patienceMs(run: WorkshopRun, messagesInCalm: number, entries: number): number {
  const { timeouts, minMs } = calmLimits.patience
  if (messagesInCalm > calmLimits.manyMessages) return minMs
  const forRepair = Math.max(0, entries - calmLimits.usualEntries) * run.longestTimer
  return Math.max(minMs, timeouts * run.longestTimer) + forRepair
}

/** The first goal that the leader's command has not reached yet. */
function commandShortfall(
  run: WorkshopRun,
  { leader, command, read }: Leadership,
  connected: readonly Server[],
): Shortfall | null {
  if (command === null) return null
  // The leader comes first, because the followers can only get what it has.
  const servers = [leader, ...connected]
  const withoutEntry = servers.find(
    ({ state }) => !state.log.some((entry) => entry.command?.id === command),
  )
  if (withoutEntry !== undefined) return { goal: 'replicated', server: withoutEntry.id }
  if (run.stage < firstStageWith.commits) return null
  const notApplied = servers.find(({ applied }) => !applied.has(command))
  if (notApplied !== undefined) return { goal: 'applied', server: notApplied.id }
  if (!run.answers.has(command)) return { goal: 'answered', server: leader.id }
  return isAnswered(run, read) ? null : { goal: 'read', server: leader.id }
}
