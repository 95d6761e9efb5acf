import {
  createWorldClock,
  realNow,
  type ClockMapping,
  type WorldClock,
} from '../../adapters/clock-world'
import { seedOf } from '../../../core/lib/seed-of'
import {
  micros,
  type Micros,
  type RaftOptions,
  type Rules,
  type ServerId,
} from '../../../core/raft/index'
import type { DiskFault } from '../../../core/server/disk-fault'
import type { HostOrder } from '../../../core/server/host-order'
import type { LinkRules } from '../../../core/server/links'
import { newWorld } from '../../../core/world/new-world'
import type { World } from '../../../core/world/world'
import type { Audit } from '../cluster'
import { afterMs } from '../task-queue'
import { startLiveClients, type LiveClients } from './live-clients'
import type { HowToBoot, LiveRun, LiveRunOptions } from './live-run'
import { startLiveServer, type LiveServer } from './live-server'
import { connectRecorder, type RecorderLink } from './recorder-link'
import { serverLock } from '../worker-types'

export function startLiveRun(started: LiveRunOptions): LiveRun {
  const run = newState(started)
  const { recorder, clients, clock } = run
  return {
    header: started.header,
    clients,
    now: () => clock.now(),
    boot: (id, how) => boot(run, id, how),
    crash: (id, failure, fault = null) => crash(run, id, failure, fault),
    async ready(id) {
      const slot = slotOf(run, id)
      await recorder.orEnd(slot.buried)
      await slot.live?.idle()
    },
    retire(id) {
      const slot = slotOf(run, id)
      slot.live?.terminate()
      slot.live = null
    },
    live: (id) => slotOf(run, id).live,
    addServer: (id) => addServer(run, id),
    order: (id, given) => order(run, id, given),
    async idle() {
      await Promise.all(running(run).map((live) => live.idle()))
    },
    record: recorder.record,
    latestShown: () => latestShown(run),
    setTime: (at) => setClocks(run, at),
    isPaused: () => run.mapping.perMille === 0,
    setSpeed(perMille) {
      const at = clock.now()
      recorder.record({ type: 'speed', perMille, at })
      setClocks(run, at, perMille)
    },
    async setRate(id, ratePerMille) {
      const slot = slotOf(run, id)
      slot.ratePerMille = ratePerMille
      await slot.live?.ask((worker) => worker.setRate(ratePerMille))
    },
    links: () => run.links,
    setLinks: (links) => setLinks(run, links),
    configure: (options, rules) => configure(run, options, rules),
    keepLinks: (links) => keepLinks(run, links),
    keepOptions: (options, rules) => keepOptions(run, options, rules),
    async lastEvent() {
      const servers = running(run).map(
        (live) => [`${live.id}.${live.incarnation}`, live.posts()] as const,
      )
      return recorder.lastEvent([...servers, ...clients.flush()])
    },
    next: recorder.next,
    readRecords: recorder.readRecords,
    readDisk: recorder.readDisk,
    verify: () => verify(run),
    close: (why, isLeaving = false) => close(run, why, isLeaving),
  }
}

/** The threads of a run, and what a server that starts later must be told. */
interface State {
  readonly started: LiveRunOptions
  /** The prefix of the run's channel names. */
  readonly network: string
  readonly recorder: RecorderLink
  readonly slots: Map<ServerId, Slot>
  readonly clock: WorldClock
  readonly clients: LiveClients
  readonly clockCheck: ReturnType<typeof setInterval>
  mapping: ClockMapping
  isResyncing: boolean
  /** Whether writes wait for an order. */
  isHolding: boolean
  links: LinkRules
  options: RaftOptions
  rules: Rules
}

interface Slot {
  readonly voters: readonly ServerId[]
  incarnation: number
  live: LiveServer | null
  /** The rate of the server's own clock, which a crash does not change. */
  ratePerMille: number
  /** Pending while the last reports of the previous incarnation are recorded. */
  buried: Promise<void>
}

function newState(started: LiveRunOptions): State {
  const { header, spill, perMille } = started
  const first = newWorld(header)
  const network = `${spill}/${header.run}`
  const mapping: ClockMapping = { realMs: realNow(), worldMicros: first.at, perMille }
  // The page must notice a sleep as quickly as the servers do: if it counted the sleep as time, it
  // would impose that on all of them. In a hidden tab, whose timers fire once a second, this only
  // means that it asks the servers for the time more often. On a slow machine the clock may report a
  // delay before the state exists.
  const clock = createWorldClock(mapping, { onLate: () => queueMicrotask(() => void resync(run)) })
  const recorder = connectRecorder(started)
  recorder.record({ type: 'speed', perMille, at: clock.now() })
  const isRunning = perMille > 0
  const clients = startLiveClients({ first, network, clock, isRunning, listen: recorder.listen })
  const { links, options, rules } = first
  const run: State = {
    started,
    network,
    recorder,
    slots: slotsOf(first),
    clock,
    clients,
    clockCheck: setInterval(() => void checkClocks(run), 1000),
    mapping,
    isResyncing: false,
    isHolding: first.disk === 'hand',
    links,
    options,
    rules,
  }
  return run
}

function slotsOf({ servers }: World): Map<ServerId, Slot> {
  const buried = Promise.resolve()
  return new Map(
    Object.values(servers).map(({ id, voters, incarnation, clock: { ratePerMille } }) => [
      id,
      { voters, incarnation, live: null, ratePerMille, buried },
    ]),
  )
}

function slotOf({ slots }: State, id: ServerId): Slot {
  const slot = slots.get(id)
  if (slot === undefined) throw new Error(`There is no server ${id}.`)
  return slot
}

function running({ slots }: State): readonly LiveServer[] {
  return [...slots.values()].flatMap(({ live }) => (live === null ? [] : [live]))
}

async function boot(run: State, id: ServerId, how: HowToBoot): Promise<void> {
  const slot = slotOf(run, id)
  await run.recorder.orEnd(slot.buried)
  if (slot.live !== null) return
  const { recorder, started, network, mapping, options, rules, links, isHolding } = run
  const { header, cluster, storage, threads } = started
  const { isDiskKnown, start, inbox } = how
  if (start.image === null) slot.incarnation++
  const { incarnation, voters, ratePerMille } = slot
  const name = `${id}.${incarnation}`
  const seeds = { seed: seedOf(header.seed, name), runSeed: header.seed }
  const rulesNow = { options, rules, links, isHolding, ratePerMille }
  // From here on the server gets every change in order, as soon as its thread has started.
  slot.live = startLiveServer({
    threads,
    start: {
      host: { id, incarnation, voters, isDiskKnown, ...seeds, ...rulesNow, ...start },
      cluster,
      network,
      clock: mapping,
      inbox,
    },
    report: recorder.listen(name),
    disk: storage === 'memory' ? recorder.openDisk(id) : null,
    onLate: () => void resync(run),
    onFailure: (reason) => started.onFailure(id, reason),
  })
}

async function crash(
  run: State,
  id: ServerId,
  failure: string | null,
  fault: DiskFault | null,
): Promise<void> {
  const { recorder, clients, clock, started } = run
  const slot = slotOf(run, id)
  const { live, incarnation } = slot
  if (live === null) return recorder.orEnd(slot.buried)
  live.terminate()
  slot.live = null
  const lock = serverLock(started.cluster, id)
  slot.buried = recorder
    .remote()
    .crash(id, incarnation, clock.now(), failure, fault, lock)
    .then(async (lastN) => {
      for (const other of running(run))
        other.order((worker) => worker.dropMessagesAfter(id, incarnation, lastN))
      clients.dropMessagesAfter(id, incarnation, lastN)
      if (fault !== null) await damage(run, id, fault)
    })
  return recorder.orEnd(slot.buried)
}

async function damage({ started, recorder }: State, id: ServerId, fault: DiskFault): Promise<void> {
  const { storage, cluster } = started
  if (storage === 'memory') return recorder.remote().faultDisk(id, fault)
  // Loaded at the first disk fault.
  const { faultDatabase } = await import('../../adapters/disk/disk-indexeddb')
  return faultDatabase(cluster, id, fault)
}

function addServer(run: State, id: ServerId): void {
  const { slots, recorder, clients, clock } = run
  const never = { voters: [], incarnation: 0, live: null, ratePerMille: 1000 }
  slots.set(id, { ...never, buried: Promise.resolve() })
  recorder.record({ type: 'newServer', server: id, at: clock.now() })
  clients.addServer(id, [...slots.keys()])
}

async function order(run: State, id: ServerId, given: HostOrder): Promise<void> {
  if (given.type === 'setHolding') run.isHolding = given.isHolding
  const { live } = slotOf(run, id)
  if (live === null) throw new Error(`${id} has crashed.`)
  await live.ask((worker) => worker.order(given))
  await live.idle()
}

/** Makes all clocks of the run show this world time now. */
function setClocks(run: State, at: Micros, perMille = run.mapping.perMille): void {
  const mapping = { realMs: realNow(), worldMicros: at, perMille }
  run.mapping = mapping
  run.clock.setMapping(mapping)
  for (const live of running(run)) live.setClock(mapping)
  run.clients.setRunning(perMille > 0)
}

/**
 * Called when a thread stood still, as in a hidden tab or a sleeping laptop. All clocks go on
 * together from the latest time that any of them has shown, so that the pause counts for none of
 * them.
 */
async function resync(run: State): Promise<void> {
  if (run.isResyncing) return
  run.isResyncing = true
  const shown = measureClocks(run).then(() => latestShown(run))
  const latest = (await Promise.race([shown, afterMs(1000)])) ?? run.clock.now()
  run.isResyncing = false
  setClocks(run, latest)
}

/** Notices a real clock that stood still or jumped back, which makes no thread late. */
async function checkClocks(run: State): Promise<void> {
  if ((await measureClocks(run)) && run.mapping.perMille > 0) await resync(run)
}

async function measureClocks(run: State): Promise<boolean> {
  return (await Promise.all(running(run).map((live) => live.measureClock()))).includes(true)
}

async function latestShown(run: State): Promise<Micros> {
  const shown = await Promise.all(running(run).map((live) => live.ask((worker) => worker.now())))
  return micros(Math.max(run.clock.now(), ...shown.map((at) => at ?? 0)))
}

function keepLinks(run: State, links: LinkRules): void {
  run.links = links
  run.clients.setLinks(links)
}

function setLinks(run: State, links: LinkRules): void {
  keepLinks(run, links)
  run.recorder.record({ type: 'links', links, at: run.clock.now() })
  for (const live of running(run)) live.order((worker) => worker.order({ type: 'links', links }))
}

function keepOptions(run: State, options: RaftOptions, rules: Rules): void {
  run.options = options
  run.rules = rules
}

function configure(run: State, options: RaftOptions, rules: Rules): void {
  keepOptions(run, options, rules)
  run.recorder.record({ type: 'options', options, rules, at: run.clock.now() })
  for (const live of running(run))
    live.order((worker) => worker.order({ type: 'configure', options, rules }))
}

async function verify(run: State): Promise<Audit> {
  const before = await run.recorder.settle(0)
  const hashed = await Promise.all(running(run).map((live) => live.ask((worker) => worker.hash())))
  const count = hashed.filter((isHashed) => isHashed === true).length
  return run.recorder.settle(before.hashesCompared + count)
}

function close(run: State, why: string, isLeaving: boolean): void {
  run.clients.close()
  run.recorder.close(why, isLeaving)
  for (const live of running(run)) {
    if (isLeaving) live.leave()
    else live.terminate()
  }
  clearInterval(run.clockCheck)
  run.clock.close()
}
