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
import { createIntake, type Gathered, type Intake, type Order } from './intake'
import { isServer, post, withDropNext, type LinkRules } from './links'
import type { MessageId, Peer } from './messages'
import { earlier, ownTime, worldTime, type OwnClock } from './own-clock'
import type { Envelope } from './ports'
import type { ServerReport } from './report'
import { createReportBuffer, type ReportBuffer } from './report-buffer'
import type { Server, ManualRequest } from './server'
import { stepOrReport } from './step-or-report'
import { createWriter, type Writer } from './writer'

export interface Host {
  /** Handles envelopes from a network. */
  receive(envelopes: readonly Envelope[]): void
  /** Puts a message into the inbox, unless it is there already. */
  put(envelope: Envelope): void
  setLinks(links: LinkRules): void
  configure(options: RaftOptions, rules: Rules): void
  timeout(timer: Timer): void
  ask(ask: ManualRequest): void
  /** Delivers one message now, as the user ordered while time was paused. */
  deliver(envelope: Envelope): void
  /** Ignores this message, now or when it arrives. */
  forget(id: MessageId): void
  /** With true, each write waits for `complete`. */
  setHolding(isHolding: boolean): void
  /** Releases the write that is held back; false if there is none. */
  complete(): boolean
  /**
   * Calls back with the number of the last step, once all orders are handled and, while time is paused, no
   * write is in progress.
   */
  whenIdle(then: (n: number) => void): void
  /** Freezes the server: it stays alive but does nothing, and messages wait in its inbox. */
  freeze(): void
  thaw(): void
  /**
   * With false, world time pauses: the server receives nothing and no timer fires, except by the user's order.
   * When time continues, timers whose deadlines passed meanwhile are restarted.
   */
  setRunning(isRunning: boolean): void
  setRate(ratePerMille: number): void
  /** Drops one waiting message; false if it is not here. */
  discard(id: MessageId): boolean
  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void
  /** Reports the digest of the current state; false if the server has not started yet. */
  hash(): boolean
  close(): void
}

/** How many steps there are between two reports of a hash. */
const hashInterval = 64

/**
 * Runs one server on the given ports.
 *
 * There is no `await` here. Slow operations call back, so the same host runs in a worker and in the
 * simulator, which decides when each callback happens. Everything that waits while the server is busy becomes
 * one batch. During a write, the server receives nothing but its completion.
 */
export function startHost(options: HostOptions, ports: HostPorts): Host {
  const host = newHostState(options, ports)
  const { intake, writer, reports, drain } = host
  load(host)
  return {
    receive(envelopes) {
      intake.receive(envelopes)
      drain()
    },
    setLinks(links) {
      host.links = links
      order(host, { type: 'links', version: links.version })
    },
    configure: (raftOptions, rules) =>
      order(host, { type: 'configure', options: raftOptions, rules }),
    timeout: (timer) => order(host, { type: 'timeout', timer }),
    ask: (ask) => order(host, { type: 'ask', ask }),
    deliver(envelope) {
      writer.resume()
      intake.deliver(envelope)
      drain()
    },
    put: (envelope) => intake.put(envelope),
    forget: (id) => intake.forget(id),
    setHolding: (isHolding) => writer.setHolding(isHolding),
    complete: () => writer.complete(),
    whenIdle(then) {
      host.waitingForIdle.push(then)
      answerIdle(host)
    },
    freeze: () => setFrozen(host, true),
    thaw: () => setFrozen(host, false),
    setRunning: (isRunning) => setRunning(host, isRunning),
    setRate: (ratePerMille) => setRate(host, ratePerMille),
    discard(id) {
      const isHere = intake.discard(id)
      reports.flush(true)
      return isHere
    },
    dropMessagesAfter(peer, incarnation, lastN) {
      intake.dropMessagesAfter(peer, incarnation, lastN)
      reports.flush()
    },
    hash() {
      reportHash(host)
      reports.flush(true)
      return host.server !== null
    },
    close: () => close(host),
  }
}

/** A server, what waits for it, and the conditions that it runs under. */
interface HostState {
  readonly options: HostOptions
  readonly ports: HostPorts
  readonly intake: Intake
  readonly writer: Writer
  readonly reports: ReportBuffer<ServerReport>
  readonly waitingForIdle: ((n: number) => void)[]
  /** Gives the server everything that waits, until nothing does. */
  readonly drain: () => void
  /** null until its disk has been read. */
  server: Server | null
  ownClock: OwnClock
  /** Used to check for cuts. */
  links: LinkRules
  /** The rules that the server has received already. Its messages are sent under these. */
  sendLinks: LinkRules
  /** No step may be earlier than this. */
  notBefore: Micros
  isRunning: boolean
  isFrozen: boolean
  /** Whether the server could not start from its disk. */
  isRefused: boolean
  isClosed: boolean
}

function newHostState(options: HostOptions, ports: HostPorts): HostState {
  const { storage, clock } = ports
  const { links, isRunning, isHolding, ratePerMille } = options
  const reports = createReportBuffer(ports.report)
  const intake = createIntake((message, reason) => {
    if (reason === 'byHand') host.links = withDropNext(host.links, options.id, false)
    reports.add({ type: 'discard', message, at: clock.now(), reason })
  })
  const writer = createWriter(storage, isHolding, (completion) => {
    intake.complete(completion)
    host.drain()
  })
  const host: HostState = {
    options,
    ports,
    intake,
    writer,
    reports,
    waitingForIdle: [],
    drain: createDrainLoop({
      isOver: () => host.isClosed,
      gather: () => gather(host),
      take: (batch: readonly Gathered[]) => take(host, batch),
      rest: () => rest(host),
    }),
    server: null,
    ownClock: { since: clock.now(), own: micros(0), ratePerMille },
    links,
    sendLinks: links,
    notBefore: clock.now(),
    isRunning,
    isFrozen: false,
    isRefused: false,
    isClosed: false,
  }
  return host
}

function load(host: HostState): void {
  const { firstDisk } = host.options
  const { storage } = host.ports
  storage.load((found) => {
    if (host.isClosed) return
    if (found.type === 'refused') refuse(host, found.reason)
    else if (firstDisk === null) start(host, found.disk, found.dropped)
    else
      storage.write(persistOf(firstDisk), (failure) => {
        if (failure === null) start(host, firstDisk)
        else refuse(host, failure)
      })
  })
}

function refuse(host: HostState, reason: string): void {
  const { id, incarnation } = host.options
  const at = host.ports.clock.now()
  host.ports.report([{ type: 'refused', server: id, incarnation, at, reason }], true)
  host.isRefused = true
  answerIdle(host)
}

function start(host: HostState, disk: Disk, dropped?: string): void {
  if (host.isClosed) return
  const { image } = host.options
  if (image === null) boot(host, disk, dropped)
  else startFromImage(host, image)
  if (host.isFrozen && image === null) reportFrozen(host)
  reportHash(host)
  host.drain()
}

function boot(host: HostState, disk: Disk, dropped?: string): void {
  const { options, ownClock, ports } = host
  const at = ports.clock.now()
  host.notBefore = at
  const now = ownTime(ownClock, at)
  const { version } = host.links
  host.server = bootServer({ ...options, disk, now, links: version })
  host.sendLinks = host.links
  const { ratePerMille } = ownClock
  const report = bootReport(options, disk, { at, now, ratePerMille, links: version })
  // The run may know the disk with the write that was dropped.
  ports.report([dropped === undefined ? report : { ...report, disk, dropped }], true)
}

/**
 * The recording already has this server, so no boot is reported. The hash that follows confirms that the
 * state is the same.
 */
function startFromImage(host: HostState, image: HostImage): void {
  const { writer, intake } = host
  host.server = image.server
  host.ownClock = image.clock
  host.isFrozen = image.isFrozen
  if (image.write !== null) writer.takeOver(image.write)
  if (host.isRunning) writer.resume()
  for (const missed of missedBy(image.server, host.options)) intake.order(missed)
}

function gather(host: HostState): readonly Gathered[] {
  const { server, isRunning, links } = host
  if (server === null || server.failure !== null || host.isFrozen) return []
  const at = host.ports.clock.now()
  const isWriting = server.writing !== null
  return host.intake.take({ at, isWriting, isRunning, isTimerDue: isTimerDue(host, at), links })
}

function take(host: HostState, batch: readonly Gathered[]): void {
  const { ports } = host
  if (host.server === null) return
  const at = timeOf(host, batch)
  host.notBefore = at
  const now = ownTime(host.ownClock, at)
  const { id, incarnation, runSeed } = host.options
  const n = host.server.n + 1
  const inputs = batch.map(({ recorded }) => recorded)
  const said = host.reports.takeWith({ type: 'step', server: id, incarnation, n, at, now, inputs })
  const given = batch.map(({ input }) => input)
  const done = stepOrReport(host.server, now, given, () => ports.report(said, true))
  host.server = done.server
  if (done.server.links !== host.sendLinks.version) host.sendLinks = host.links
  const sender = { peer: id, incarnation, n, at, links: host.sendLinks, runSeed }
  const { server, write, messages, decisions } = done
  const posted = post(sender, messages)
  const hasEffects = write !== null || messages.length > 0
  ports.report(said, hasEffects, { server, write, messages, decisions, posted })
  // AppendEntries are sent while the leader's own disk is writing (thesis §10.2.1), so messages go first.
  if (posted.sent.length > 0) send(ports, posted.sent)
  if (write !== null) host.writer.write(write)
  if (n % hashInterval === 0) reportHash(host)
}

/** How late a step may be and still count as on time. */
const slack = fromMs(5)

/**
 * The time of a step. A thread is always a little late, but heartbeats and timers count as handled when they were
 * due. So a quiet cluster has a regular recording, which needs little room in a link. All other inputs have their
 * real time, which decides whether a leader may answer by its lease.
 */
function timeOf(host: HostState, batch: readonly Gathered[]): Micros {
  const now = host.ports.clock.now()
  if (!host.isRunning) return now
  let due = 0
  for (const { input, due: ownDue } of batch)
    due = Math.max(due, (input.type === 'wake' ? timerAt(host) : ownDue) ?? now)
  return now - due > slack ? now : micros(Math.min(Math.max(due, host.notBefore), now))
}

function send({ servers, clients }: HostPorts, envelopes: readonly Envelope[]): void {
  const toClients = envelopes.filter(({ message }) => !isServer(message.to))
  const toServers =
    toClients.length === 0 ? envelopes : envelopes.filter(({ message }) => isServer(message.to))
  if (toServers.length > 0) servers.send(toServers)
  if (toClients.length > 0) clients.send(toClients)
}

function rest(host: HostState): void {
  host.reports.flush()
  setAlarm(host)
  if (host.waitingForIdle.length > 0) answerIdle(host)
}

function setAlarm(host: HostState): void {
  const { server, intake, drain } = host
  const { clock } = host.ports
  const isWaiting = server === null || server.writing !== null || server.failure !== null
  if (isWaiting || host.isFrozen || !host.isRunning) {
    clock.alarm(null, drain)
    return
  }
  clock.alarm(earlier(timerAt(host), intake.nextDue()), drain)
}

/** When the next timer runs out, in world time. */
function timerAt({ server, ownClock }: HostState): Micros | null {
  const deadline = server === null ? null : nextDeadline(server.raft)
  return deadline === null ? null : worldTime(ownClock, deadline)
}

function isTimerDue(host: HostState, at: Micros): boolean {
  const due = timerAt(host)
  return due !== null && due <= at
}

function answerIdle(host: HostState): void {
  const { server, waitingForIdle } = host
  if (!host.isRefused && (server === null || isBusy(host, server))) return
  const n = server?.n ?? 0
  for (const then of waitingForIdle.splice(0)) then(n)
}

/** Whether `whenIdle` has to wait. A running cluster always has writes, so then only orders count. */
function isBusy(host: HostState, { writing, failure }: Server): boolean {
  if (failure !== null || host.isFrozen || host.writer.isHeld()) return false
  return host.intake.hasOrders() || (writing !== null && !host.isRunning)
}

function order({ writer, intake, drain }: HostState, input: Order): void {
  writer.resume()
  intake.order(input)
  drain()
}

function setFrozen(host: HostState, isFrozen: boolean): void {
  if (host.isFrozen === isFrozen) return
  host.isFrozen = isFrozen
  host.notBefore = host.ports.clock.now()
  reportFrozen(host)
  if (isFrozen) rest(host)
  else host.drain()
}

/**
 * A boot report implies that the server is up, so if it is frozen while it starts, that is reported
 * afterwards.
 */
function reportFrozen({ server, options, ports, isFrozen }: HostState): void {
  if (server === null) return
  const type = isFrozen ? 'freeze' : 'thaw'
  ports.report([{ type, server: options.id, at: ports.clock.now() }], true)
}

function setRunning(host: HostState, isRunning: boolean): void {
  const isResuming = isRunning && !host.isRunning
  host.isRunning = isRunning
  host.notBefore = host.ports.clock.now()
  if (isResuming) {
    host.writer.resume()
    if (isTimerDue(host, host.ports.clock.now())) host.intake.order({ type: 'restartTimers' })
  }
  host.drain()
}

function setRate(host: HostState, ratePerMille: number): void {
  const { options, ports } = host
  const at = ports.clock.now()
  const now = ownTime(host.ownClock, at)
  host.ownClock = { since: at, own: now, ratePerMille }
  host.notBefore = at
  ports.report([{ type: 'clock', server: options.id, at, now, ratePerMille }], true)
  host.drain()
}

function reportHash({ server, options, reports }: HostState): void {
  if (server === null) return
  const { id, incarnation } = options
  reports.add({ type: 'hash', server: id, incarnation, n: server.n, hash: digest(server) })
}

function close(host: HostState): void {
  const { storage, clock, servers, clients } = host.ports
  host.isClosed = true
  clock.alarm(null, host.drain)
  storage.close()
  servers.close()
  clients.close()
}
