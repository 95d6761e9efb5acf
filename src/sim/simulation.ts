import { createVirtualTime } from '../adapters/clock-virtual'
import type { VirtualTime } from '../adapters/clock-virtual'
import { createSimulatedHub } from '../adapters/network-simulated'
import type { SimulatedHub } from '../adapters/network-simulated'
import { allCheckers } from '../check/all-checkers'
import type { Checker, Judged } from '../check/checker'
import type { ClientOptions, ClientResult } from '../client/client'
import { startClientHost } from '../client/host'
import type { ClientHost } from '../client/host'
import type { Operation } from '../kv/operation'
import { assert } from '../lib/assert'
import { version } from '../lib/version'
import { fromMs, micros } from '../raft/index'
import type { RaftOptions, ReadMode, Rules, ServerId } from '../raft/index'
import { isLeftToRecovery } from '../server/disk-fault'
import type { DiskFault } from '../server/disk-fault'
import type { Host } from '../server/host'
import type { LinkRules } from '../server/links'
import type { ClientId } from '../server/messages'
import { apply } from '../world/apply'
import type { Done } from '../world/apply'
import { newWorld } from '../world/new-world'
import type { RunHeader, WorldRecord } from '../world/record'
import type { World } from '../world/world'
import type { CrashPoint } from './crash-point'
import { createDice } from './dice'
import type { Dice } from './dice'
import { startProcess } from './server-process'
import type { Death, ServerProcess } from './server-process'
import { faultDisk, newSimulatedDisk } from './simulated-disk'
import type { SimulatedDisk } from './simulated-disk'

export interface SimulationOptions {
  readonly seed: number
  readonly servers: readonly ServerId[]
  /** Servers that run from the beginning but wait to be added. */
  readonly spares?: readonly ServerId[]
  readonly clients: readonly ClientId[]
  readonly options: RaftOptions
  readonly rules: Rules
  readonly links: LinkRules
  readonly clientOptions: ClientOptions
  /** How long a write takes, in milliseconds of world time. */
  readonly diskMinMs: number
  readonly diskMaxMs: number
  /** With false, no checkers run; only for measurements. */
  readonly isJudged?: boolean
  /** Called for every record, with its result. */
  readonly watch: (judged: Judged) => void
  /** Called when a server dies, with the point in its step. */
  readonly onDeath?: (at: CrashPoint) => void
}

/** A failure: a broken invariant, an exception in a server, or a fold that differs from the run. */
export interface Finding {
  readonly what: string
  readonly detail: string
  /** The number of the record where it was found, from 1. */
  readonly event: number
}

export interface Simulation {
  /** The current world, folded from all records so far. */
  world(): World
  /** The first failure. The simulation stops there. */
  finding(): Finding | null
  /** Kills a server when it reaches this point of a step. */
  crash(server: ServerId, point: CrashPoint): void
  /** Kills a server and applies a fault to its disk. */
  corrupt(server: ServerId, fault: DiskFault): void
  restart(server: ServerId): void
  /** Calls a method of a running server's host, for example to freeze it or to fire a timer. */
  order(server: ServerId, what: (host: Host) => void): void
  setLinks(change: Partial<Omit<LinkRules, 'version'>>): void
  configure(change: Partial<RaftOptions>): void
  /** Makes a server's disk slower, or full. */
  setDisk(server: ServerId, delayMs: number, isFull: boolean): void
  submit(
    client: ClientId,
    operation: Operation,
    server: ServerId | null,
    onSettled: (result: ClientResult) => void,
    mode?: ReadMode | null,
  ): void
  /** Runs a callback after this many milliseconds of world time. */
  later(ms: number, run: () => void): void
  run(ms: number): void
  /** Runs until the condition is true; returns false if that takes longer than `withinMs`. */
  runUntil(isReached: () => boolean, withinMs: number): boolean
  /** Makes every running server report its hash, which is compared with the fold. */
  hashAll(): void
}

/**
 * A whole cluster in virtual time, with the same hosts as in the browser, on simulated ports. Every record is
 * folded into a world and checked by all checkers. The fold uses the results of the hosts' steps. Only `refold`
 * runs the steps again, which proves that the recording is complete. The same seed and the same calls always
 * give the same run.
 */
export function createSimulation(options: SimulationOptions): Simulation {
  const state = newState(options)
  const { time, processes, clients } = state
  for (const id of state.disks.keys()) startServer(state, id)
  for (const id of options.clients) startClient(state, id)
  return {
    world: () => state.world,
    finding: () => state.finding,
    crash: (id, point) => processes.get(id)?.crash(point),
    corrupt(id, fault) {
      state.faults.set(id, fault)
      processes.get(id)?.crash('idle')
    },
    restart(id) {
      if (!processes.has(id)) startServer(state, id)
    },
    order: (id, what) => processes.get(id)?.order(what),
    setLinks(change) {
      const links = { ...state.links, ...change, version: state.links.version + 1 }
      state.links = links
      emit(state, [{ type: 'links', links, at: time.now() }])
      orderAll(state, (host) => host.setLinks(links))
      for (const host of clients.values()) host.setLinks(links)
    },
    configure(change) {
      const { rules } = options
      const raftOptions = { ...state.raftOptions, ...change }
      state.raftOptions = raftOptions
      emit(state, [{ type: 'options', options: raftOptions, rules, at: time.now() }])
      orderAll(state, (host) => host.configure(raftOptions, rules))
    },
    setDisk(id, delayMs, isFull) {
      const disk = state.disks.get(id)
      if (disk !== undefined) Object.assign(disk, { delay: fromMs(delayMs), isFull })
    },
    submit(client, operation, server, onSettled, mode = null) {
      const host = clients.get(client)
      assert(host !== undefined, `${client} is a client`)
      host.submit(operation, server, onSettled, mode)
    },
    later: (ms, run) => time.schedule(micros(time.now() + fromMs(ms)), run),
    run: (ms) => void runUntil(state, () => false, ms),
    runUntil: (isReached, withinMs) => runUntil(state, isReached, withinMs),
    hashAll: () => orderAll(state, (host) => host.hash()),
  }
}

/** A cluster in virtual time, and the world that was folded from its records. */
interface State {
  readonly options: SimulationOptions
  readonly time: VirtualTime
  /** Calls to run before time advances, such as posts that arrive. */
  readonly tasks: (() => void)[]
  readonly hubs: { readonly servers: SimulatedHub; readonly clients: SimulatedHub }
  readonly disks: ReadonlyMap<ServerId, SimulatedDisk>
  /** The servers that are running. */
  readonly processes: Map<ServerId, ServerProcess>
  readonly incarnations: Map<ServerId, number>
  readonly clients: Map<ClientId, ClientHost>
  /** The fault to apply to a server's disk when it has died. */
  readonly faults: Map<ServerId, DiskFault>
  readonly seeds: Dice
  readonly diskDice: Dice
  readonly checkers: readonly Checker[]
  links: LinkRules
  raftOptions: RaftOptions
  world: World
  finding: Finding | null
}

function newState(options: SimulationOptions): State {
  const { seed, servers, spares = [], links } = options
  const tasks: (() => void)[] = []
  const createHub = () => createSimulatedHub((task) => tasks.push(task), { isTrusted: true })
  const world = newWorld(headerOf(options))
  return {
    options,
    time: createVirtualTime(),
    tasks,
    hubs: { servers: createHub(), clients: createHub() },
    disks: new Map([...servers, ...spares].map((id) => [id, newSimulatedDisk()])),
    processes: new Map(),
    incarnations: new Map(),
    clients: new Map(),
    faults: new Map(),
    seeds: createDice(seed, 'boots'),
    diskDice: createDice(seed, 'disk'),
    checkers: options.isJudged === false ? [] : allCheckers(world),
    links,
    raftOptions: options.options,
    world,
    finding: null,
  }
}

function emit(state: State, records: readonly WorldRecord[], done?: Done): void {
  for (const record of records) {
    const applied = apply(state.world, record, done)
    state.world = applied.world
    if (applied.divergence !== null) found(state, 'Divergence', applied.divergence)
    const judged = { record, applied }
    for (const checker of state.checkers) {
      const violation = checker(judged)
      if (violation !== null) found(state, violation.invariant, violation.detail)
    }
    state.options.watch(judged)
  }
}

function found(state: State, what: string, detail: string): void {
  state.finding ??= { what, detail, event: state.world.count }
}

function startServer(state: State, id: ServerId): void {
  const { options, time, hubs, processes, incarnations, diskDice } = state
  const disk = state.disks.get(id)
  assert(disk !== undefined && !processes.has(id), `${id} can be started`)
  const incarnation = (incarnations.get(id) ?? 0) + 1
  incarnations.set(id, incarnation)
  const { seed, servers, rules } = options
  const [diskMin, diskMax] = [fromMs(options.diskMinMs), fromMs(options.diskMaxMs)]
  const process = startProcess(
    {
      id,
      incarnation,
      voters: servers.includes(id) ? servers : [],
      options: state.raftOptions,
      rules,
      links: state.links,
      runSeed: seed,
      seed: state.seeds.integer(0, 2 ** 31),
      ratePerMille: 1000,
      isDiskKnown: !isLeftToRecovery(state.world.servers[id]?.fault ?? null),
      isRunning: true,
      isHolding: false,
      firstDisk: null,
      image: null,
    },
    {
      time,
      ...hubs,
      disk,
      writeTakes: () => micros(disk.delay + diskDice.integer(diskMin, diskMax)),
      report: (reports, step) => emit(state, reports, step && { step }),
      onDeath: (death) => recordDeath(state, { id, incarnation, disk }, death),
    },
  )
  processes.set(id, process)
}

interface Dead {
  readonly id: ServerId
  readonly incarnation: number
  readonly disk: SimulatedDisk
}

function recordDeath(state: State, { id, incarnation, disk }: Dead, death: Death): void {
  const { processes, faults, clients, time } = state
  const { lastN, at, failure } = death
  processes.delete(id)
  if (failure !== null) found(state, 'Failure', `${id}: ${failure}`)
  const fault = faults.get(id) ?? null
  faults.delete(id)
  if (fault !== null) faultDisk(disk, fault)
  state.options.onDeath?.(at)
  const end = { incarnation, lastN, at: time.now(), failure, fault }
  emit(state, [{ type: 'crash', server: id, ...end }])
  orderAll(state, (host) => host.bury(id, incarnation, lastN))
  for (const host of clients.values()) host.bury(id, incarnation, lastN)
}

function orderAll({ processes }: State, what: (host: Host) => void): void {
  for (const process of processes.values()) process.order(what)
}

function startClient(state: State, id: ClientId): void {
  const { options, time, clients, tasks } = state
  const network = state.hubs.clients.join({
    self: id,
    onEnvelopes: (envelopes) => clients.get(id)?.receive(envelopes),
    onMalformed: (reason) => found(state, 'Failure', `${id}: ${reason}`),
  })
  const host = startClientHost(
    {
      id,
      servers: [...state.disks.keys()],
      options: options.clientOptions,
      links: state.links,
      runSeed: options.seed,
      seed: state.seeds.integer(0, 2 ** 31),
      isRunning: true,
      image: null,
    },
    {
      network,
      clock: time.clock(),
      report: (reports, _, clientStep) => emit(state, reports, clientStep && { clientStep }),
      schedule: (task) => tasks.push(task),
    },
  )
  clients.set(id, host)
}

function runUntil(state: State, isReached: () => boolean, withinMs: number): boolean {
  const { time } = state
  const end = micros(time.now() + fromMs(withinMs))
  for (;;) {
    settle(state)
    if (isReached()) return true
    if (state.finding !== null) return false
    const next = time.next()
    if (next === null || next > end) break
    time.advance(next)
  }
  time.advance(end)
  settle(state)
  return isReached()
}

/** Runs everything that happens at once. */
function settle({ tasks }: State): void {
  for (let task = tasks.shift(); task !== undefined; task = tasks.shift()) task()
}

/** The header for the records of this run. */
export function headerOf(
  options: Pick<SimulationOptions, 'seed' | 'servers' | 'spares' | 'options' | 'rules' | 'links'>,
): RunHeader {
  const { seed, servers, spares = [], rules, links } = options
  const run = `seed-${seed}`
  const first = { servers, spares, options: options.options, rules, links }
  return { format: 1, build: version, run, parent: null, seed, ...first, image: null }
}
