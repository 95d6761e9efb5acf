import type { Micros, ServerId } from '../raft/index'
import { createDrainLoop } from '../server/drain-loop'
import { Inbox } from '../server/inbox'
import { isCut, post, type LinkRules, type Posted } from '../server/links'
import type { ClientResponse, Message, MessageId, Peer } from '../server/messages'
import { earlier } from '../server/own-clock'
import type { Clock, Envelope, Network } from '../server/ports'
import { ReportBuffer } from '../server/report-buffer'
import {
  clientDeadline,
  newClient,
  type Client,
  type ClientInput,
  type ClientResult,
  type ClientStep,
  type NewClient,
  type Submission,
} from './client'
import type { ClientReport, RecordedClientInput } from './report'
import { stepClient } from './step'

/** A client never restarts, so it has only one incarnation. */
export const clientIncarnation = 1

export interface ClientHostOptions extends Omit<NewClient, 'links'> {
  readonly links: LinkRules
  /** The seed of the run, which decides about loss, copies and delays of messages. */
  readonly runSeed: number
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

export function startClientHost(options: ClientHostOptions, ports: ClientPorts): ClientHost {
  return new ClientHost(options, ports)
}

/**
 * Runs one client on the given ports. It works like a server's host, but without a disk.
 *
 * There is no `await` here. Everything that waits is one batch, and all resulting messages are one post.
 */
export class ClientHost {
  readonly #options: ClientHostOptions
  readonly #ports: ClientPorts
  readonly #inbox = new Inbox((message, reason) =>
    this.#reports.add({ type: 'discard', message, at: this.#ports.clock.now(), reason }),
  )
  readonly #reports: ReportBuffer<ClientReport>
  /** The callers of operations that have a serial number. */
  readonly #settling = new Map<number, OnSettled>()
  /** Gives the client everything that waits, until nothing does. */
  readonly #drain = createDrainLoop({
    isOver: () => this.#isClosed,
    gather: () => this.#gather(),
    take: (batch) => this.#take(batch),
    rest: () => this.#rest(),
  })
  readonly #orders: Gathered[] = []
  #client: Client
  /** Used to check for cuts. Messages are sent under these rules, too. */
  #links: LinkRules
  #isRunning: boolean
  /** Whether the owner will call `drain` soon. */
  #isScheduled = false
  #isClosed = false

  constructor(options: ClientHostOptions, ports: ClientPorts) {
    const { links, isRunning, image } = options
    this.#options = options
    this.#ports = ports
    this.#reports = new ReportBuffer(ports.report)
    this.#client = image ?? newClient({ ...options, links: links.version })
    this.#links = links
    this.#isRunning = isRunning
    if (image === null) ports.report([bootReport(options, ports.clock.now())], true)
    else if (image.links !== links.version) this.setLinks(links)
  }

  /** `onSettled` is called exactly once, later. */
  submit(submission: Submission, onSettled: OnSettled): void {
    this.#order(submission, onSettled)
  }

  /** Handles envelopes from the network. */
  receive(envelopes: readonly Envelope[]): void {
    this.#inbox.add(envelopes)
    this.#drain()
  }

  /** Delivers one message now, as the user ordered while time was paused. */
  deliver({ id, message }: Envelope): void {
    this.#inbox.forget(id)
    if (message.type !== 'ClientResponse') this.#inbox.onDiscarded(id, 'malformed')
    else this.#orders.push(received(id, message))
    this.#drain()
  }

  /** Ignores this message, now or when it arrives. */
  forget(id: MessageId): void {
    this.#inbox.forget(id)
  }

  /** Makes the client check now whether an operation has waited too long. */
  wake(): void {
    this.#orders.push(gatherOrder({ type: 'wake' }))
    this.#drain()
  }

  setLinks(links: LinkRules): void {
    this.#links = links
    this.#orders.push(gatherOrder({ type: 'links', version: links.version }))
    this.#drain()
  }

  setServers(servers: readonly ServerId[]): void {
    this.#order({ type: 'servers', servers })
  }

  /**
   * With false, world time pauses: the client receives nothing and gives up nothing, but the user can still
   * submit.
   */
  setRunning(isRunning: boolean): void {
    this.#isRunning = isRunning
    this.#drain()
  }

  /** Drops one waiting message; false if it is not here. */
  discard(id: MessageId): boolean {
    const isHere = this.#inbox.remove(id)
    if (isHere) this.#inbox.onDiscarded(id, 'byHand')
    this.#reports.flush()
    return isHere
  }

  /** Ignores everything that this incarnation of `peer` sent after its step `lastN`. */
  dropMessagesAfter(peer: Peer, incarnation: number, lastN: number): void {
    this.#inbox.dropMessagesAfter(peer, incarnation, lastN)
    this.#reports.flush()
  }

  /** Operations that are still pending end as unknown. */
  close(): void {
    this.#isClosed = true
    this.#ports.clock.alarm(null, this.#drain)
    this.#ports.network.close()
    const unsent = this.#orders.splice(0).flatMap(({ onSettled }) => onSettled ?? [])
    const unsettled = [...this.#settling.values(), ...unsent]
    this.#settling.clear()
    for (const onSettled of unsettled) onSettled({ type: 'unknown' })
  }

  #gather(): readonly Gathered[] {
    const batch = this.#orders.splice(0)
    if (!this.#isRunning) return batch
    const at = this.#ports.clock.now()
    for (const { id, message } of this.#inbox.take(at)) {
      if (message.type !== 'ClientResponse') this.#inbox.onDiscarded(id, 'malformed')
      else if (isCut(this.#links, message.from, message.to)) this.#inbox.onDiscarded(id, 'cut')
      else batch.push(received(id, message))
    }
    const deadline = clientDeadline(this.#client)
    if (deadline !== null && deadline <= at) batch.push(gatherOrder({ type: 'wake' }))
    return batch
  }

  #take(batch: readonly Gathered[]): void {
    const { id: peer, runSeed } = this.#options
    const at = this.#ports.clock.now()
    const n = this.#client.n + 1
    const inputs = batch.map(({ recorded }) => recorded)
    const given = batch.map(({ input }) => input)
    const done = stepClient(this.#client, at, given)
    this.#client = done.client
    const { client, effects, serials } = done
    const messages: Message[] = []
    for (const effect of effects) if (effect.type === 'send') messages.push(effect.message)
    const sender = { peer, incarnation: clientIncarnation, n, at, links: this.#links, runSeed }
    const posted = post(sender, messages)
    const said = this.#reports.takeWith({ type: 'clientStep', client: peer, n, at, inputs })
    this.#ports.report(said, messages.length > 0, { client, effects, serials, posted })
    if (posted.sent.length > 0) this.#ports.network.send(posted.sent)
    this.#settle(batch, done)
  }

  /** Reports to the callers how their operations ended. A refused operation has no serial number. */
  #settle(batch: readonly Gathered[], { effects, serials }: ClientStep): void {
    let submitted = 0
    for (const { onSettled } of batch) {
      if (onSettled === null) continue
      const serial = serials[submitted++] ?? null
      if (serial === null) onSettled({ type: 'overloaded' })
      else this.#settling.set(serial, onSettled)
    }
    for (const effect of effects) {
      if (effect.type !== 'settled') continue
      const onSettled = this.#settling.get(effect.serial)
      this.#settling.delete(effect.serial)
      onSettled?.(effect.result)
    }
  }

  #rest(): void {
    this.#reports.flush()
    const next = earlier(clientDeadline(this.#client), this.#inbox.nextDue())
    this.#ports.clock.alarm(this.#isRunning ? next : null, this.#drain)
  }

  #order(input: Order, onSettled: OnSettled | null = null): void {
    this.#orders.push(gatherOrder(input, onSettled))
    if (this.#isScheduled) return
    this.#isScheduled = true
    this.#ports.schedule(() => {
      this.#isScheduled = false
      this.#drain()
    })
  }
}

type OnSettled = (result: ClientResult) => void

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

function bootReport(
  { id, servers, options, seed, links }: ClientHostOptions,
  at: Micros,
): ClientReport {
  return { type: 'clientBoot', client: id, at, servers, options, seed, links: links.version }
}
