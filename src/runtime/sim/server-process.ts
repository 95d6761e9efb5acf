import type { VirtualTime } from '../adapters/clock-virtual'
import { createMemoryStorage } from '../adapters/disk/storage-memory'
import type { SimulatedHub } from '../adapters/network-simulated'
import { fromMs, micros } from '../../core/raft/index'
import { startHost, type Host } from '../../core/server/host'
import type { DoneStep, HostOptions } from '../../core/server/host-options'
import type { Network, OnEnvelopes, Storage } from '../../core/server/ports'
import type { ServerReport } from '../../core/server/report'
import type { CrashPoint } from './crash-point'
import { tear, type SimulatedDisk } from './simulated-disk'

/** The environment of a server's process, which outlives it. */
export interface ProcessEnvironment {
  readonly time: VirtualTime
  readonly servers: SimulatedHub
  readonly clients: SimulatedHub
  readonly disk: SimulatedDisk
  /** Calls back when a write is to end. */
  readonly onWrite: (complete: () => void) => void
  readonly report: (reports: readonly ServerReport[], done?: DoneStep) => void
  readonly onDeath: (death: ProcessExit) => void
}

/** How a process ended. */
interface ProcessExit {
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
const maxCrashDelay = fromMs(50)

/**
 * Simulates the thread of one server: the same host as in a worker, on ports that can be cut off between any
 * two effects. An exception kills the process, as it would kill a worker.
 */
export function startProcess(options: HostOptions, world: ProcessEnvironment): ServerProcess {
  const crashState: CrashState = { armed: null, crashedAt: null }
  let isBuried = false
  let lastN = options.image?.server.n ?? 0

  /** Every call of the host goes through here, so that a crash or an exception ends the process. */
  function enter(run: () => void): void {
    if (crashState.crashedAt !== null) return
    try {
      run()
    } catch (error) {
      if (!(error instanceof Error)) throw error
      endProcess('idle', error.message)
    }
    if (crashState.crashedAt !== null) endProcess(crashState.crashedAt, null)
  }

  function endProcess(at: CrashPoint, failure: string | null): void {
    if (isBuried) return
    isBuried = true
    crashState.crashedAt = at
    host.close()
    world.onDeath({ lastN, at, failure })
  }

  function join(hub: SimulatedHub): Network {
    const onEnvelopes: OnEnvelopes = (envelopes) => enter(() => host.receive(envelopes))
    const onMalformed = (reason: string) => endProcess('idle', reason)
    return networkUntilCrash(hub.join({ self: options.id, onEnvelopes, onMalformed }), crashState)
  }

  function report(reports: readonly ServerReport[], isUrgent: boolean, done?: DoneStep): void {
    const last = reports.at(-1)
    const isStep = last?.type === 'step'
    if (crashState.crashedAt !== null || (isStep && crashesAt(crashState, 'beforeReport'))) return
    if (isStep) lastN = last.n
    world.report(reports, done)
    if (isStep && isUrgent) crashesAt(crashState, 'afterReport')
  }

  const { now, alarm } = world.time.clock()
  const host = startHost(options, {
    storage: storageUntilCrash(world.disk, crashState, (end) => world.onWrite(() => enter(end))),
    servers: join(world.servers),
    clients: join(world.clients),
    clock: { now, alarm: (at, wake) => alarm(at, () => enter(wake)) },
    report,
  })

  return {
    order: (what) => enter(() => what(host)),
    fail: (reason) => endProcess('idle', reason),
    close: () => host.close(),
    crash(at) {
      crashState.armed = at
      if (at === 'idle') endProcess('idle', null)
      else
        world.time.schedule(micros(world.time.now() + maxCrashDelay), () =>
          endProcess('idle', null),
        )
    },
  }
}

/** The point where a process is to crash, and the point where it did. After that, it has no more effects. */
interface CrashState {
  armed: CrashPoint | null
  crashedAt: CrashPoint | null
}

/** Whether the process crashes at this point. The rest of the step then never happens. */
function crashesAt(crashState: CrashState, point: CrashPoint): boolean {
  if (crashState.crashedAt === null && crashState.armed === point) crashState.crashedAt = point
  return crashState.crashedAt === point
}

/** A disk that a process can write to until it dies. A write changes nothing until `whenDue` ends it. */
function storageUntilCrash(
  disk: SimulatedDisk,
  crashState: CrashState,
  whenDue: ProcessEnvironment['onWrite'],
): Storage {
  const storage = createMemoryStorage(disk.records, (land) => land())
  const endings = ['writeLost', 'writeTorn', 'writeLanded'] as const
  return {
    ...storage,
    write(persist, onDone) {
      if (crashState.crashedAt !== null || crashesAt(crashState, 'beforeWrite')) return
      const { refusal } = disk
      whenDue(() => {
        const crash = endings.find((point) => crashesAt(crashState, point))
        const answer = crash === undefined ? onDone : () => {}
        if (refusal !== null) answer(refusal)
        else if (crash === 'writeTorn') tear(disk.records, persist)
        else if (crash !== 'writeLost') storage.write(persist, answer)
      })
    },
  }
}

/** A network that a process can post to until it dies, which may happen halfway through a post. */
function networkUntilCrash(network: Network, crashState: CrashState): Network {
  return {
    send(envelopes) {
      if (crashState.crashedAt !== null) return
      const isCutShort = envelopes.length > 1 && crashesAt(crashState, 'halfSends')
      network.send(isCutShort ? envelopes.slice(0, envelopes.length / 2) : envelopes)
    },
    close: () => network.close(),
  }
}
