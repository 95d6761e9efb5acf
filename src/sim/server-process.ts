import type { VirtualTime } from '../adapters/clock-virtual'
import type { SimulatedHub } from '../adapters/network-simulated'
import { fromMs, micros } from '../raft/index'
import { startHost } from '../server/host'
import type { Host } from '../server/host'
import type { DoneStep, HostOptions } from '../server/host-options'
import type { Network, OnEnvelopes } from '../server/ports'
import type { ServerReport } from '../server/report'
import type { CrashPoint } from './crash-point'
import { openDisk } from './simulated-disk'
import type { SimulatedDisk } from './simulated-disk'

/** The environment of a server's process, which outlives it. */
export interface Surroundings {
  readonly time: VirtualTime
  readonly servers: SimulatedHub
  readonly clients: SimulatedHub
  readonly disk: SimulatedDisk
  /** Calls back when a write is to end. */
  readonly onWrite: (complete: () => void) => void
  readonly report: (reports: readonly ServerReport[], done?: DoneStep) => void
  readonly onDeath: (death: Death) => void
}

/** How a process ended. */
interface Death {
  /** The last step that was reported. */
  readonly lastN: number
  readonly at: CrashPoint
  /** Why the server could not go on; null for an ordinary crash. */
  readonly failure: string | null
}

export interface ServerProcess {
  /** Calls a method of the host, as the page does with a worker. */
  order(what: (host: Host) => void): void
  /**
   * Kills the process when it reaches this point. If it doesn't get there soon, it dies between two steps.
   */
  crash(at: CrashPoint): void
  /** Kills the process because its server can't go on. */
  fail(reason: string): void
  /** Ends the process without a crash. */
  close(): void
}

/** How long a process may take to reach the point where it is to crash. */
const longestAgony = fromMs(50)

/**
 * Simulates the thread of one server: the same host as in a worker, on ports that can be cut off between any
 * two effects. An exception kills the process, as it would kill a worker.
 */
export function startProcess(options: HostOptions, world: Surroundings): ServerProcess {
  const life: Life = { armed: null, diedAt: null }
  let isBuried = false
  let lastN = options.image?.server.n ?? 0

  /** Every call of the host goes through here, so that a crash or an exception ends the process. */
  function enter(run: () => void): void {
    if (life.diedAt !== null) return
    try {
      run()
    } catch (error) {
      if (!(error instanceof Error)) throw error
      bury('idle', error.message)
    }
    if (life.diedAt !== null) bury(life.diedAt, null)
  }

  function bury(at: CrashPoint, failure: string | null): void {
    if (isBuried) return
    isBuried = true
    life.diedAt = at
    host.close()
    storage.onDeath(at)
    world.onDeath({ lastN, at, failure })
  }

  function join(hub: SimulatedHub): Network {
    const onEnvelopes: OnEnvelopes = (envelopes) => enter(() => host.receive(envelopes))
    const onMalformed = (reason: string) => bury('idle', reason)
    return untilDeath(hub.join({ self: options.id, onEnvelopes, onMalformed }), life)
  }

  function report(reports: readonly ServerReport[], isUrgent: boolean, done?: DoneStep): void {
    const last = reports.at(-1)
    const isStep = last?.type === 'step'
    if (life.diedAt !== null || (isStep && diesAt(life, 'beforeReport'))) return
    if (isStep) lastN = last.n
    world.report(reports, done)
    if (isStep && isUrgent) diesAt(life, 'afterReport')
  }

  const storage = openDisk(world.disk, {
    isDead: () => life.diedAt !== null,
    dies: () => diesAt(life, 'beforeWrite'),
    inTime: (land) => world.onWrite(() => enter(() => endWrite(life, land))),
  })
  const { now, alarm } = world.time.clock()
  const host = startHost(options, {
    storage,
    servers: join(world.servers),
    clients: join(world.clients),
    clock: { now, alarm: (at, wake) => alarm(at, () => enter(wake)) },
    report,
  })

  return {
    order: (what) => enter(() => what(host)),
    fail: (reason) => bury('idle', reason),
    close: () => host.close(),
    crash(at) {
      life.armed = at
      if (at === 'idle') bury('idle', null)
      else world.time.schedule(micros(world.time.now() + longestAgony), () => bury('idle', null))
    },
  }
}

/** The point where a process is to crash, and the point where it did. After that, it has no more effects. */
interface Life {
  armed: CrashPoint | null
  diedAt: CrashPoint | null
}

/** Whether the process crashes at this point. The rest of the step then never happens. */
function diesAt(life: Life, point: CrashPoint): boolean {
  if (life.diedAt === null && life.armed === point) life.diedAt = point
  return life.diedAt === point
}

/** Completes a write, unless the process crashes at that moment. */
function endWrite(life: Life, land: () => void): void {
  const points = ['writeLost', 'writeTorn', 'writeLanded'] as const
  if (!points.some((point) => diesAt(life, point))) land()
}

/** A network that a process can post to until it dies, which may happen halfway through a post. */
function untilDeath(network: Network, life: Life): Network {
  return {
    send(envelopes) {
      if (life.diedAt !== null) return
      const isCutShort = envelopes.length > 1 && diesAt(life, 'halfSends')
      network.send(isCutShort ? envelopes.slice(0, envelopes.length / 2) : envelopes)
    },
    close: () => network.close(),
  }
}
