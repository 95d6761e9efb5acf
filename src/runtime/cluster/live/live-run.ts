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
import type { Envelope } from '../../../core/server/ports'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/record'
import type { Audit } from '../cluster'
import type { HostStart } from '../host-start'
import { afterMs } from '../task-queue'
import { startLiveClients, type LiveClients } from './live-clients'
import { startLiveServer, type LiveServer } from './live-server'
import { connectRecorder, type RecorderLink, type RecorderOptions } from './recorder-link'
import { serverLock } from './shared-names'

interface LiveRunOptions extends RecorderOptions {
  readonly cluster: string
  readonly perMille: number
}

/** One run of a live cluster: its recorder, its servers' threads, its clients and its clock. */
export class LiveRun {
  readonly header: RunHeader
  readonly recorder: RecorderLink
  readonly clients: LiveClients
  links: LinkRules
  readonly #started: LiveRunOptions
  /** The prefix of the run's channel names. */
  readonly #network: string
  readonly #slots = new Map<ServerId, Slot>()
  readonly #clock: WorldClock
  readonly #clockCheck: ReturnType<typeof setInterval>
  #mapping: ClockMapping
  #isResyncing = false
  /** Whether writes wait for an order. */
  #isHolding: boolean
  #configured: { readonly options: RaftOptions; readonly rules: Rules }

  constructor(started: LiveRunOptions) {
    const { header, spill, perMille } = started
    const first = newWorld(header)
    const network = `${spill}/${header.run}`
    this.header = header
    this.links = first.links
    this.#started = started
    this.#network = network
    this.#isHolding = first.disk === 'hand'
    this.#configured = { options: first.options, rules: first.rules }
    for (const { id, voters, incarnation, clock } of Object.values(first.servers))
      this.#addSlot(id, { voters, incarnation, ratePerMille: clock.ratePerMille })
    this.#mapping = { realMs: realNow(), worldMicros: first.at, perMille }
    // The page must notice a sleep as quickly as the servers do: if it counted the sleep as time, it
    // would impose that on all of them. In a hidden tab, whose timers fire once a second, this only
    // means that it asks the servers for the time more often. On a slow machine the clock may report a
    // delay before the constructor has ended.
    const onLate = () => queueMicrotask(() => void this.#resync())
    const clock = (this.#clock = createWorldClock(this.#mapping, { onLate }))
    this.recorder = connectRecorder(started)
    this.recorder.record({ type: 'speed', perMille, at: clock.now() })
    const { listen } = this.recorder
    const current = () => ({
      servers: [...this.#slots.keys()],
      links: this.links,
      isRunning: !this.isPaused(),
    })
    this.clients = startLiveClients({ first, network, clock, current, listen })
    this.#clockCheck = setInterval(() => void this.#checkClocks(), 1000)
  }

  now(): Micros {
    return this.#clock.now()
  }

  isPaused(): boolean {
    return this.#mapping.perMille === 0
  }

  /** The running server, or null while it is down. */
  live(id: ServerId): LiveServer | null {
    return this.#slotOf(id).live
  }

  /** Starts a server on its disk, once all reports of its last incarnation are recorded. */
  async boot(id: ServerId, { isDiskKnown, start, inbox }: HowToBoot): Promise<void> {
    const slot = this.#slotOf(id)
    await this.recorder.orEnd(slot.buried)
    if (slot.live !== null) return
    const { header, cluster, storage, threads } = this.#started
    if (start.image === null) slot.incarnation++
    const { incarnation, voters, ratePerMille } = slot
    const name = `${id}.${incarnation}`
    const seeds = { seed: seedOf(header.seed, name), runSeed: header.seed }
    const rulesNow = {
      ...this.#configured,
      links: this.links,
      isHolding: this.#isHolding,
      ratePerMille,
    }
    // From here on the server gets every change in order, as soon as its thread has started.
    slot.live = startLiveServer({
      threads,
      start: {
        host: { id, incarnation, voters, isDiskKnown, ...seeds, ...rulesNow, ...start },
        cluster,
        network: this.#network,
        clock: this.#mapping,
        inbox,
      },
      now: () => this.now(),
      report: this.recorder.listen(name),
      disk: storage === 'memory' ? this.recorder.openDisk(id) : null,
      onLate: () => void this.#resync(),
      onFailure: (reason) => this.#started.onFailure(id, reason),
    })
  }

  /** Resolves once a server's thread has started and its state is loaded. */
  async ready(id: ServerId): Promise<void> {
    const slot = this.#slotOf(id)
    await this.recorder.orEnd(slot.buried)
    await slot.live?.idle()
  }

  /** Ends a server's thread. Resolves when the crash is recorded and the fault has been applied to its disk. */
  async crash(id: ServerId, failure: string | null, fault: DiskFault | null = null): Promise<void> {
    const { recorder, clients } = this
    const slot = this.#slotOf(id)
    const { live, incarnation } = slot
    if (live === null) return recorder.orEnd(slot.buried)
    live.terminate()
    slot.live = null
    const lock = serverLock(this.#started.cluster, id)
    slot.buried = recorder
      .remote()
      .crash({ server: id, incarnation, at: this.now(), failure, fault }, lock)
      .then(async (lastN) => {
        for (const other of this.#running())
          other.order((worker) => worker.dropMessagesAfter(id, incarnation, lastN))
        for (const host of clients.hosts()) host.dropMessagesAfter(id, incarnation, lastN)
        if (fault !== null) await this.#damage(id, fault)
      })
    return recorder.orEnd(slot.buried)
  }

  /** Ends the thread of a server that refused to start. Nothing is recorded. */
  retire(id: ServerId): void {
    const slot = this.#slotOf(id)
    slot.live?.terminate()
    slot.live = null
  }

  /** Registers a new server, which can then be booted. */
  addServer(id: ServerId): void {
    this.#addSlot(id, { voters: [], incarnation: 0, ratePerMille: 1000 })
    this.recorder.record({ type: 'newServer', server: id, at: this.now() })
    for (const host of this.clients.hosts()) host.setServers([...this.#slots.keys()])
  }

  /**
   * Sends an order to a running server. Resolves when it is done; while time is paused, also everything that
   * follows from it.
   */
  async order(id: ServerId, given: HostOrder): Promise<void> {
    if (given.type === 'setHolding') this.#isHolding = given.isHolding
    const { live } = this.#slotOf(id)
    if (live === null) throw new Error(`${id} has crashed.`)
    await live.ask((worker) => worker.order(given))
    await live.idle()
  }

  /** Resolves once no running server has work under way. */
  async idle(): Promise<void> {
    await Promise.all(this.#running().map((live) => live.idle()))
  }

  /** The latest time that any clock of the run shows, once all threads have started. */
  async latestShown(): Promise<Micros> {
    const shown = await Promise.all(
      this.#running().map((live) => live.ask((worker) => worker.now())),
    )
    return micros(Math.max(this.now(), ...shown.map((at) => at ?? 0)))
  }

  /** Makes all clocks of the run show this world time now. */
  setTime(at: Micros, perMille = this.#mapping.perMille): void {
    const mapping = { realMs: realNow(), worldMicros: at, perMille }
    this.#mapping = mapping
    this.#clock.setMapping(mapping)
    for (const live of this.#running()) live.setClock(mapping)
    for (const host of this.clients.hosts()) host.setRunning(perMille > 0)
  }

  setSpeed(perMille: number): void {
    const at = this.now()
    this.recorder.record({ type: 'speed', perMille, at })
    this.setTime(at, perMille)
  }

  /** Sets the rate of a server's own clock, now and after each restart. */
  async setRate(id: ServerId, ratePerMille: number): Promise<void> {
    const slot = this.#slotOf(id)
    slot.ratePerMille = ratePerMille
    await slot.live?.ask((worker) => worker.setRate(ratePerMille))
  }

  /**
   * Uses these rules for the clients and for servers that start later. Running servers are not
   * told, and nothing is recorded.
   */
  keepLinks(links: LinkRules): void {
    this.links = links
    for (const host of this.clients.hosts()) host.setLinks(links)
  }

  keepOptions(options: RaftOptions, rules: Rules): void {
    this.#configured = { options, rules }
  }

  setLinks(links: LinkRules): void {
    this.keepLinks(links)
    this.recorder.record({ type: 'links', links, at: this.now() })
    for (const live of this.#running())
      live.order((worker) => worker.order({ type: 'links', links }))
  }

  configure(options: RaftOptions, rules: Rules): void {
    this.keepOptions(options, rules)
    this.recorder.record({ type: 'options', options, rules, at: this.now() })
    for (const live of this.#running())
      live.order((worker) => worker.order({ type: 'configure', options, rules }))
  }

  /** The number of the last event, once everything that has happened by now is recorded. */
  async lastEvent(): Promise<number> {
    const servers = this.#running().map(
      (live) => [`${live.id}.${live.incarnation}`, live.posts()] as const,
    )
    const posted = [...servers, ...this.clients.flush(), ['page', this.recorder.posts()] as const]
    return this.recorder.ask((worker) => worker.lastEvent(posted))
  }

  /** Makes every running server report its hash, and resolves when all are compared. */
  async verify(): Promise<Audit> {
    const before = await this.recorder.ask((worker) => worker.settle(0))
    const hashed = await Promise.all(
      this.#running().map((live) => live.ask((worker) => worker.hash())),
    )
    const count = hashed.filter((isHashed) => isHashed === true).length
    return this.recorder.ask((worker) => worker.settle(before.hashesCompared + count))
  }

  /**
   * Ends everything at once. Operations end with an unknown result; all other answers reject. With
   * `isLeaving`, the threads are kept for the next run.
   */
  close(why: string, isLeaving: boolean): void {
    for (const host of this.clients.hosts()) host.close()
    this.recorder.close(why, isLeaving)
    for (const live of this.#running()) {
      if (isLeaving) live.leave()
      else live.terminate()
    }
    clearInterval(this.#clockCheck)
    this.#clock.close()
  }

  #addSlot(id: ServerId, slot: Omit<Slot, 'live' | 'buried'>): void {
    this.#slots.set(id, { ...slot, live: null, buried: Promise.resolve() })
  }

  #slotOf(id: ServerId): Slot {
    const slot = this.#slots.get(id)
    if (slot === undefined) throw new Error(`There is no server ${id}.`)
    return slot
  }

  #running(): readonly LiveServer[] {
    return [...this.#slots.values()].flatMap(({ live }) => (live === null ? [] : [live]))
  }

  async #damage(id: ServerId, fault: DiskFault): Promise<void> {
    const { storage, cluster } = this.#started
    if (storage === 'memory') return this.recorder.remote().faultDisk(id, fault)
    // Loaded at the first disk fault.
    const { faultDatabase } = await import('../../adapters/disk/disk-indexeddb')
    return faultDatabase(cluster, id, fault)
  }

  /**
   * Called when a thread stood still, as in a hidden tab or a sleeping laptop. All clocks go on
   * together from the latest time that any of them has shown, so that the pause counts for none of
   * them.
   */
  async #resync(): Promise<void> {
    if (this.#isResyncing) return
    this.#isResyncing = true
    const shown = this.#measureClocks().then(() => this.latestShown())
    const latest = (await Promise.race([shown, afterMs(1000)])) ?? this.now()
    this.#isResyncing = false
    this.setTime(latest)
  }

  /** Notices a real clock that stood still or jumped back, which makes no thread late. */
  async #checkClocks(): Promise<void> {
    if ((await this.#measureClocks()) && this.#mapping.perMille > 0) await this.#resync()
  }

  async #measureClocks(): Promise<boolean> {
    return (await Promise.all(this.#running().map((live) => live.measureClock()))).includes(true)
  }
}

interface HowToBoot {
  readonly isDiskKnown: boolean
  readonly start: HostStart
  readonly inbox: readonly Envelope[]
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
