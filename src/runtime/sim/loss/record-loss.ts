import { assert, unreachable } from '../../../core/lib/assert'
import type { PlanStep } from '../../../core/outlook/plan-step'
import { planLoss } from '../../../core/outlook/what-is-safe'
import {
  entryAt,
  isVoter,
  lastIndex,
  majority,
  members,
  type Position,
  type ServerId,
} from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import { flightsOf } from '../../../core/world/flight'
import { currentTermOf, logOf, placedOf } from '../../../core/world/queries'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { newExecution, pause, takeControl, type Execution } from '../clockless/execution'
import { recordingOf } from '../clockless/recording'
import {
  append,
  crash,
  deliver,
  elect,
  nodeOf,
  replicate,
  restart,
  restoreBatches,
} from './maneuvers'

/**
 * The records of a run that continues from this world and loses the entry: a leader without it is elected, overwrites
 * it on every member, and commits. Null unless `whatIsSafe` says that the entry can be lost.
 */
export function recordLoss(first: World, entry: Position): readonly WorldRecord[] | null {
  const plan = planLoss(first, entry)
  const last = plan?.at(-1)
  if (plan === null || last === undefined) return null
  const execution = newExecution(first, () => {})
  pause(execution)
  // Taking control makes each server take a step, which would complete its write.
  for (const { type, server } of plan) if (type === 'loseWrite') crash(execution, server)
  takeControl(execution)
  // A single voter leads before its term is durable. If it forgets that term, the entry is gone, and its next election
  // would only make another one with the same index and term.
  if (Object.values(execution.world.servers).every((slot) => currentTermOf(slot) < entry.term)) {
    restart(execution, last.server)
  } else {
    for (const step of plan.slice(0, -1)) carryOut(execution, step)
    restoreBatches(execution, first.options)
    carryOut(execution, last)
    overwrite(execution, last.server, entry)
  }
  const { world, records } = execution
  const recording = recordingOf({ first, last: world, records, moves: [] })
  return [...dropsOfUnused(first, records), ...recording]
}

function carryOut(execution: Execution, step: PlanStep): void {
  switch (step.type) {
    case 'loseWrite':
      return
    case 'findWrite':
      return restart(execution, step.server, true)
    case 'deliver':
      return deliver(execution, step.server, step.message)
    case 'elect':
      return elect(execution, step.server, step.voters)
    case 'append':
      return append(execution, step.server)
    case 'replicate':
      return replicate(execution, step.leader, step.server, step.index)
    default:
      return unreachable(step)
  }
}

/** The leader sends its log to all members that have the entry, and to as many more as a commit needs. */
function overwrite(execution: Execution, leader: ServerId, entry: Position): void {
  append(execution, leader)
  const slots = Object.values(execution.world.servers)
  const slot = slots.find(({ id }) => id === leader)
  assert(slot !== undefined, 'the leader is a server')
  const { configuration } = placedOf(slot)
  const followers = slots.filter(({ id }) => id !== leader && members(configuration).includes(id))
  const holders = followers.filter((each) => entryAt(logOf(each), entry.index)?.term === entry.term)
  const others = followers
    .filter((each) => !holders.includes(each) && isVoter(configuration, each.id))
    .sort((a, b) => Number(a.server === null) - Number(b.server === null))
  const votes = 1 + holders.filter(({ id }) => isVoter(configuration, id)).length
  const missing = Math.max(0, majority(configuration.voters) - votes)
  const last = lastIndex(nodeOf(execution, leader).log)
  for (const { id } of [...others.slice(0, missing), ...holders]) {
    // After a damaged disk, a committed entry can be lost. A server that knows of that commit would stop.
    const known = execution.world.servers[id]?.server?.raft.commitIndex ?? 0
    if (known >= entry.index && holders.some((holder) => holder.id === id)) crash(execution, id)
    replicate(execution, leader, id, last)
  }
  assert(nodeOf(execution, leader).commitIndex >= last, `${leader} commits without the entry`)
}

/** Today's messages that the run doesn't use are lost at once, so that they don't stand in the picture. */
function dropsOfUnused(first: World, records: readonly WorldRecord[]): readonly WorldRecord[] {
  const inputs = records.flatMap((record) => (record.type === 'step' ? record.inputs : []))
  const used = new Set(inputs.flatMap((input) => (input.type === 'receive' ? [input.message] : [])))
  return flightsOf(first)
    .filter(({ id, to, isStray }) => isServer(to) && !isStray && !used.has(id))
    .map(({ id }) => ({ type: 'discard', message: id, at: first.at, reason: 'byHand' }))
}
