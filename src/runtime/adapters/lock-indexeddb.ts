/** Releases the lock. So does the end of the thread. */
export type Release = () => void

/** How long the browser may take to tell whether a database is open. */
const openTimeoutMs = 5000
/** How long a page that was closed or reloaded may take to release its lock. */
export const releaseTimeoutMs = 1000

/**
 * A lock for pages without Web Locks. The thread that created the database with this name holds the lock
 * while it keeps the database open. The browser closes the database when the thread ends, however it ends,
 * and leaves it open while the page is suspended.
 *
 * Calls back once, with a function that releases the lock. With `ifAvailable` it calls back with null if
 * another thread holds the lock. A browser that takes too long counts as that, since a suspended page doesn't
 * answer. If the browser provides no databases, two tabs have nothing to share, and the lock is granted at
 * once.
 */
export function holdDatabase(
  name: string,
  { ifAvailable = false }: LockOptions,
  onAnswer: (release: Release | null) => void,
): void {
  let isAnswered = false
  const answer = (release: Release | null) => {
    if (!isAnswered) onAnswer(release)
    else release?.()
    isAnswered = true
  }
  const holdNothing = () => answer(() => {})
  const refuseAfter = (ms: number) => ifAvailable && setTimeout(() => answer(null), ms)

  function attempt(): void {
    // The deletion waits until no thread has the database open.
    const deletion = indexedDB.deleteDatabase(name)
    deletion.onblocked = () => refuseAfter(releaseTimeoutMs)
    deletion.onerror = holdNothing
    deletion.onsuccess = () => {
      const opening = indexedDB.open(name)
      let isMine = false
      opening.onupgradeneeded = () => {
        isMine = true
      }
      opening.onerror = holdNothing
      opening.onsuccess = () => take(opening.result, isMine)
    }
  }

  function take(database: IDBDatabase, isMine: boolean): void {
    // The browser may garbage-collect a database without listeners, and close it.
    database.onversionchange = () => {}
    if (isMine) return answer(() => database.close())
    database.close()
    if (!isAnswered) attempt()
  }

  refuseAfter(openTimeoutMs)
  try {
    attempt()
  } catch {
    holdNothing()
  }
}
