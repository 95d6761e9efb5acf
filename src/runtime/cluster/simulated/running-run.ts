import { createDice } from '../../../core/lib/dice'
import { RequestError } from '../../../core/lib/request-error'
import { fromMs, micros, type Micros } from '../../../core/raft/index'
import { isServer } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import type { RunHeader } from '../../../core/world/record'
import { inPerMille, type Request } from '../../../core/world/request'
import { emit, settle } from '../../sim/in-process-cluster'
import type { SimulatedDisk } from '../../sim/simulated-disk'
import type { ClusterEvent, RecordedStep } from '../cluster'
import { earlyRegistration } from '../early-registration'
import { inFlightMessage } from '../paused'
import { startSimulatedRun, type SimulatedRun, type Tell } from './simulated-run'

/** A simulated run that can play. Its time is virtual: it stands still between two calls of `tick`. */
export interface RunningRun extends SimulatedRun {
  /** Moves to the next instant at which something is due, but no further than `most`. False if time is paused. */
  tick(most: Micros): boolean
}

/** The speed at which runs play. It is only recorded, since virtual time has no speed. */
export interface Speed {
  perMille: number
}

/** How long a write takes on a disk without a fault. */
const [minWrite, maxWrite] = [fromMs(1), fromMs(5)]

export function startRunningRun(header: RunHeader, tell: Tell, speed: Speed): RunningRun {
  const dice = createDice(header.seed, 'disk')
  const events = createBatches(tell)
  const writes = new Set<() => void>()
  const run = startSimulatedRun(header, events.tell, { isTrusted: true, onWrite, passUntil })
  const { time, tasks, disks, processes, clients } = run.hosts
  const register = earlyRegistration(clients)
  const isRunning = () => run.world().perMille > 0

  function onWrite(disk: SimulatedDisk, complete: () => void): void {
    const slot = Object.values(run.world().servers).find(({ id }) => disks.get(id) === disk)
    // A start waits for no disk, so that the server is up when its request returns.
    if (!isRunning() || slot?.server == null) return void tasks.push(complete)
    const delay = fromMs(slot.diskSetting?.delayMs ?? 0) + dice.integer(minWrite, maxWrite)
    writes.add(complete)
    time.schedule(micros(time.now() + delay), () => writes.delete(complete) && complete())
  }

  function tick(most: Micros): boolean {
    if (!isRunning()) return false
    events.asOne(() => {
      time.advance(micros(Math.min(time.next() ?? Infinity, time.now() + most)))
      settle(run.hosts)
      // The page ends the thread of a server that can't go on.
      for (const { id, failure } of Object.values(run.world().servers))
        if (failure !== null) processes.get(id)?.fail(failure)
      register(run.world())
      settle(run.hosts)
    })
    return true
  }

  function passUntil(isDone: () => boolean): void {
    while (!isDone() && writes.size > 0) tick(maxWrite)
  }

  function setSpeed(perMille: number): void {
    emit(run.hosts, [{ type: 'speed', perMille, at: time.now() }])
    for (const process of processes.values()) process.order((host) => host.setRunning(perMille > 0))
    for (const client of clients.values()) client.setRunning(perMille > 0)
    if (perMille === 0) {
      // A pause doesn't stop a write.
      tasks.push(...writes)
      writes.clear()
    }
    settle(run.hosts)
  }

  async function dispatch(request: Request): Promise<void> {
    if (request.type === 'pause') return setSpeed(0)
    if (request.type === 'play') return setSpeed(speed.perMille)
    if (request.type === 'drop' && isRunning()) return drop(run, request.message)
    if (request.type !== 'setSpeed') return run.dispatch(request)
    speed.perMille = inPerMille(request.speed)
    if (isRunning()) setSpeed(speed.perMille)
  }

  return { ...run, dispatch, tick }
}

function drop({ world, hosts }: SimulatedRun, id: MessageId): void {
  const { to } = inFlightMessage(world(), id)
  let isGone = false
  if (isServer(to)) hosts.processes.get(to)?.order((host) => (isGone = host.discard(id)))
  else isGone = hosts.clients.get(to)?.discard(id) ?? false
  if (!isGone) throw new RequestError('That message has already arrived.')
}

/** Subscribers do work for each event, so they get the records of one instant together, as from real workers. */
function createBatches(tell: Tell): { readonly tell: Tell; asOne(act: () => void): void } {
  let waiting: ClusterEvent[] | null = null
  return {
    tell: (event) => (waiting === null ? tell(event) : void waiting.push(event)),
    asOne(act) {
      const events: ClusterEvent[] = []
      waiting = events
      try {
        act()
      } finally {
        waiting = null
      }
      const steps: readonly RecordedStep[] = events.flatMap((event) =>
        event.type === 'records' ? event.steps : [],
      )
      const world = steps.at(-1)?.applied.world
      if (world !== undefined) tell({ type: 'records', steps, world })
      for (const event of events) if (event.type !== 'records') tell(event)
    },
  }
}
