import { clientDeadline, type Client } from '../client/client'
import { runningTimers, type Micros, type Timer } from '../raft/index'
import { isCut, isServer, lossOnDelivery } from '../server/links'
import type { Peer } from '../server/messages'
import { worldTime } from '../server/own-clock'
import { flightsOf } from './flight'
import type { Request } from './request'
import type { InFlight, ServerSlot, World } from './world'

/** Something that can happen next, or could if it were not blocked. */
export interface NextEvent {
  /** Stays the same for the same event in the following worlds. */
  readonly id: string
  /**
   * `server` means that the server is starting, or that it is down, frozen or has failed, and does nothing until
   * the user changes that.
   */
  readonly kind: 'write' | 'message' | 'timer' | 'client' | 'server'
  /** The server or client that would take the next step. */
  readonly peer: Peer
  /** The world time at which it would happen by itself. Writes complete at once. */
  readonly at: Micros
  /** The request that makes it happen now. */
  readonly request: Request
  /** A sentence that says why it can't happen now, or null. */
  readonly blocked: string | null
  /** Why the message would be lost on delivery, such as `S2 has crashed`, or null. */
  readonly loss: string | null
  readonly flying: InFlight | null
  readonly timer: Timer | null
}

/**
 * Everything that can happen next while time is paused, in the order in which it would happen if time
 * continued. At the same time, writes come first, then messages in the order of the queue, then timers.
 * Blocked events keep their place. Servers that can't do anything are at the end.
 */
export function nextEvents(world: World): readonly NextEvent[] {
  const slots = Object.values(world.servers)
  const inDueOrder = [
    ...slots.flatMap((slot) => writeOf(slot, world)),
    ...messagesOf(world),
    ...slots.flatMap((slot) => timersOf(slot, world)),
    ...Object.values(world.clients).flatMap(wakeOf),
  ].sort((a, b) => a.at - b.at)
  return [...inDueOrder, ...slots.flatMap((slot) => restOf(slot, world))]
}

/**
 * The earliest event that is not blocked, which the request `step` carries out. null if the user has to do
 * something first.
 */
export function nextEvent(world: World): NextEvent | null {
  return nextEvents(world).find(({ blocked }) => blocked === null) ?? null
}

type Details = Pick<NextEvent, 'blocked' | 'loss' | 'flying' | 'timer'>

/** Each field is named, because adding fields to a spread object is slow, and every step lists all events. */
function eventOf(event: Omit<NextEvent, keyof Details> & Partial<Details>): NextEvent {
  const { id, kind, peer, at, request } = event
  const { blocked = null, loss = null, flying = null, timer = null } = event
  return { id, kind, peer, at, request, blocked, loss, flying, timer }
}

function writeOf({ id, writing, server, status }: ServerSlot, { at }: World): readonly NextEvent[] {
  if (server === null || server.failure !== null || writing === null) return []
  const blocked = status === 'frozen' ? frozenSentence(id) : null
  const request: Request = { type: 'complete', server: id }
  return [eventOf({ id: `write ${id}`, kind: 'write', peer: id, at, request, blocked })]
}

function messagesOf(world: World): readonly NextEvent[] {
  return flightsOf(world)
    .filter(({ isStray }) => !isStray)
    .map((flying): NextEvent => {
      const { id, to: peer, due: at } = flying
      const request: Request = { type: 'deliver', message: id }
      const loss = lossOf(flying, world)
      const blocked = whyNotDelivered(flying, world)
      return eventOf({ id, kind: 'message', peer, at, request, blocked, loss, flying })
    })
}

/** Why a message would be lost if it were delivered now, or null. */
export function lossIn(
  { links, servers }: World,
  flying: InFlight,
): 'cut' | 'byHand' | 'down' | null {
  const { from, to } = flying
  if (isCut(links, from, to)) return 'cut'
  if (!isServer(to)) return null
  const log = servers[to]?.server?.raft.log
  return log === undefined ? 'down' : lossOnDelivery(links, flying, log)
}

/** The same in words. */
function lossOf(flying: InFlight, world: World): string | null {
  const { from, to } = flying
  const loss = lossIn(world, flying)
  if (loss === 'cut') return `the link from ${from} to ${to} is cut`
  if (loss === 'down') {
    const isStarting = isServer(to) && world.servers[to]?.status === 'starting'
    return `${to} ${isStarting ? 'is still starting' : 'has crashed'}`
  }
  return loss && `the next message to ${to} is dropped`
}

/** A sentence if the message can't be delivered now, else null. */
export function whyNotDelivered(flying: InFlight, world: World): string | null {
  const { to, isHeld } = flying
  if (isHeld) return 'That message is held.'
  if (!isServer(to) || lossIn(world, flying) !== null) return null
  const slot = world.servers[to]
  return slot === undefined ? null : whyBusy(slot, world)
}

/** A sentence that says why a running server can't handle inputs now; null if it can, or is not running. */
export function whyBusy({ id, server, status }: ServerSlot, { disk }: World): string | null {
  if (server === null) return null
  if (server.failure !== null) return failedSentence(id, server.failure)
  // With automatic writes, a write that was in progress in a fork completes before the next input.
  if (server.writing !== null && disk === 'hand') return `${id} waits for its disk.`
  return status === 'frozen' ? frozenSentence(id) : null
}

/** A timer's deadline is on the server's own clock, so it is converted to world time. */
function timersOf(slot: ServerSlot, world: World): readonly NextEvent[] {
  const { id, server, clock, status } = slot
  if (server === null || server.failure !== null || status === 'frozen') return []
  const blocked = whyBusy(slot, world)
  return runningTimers(server.raft).map(({ timer, deadline }) => {
    const request: Request = { type: 'timeout', server: id, timer }
    const at = worldTime(clock, deadline)
    return eventOf({ id: `${timer} ${id}`, kind: 'timer', peer: id, at, request, blocked, timer })
  })
}

function wakeOf(client: Client): readonly NextEvent[] {
  const at = clientDeadline(client)
  if (at === null) return []
  const { id } = client
  const request: Request = { type: 'wake', client: id }
  return [eventOf({ id: `wake ${id}`, kind: 'client', peer: id, at, request })]
}

function restOf({ id, server, status, failure }: ServerSlot, { at }: World): readonly NextEvent[] {
  const blockedUntil = (request: Request, blocked: string) => [
    eventOf({ id: `server ${id}`, kind: 'server', peer: id, at, request, blocked }),
  ]
  const broken = server?.failure ?? null
  if (broken !== null) {
    const request: Request = { type: 'crash', server: id, fault: null }
    return blockedUntil(request, failedSentence(id, broken))
  }
  if (status === 'frozen') return blockedUntil({ type: 'thaw', server: id }, frozenSentence(id))
  if (server !== null) return []
  const restart: Request = { type: 'restart', server: id }
  if (status === 'starting') return blockedUntil(restart, `${id} is starting.`)
  const why =
    status === 'refused' ? `does not start: ${failure}` : 'has crashed: no timer, no inbox.'
  return blockedUntil(restart, `${id} ${why}`)
}

function failedSentence(id: ServerSlot['id'], failure: string): string {
  return `${id} does nothing any more: ${failure}`
}

function frozenSentence(id: ServerSlot['id']): string {
  return `${id} is frozen.`
}
