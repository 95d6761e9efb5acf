import { clientDeadline } from '../../core/client/client'
import { entries, get } from '../../core/lib/persistent-map'
import { micros, nextDeadline, type Micros } from '../../core/raft/index'
import { isServer } from '../../core/server/links'
import type { Peer } from '../../core/server/messages'
import { worldTime } from '../../core/server/own-clock'
import type { WorldRecord } from '../../core/world/record'
import type { InFlight, World } from '../../core/world/world'

/**
 * The state that the writer and the reader of a link both know before a record. Both derive the same
 * expectations from it.
 */
export interface CodecState {
  readonly world: World
  /**
   * Whether time has lately advanced to the next due event by itself, and not by the user's hand.
   */
  readonly isOnTime: boolean
}

export function firstScene(world: World): CodecState {
  return { world, isOnTime: true }
}

/** The scene after a record that was coded in this one. */
export function sceneAfter(scene: CodecState, record: WorldRecord, world: World): CodecState {
  const { at } = scene.world
  if (record.type !== 'step' && record.type !== 'clientStep') return { ...scene, world }
  const who = record.type === 'step' ? record.server : record.client
  const due = causeOf(scene, who, record.inputs)
  if (due === null || due <= at) return { ...scene, world }
  return { world, isOnTime: Math.abs(record.at - due) < Math.abs(record.at - at) }
}

/** The time at which a step with these inputs probably happens. */
export function expectedAt(scene: CodecState, who: Peer, inputs: readonly Cause[]): Micros {
  const { at } = scene.world
  const due = scene.isOnTime ? causeOf(scene, who, inputs) : null
  return due === null ? at : micros(Math.max(at, due))
}

/** When the message or the timer that caused a step was due; null if it had another cause. */
function causeOf({ world }: CodecState, who: Peer, inputs: readonly Cause[]): Micros | null {
  const [first] = inputs
  if (first?.type === 'wake') {
    const client = world.clients[who]
    return client === undefined ? deadlineOf(world, who) : clientDeadline(client)
  }
  if (first?.type !== 'receive') return null
  return get(world.inFlight, first.message ?? '')?.due ?? null
}

/** The world time at which a server's next timer fires. */
function deadlineOf({ servers }: World, who: Peer): Micros | null {
  const slot = isServer(who) ? servers[who] : undefined
  if (slot === undefined || slot.server === null) return null
  const deadline = nextDeadline(slot.server.raft)
  return deadline === null ? null : worldTime(slot.clock, deadline)
}

interface Cause {
  readonly type: string
  readonly message?: string
}

/**
 * The messages in flight to one receiver, or to any (null). The one that probably arrives next
 * comes first.
 */
export function waitingFor({ inFlight }: World, to: Peer | null): readonly InFlight[] {
  const all: InFlight[] = []
  for (const [, flying] of entries(inFlight)) if (to === null || flying.to === to) all.push(flying)
  const rank = ({ isHeld, isStray }: InFlight) => (isHeld ? 2 : 0) + (isStray ? 1 : 0)
  return all.sort((a, b) => rank(a) - rank(b) || a.due - b.due || a.place - b.place)
}

/** The server that the next message or timer is due for; null if there is none. */
export function nextDue(world: World): { readonly who: Peer | null; readonly isTimer: boolean } {
  let next = { who: null as Peer | null, isTimer: false, at: Infinity }
  for (const [, { to, due, isHeld, isStray }] of entries(world.inFlight))
    if (due < next.at && !isHeld && !isStray && isServer(to))
      next = { who: to, isTimer: false, at: due }
  for (const { id } of Object.values(world.servers)) {
    const at = deadlineOf(world, id) ?? Infinity
    if (at < next.at) next = { who: id, isTimer: true, at }
  }
  return next
}
