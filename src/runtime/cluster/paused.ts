import type { ClientOrder } from '../../core/client/host-order'
import { encodeCommand } from '../../core/kv/command'
import type { Operation } from '../../core/kv/operation'
import { get } from '../../core/lib/persistent-map'
import { fromMs, micros, type ServerId } from '../../core/raft/index'
import type { HostOrder } from '../../core/server/host-order'
import { dropsNext, isServer } from '../../core/server/links'
import {
  clientId,
  messageId,
  originOf,
  addressOf,
  type ClientId,
  type ClientRead,
  type ClientRequest,
  type MessageId,
} from '../../core/server/messages'
import type { DiscardReason } from '../../core/server/report'
import { flightsOf } from '../../core/world/flight'
import { lossIn, nextEvent, whyNotDelivered } from '../../core/world/next-events'
import type { PageRecord } from '../../core/world/record'
import type { Asking, Request } from '../../core/world/request'
import type { InFlight, ServerSlot, World } from '../../core/world/world'
import { RequestError } from '../../core/lib/request-error'

/** Requests that are possible only while time is paused. */
export type PausedRequest = Extract<Request, { readonly type: (typeof pausedTypes)[number] }>

export function isPausedRequest(request: Request): request is PausedRequest {
  return pausedTypes.some((type) => type === request.type)
}

const pausedTypes = [
  'deliver',
  'hold',
  'release',
  'duplicate',
  'complete',
  'setDisk',
  'advance',
  'drop',
  'step',
  'wake',
] as const

/** A cluster whose time is paused. One thing happens to it at a time, and is folded before the next. */
export interface PausedPorts {
  world(): World
  /** Sends an order to a server's host. Resolves when everything that follows from it is folded. */
  order(server: ServerId, order: HostOrder): Promise<void>
  /** The same for a client's host. */
  orderClient(client: ClientId, order: ClientOrder): Promise<void>
  /** Records something that happens outside the servers. Resolves when it is folded. */
  record(record: PageRecord): Promise<void>
}

/**
 * Carries out one request while time is paused. It reads what is in flight, waiting or due from the fold and
 * never from a channel, so that a live cluster and a simulated one cannot differ.
 */
export async function carryOutPaused(request: PausedRequest, ports: PausedPorts): Promise<void> {
  const world = ports.world()
  if (world.perMille !== 0) throw new RequestError('Pause first.')
  const { at } = world
  switch (request.type) {
    case 'deliver':
      return deliver(inFlightMessage(world, request.message), ports)
    case 'drop':
      return lose(inFlightMessage(world, request.message), 'byHand', ports)
    case 'hold':
    case 'release': {
      const { id, isHeld, to } = inFlightMessage(world, request.message)
      const isAsked = request.type === 'hold'
      if (isHeld === isAsked) throw new RequestError(`That message is ${isHeld ? '' : 'not '}held.`)
      if (isAsked) await forget(id, to, ports)
      await ports.record({ type: request.type, message: id, at })
      return isAsked ? undefined : putInInbox(id, ports)
    }
    case 'duplicate': {
      const { id } = inFlightMessage(world, request.message)
      const copy = nextCopy(world, id)
      await ports.record({ type: 'duplicate', message: id, copy, at })
      return putInInbox(copy, ports)
    }
    case 'complete': {
      const slot = slotIn(world, request.server)
      if (slot.writing === null) throw new RequestError(`${slot.id} has no write in progress.`)
      if (slot.status === 'frozen') throw new RequestError(`${slot.id} is frozen.`)
      return ports.order(slot.id, { type: 'complete' })
    }
    case 'setDisk': {
      await ports.record({ type: 'setDisk', disk: request.disk, at })
      const order = { type: 'setHolding', isHolding: request.disk === 'hand' } as const
      for (const { id, server } of Object.values(world.servers))
        if (server !== null) await ports.order(id, order)
      return
    }
    case 'advance':
      return ports.record({ type: 'advance', at: micros(at + fromMs(request.ms)) })
    case 'step':
      return stepOn(ports)
    case 'wake': {
      const client = clientId(request.client)
      if ((world.clients[client]?.pending.length ?? 0) === 0)
        throw new RequestError(`${request.client} has no pending request.`)
      return ports.orderClient(client, { type: 'wake' })
    }
  }
}

/**
 * Makes the earliest possible event happen, at the time at which it would have happened by itself.
 */
async function stepOn(ports: PausedPorts): Promise<void> {
  const world = ports.world()
  const choice = nextEvent(world)
  if (choice === null) throw new RequestError('Nothing can happen next.')
  const { at, request } = choice
  if (at > world.at) await ports.record({ type: 'advance', at })
  if (request.type === 'timeout')
    return ports.order(request.server, { type: 'timeout', timer: request.timer })
  if (isPausedRequest(request)) return carryOutPaused(request, ports)
}

/** The message for a client request that the user made by hand. */
export function requestByHand(
  operation: Operation,
  to: ServerId,
  { mode, as }: { readonly mode: Asking['mode']; readonly as: NonNullable<Asking['as']> },
): ClientRequest | ClientRead {
  const { client, serial } = as
  const sender = { from: addressOf(client), to, serial }
  if (operation.type === 'get' && mode !== 'log') {
    return { type: 'ClientRead', ...sender, key: operation.key, mode }
  }
  const command = encodeCommand({ type: 'operation', client, serial, lowest: 0, operation })
  return { type: 'ClientRequest', ...sender, command }
}

/** The message for a session request that the user made by hand. */
export function registrationByHand({ client, server, limit }: Registering): ClientRequest {
  const command = encodeCommand({ type: 'register', client, serial: 0, lowest: 0, limit })
  return { type: 'ClientRequest', from: clientId(client), to: server, serial: 0, command }
}

type Registering = Extract<Request, { readonly type: 'register' }>

/** Delivers a message. It is lost if its link is cut or its receiver is down at that moment. */
async function deliver(flying: InFlight, ports: PausedPorts): Promise<void> {
  const { id, due, to, message } = flying
  const world = ports.world()
  const sentence = whyNotDelivered(flying, world)
  if (sentence !== null) throw new RequestError(sentence)
  const loss = lossIn(world, flying)
  if (loss !== null) return lose(flying, loss, ports)
  const envelope = { id, due, message }
  if (!isServer(to)) return ports.orderClient(to, { type: 'deliver', envelope })
  return ports.order(to, { type: 'deliver', envelope })
}

async function lose(
  { id, to }: InFlight,
  reason: DiscardReason,
  ports: PausedPorts,
): Promise<void> {
  const before = ports.world().links
  await forget(id, to, ports)
  await ports.record({ type: 'discard', message: id, at: ports.world().at, reason })
  const { links, servers } = ports.world()
  // The host has not seen this loss, and would drop one more message.
  if (isServer(to) && dropsNext(before, to) && !dropsNext(links, to) && servers[to]?.server)
    await ports.order(to, { type: 'links', links })
}

/** Removes a message from its receiver's inbox, so that it does not arrive when time goes on. */
async function forget(id: MessageId, to: InFlight['to'], ports: PausedPorts): Promise<void> {
  const order = { type: 'forget', message: id } as const
  if (!isServer(to)) await ports.orderClient(to, order)
  else if (ports.world().servers[to]?.server !== null) await ports.order(to, order)
}

/** Puts a message into its receiver's inbox, so that it arrives when time goes on. */
async function putInInbox(id: MessageId, ports: PausedPorts): Promise<void> {
  const { due, to, message } = inFlightMessage(ports.world(), id)
  const order = { type: 'receive', envelope: { id, due, message } } as const
  if (!isServer(to)) await ports.orderClient(to, order)
  else if (ports.world().servers[to]?.server != null) await ports.order(to, order)
}

export function inFlightMessage(world: World, id: MessageId): InFlight {
  const flying = get(world.inFlight, id)
  if (flying === undefined) throw new RequestError('That message is no longer in flight.')
  return flying
}

function slotIn(world: World, id: ServerId): ServerSlot {
  const slot = world.servers[id]
  if (slot === undefined) throw new RequestError(`There is no server ${id}.`)
  return slot
}

/**
 * Gives a copy that the user makes a number that no copy in this run has had, so that it cannot be
 * confused with an earlier one. Copies made by links are numbered 0 and 1.
 */
function nextCopy({ placed }: World, id: MessageId): MessageId {
  const { sender, incarnation, n } = originOf(id)
  const k = Number(id.slice(id.lastIndexOf('.') + 1, id.lastIndexOf('+')))
  return messageId(sender, incarnation, n, k, placed + 1)
}

/** The messages in flight between servers, in queue order, without those that are held. */
export function queueOf(world: World): readonly InFlight[] {
  return betweenServers(world).filter(({ isHeld }) => !isHeld)
}

/** The messages that are held back from the queue until they are released. */
export function heldIn(world: World): readonly InFlight[] {
  return betweenServers(world).filter(({ isHeld }) => isHeld)
}

function betweenServers(world: World): readonly InFlight[] {
  return flightsOf(world).filter(({ from, to }) => isServer(from) && isServer(to))
}
