/*
 * JSON values in the browser's local storage and session storage. Nothing here throws, whether the storage is blocked,
 * full or damaged. The app uses it through `runtime/storage`.
 */

/** All tabs share local storage. Session storage belongs to one tab, and survives its reloads. */
export type StorageArea = 'local' | 'session'

function storageOf(area: StorageArea): Storage {
  return area === 'local' ? localStorage : sessionStorage
}

/** Null if the key has no value, or one that is not JSON. */
export function getItem(area: StorageArea, key: string): unknown {
  try {
    return JSON.parse(storageOf(area).getItem(key) ?? 'null')
  } catch {
    return null
  }
}

/** Returns false if the storage is blocked or full. The old value then stays. */
export function setItem(area: StorageArea, key: string, value: unknown): boolean {
  try {
    storageOf(area).setItem(key, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

export function removeItem(area: StorageArea, key: string): void {
  try {
    storageOf(area).removeItem(key)
  } catch {
    // A blocked storage has nothing to remove.
  }
}

export function listKeys(area: StorageArea): readonly string[] {
  try {
    const storage = storageOf(area)
    return Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '')
  } catch {
    return []
  }
}

/** Tells this tab's subscribers of a change, as if another tab had made it. */
export function announceChange(key: string): void {
  dispatchEvent(new StorageEvent('storage', { key }))
}

/**
 * Calls the listener with each key that another tab changes, and with null if any key may have changed. Returns a
 * function that unsubscribes.
 */
export function subscribeToOtherTabs(listener: (key: string | null) => void): () => void {
  const onStorage = ({ key }: StorageEvent) => listener(key)
  // A page gets no storage events while it is in the back/forward cache.
  const onPageShow = ({ persisted }: PageTransitionEvent) => {
    if (persisted) listener(null)
  }
  addEventListener('storage', onStorage)
  addEventListener('pageshow', onPageShow)
  return () => {
    removeEventListener('storage', onStorage)
    removeEventListener('pageshow', onPageShow)
  }
}
