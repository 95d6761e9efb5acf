import { entries } from '../../core/lib/persistent-map'
import type { Peer } from '../../core/server/messages'
import type { Envelope } from '../../core/server/ports'
import type { World } from '../../core/world/world'

/**
 * The messages that wait for a server or a client while time is paused, in the form that its host receives.
 */
export function inboxOf({ inFlight, perMille }: World, id: Peer): readonly Envelope[] {
  if (perMille !== 0) return []
  const waiting = [...entries(inFlight)].map(([, flying]) => flying)
  return waiting
    .filter(({ to, isHeld, isStray }) => to === id && !isHeld && !isStray)
    .map(({ id: name, due, message }) => ({ id: name, due, message }))
}
