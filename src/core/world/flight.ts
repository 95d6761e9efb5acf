import { combine, digestText } from '../lib/digest'
import { entries, remove, set } from '../lib/persistent-map'
import { fromMs, type Micros, type ServerId } from '../raft/index'
import { isServer, type Posted } from '../server/links'
import type { Peer } from '../server/messages'
import type { Envelope } from '../server/ports'
import type { DraftWorld, InFlight, World } from './world'

/** The messages in flight, in the order of their places. */
export function flightsOf({ inFlight }: World): readonly InFlight[] {
  return Array.from(entries(inFlight), ([, flying]) => flying).sort((a, b) => a.place - b.place)
}

/** Adds the messages that were sent at a time to those in flight. */
export function sendAll(
  world: DraftWorld,
  at: Micros,
  posted: Posted,
): { readonly sent: readonly InFlight[]; readonly lost: readonly InFlight[] } {
  const sent = posted.sent.map((envelope) => {
    const flying = newlySent(envelope, at, world.placed)
    if (isAwaited(world, flying.to)) {
      world.placed++
      world.inFlight = set(world.inFlight, flying.id, flying)
    }
    return flying
  })
  return { sent, lost: posted.lost.map((envelope) => newlySent(envelope, at, world.placed)) }
}

function newlySent({ id, due, message }: Envelope, sentAt: Micros, place: number): InFlight {
  const { from, to } = message
  return inFlightOf({ id, message, from, to, sentAt, due, isStray: false, isHeld: false, place })
}

/** Whether the receiver exists. A client that the user made up for a request by hand receives nothing. */
function isAwaited({ servers, clients }: World, to: Peer): boolean {
  return isServer(to) ? to in servers : to in clients
}

/** Adds the digest to a message in flight. */
export function inFlightOf(flying: Omit<InFlight, 'digest'>): InFlight {
  const { id, message, from, to, sentAt, due, isStray, isHeld, place } = flying
  const flags = (isStray ? 1 : 0) + (isHeld ? 2 : 0)
  const digest = combine(combine(digestText(id), due), combine(place, flags))
  return { id, message, from, to, sentAt, due, isStray, isHeld, place, digest }
}

/**
 * Marks all messages to a server that has crashed or just started as strays, since they are lost. While time
 * is paused, they wait in the world instead, and the server gets them if it runs when they are delivered.
 */
export function stray({ inFlight, perMille }: World, server: ServerId): World['inFlight'] {
  if (perMille === 0) return inFlight
  let kept = inFlight
  for (const [id, flying] of entries(inFlight)) {
    if (flying.to === server) kept = set(kept, id, inFlightOf({ ...flying, isStray: true }))
  }
  return kept
}

/** How many records pass between two sweeps. */
const sweepInterval = 64
/** How long the content of a stray is kept after it was due, in world time. */
const strayFor = fromMs(10_000)

/**
 * Removes messages that will never be received, once every few records. A message that was due while its
 * server was down becomes a stray, and strays are removed after a while. Messages to a frozen server stay,
 * since they wait in its inbox. While time is paused, nothing is removed.
 */
export function sweep({ count, at, inFlight, servers, perMille }: World): World['inFlight'] {
  if (count % sweepInterval !== 0 || perMille === 0) return inFlight
  let kept = inFlight
  for (const [id, flying] of entries(inFlight)) {
    const slot = isServer(flying.to) ? servers[flying.to] : undefined
    if (slot === undefined || slot.status === 'frozen') continue
    if (flying.isStray && flying.due + strayFor < at) kept = remove(kept, id)
    else if (!flying.isStray && slot.server === null && flying.due < at)
      kept = set(kept, id, inFlightOf({ ...flying, isStray: true }))
  }
  return kept
}
