import type { Micros, ServerId } from '../raft/index'
import { createDrainLoop } from '../server/drain-loop'
import { createInbox, type Inbox } from '../server/inbox'
import { lossOnDelivery, post, type LinkRules, type Posted } from '../server/links'
import type { ClientId, ClientResponse, Message, MessageId, Peer } from '../server/messages'
import { earlier } from '../server/own-clock'
import type { Clock, Envelope, Network } from '../server/ports'
import type { DiscardReason } from '../server/report'
import { createReportBuffer, type ReportBuffer } from '../server/report-buffer'
import {
  clientDeadline,
  newClient,
  type Client,
  type ClientInput,
  type ClientOptions,
  type ClientResult,
  type ClientStep,
  type Submission,
} from './client'
import type { ClientReport, RecordedClientInput } from './report'
import { stepClient } from './step'

/** A client never restarts, so it has only one incarnation. */
export const clientIncarnation = 1

export interface ClientHostOptions {
  readonly id: ClientId
  readonly servers: readonly ServerId[]
  readonly options: ClientOptions
  readonly links: LinkRules
  /** The seed of the run, which decides about loss, copies and delays of messages. */
  readonly runSeed: number
  /** The seed for this client's own random numbers. */
  readonly seed: number
  /** If false, the host waits for `setRunning`. */
  readonly isRunning: boolean
  /** The state to continue from, which the recording already has; null for a new client. */
  readonly image: Client | null
}

/** The result of a client's step, with its messages as they were sent. */
export interface DoneClientStep extends ClientStep {
  readonly posted: Posted
}

export interface ClientPorts {
  readonly network: Network
  readonly clock: Clock
  /**
   * Sends reports to the recorder, in order. Urgent ones go at once, because messages follow; the others go
   * soon. `done` is the result of the step that the last report describes, as for a server.
   */
  readonly report: (
    reports: readonly ClientReport[],
    isUrgent: boolean,
    done?: DoneClientStep,
  ) => void
  /**
   * Calls `drain` after the owner has submitted everything it wants to submit now, so that all of it is one
   * batch and one post. The simulator may call it at once; a page uses a microtask.
   */
  readonly schedule: (drain: () => void) => void
}

export interface ClientHost {
  /** `onSettled` is called exactly once, later. */
  submit(submission: Submission, onSettled: OnSettled): void
  /** Handles envelopes from the network. */
  receive(envelopes: readonly Envelope[]): void
  /** Delivers one message now, as the user ordered while time was paused. */
  deliver(envelope: Envelope): void
  /** Ignores this message, now or when it arrives. */
  forget(id: MessageId): void
  /** Makes the client check now whether an operation has waited too long. */
  wake(): void
  setLinks(links: LinkRules): void
  setServers(servers: readonly ServerId[]): void
  /**
   * With false, world time pauses: the client receives nothing and gives up nothing, but the user can still
   * submit.
   */
  setRunning(isRunning: boolean): void
  /** Drops one waiting message; false if it is not here. */
  discard(id: MessageId): boolean
  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void
  close(): void
}

/**
 * Runs one client on the given ports. It works like a server's host, but without a disk.
 *
 * There is no `await` here. Everything that waits is one batch, and all resulting messages are one post.
 * Operations still pending at `close` end as unknown.
 */
export function startClientHost(options: ClientHostOptions, ports: ClientPorts): ClientHost {
  const host = newHostState(options, ports)
  const { inbox, reports, drain } = host
  if (options.image === null) ports.report([bootReport(options, ports.clock.now())], true)
  else if (host.client.links !== options.links.version) receiveLinks(host)
  return {
    submit: (submission, onSettled) => order(host, submission, onSettled),
    receive(envelopes) {
      inbox.add(envelopes, host.onDiscarded)
      drain()
    },
    deliver({ id, message }) {
      inbox.forget(id)
      if (message.type !== 'ClientResponse') host.onDiscarded(id, 'malformed')
      else host.orders.push(received(id, message))
      drain()
    },
    forget: (id) => inbox.forget(id),
    wake() {
      host.orders.push(gatherOrder({ type: 'wake' }))
      drain()
    },
    setLinks(links) {
      host.links = links
      receiveLinks(host)
    },
    setServers: (servers) => order(host, { type: 'servers', servers }),
    setRunning(isRunning) {
      host.isRunning = isRunning
      drain()
    },
    discard(id) {
      const isHere = inbox.remove(id)
      if (isHere) host.onDiscarded(id, 'byHand')
      reports.flush()
      return isHere
    },
    dropMessagesAfter(peer, incarnation, lastN) {
      inbox.dropMessagesAfter(peer, incarnation, lastN, host.onDiscarded)
      reports.flush()
    },
    close: () => close(host),
  }
}

/** A client, what waits for it, and the callers that wait for its results. */
interface HostState {
  readonly options: ClientHostOptions
  readonly ports: ClientPorts
  readonly inbox: Inbox
  readonly reports: ReportBuffer<ClientReport>
  /** The callers of operations that have a serial number. */
  readonly settling: Map<number, OnSettled>
  readonly onDiscarded: (id: MessageId, reason: DiscardReason) => void
  /** Gives the client everything that waits, until nothing does. */
  readonly drain: () => void
  client: Client
  orders: Gathered[]
  /** Used to check for cuts. Messages are sent under these rules, too. */
  links: LinkRules
  isRunning: boolean
  /** Whether the owner will call `drain` soon. */
  isScheduled: boolean
  isClosed: boolean
}

type OnSettled = (result: ClientResult) => void

function newHostState(options: ClientHostOptions, ports: ClientPorts): HostState {
  const { links, isRunning, image } = options
  const reports = createReportBuffer(ports.report)
  const host: HostState = {
    options,
    ports,
    inbox: createInbox(),
    reports,
    settling: new Map(),
    onDiscarded: (message, reason) =>
      reports.add({ type: 'discard', message, at: ports.clock.now(), reason }),
    drain: createDrainLoop({
      isOver: () => host.isClosed,
      gather: () => gather(host),
      take: (batch: readonly Gathered[]) => take(host, batch),
      rest: () => rest(host),
    }),
    client: image ?? newClient({ ...options, links: links.version }),
    orders: [],
    links,
    isRunning,
    isScheduled: false,
    isClosed: false,
  }
  return host
}

function receiveLinks({ orders, links, drain }: HostState): void {
  orders.push(gatherOrder({ type: 'links', version: links.version }))
  drain()
}

function gather(host: HostState): readonly Gathered[] {
  const { orders: batch, links, inbox, onDiscarded } = host
  host.orders = []
  if (!host.isRunning) return batch
  const at = host.ports.clock.now()
  for (const envelope of inbox.take(at)) {
    const { id, message } = envelope
    const loss = lossOnDelivery(links, envelope)
    if (message.type !== 'ClientResponse') onDiscarded(id, 'malformed')
    else if (loss !== null) onDiscarded(id, loss)
    else batch.push(received(id, message))
  }
  const deadline = clientDeadline(host.client)
  if (deadline !== null && deadline <= at) batch.push(gatherOrder({ type: 'wake' }))
  return batch
}

function take(host: HostState, batch: readonly Gathered[]): void {
  const { options, ports, reports, links } = host
  const { id: peer, runSeed } = options
  const at = ports.clock.now()
  const n = host.client.n + 1
  const inputs = batch.map(({ recorded }) => recorded)
  const given = batch.map(({ input }) => input)
  const done = stepClient(host.client, at, given)
  host.client = done.client
  const { client, effects, serials } = done
  const messages: Message[] = []
  for (const effect of effects) if (effect.type === 'send') messages.push(effect.message)
  const posted = post({ peer, incarnation: clientIncarnation, n, at, links, runSeed }, messages)
  const said = reports.takeWith({ type: 'clientStep', client: peer, n, at, inputs })
  ports.report(said, messages.length > 0, { client, effects, serials, posted })
  if (posted.sent.length > 0) ports.network.send(posted.sent)
  settle(host, batch, done)
}

/** Reports to the callers how their operations ended. A refused operation has no serial number. */
function settle(
  { settling }: HostState,
  batch: readonly Gathered[],
  { effects, serials }: ClientStep,
): void {
  let submitted = 0
  for (const { onSettled } of batch) {
    if (onSettled === null) continue
    const serial = serials[submitted++] ?? null
    if (serial === null) onSettled({ type: 'overloaded' })
    else settling.set(serial, onSettled)
  }
  for (const effect of effects) {
    if (effect.type !== 'settled') continue
    const onSettled = settling.get(effect.serial)
    settling.delete(effect.serial)
    onSettled?.(effect.result)
  }
}

function rest({ reports, ports, isRunning, client, inbox, drain }: HostState): void {
  reports.flush()
  ports.clock.alarm(isRunning ? earlier(clientDeadline(client), inbox.nextDue()) : null, drain)
}

function order(host: HostState, input: Order, onSettled: OnSettled | null = null): void {
  host.orders.push(gatherOrder(input, onSettled))
  if (host.isScheduled) return
  host.isScheduled = true
  host.ports.schedule(() => {
    host.isScheduled = false
    host.drain()
  })
}

function close(host: HostState): void {
  const { ports, settling, orders } = host
  host.isClosed = true
  ports.clock.alarm(null, host.drain)
  ports.network.close()
  const unsettled = [...settling.values(), ...orders.flatMap(({ onSettled }) => onSettled ?? [])]
  settling.clear()
  host.orders = []
  for (const onSettled of unsettled) onSettled({ type: 'unknown' })
}

/** An input, its recorded form, and the callback for its result. */
interface Gathered {
  readonly input: ClientInput
  readonly recorded: RecordedClientInput
  readonly onSettled: OnSettled | null
}

/** These inputs are recorded unchanged. */
type Order = Exclude<ClientInput, { readonly type: 'receive' }>

function gatherOrder(input: Order, onSettled: Gathered['onSettled'] = null): Gathered {
  return { input, recorded: input, onSettled }
}

function received(id: MessageId, message: ClientResponse): Gathered {
  const recorded = { type: 'receive', message: id } as const
  return { input: { type: 'receive', message }, recorded, onSettled: null }
}

function bootReport(options: ClientHostOptions, at: Micros): ClientReport {
  const { id: client, servers, options: clientOptions, seed, links } = options
  return {
    type: 'clientBoot',
    client,
    at,
    servers,
    options: clientOptions,
    seed,
    links: links.version,
  }
}
