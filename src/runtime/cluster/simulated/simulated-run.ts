import { dump, type DiskDump } from '../../adapters/disk/disk-dump'
import { diskFull } from '../../adapters/disk/storage-faulty'
import { newMemoryDisk, recordsOf } from '../../adapters/disk/storage-memory'
import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { pageClientOptions, type ClientResult, type Submission } from '../../../core/client/client'
import type { ClientHost } from '../../../core/client/host'
import { carryOutAtClient } from '../../../core/client/host-order'
import { assert } from '../../../core/lib/assert'
import { seedOf } from '../../../core/lib/seed-of'
import {
  serverId,
  type AdminOutcome,
  type Micros,
  type AdminRequest,
  type ServerId,
} from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import { carryOut, type HostOrder } from '../../../core/server/host-order'
import { clientId, type ClientId } from '../../../core/server/messages'
import {
  emit,
  newInProcessCluster,
  settle,
  startClient,
  startServer,
  type InProcessCluster,
  type Scheduler,
} from '../../sim/in-process-cluster'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/record'
import { whyNotRefolded } from '../../../core/world/refold'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Audit, ClusterEvent, RecordedStep } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { dispatch, orderInTurn, type DispatchPorts } from '../dispatch'
import { inboxOf, isToStart, ordinaryStart, startFrom, type HostStart } from '../host-start'
import { startFromInitialSnapshot } from '../initial-snapshot'
import { createTape, type Tape } from '../recorder/tape'

/** One run of hosts in one thread. The effects of each call are folded before it ends. */
export interface SimulatedRun extends DispatchPorts {
  readonly hosts: InProcessCluster
  /** Starts the clients and servers. */
  open(): void
  /** Carries out a valid request that is no command. */
  dispatch(request: Request): Promise<void>
  now(): Micros
  /** Submits an operation through a client, by default the first. A further one starts now. It ends when its answer is delivered. */
  submit(submission: Submission, client?: string): Promise<ClientResult>
  readDisk(server: ServerId): DiskDump
  readonly tape: Tape
  verify(): Audit
  close(): void
}

export type Tell = (event: ClusterEvent) => void

/** What differs if the run's time can run. */
export interface Pace extends Pick<Scheduler, 'isTrusted' | 'onWrite'> {
  /** Lets time pass until a server has done what it was told, which it can't during a write. */
  passUntil(isDone: () => boolean): void
}

interface State extends InProcessCluster {
  tell: Tell
  readonly pace: Pace
  readonly tape: Tape
  /** The last answer to an admin request. */
  lastOutcome: AdminOutcome | null
  /** How many broken invariants the subscribers know. */
  reported: number
  /** The last world that the recording is known to reproduce. */
  verified: World
}

/** Starts the servers of the header, or those of its image, on simulated ports. */
export function startSimulatedRun(header: RunHeader, tell: Tell, running?: Pace): SimulatedRun {
  const fold = createCheckedFold(newWorld(header))
  const tape = createTape(fold.world().count, null)
  const pace = running ?? {
    isTrusted: false,
    onWrite: (_, complete) => void run.tasks.push(complete),
    passUntil: () => {},
  }
  const cluster = newInProcessCluster(fold, {
    ...pace,
    isRunning: () => fold.world().perMille > 0,
    onStep: (step) => publish(run, step),
    onCrash: ({ server }) => setFull(run, server, false),
  })
  const run: State = {
    ...cluster,
    tell,
    pace,
    tape,
    lastOutcome: null,
    reported: 0,
    verified: fold.world(),
  }
  const ports = portsOf(run)
  return {
    ...ports,
    hosts: cluster,
    open: () => open(run),
    dispatch: (request) => dispatch(request, ports),
    now: () => run.time.now(),
    submit: (submission, client) =>
      new Promise((resolve) => {
        const [first] = run.clients.values()
        const host = client === undefined ? first : clientOf(run, clientId(client))
        host?.submit(submission, resolve)
        settle(run)
      }),
    tape,
    readDisk: (id) => dump(id, recordsOf(run.disks.get(id)?.records ?? newMemoryDisk())),
    verify: () => verify(run),
    close() {
      // A request that is still under way must not reach the subscribers of the next run.
      run.tell = () => {}
      for (const each of [...run.processes.values(), ...run.clients.values()]) each.close()
    },
  }
}

function portsOf(run: State): DispatchPorts {
  const { fold, time, processes, clients } = run
  const ports: DispatchPorts = {
    world: fold.world,
    links: () => fold.world().links,
    isRunning: (id) => processes.has(id),
    async record(record) {
      if (record.type === 'advance') time.advance(record.at)
      emit(run, [record])
    },
    order: async (id, given) => order(run, id, given),
    ask: async (id, asked) => ask(run, id, asked),
    async orderClient(id, given) {
      const client = clients.get(id)
      if (client === undefined) throw new RequestError(`There is no client ${id}.`)
      carryOutAtClient(client, given)
      settle(run)
    },
    setLinks(links) {
      emit(run, [{ type: 'links', links, at: time.now() }])
      for (const client of clients.values()) client.setLinks(links)
      return orderInTurn({ type: 'links', links }, ports)
    },
    configure(changed) {
      emit(run, [{ type: 'options', ...changed, at: time.now() }])
      return orderInTurn({ type: 'configure', ...changed }, ports)
    },
    async crash(id, fault) {
      if (fault !== null) run.faults.set(id, fault)
      processes.get(id)?.crash('idle')
    },
    restart: async (id) => restart(run, id),
    setRate: async (id, rate) => processes.get(id)?.order((host) => host.setRate(rate)),
    async setDisk(server, delayMs, isFull) {
      emit(run, [{ type: 'disk', server, delayMs, isFull, at: time.now() }])
      setFull(run, server, isFull)
    },
    async addServer() {
      const id = serverId(`S${Object.keys(fold.world().servers).length + 1}`)
      emit(run, [{ type: 'newServer', server: id, at: time.now() }])
      const all = Object.values(fold.world().servers).map((slot) => slot.id)
      for (const client of clients.values()) client.setServers(all)
      restart(run, id)
    },
  }
  return ports
}

function open(run: State): void {
  const first = run.fold.world()
  const known = Object.values(first.clients).map(({ id }) => id)
  // In a message's id, a slash ends the sender's name.
  const own = clientId(`C1.${first.header.run.replaceAll('/', '-')}`)
  for (const id of known.length > 0 ? known : [own]) clientOf(run, id).receive(inboxOf(first, id))
  for (const slot of Object.values(first.servers))
    if (isToStart(slot)) boot(run, slot, startFrom(slot), true)
  reportViolations(run)
}

function clientOf(run: State, id: ClientId): ClientHost {
  const { seed } = run.fold.world().header
  return run.clients.get(id) ?? startClient(run, id, pageClientOptions, seedOf(seed, id))
}

function publish(run: State, step: RecordedStep): void {
  const { decisions, world } = step.applied
  run.tape.push(step.record)
  for (const decision of decisions)
    if (decision.type === 'asked') run.lastOutcome = decision.outcome
  run.tell({ type: 'records', steps: [step], world })
  reportViolations(run)
}

function reportViolations(run: State): void {
  const { length } = run.fold.violations()
  if (length === run.reported) return
  run.reported = length
  run.tell({ type: 'audit', audit: auditOf(run) })
}

function verify(run: State): Audit {
  const { fold, tape, processes, verified } = run
  for (const process of processes.values()) process.order((host) => host.hash())
  const records = tape.slice(verified.count + 1, tape.last(), Infinity)
  const divergence = fold.divergence() ?? whyNotRefolded(verified, records, fold.world())
  if (divergence === null) run.verified = fold.world()
  return { ...auditOf(run), divergence }
}

function auditOf({ fold, tape }: State): Audit {
  const records = tape.last() - tape.earliest() + 1
  return {
    records,
    hashesCompared: fold.hashesCompared(),
    divergence: fold.divergence(),
    violations: fold.violations(),
    keptRecords: records,
    spilledRecords: 0,
    earliest: tape.earliest(),
  }
}

function setFull({ disks }: State, id: ServerId, isFull: boolean): void {
  const disk = disks.get(id)
  if (disk !== undefined) disk.refusal = isFull ? diskFull : null
}

function boot(run: State, slot: ServerSlot, start: HostStart, isDiskKnown: boolean): void {
  const { fold, processes } = run
  const { id } = slot
  const incarnation = slot.server === null ? slot.incarnation + 1 : slot.incarnation
  const seed = seedOf(fold.world().header.seed, `${id}.${incarnation}`)
  const { ratePerMille } = slot.clock
  startServer(run, { id, incarnation, seed, ratePerMille, isDiskKnown, ...start })
  processes.get(id)?.order((host) => host.receive(inboxOf(fold.world(), id)))
  settle(run)
  setFull(run, id, start.image?.diskSetting?.isFull === true)
  if (fold.world().servers[id]?.status !== 'refused') return
  processes.get(id)?.close()
  processes.delete(id)
}

function restart(run: State, id: ServerId): void {
  const world = run.fold.world()
  const slot = world.servers[id]
  assert(slot !== undefined, `${id} is in the world`)
  const first = startFromInitialSnapshot(slot, world)
  // A server that never wrote has no record on its disk, rather than an empty one.
  const isOnDisk = run.disks.has(id) || slot.disk.serial === 0
  const start = first ?? (isOnDisk ? ordinaryStart : startFrom(slot))
  boot(run, slot, start, first === null && !isLeftToRecovery(slot.fault))
}

/** Carries out an order, and ends the server if it can't go on, as the page ends its thread. */
function order(run: State, id: ServerId, given: HostOrder): void {
  const failureNow = () => run.fold.world().servers[id]?.failure ?? null
  const wasEnding = failureNow() !== null
  run.processes.get(id)?.order((host) => carryOut(host, given))
  settle(run)
  const failure = failureNow()
  if (!wasEnding && failure !== null) run.processes.get(id)?.fail(failure)
}

function ask(run: State, id: ServerId, asked: AdminRequest): AdminOutcome {
  run.lastOutcome = null
  order(run, id, { type: 'ask', ask: asked })
  run.pace.passUntil(() => run.lastOutcome !== null || !run.processes.has(id))
  if (!run.processes.has(id)) throw new RequestError(`${id} has crashed.`)
  const { lastOutcome }: State = run
  assert(lastOutcome !== null, 'a server answers each admin request')
  return lastOutcome
}
