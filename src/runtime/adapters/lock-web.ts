import { holdDatabase, releaseTimeoutMs, type Release } from './lock-indexeddb'

export type { Release }

/**
 * Acquires a server's lock once the previous holder is dead, so that two incarnations of a server never run
 * at once. The browser hands the lock over about a millisecond after `terminate()`.
 */
export function acquireServerLock(name: string): Promise<Release> {
  return new Promise((resolve) => hold(name, {}, (release) => resolve(release ?? (() => {}))))
}

/**
 * The name of the lock for the tab that runs a cluster. `cluster` begins with the site's name, see
 * `nameSite`.
 */
export function tabLock(cluster: string): string {
  return `raft/${cluster}/tab`
}

/** Acquires a cluster's lock for this tab; null if another tab holds it. */
export function tryTabLock(name: string): Promise<Release | null> {
  return new Promise((resolve) => hold(name, { ifAvailable: true }, resolve))
}

/** Holds a lock until the page is closed. Any number of pages may hold it at once. Does nothing without Web Locks. */
export function holdSharedLock(name: string): void {
  if (!('locks' in navigator)) return
  navigator.locks.request(name, { mode: 'shared' }, () => new Promise(() => {})).catch(() => {})
}

/**
 * Browsers provide Web Locks on secure pages only (https and localhost), and deny them to pages that may not
 * store anything.
 */
function hold(
  name: string,
  options: LockOptions,
  onAnswer: (release: Release | null) => void,
): void {
  const holdOtherwise = () => holdDatabase(name, options, onAnswer)
  if (!('locks' in navigator)) return holdOtherwise()
  // The browser holds the lock until this promise resolves.
  const keep = () => new Promise<void>((release) => onAnswer(release))
  const waitForRelease = () =>
    navigator.locks
      .request(name, { signal: AbortSignal.timeout(releaseTimeoutMs) }, keep)
      .catch(() => onAnswer(null))
  navigator.locks
    .request(name, options, (lock) => (lock === null ? waitForRelease() : keep()))
    .catch(holdOtherwise)
}
