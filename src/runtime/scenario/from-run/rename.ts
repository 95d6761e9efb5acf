import { digest } from '../../../core/lib/digest'
import { entries, get } from '../../../core/lib/persistent-map'
import type { Request } from '../../../core/world/request'
import type { InFlight, World } from '../../../core/world/world'

/**
 * Translates a request into another world. Messages have different ids there if something before was left out,
 * so a message is looked up by its content: first under its own id, then anywhere on its link, then the oldest
 * of its type on that link, preferring one with the same places of the log, then one of its own round. Null if there is none.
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
  const ofItsKind = allOfItsKind(meant, to)
  const isOfItsRound = (flying: InFlight) => roundOf(flying) === roundOf(meant)
  const span = spanOf(meant)
  const withItsEntries = ofItsKind.filter((flying) => span !== null && spanOf(flying) === span)
  return (
    ofItsKind.find((flying) => saysTheSame(flying, meant)) ??
    withItsEntries.find(isOfItsRound) ??
    withItsEntries[0] ??
    ofItsKind.find(isOfItsRound) ??
    ofItsKind[0] ??
    null
  )
}

/** The messages of the same type on the same link, oldest first. */
function allOfItsKind(meant: InFlight, to: World): readonly InFlight[] {
  return [...entries(to.inFlight)]
    .map(([, flying]) => flying)
    .filter(
      (flying) =>
        flying.message.type === meant.message.type &&
        flying.isHeld === meant.isHeld &&
        flying.from === meant.from &&
        flying.to === meant.to,
    )
    .sort((a, b) => a.place - b.place)
}

/** The places in the log of the entries that an AppendEntries carries; null for other messages. */
function spanOf({ message }: InFlight): string | null {
  if (message.type !== 'AppendEntries') return null
  return `${message.term}/${message.prevLogIndex}/${message.entries.length}`
}

/** Entries and snapshots differ if clients have other names, but term and round don't. */
function roundOf({ message }: InFlight): string {
  return 'round' in message ? `${message.term}/${message.round}` : ''
}

function saysTheSame(a: InFlight, b: InFlight): boolean {
  return digest(a.message) === digest(b.message)
}
