import { canSend } from '../../../core/explain/contact'
import { get } from '../../../core/lib/persistent-map'
import {
  micros,
  runningTimers,
  type Micros,
  type ServerId,
  type Timer,
} from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import type { MessageId, Peer } from '../../../core/server/messages'
import { ownTime } from '../../../core/server/own-clock'
import type { RecordedInput } from '../../../core/server/report'
import { lossIn, nextEvents, type NextEvent } from '../../../core/world/next-events'
import { currentTermOf, leadersOf } from '../../../core/world/queries'
import type { WorldRecord } from '../../../core/world/record'
import { recordedStep, type RecordedStep } from '../../../core/world/recorded-step'
import type { ReplayedStep } from '../../../core/world/replay'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import { requestsIn } from '../../../runtime/scenario/from-run/requests-in'
import {
  clientStepOf,
  crashAfterFailure,
  deliver,
  mayFire,
  repeatRecord,
  stepOf,
  type Repetition,
} from './repeat-record'

/** An event of a run in which something was left out. */
export interface CounterfactualStep extends RecordedStep {
  /** The event of the real run that it repeats, or else follows. */
  readonly realEvent: number
}

/** The run so far. `writesBegan` has the time at which each server's latest write began. `spared` are the messages whose drop is left out. */
interface Rerun {
  world: World
  readonly writesBegan: Map<Peer, Micros>
  readonly spared: MessageId[]
}

/**
 * The run that follows `before` if some events of `steps` are left out. It repeats the others, and goes on until `end`.
 *
 * Unlike in `replayWithout`, what only this run has also happens when it is due: a leader that has not crashed sends
 * heartbeats. What both runs have keeps its recorded moment, so that chance changes as little as possible.
 *
 * A stretch that the recording has left out is simulated, however long it is, so the caller must limit the events.
 */
export function* runWithout(
  before: World,
  steps: readonly RecordedStep[],
  omitted: readonly number[],
  end: Micros,
  onSkip: (step: ReplayedStep, why: string, request?: Request) => void = () => {},
): Generator<CounterfactualStep, void> {
  const run: Rerun = { world: before, writesBegan: new Map(), spared: [] }
  let real = before
  for (const step of steps) {
    const { record, applied, event } = step
    const realAt = 'at' in record ? record.at : applied.world.at
    // A stretch that the recording has left out has no moments to keep.
    const isGap = record.type === 'skip'
    for (const own of ownEvents(run, real, realAt, isGap ? -1 : Infinity))
      yield { ...own, realEvent: event - 1 }
    const at = micros(Math.max(realAt, run.world.at))
    const { perMille } = applied.world
    // A fork pauses time without a record.
    if (record.type !== 'speed' && perMille !== run.world.perMille)
      yield { ...add(run, { type: 'speed', perMille, at }), realEvent: event - 1 }
    const replayed = { ...step, before: real }
    for (const own of sparedEvents(run, replayed, at)) yield { ...own, realEvent: event - 1 }
    const skip = (why: string, request?: Request) => onSkip(replayed, why, request)
    const repeated = {
      ...replayed,
      record: withOwnTimeouts({ step: replayed, world: run.world, at, skip }),
    }
    const records = isGap ? [] : repeatRecord({ step: repeated, world: run.world, at, skip })
    if (!omitted.includes(event))
      for (const each of records) yield { ...add(run, each), realEvent: event }
    else for (const own of spareMessage(run, records)) yield { ...own, realEvent: event }
    real = applied.world
  }
  // What the real run has left overdue for long, the user has held back. A little late is only a busy thread.
  const heldUntil = real.at - real.options.heartbeatInterval
  for (const own of ownEvents(run, real, end, heldUntil)) yield { ...own, realEvent: real.count }
}

/** Lets all happen that is due until a time, except what the real run has too and is due by `sharedUntil`. */
function* ownEvents(
  run: Rerun,
  real: World,
  until: Micros,
  sharedUntil: number,
): Generator<RecordedStep, void> {
  let shared: ReadonlySet<string> | undefined
  function isShared(event: NextEvent): boolean {
    if (
      event.at > sharedUntil ||
      conditionOf(real, event.peer) !== conditionOf(run.world, event.peer)
    )
      return false
    shared ??= new Set(nextEvents(real).map(keyOf))
    return shared.has(keyOf(event))
  }
  for (;;) {
    for (const slot of Object.values(run.world.servers)) {
      const crash = crashAfterFailure(slot, real, run.world.at)
      if (crash !== null) yield add(run, crash)
    }
    const next = nextEvents(run.world).find(
      (event) => event.blocked === null && dueOf(run, event) <= until && !isShared(event),
    )
    if (next === undefined) return
    yield add(run, recordOf(next, run.world, micros(Math.max(run.world.at, dueOf(run, next)))))
  }
}

function add(run: Rerun, record: WorldRecord): RecordedStep {
  const step = recordedStep(run.world, record)
  const { world } = step.applied
  const serialIn = ({ servers }: World, id: ServerId) => servers[id]?.server?.writing?.serial
  if ('server' in record && serialIn(world, record.server) !== serialIn(run.world, record.server))
    run.writesBegan.set(record.server, world.at)
  run.world = world
  return step
}

/** A message whose drop is left out stays in flight. It still uses up a “Drop the next message”, so that no other one is lost instead. */
function* spareMessage(run: Rerun, omitted: readonly WorldRecord[]): Generator<RecordedStep, void> {
  for (const record of omitted) {
    if (record.type !== 'discard') continue
    run.spared.push(record.message)
    const { links } = recordedStep(run.world, record).applied.world
    if (links !== run.world.links) yield add(run, { type: 'links', links, at: record.at })
  }
}

/** If the user delivers messages before they are due, a message that is not dropped arrives early too. */
function* sparedEvents(run: Rerun, step: ReplayedStep, at: Micros): Generator<RecordedStep, void> {
  if (step.record.type === 'discard' || !step.applied.taken.some(({ due }) => due > at)) return
  for (const id of run.spared.splice(0)) {
    const flying = get(run.world.inFlight, id)
    if (flying === undefined || lossIn(run.world, flying) !== null) continue
    for (const record of deliver({ step, world: run.world, at, skip: () => {} }, flying))
      yield add(run, record)
  }
}

function keyOf({ id, kind, at }: NextEvent): string {
  return kind === 'write' ? id : `${id} ${at}`
}

/** What decides how soon a server reacts. If that differs between two runs, its recorded moments don't apply. */
function conditionOf({ servers, disk }: World, peer: Peer): string {
  const slot = isServer(peer) ? servers[peer] : undefined
  return `${slot?.status} ${slot?.clock.ratePerMille} ${slot?.diskSetting?.delayMs} ${disk}`
}

/** A server does nothing until its disk has written. */
function dueOf({ world, writesBegan }: Rerun, { peer, at }: NextEvent): number {
  const slot = isServer(peer) ? world.servers[peer] : undefined
  if (slot?.server?.writing == null) return at
  if (world.disk === 'hand') return Infinity
  return Math.max(at, (writesBegan.get(peer) ?? 0) + 1000 * (slot.diskSetting?.delayMs ?? 0))
}

function recordOf({ peer, flying, timer }: NextEvent, world: World, at: Micros): WorldRecord {
  const reason = flying && lossIn(world, flying)
  if (flying !== null && reason !== null) return { type: 'discard', message: flying.id, at, reason }
  const received = flying === null ? null : ([{ type: 'receive', message: flying.id }] as const)
  if (!isServer(peer)) return clientStepOf({ world, at }, peer, received ?? [{ type: 'wake' }])
  const slot = world.servers[peer]
  if (slot === undefined) return { type: 'advance', at }
  return stepOf(slot, at, received ?? (timer === null ? [] : [{ type: 'wake' }]))
}

/** The record of a real step with only those timeouts that fire in this run too. */
function withOwnTimeouts({ step, world, at, skip }: Repetition): WorldRecord {
  const { record, before } = step
  if (record.type !== 'step') return record
  const [was, slot] = [before.servers[record.server], world.servers[record.server]]
  if (was === undefined || slot === undefined) return record
  const fires = (timer: Timer): boolean => {
    // A timeout by hand stands in for the timer of a server that hears no leader.
    if (!isDue(timer, was, step.applied.world.at)) {
      const isNeeded = timer !== 'election' || hearsLeader(before, was) || !hearsLeader(world, slot)
      const isLeader = slot.server?.raft.role.type === 'leader'
      if (!isNeeded) skip(`${slot.id} still ${isLeader ? 'leads' : 'hears a leader'}.`)
      return isNeeded
    }
    // An election timeout is drawn at random, and this run may have drawn another.
    return timer === 'election' ? mayFire(timer, slot, at) : isDue(timer, slot, at)
  }
  const inputs = record.inputs.flatMap((input): readonly RecordedInput[] => {
    if (input.type !== 'wake' && input.type !== 'timeout') return [input]
    const timers = input.type === 'timeout' ? [input.timer] : timersFiredIn(step)
    return timers.filter(fires).map((timer) => ({ type: 'timeout', timer }))
  })
  return { ...record, inputs }
}

function timersFiredIn(step: ReplayedStep): readonly Timer[] {
  return requestsIn(step, step.before).flatMap((each) =>
    each.type === 'timeout' ? each.timer : [],
  )
}

function isDue(timer: Timer, { server, clock }: ServerSlot, at: Micros): boolean {
  const running = server === null ? [] : runningTimers(server.raft)
  return running.some((each) => each.timer === timer && each.deadline <= ownTime(clock, at))
}

function hearsLeader(world: World, slot: ServerSlot): boolean {
  return leadersOf(world).some(
    (leader) =>
      leader.status === 'up' &&
      currentTermOf(leader) >= currentTermOf(slot) &&
      canSend(world, leader.id, slot.id),
  )
}
