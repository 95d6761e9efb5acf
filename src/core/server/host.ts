import { digest } from '../lib/digest'
import {
  fromMs,
  micros,
  nextDeadline,
  type Micros,
  type RaftOptions,
  type Rules,
  type Timer,
} from '../raft/index'
import { bootServer } from './boot'
import { missedBy } from './catch-up'
import { persistOf, type Disk } from './disk'
import { createDrainLoop } from './drain-loop'
import { bootReport, type HostImage, type HostOptions, type HostPorts } from './host-options'
import { Inbox } from './inbox'
import { Intake, type Gathered } from './intake'
import { isServer, post, withDropNext, type LinkRules } from './links'
import type { MessageId, Peer } from './messages'
import { earlier, ownTime, worldTime, type OwnClock } from './own-clock'
import type { Envelope } from './ports'
import type { ServerReport } from './report'
import { ReportBuffer } from './report-buffer'
import type { Server, ManualRequest, Order } from './server'
import { step, type Step } from './step'
import { Writer } from './writer'

/** How many steps there are between two reports of a hash. */
const hashInterval = 64
/** How late a step may be and still count as on time. */
const slack = fromMs(5)

export function startHost(options: HostOptions, ports: HostPorts): Host {
  return new Host(options, ports)
}

/**
 * Runs one server on the given ports.
 *
 * There is no `await` here. Slow operations call back, so the same host runs in a worker and in the
 * simulator, which decides when each callback happens. Everything that waits while the server is busy becomes
 * one batch. During a write, the server receives nothing but its completion.
 */
export class Host {
  readonly #options: HostOptions
  readonly #ports: HostPorts
  readonly #inbox = new Inbox((message, reason) => {
    if (reason === 'byHand') this.#links = withDropNext(this.#links, this.#options.id, false)
    this.#reports.add({ type: 'discard', message, at: this.#ports.clock.now(), reason })
  })
  readonly #intake = new Intake(this.#inbox)
  readonly #writer: Writer
  readonly #reports: ReportBuffer<ServerReport>
  readonly #waitingForIdle: ((n: number) => void)[] = []
  /** Gives the server everything that waits, until nothing does. */
  readonly #drain = createDrainLoop({
    isOver: () => this.#isClosed,
    gather: () => this.#gather(),
    take: (batch) => this.#take(batch),
    rest: () => this.#rest(),
  })
  /** null until its disk has been read. */
  #server: Server | null = null
  #ownClock: OwnClock
  /** Used to check for cuts. */
  #links: LinkRules
  /** The rules that the server has received already. Its messages are sent under these. */
  #sendLinks: LinkRules
  /** No step may be earlier than this. */
  #notBefore: Micros
  #isRunning: boolean
  #isFrozen = false
  /** Whether the server could not start from its disk. */
  #isRefused = false
  #isClosed = false

  constructor(options: HostOptions, ports: HostPorts) {
    const { links, isRunning, isHolding, ratePerMille } = options
    this.#options = options
    this.#ports = ports
    this.#reports = new ReportBuffer(ports.report)
    this.#writer = new Writer(ports.storage, isHolding, (completion) => {
      this.#intake.complete(completion)
      this.#drain()
    })
    this.#ownClock = { since: ports.clock.now(), own: micros(0), ratePerMille }
    this.#links = links
    this.#sendLinks = links
    this.#notBefore = ports.clock.now()
    this.#isRunning = isRunning
    this.#load()
  }

  /** Handles envelopes from a network. */
  receive(envelopes: readonly Envelope[]): void {
    this.#inbox.add(envelopes)
    this.#drain()
  }

  /** Puts a message into the inbox, unless it is there already. */
  put(envelope: Envelope): void {
    this.#inbox.remove(envelope.id)
    this.#inbox.add([envelope])
  }

  setLinks(links: LinkRules): void {
    this.#links = links
    this.#order({ type: 'links', version: links.version })
  }

  configure(options: RaftOptions, rules: Rules): void {
    this.#order({ type: 'configure', options, rules })
  }

  timeout(timer: Timer): void {
    this.#order({ type: 'timeout', timer })
  }

  ask(ask: ManualRequest): void {
    this.#order({ type: 'ask', ask })
  }

  /** Delivers one message now, as the user ordered while time was paused. */
  deliver(envelope: Envelope): void {
    this.#writer.resume()
    this.#intake.deliver(envelope)
    this.#drain()
  }

  /** Ignores this message, now or when it arrives. */
  forget(id: MessageId): void {
    this.#inbox.forget(id)
  }

  /** With true, each write waits for `complete`. */
  setHolding(isHolding: boolean): void {
    this.#writer.setHolding(isHolding)
  }

  /** Releases the write that is held back, if there is one. */
  complete(): void {
    this.#writer.complete()
  }

  /**
   * Calls back with the number of the last step, once all orders are handled and, while time is paused, no
   * write is in progress.
   */
  whenIdle(then: (n: number) => void): void {
    this.#waitingForIdle.push(then)
    this.#answerIdle()
  }

  /** Freezes the server: it stays alive but does nothing, and messages wait in its inbox. */
  freeze(): void {
    this.#setFrozen(true)
  }

  thaw(): void {
    this.#setFrozen(false)
  }

  /**
   * With false, world time pauses: the server receives nothing and no timer fires, except by the user's order.
   * When time continues, timers whose deadlines passed meanwhile are restarted.
   */
  setRunning(isRunning: boolean): void {
    const isResuming = isRunning && !this.#isRunning
    this.#isRunning = isRunning
    this.#notBefore = this.#ports.clock.now()
    if (isResuming) {
      this.#writer.resume()
      if (this.#isTimerDue(this.#ports.clock.now())) this.#intake.order({ type: 'restartTimers' })
    }
    this.#drain()
  }

  setRate(ratePerMille: number): void {
    const at = this.#ports.clock.now()
    const now = ownTime(this.#ownClock, at)
    this.#ownClock = { since: at, own: now, ratePerMille }
    this.#notBefore = at
    this.#ports.report([{ type: 'clock', server: this.#options.id, at, now, ratePerMille }], true)
    this.#drain()
  }

  /** Drops one waiting message; false if it is not here. */
  discard(id: MessageId): boolean {
    const isHere = this.#inbox.remove(id)
    if (isHere) this.#inbox.onDiscarded(id, 'byHand')
    this.#reports.flush(true)
    return isHere
  }

  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void {
    this.#inbox.dropMessagesAfter(peer, incarnation, lastN)
    this.#reports.flush()
  }

  /** Reports the digest of the current state; false if the server has not started yet. */
  hash(): boolean {
    this.#reportHash()
    this.#reports.flush(true)
    return this.#server !== null
  }

  close(): void {
    const { storage, clock, servers, clients } = this.#ports
    this.#isClosed = true
    clock.alarm(null, this.#drain)
    storage.close()
    servers.close()
    clients.close()
  }

  #load(): void {
    const { firstDisk } = this.#options
    const { storage } = this.#ports
    storage.load((found) => {
      if (this.#isClosed) return
      if (found.type === 'refused') this.#refuse(found.reason)
      else if (firstDisk === null) this.#start(found.disk, found.dropped)
      else
        storage.write(persistOf(firstDisk), (failure) => {
          if (failure === null) this.#start(firstDisk)
          else this.#refuse(failure)
        })
    })
  }

  #refuse(reason: string): void {
    const { id, incarnation } = this.#options
    const at = this.#ports.clock.now()
    this.#ports.report([{ type: 'refused', server: id, incarnation, at, reason }], true)
    this.#isRefused = true
    this.#answerIdle()
  }

  #start(disk: Disk, dropped?: string): void {
    if (this.#isClosed) return
    const { image } = this.#options
    if (image === null) this.#boot(disk, dropped)
    else this.#startFromImage(image)
    if (this.#isFrozen && image === null) this.#reportFrozen()
    this.#reportHash()
    this.#drain()
  }

  #boot(disk: Disk, dropped?: string): void {
    const at = this.#ports.clock.now()
    this.#notBefore = at
    const now = ownTime(this.#ownClock, at)
    const { version } = this.#links
    this.#server = bootServer({ ...this.#options, disk, now, links: version })
    this.#sendLinks = this.#links
    const { ratePerMille } = this.#ownClock
    const report = bootReport(this.#options, disk, { at, now, ratePerMille, links: version })
    // The run may know the disk with the write that was dropped.
    this.#ports.report([dropped === undefined ? report : { ...report, disk, dropped }], true)
  }

  /**
   * The recording already has this server, so no boot is reported. The hash that follows confirms that the
   * state is the same.
   */
  #startFromImage(image: HostImage): void {
    this.#server = image.server
    this.#ownClock = image.clock
    this.#isFrozen = image.isFrozen
    // This write completes when time continues or the user gives the server an order, and is lost in a crash.
    this.#writer.held = image.write
    if (this.#isRunning) this.#writer.resume()
    for (const missed of missedBy(image.server, this.#options)) this.#intake.order(missed)
  }

  #gather(): readonly Gathered[] {
    const server = this.#server
    if (server === null || server.failure !== null || this.#isFrozen) return []
    const at = this.#ports.clock.now()
    return this.#intake.take({
      at,
      isWriting: server.writing !== null,
      isRunning: this.#isRunning,
      isTimerDue: this.#isTimerDue(at),
      links: this.#links,
      log: server.raft.log,
    })
  }

  #take(batch: readonly Gathered[]): void {
    if (this.#server === null) return
    const at = this.#timeOf(batch)
    this.#notBefore = at
    const now = ownTime(this.#ownClock, at)
    const { id, incarnation, runSeed } = this.#options
    const n = this.#server.n + 1
    const inputs = batch.map(({ recorded }) => recorded)
    const said = this.#reports.takeWith({
      type: 'step',
      server: id,
      incarnation,
      n,
      at,
      now,
      inputs,
    })
    const given = batch.map(({ input }) => input)
    let done: Step
    try {
      done = step(this.#server, now, given)
    } catch (error) {
      // An exception is a bug, so the inputs that caused it are reported first.
      this.#ports.report(said, true)
      throw error
    }
    const { server, write, messages, decisions } = done
    this.#server = server
    if (server.links !== this.#sendLinks.version) this.#sendLinks = this.#links
    const posted = post({ peer: id, incarnation, n, at, links: this.#sendLinks, runSeed }, messages)
    const hasEffects = write !== null || messages.length > 0
    this.#ports.report(said, hasEffects, { server, write, messages, decisions, posted })
    // AppendEntries are sent while the leader's own disk is writing (thesis §10.2.1), so messages go first.
    if (posted.sent.length > 0) send(this.#ports, posted.sent)
    if (write !== null) this.#writer.write(write)
    if (n % hashInterval === 0) this.#reportHash()
  }

  /**
   * The time of a step. A thread is always a little late, but heartbeats and timers count as handled when they were
   * due. So a quiet cluster has a regular recording, which needs little room in a link. All other inputs have their
   * real time, which decides whether a leader may answer by its lease.
   */
  #timeOf(batch: readonly Gathered[]): Micros {
    const now = this.#ports.clock.now()
    if (!this.#isRunning) return now
    let due = 0
    for (const { input, due: ownDue } of batch)
      due = Math.max(due, (input.type === 'wake' ? this.#timerAt() : ownDue) ?? now)
    return now - due > slack ? now : micros(Math.min(Math.max(due, this.#notBefore), now))
  }

  #rest(): void {
    this.#reports.flush()
    const server = this.#server
    const isWaiting = server === null || server.writing !== null || server.failure !== null
    const isStopped = isWaiting || this.#isFrozen || !this.#isRunning
    const next = isStopped ? null : earlier(this.#timerAt(), this.#inbox.nextDue())
    this.#ports.clock.alarm(next, this.#drain)
    if (this.#waitingForIdle.length > 0) this.#answerIdle()
  }

  /** When the next timer runs out, in world time. */
  #timerAt(): Micros | null {
    const deadline = this.#server === null ? null : nextDeadline(this.#server.raft)
    return deadline === null ? null : worldTime(this.#ownClock, deadline)
  }

  #isTimerDue(at: Micros): boolean {
    return (this.#timerAt() ?? Infinity) <= at
  }

  #answerIdle(): void {
    const server = this.#server
    if (!this.#isRefused && (server === null || this.#isBusy(server))) return
    for (const then of this.#waitingForIdle.splice(0)) then(server?.n ?? 0)
  }

  /** Whether `whenIdle` has to wait. A running cluster always has writes, so then only orders count. */
  #isBusy({ writing, failure }: Server): boolean {
    if (failure !== null || this.#isFrozen || this.#writer.held !== null) return false
    return this.#intake.hasOrders() || (writing !== null && !this.#isRunning)
  }

  #order(input: Order): void {
    this.#writer.resume()
    this.#intake.order(input)
    this.#drain()
  }

  #setFrozen(isFrozen: boolean): void {
    if (this.#isFrozen === isFrozen) return
    this.#isFrozen = isFrozen
    this.#notBefore = this.#ports.clock.now()
    this.#reportFrozen()
    if (isFrozen) this.#rest()
    else this.#drain()
  }

  /**
   * A boot report implies that the server is up, so if it is frozen while it starts, that is reported
   * afterwards.
   */
  #reportFrozen(): void {
    if (this.#server === null) return
    const type = this.#isFrozen ? 'freeze' : 'thaw'
    this.#ports.report([{ type, server: this.#options.id, at: this.#ports.clock.now() }], true)
  }

  #reportHash(): void {
    if (this.#server === null) return
    const { id, incarnation } = this.#options
    const { n } = this.#server
    this.#reports.add({ type: 'hash', server: id, incarnation, n, hash: digest(this.#server) })
  }
}

function send({ servers, clients }: HostPorts, envelopes: readonly Envelope[]): void {
  const toClients = envelopes.filter(({ message }) => !isServer(message.to))
  const toServers =
    toClients.length === 0 ? envelopes : envelopes.filter(({ message }) => isServer(message.to))
  if (toServers.length > 0) servers.send(toServers)
  if (toClients.length > 0) clients.send(toClients)
}
