import { digest } from '../../../core/lib/digest'
import { entries, get } from '../../../core/lib/persistent-map'
import { isServer } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'

/**
 * Translates a request into another world. Messages have different ids there if something before was left out,
 * so a message is looked up by its content: first under its own id, then anywhere on its link, then the oldest
 * of its type on that link, preferring its own round. Null if there is none.
 */
export function rename(request: Request, from: World, to: World): Request | null {
  if (!('message' in request)) return request
  const meant = get(from.inFlight, request.message)
  if (meant === undefined) return null
  const found = namesake(meant, to) ?? alike(meant, to)
  return found === null ? null : { ...request, message: found.id }
}

function namesake(meant: InFlight, { inFlight }: World): InFlight | null {
  const same = get(inFlight, meant.id)
  return same !== undefined && saysTheSame(same, meant) ? same : null
}

function alike(meant: InFlight, to: World): InFlight | null {
  const ofItsKind = [...entries(to.inFlight)]
    .map(([, flying]) => flying)
    .filter(
      (flying) =>
        flying.message.type === meant.message.type &&
        flying.isHeld === meant.isHeld &&
        isSamePeer(flying.from, meant.from, to) &&
        isSamePeer(flying.to, meant.to, to),
    )
    .sort((a, b) => a.place - b.place)
  return (
    ofItsKind.find((flying) => saysTheSame(flying, meant)) ??
    ofItsKind.find((flying) => roundOf(flying) === roundOf(meant)) ??
    ofItsKind[0] ??
    null
  )
}

/** Entries and snapshots differ if clients have other names, but term and round don't. */
function roundOf({ message }: InFlight): string {
  return 'round' in message ? `${message.term}/${message.round}` : ''
}

function saysTheSame(a: InFlight, b: InFlight): boolean {
  return digest(a.message) === digest(b.message)
}

/** Each run has its own client, so a client that does not exist here matches any that does. */
function isSamePeer(here: Peer, meant: Peer, { clients }: World): boolean {
  return here === meant || (!isServer(here) && !isServer(meant) && clients[meant] === undefined)
}
