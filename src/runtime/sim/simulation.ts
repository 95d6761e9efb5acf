import { createCheckedFold } from '../../core/invariants/checked-fold'
import type { FoldedRecord } from '../../core/invariants/checker'
import type { ClientOptions, ClientResult } from '../../core/client/client'
import type { Operation } from '../../core/kv/operation'
import { assert } from '../../core/lib/assert'
import { createDice, type Dice } from '../../core/lib/dice'
import { version } from '../../core/lib/version'
import {
  fromMs,
  micros,
  type RaftOptions,
  type ReadMode,
  type Rules,
  type ServerId,
} from '../../core/raft/index'
import { isLeftToRecovery, type DiskFault } from '../../core/server/disk-fault'
import type { Host } from '../../core/server/host'
import type { LinkRules } from '../../core/server/links'
import type { ClientId } from '../../core/server/messages'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader } from '../../core/world/record'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'
import type { CrashPoint } from './crash-point'
import {
  emit,
  newInProcessCluster,
  settle,
  startClient,
  startServer,
  type InProcessCluster,
} from './in-process-cluster'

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
  readonly watch: (folded: FoldedRecord) => void
  /** Called when a server dies, with the point in its step. */
  readonly onDeath?: (at: CrashPoint) => void
}

/** A failure: a broken invariant, an exception in a server, or a fold that differs from the run. */
export interface RunFailure {
  readonly what: string
  readonly detail: string
  /** The number of the record where it was found, from 1. */
  readonly event: number
}

export interface Simulation {
  /** The current world, folded from all records so far. */
  world(): World
  /** The first failure. The simulation stops there. */
  finding(): RunFailure | null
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
  const { fold, time, processes, clients } = state
  for (const { id } of Object.values(fold.world().servers)) boot(state, id)
  for (const id of options.clients) startClient(state, id, options.clientOptions, nextSeed(state))
  return {
    world: fold.world,
    finding: () => state.finding,
    crash: (id, point) => processes.get(id)?.crash(point),
    corrupt(id, fault) {
      state.faults.set(id, fault)
      processes.get(id)?.crash('idle')
    },
    restart(id) {
      if (!processes.has(id)) boot(state, id)
    },
    order: (id, what) => processes.get(id)?.order(what),
    setLinks(change) {
      const links = { ...fold.world().links, ...change, version: fold.world().links.version + 1 }
      emit(state, [{ type: 'links', links, at: time.now() }])
      orderAll(state, (host) => host.setLinks(links))
      for (const host of clients.values()) host.setLinks(links)
    },
    configure(change) {
      const { rules } = options
      const raftOptions = { ...fold.world().options, ...change }
      emit(state, [{ type: 'options', options: raftOptions, rules, at: time.now() }])
      orderAll(state, (host) => host.configure(raftOptions, rules))
    },
    setDisk(id, delayMs, isFull) {
      const disk = state.disks.get(id)
      if (disk === undefined) return
      disk.delay = fromMs(delayMs)
      disk.refusal = isFull ? 'The disk is full.' : null
    },
    submit(client, operation, server, onSettled, mode = null) {
      const host = clients.get(client)
      assert(host !== undefined, `${client} is a client`)
      host.submit({ type: 'submit', operation, server, mode }, onSettled)
    },
    later: (ms, run) => time.schedule(micros(time.now() + fromMs(ms)), run),
    run: (ms) => void runUntil(state, () => false, ms),
    runUntil: (isReached, withinMs) => runUntil(state, isReached, withinMs),
    hashAll: () => orderAll(state, (host) => host.hash()),
  }
}

interface State extends InProcessCluster {
  readonly seeds: Dice
  finding: RunFailure | null
}

function newState(options: SimulationOptions): State {
  const fold = createCheckedFold(
    newWorld(headerOf(options)),
    options.isJudged === false ? { checkers: [] } : {},
  )
  const diskDice = createDice(options.seed, 'disk')
  const [diskMin, diskMax] = [fromMs(options.diskMinMs), fromMs(options.diskMaxMs)]
  const cluster = newInProcessCluster(fold, {
    isRunning: () => true,
    isTrusted: true,
    onWrite({ delay }, complete) {
      const { time } = state
      time.schedule(micros(time.now() + delay + diskDice.integer(diskMin, diskMax)), complete)
    },
    onStep(step) {
      state.finding ??= failureIn(state, step)
      options.watch(step)
    },
    onCrash({ server, incarnation, lastN }, at) {
      options.onDeath?.(at)
      orderAll(state, (host) => host.dropMessagesAfter(server, incarnation, lastN))
      for (const host of state.clients.values()) host.dropMessagesAfter(server, incarnation, lastN)
    },
  })
  const state: State = { ...cluster, seeds: createDice(options.seed, 'boots'), finding: null }
  return state
}

function failureIn({ fold }: State, { record, applied, event }: RecordedStep): RunFailure | null {
  if (record.type === 'crash' && record.failure !== null)
    return { what: 'Failure', detail: `${record.server}: ${record.failure}`, event: event - 1 }
  if (applied.divergence !== null) return { what: 'Divergence', detail: applied.divergence, event }
  const broken = fold.violations()[0]
  return broken === undefined ? null : { what: broken.invariant, detail: broken.detail, event }
}

function boot(state: State, id: ServerId): void {
  const { incarnation = 0, fault = null } = state.fold.world().servers[id] ?? {}
  startServer(state, {
    id,
    incarnation: incarnation + 1,
    seed: nextSeed(state),
    ratePerMille: 1000,
    isDiskKnown: !isLeftToRecovery(fault),
    firstDisk: null,
    image: null,
  })
}

function nextSeed({ seeds }: State): number {
  return seeds.integer(0, 2 ** 31)
}

function orderAll({ processes }: State, what: (host: Host) => void): void {
  for (const process of processes.values()) process.order(what)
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

/** The header for the records of this run. */
export function headerOf(
  options: Pick<SimulationOptions, 'seed' | 'servers' | 'spares' | 'options' | 'rules' | 'links'>,
): RunHeader {
  const { seed, servers, spares = [], rules, links } = options
  const run = `seed-${seed}`
  const first = { servers, spares, options: options.options, rules, links }
  return { format: 1, build: version, run, parent: null, seed, ...first, image: null }
}
