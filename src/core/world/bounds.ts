import { serverId, type ServerId } from '../raft/index'

/**
 * Limits for numbers from outside: in links, files, requests, and the browser's storage. Larger numbers come
 * from damaged data, or from an attempt to keep the page busy forever. The limits are small enough that the sum
 * of two numbers is still exact.
 */

/** Entries, terms, events, steps, serial numbers, bytes: a billion. */
export const maxCounted = 2 ** 30
/** The most starts of one server: the numbers of its reads begin at this count times 2³². */
export const maxStarts = 2 ** 20
/** Times and durations in microseconds; about three years. */
export const maxMicros = 1e14
/** The limits for the rate of a server's own clock; 1 is normal. */
export const slowestClock = 0.1
export const fastestClock = 10
/** The longest delay of a link, in milliseconds one way. */
export const maxDelayMs = 10_000
export const maxServers = 9
/** All names that a server can have: S1 to S9. */
export const serverNames: readonly ServerId[] = Array.from({ length: maxServers }, (_, i) =>
  serverId(`S${i + 1}`),
)

/**
 * Whether a name can be used as a key. `constructor` and `toString` can't: every object has them, so a lookup
 * would find something that was never stored.
 */
export function isFreeName(name: string): boolean {
  return !Object.hasOwn(Object.prototype, name)
}
