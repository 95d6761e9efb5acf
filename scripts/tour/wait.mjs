// @ts-check
import { setTimeout as delay } from 'node:timers/promises'

/** Only there to catch hangs. */
const patienceMs = 60_000

/**
 * Resolves with the first truthy result. An error counts as "not yet", since a page may be loading.
 *
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} read
 * @returns {Promise<NonNullable<T>>}
 */
export async function poll(what, read) {
  let lastError = ''
  for (const end = performance.now() + patienceMs; performance.now() < end; await delay(100)) {
    const result = await read().catch((error) => void (lastError = ` (${String(error)})`))
    if (result) return result
  }
  throw new Error(`Timed out waiting until ${what}${lastError}`)
}

/**
 * Rejects if a browser doesn't answer at all.
 *
 * @template T
 * @param {Promise<T>} work
 * @param {number} seconds
 */
export function withTimeout(work, seconds) {
  const late = delay(seconds * 1000, null, { ref: false }).then(() => {
    throw new Error(`No result after ${seconds} s`)
  })
  return Promise.race([work, late])
}
