import { vi } from 'vitest'

/**
 * Waits until the callback no longer throws, and returns its result. The time limit is only there to catch a
 * hang: a busy machine may need long.
 */
export function patiently<T>(callback: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(callback, { timeout: 60_000 })
}
