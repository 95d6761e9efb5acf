import { combine, digest } from '../lib/digest'
import type { OperationReply } from './operation'

/**
 * What the store remembers of one client, so that a retry is not executed again (thesis §6.3). A client can
 * have several pending requests, which arrive in any order. So the store keeps all replies until the client
 * confirms that it has them.
 */
export interface Session {
  /** Used instead of the content: the session is hashed after every command, and walking it would be slow. */
  readonly digest: number
  readonly lowest: number
  /** When the client last sent a command, counted in commands (`Store.executed`). */
  readonly lastUsed: number
  /** Replies to serial numbers from `lowest` on, sorted. */
  readonly replies: readonly Remembered[]
}

export interface Remembered {
  readonly serial: number
  readonly reply: OperationReply
}

/** Makes a session, empty or with the content from a snapshot. */
export function makeSession(
  lowest: number,
  lastUsed: number,
  replies: readonly Remembered[],
): Session {
  let sum = lowestShare(lowest) + lastUsedShare(lastUsed)
  for (const remembered of replies) sum += digest(remembered)
  return { digest: sum >>> 0, lowest, lastUsed, replies }
}

/**
 * The position of a serial number in the list, or where it belongs. The search starts at the end, since new
 * numbers are the highest.
 */
export function indexOfSerial(replies: readonly Remembered[], serial: number): number {
  let place = replies.length
  while (place > 0 && (replies[place - 1]?.serial ?? -1) >= serial) place--
  return place
}

export function remember(session: Session, added: Remembered): Session {
  const place = indexOfSerial(session.replies, added.serial)
  return {
    digest: (session.digest + digest(added)) >>> 0,
    lowest: session.lowest,
    lastUsed: session.lastUsed,
    replies: session.replies.toSpliced(place, 0, added),
  }
}

/**
 * Marks the session as the most recently used, so that it is evicted last. Drops the replies below `confirmed`:
 * the client has them and won't ask again.
 */
export function renew(session: Session, at: number, confirmed: number): Session {
  const lowest = Math.max(session.lowest, confirmed)
  const place = indexOfSerial(session.replies, lowest)
  const replies = session.replies.slice(place)
  if (replies.length === 0) return makeSession(lowest, at, replies)
  let sum = session.digest - lowestShare(session.lowest) - lastUsedShare(session.lastUsed)
  for (const dropped of session.replies.slice(0, place)) sum -= digest(dropped)
  sum += lowestShare(lowest) + lastUsedShare(at)
  return { digest: sum >>> 0, lowest, lastUsed: at, replies }
}

function lowestShare(lowest: number): number {
  return combine(1, digest(lowest))
}

function lastUsedShare(lastUsed: number): number {
  return combine(2, digest(lastUsed))
}
