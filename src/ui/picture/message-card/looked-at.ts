import { isArrivalOf } from '../../../core/world/recorded-step'
import { heldIn, queueOf } from '../../../runtime/cluster/paused'
import { chosenBy } from '../../../runtime/scenario/language/pattern'
import type { Target } from '../../../runtime/scenario/language/syntax'
import type { InFlight, World } from '../../../core/world/world'
import type { Scene } from '../scene/scene'
import { receiverOf, type Receiver } from './comparison'

/** The message that a lesson speaks of. */
export interface LookedAt {
  readonly flight: InFlight
  /** Of a message that is gone: as it was before. */
  readonly receiver: Receiver | null
  readonly state: 'in flight' | 'delivered' | 'no longer in flight'
}

/** The oldest such message in flight, or else the last one that was. */
export function lookedAt(
  { world, recent, lately }: Pick<Scene, 'world' | 'recent' | 'lately'>,
  look: Target | null,
): LookedAt | null {
  if (world === null) return null
  const flying = flightAt(look, world)
  if (flying !== undefined)
    return { flight: flying, receiver: receiverOf(flying, world), state: 'in flight' }
  const newestFirst = [...recent, ...lately].toSorted((a, b) => b.event - a.event)
  for (const [i, { applied }] of newestFirst.entries()) {
    const flight = flightAt(look, applied.world)
    if (flight === undefined) continue
    const isDelivered = newestFirst
      .slice(0, i)
      .some((later) => later.record.type === 'step' && isArrivalOf(later, flight.id))
    const state = isDelivered ? 'delivered' : 'no longer in flight'
    return { flight, receiver: isDelivered ? receiverOf(flight, applied.world) : null, state }
  }
  return null
}

export function flightAt(look: Target | null, world: World): InFlight | undefined {
  if (look?.type !== 'message') return undefined
  const pattern = { types: [look.code], link: { from: [look.from], to: [look.to] }, nth: null }
  return chosenBy(pattern, [...queueOf(world), ...heldIn(world)])[0]
}
