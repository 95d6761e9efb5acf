import { createVirtualTime, type VirtualTime } from '../adapters/clock-virtual'
import { createSimulatedHub, type SimulatedHub } from '../adapters/network-simulated'
import type { CheckedFold } from '../../core/invariants/checked-fold'
import type { ClientOptions } from '../../core/client/client'
import { startClientHost, type ClientHost } from '../../core/client/host'
import { assert } from '../../core/lib/assert'
import type { ServerId } from '../../core/raft/index'
import type { DiskFault } from '../../core/server/disk-fault'
import type { HostOptions } from '../../core/server/host-options'
import type { ClientId } from '../../core/server/messages'
import type { Done } from '../../core/world/apply'
import type { CrashRecord, WorldRecord } from '../../core/world/record'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { CrashPoint } from './crash-point'
import { startProcess, type ServerProcess } from './server-process'
import { faultDisk, newSimulatedDisk, type SimulatedDisk } from './simulated-disk'

/** What differs between the fuzzer's cluster and the simulated ones. */
export interface Scheduler {
  isRunning(): boolean
  /** Whether messages arrive without a check of their shape, for which long runs have no time. */
  readonly isTrusted: boolean
  /** Calls `complete` when a write to this disk is to end. */
  onWrite(disk: SimulatedDisk, complete: () => void): void
  /** Called with each record, once it is folded and checked. */
  onStep(step: RecordedStep): void
  /** Called when a server has died, once that is recorded. */
  onCrash(crash: CrashRecord, at: CrashPoint): void
}

/** The same hosts as in the browser, in one thread on simulated ports. Their records are folded at once. */
export interface InProcessCluster {
  readonly scheduler: Scheduler
  readonly fold: CheckedFold
  readonly time: VirtualTime
  /** Calls to run before time advances, such as posts that arrive. */
  readonly tasks: (() => void)[]
  readonly hubs: { readonly servers: SimulatedHub; readonly clients: SimulatedHub }
  /** The disks of all servers that have been started. */
  readonly disks: Map<ServerId, SimulatedDisk>
  /** The servers that are running. */
  readonly processes: Map<ServerId, ServerProcess>
  readonly clients: Map<ClientId, ClientHost>
  /** The fault to apply to a server's disk when it dies. */
  readonly faults: Map<ServerId, DiskFault>
}

export function newInProcessCluster(fold: CheckedFold, scheduler: Scheduler): InProcessCluster {
  const tasks: (() => void)[] = []
  const createHub = () => createSimulatedHub((task) => tasks.push(task), scheduler)
  return {
    scheduler,
    fold,
    time: createVirtualTime(fold.world().at),
    tasks,
    hubs: { servers: createHub(), clients: createHub() },
    disks: new Map(),
    processes: new Map(),
    clients: new Map(),
    faults: new Map(),
  }
}

export function emit(
  { fold, scheduler }: InProcessCluster,
  records: readonly WorldRecord[],
  done?: Done,
): void {
  for (const record of records) scheduler.onStep(fold.add(record, done))
}

/** Runs everything that happens at once. */
export function settle({ tasks }: InProcessCluster): void {
  for (let task = tasks.shift(); task !== undefined; task = tasks.shift()) task()
}

/** Starts a server with the current options, rules and links. */
export function startServer(
  cluster: InProcessCluster,
  start: Pick<
    HostOptions,
    'id' | 'incarnation' | 'seed' | 'ratePerMille' | 'isDiskKnown' | 'firstDisk' | 'image'
  >,
): void {
  const { fold, scheduler, time, disks, processes, faults } = cluster
  const { id, incarnation } = start
  const { servers, options, rules, links, header, disk: writes } = fold.world()
  const voters = servers[id]?.voters
  assert(voters !== undefined && !processes.has(id), `${id} can be started`)
  const disk = disks.get(id) ?? newSimulatedDisk()
  disks.set(id, disk)
  const pace = { isRunning: scheduler.isRunning(), isHolding: writes === 'hand' }
  const process = startProcess(
    { ...start, ...pace, voters, options, rules, links, runSeed: header.seed },
    {
      time,
      ...cluster.hubs,
      disk,
      onWrite: (complete) => scheduler.onWrite(disk, complete),
      report: (reports, step) => emit(cluster, reports, step && { step }),
      onDeath({ lastN, at, failure }) {
        processes.delete(id)
        const fault = faults.get(id) ?? null
        faults.delete(id)
        if (fault !== null) faultDisk(disk, fault)
        const crash: CrashRecord = {
          type: 'crash',
          server: id,
          incarnation,
          lastN,
          at: time.now(),
          failure,
          fault,
        }
        emit(cluster, [crash])
        scheduler.onCrash(crash, at)
      },
    },
  )
  processes.set(id, process)
}

/** Starts a client. If the world has it already, it continues from there. */
export function startClient(
  cluster: InProcessCluster,
  id: ClientId,
  options: ClientOptions,
  seed: number,
): ClientHost {
  const { fold, scheduler, time, tasks, hubs } = cluster
  const { servers, clients, links, header } = fold.world()
  const host: ClientHost = startClientHost(
    {
      id,
      servers: Object.values(servers).map((slot) => slot.id),
      options,
      links,
      runSeed: header.seed,
      seed,
      isRunning: scheduler.isRunning(),
      image: clients[id] ?? null,
    },
    {
      network: hubs.clients.join({
        self: id,
        onEnvelopes: (envelopes) => host.receive(envelopes),
        onMalformed: () => {},
      }),
      clock: time.clock(),
      report: (reports, _, clientStep) => emit(cluster, reports, clientStep && { clientStep }),
      schedule: (task) => (scheduler.isRunning() ? tasks.push(task) : task()),
    },
  )
  cluster.clients.set(id, host)
  return host
}
