import { digest } from '../../../core/lib/digest'
import { entries, get } from '../../../core/lib/persistent-map'
import { isServer } from '../../../core/server/links'
import type { Peer } from '../../../core/server/messages'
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

/**
 * A leader that took several commands in one step sent them in one message. A scenario gives it the commands one by one,
 * so it sends several. Returns those, in order; none if one message does, or if they are not all in flight.
 */
export function piecesOf(meant: InFlight, to: World): readonly InFlight[] {
  const whole = spanOf(meant)
  const ofItsKind = allOfItsKind(meant, to)
  if (whole === null || ofItsKind.some((flying) => isSameSpan(flying, meant))) return []
  const pieces: InFlight[] = []
  let reached = whole.after
  for (const flying of ofItsKind) {
    const span = spanOf(flying)
    if (span?.term !== whole.term || span.after !== reached) continue
    if (span.last === reached || span.last > whole.last) continue
    pieces.push(flying)
    reached = span.last
  }
  return reached === whole.last ? pieces : []
}

function alike(meant: InFlight, to: World): InFlight | null {
  const ofItsKind = allOfItsKind(meant, to)
  const isOfItsRound = (flying: InFlight) => roundOf(flying) === roundOf(meant)
  const withItsEntries = ofItsKind.filter((flying) => isSameSpan(flying, meant))
  return (
    ofItsKind.find((flying) => saysTheSame(flying, meant)) ??
    withItsEntries.find(isOfItsRound) ??
    withItsEntries[0] ??
    ofItsKind.find((flying) => isSameButForRound(flying, meant)) ??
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
        isSamePeer(flying.from, meant.from, to) &&
        isSamePeer(flying.to, meant.to, to),
    )
    .sort((a, b) => a.place - b.place)
}

/** The places in the log of the entries that an AppendEntries carries. */
interface Span {
  readonly term: number
  readonly after: number
  readonly last: number
}

function spanOf({ message }: InFlight): Span | null {
  if (message.type !== 'AppendEntries') return null
  const { term, prevLogIndex: after } = message
  return { term, after, last: after + message.entries.length }
}

function isSameSpan(a: InFlight, b: InFlight): boolean {
  const [one, other] = [spanOf(a), spanOf(b)]
  return (
    one !== null && one.term === other?.term && one.after === other.after && one.last === other.last
  )
}

/** Entries and snapshots differ if clients have other names, but term and round don't. */
function roundOf({ message }: InFlight): string {
  return 'round' in message ? `${message.term}/${message.round}` : ''
}

function saysTheSame(a: InFlight, b: InFlight): boolean {
  return digest(a.message) === digest(b.message)
}

/** Reads that a leader took in one step share a round, so a scenario counts more rounds. */
function isSameButForRound(a: InFlight, b: InFlight): boolean {
  return digest({ ...a.message, round: 0 }) === digest({ ...b.message, round: 0 })
}

/** Each run has its own client, so a client that does not exist here matches any that does. */
function isSamePeer(here: Peer, meant: Peer, { clients }: World): boolean {
  return here === meant || (!isServer(here) && !isServer(meant) && clients[meant] === undefined)
}
