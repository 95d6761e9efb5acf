import { parseStore, printStore } from './snapshot-text'
import type { Store } from './store'

/** A whole store for a snapshot, as the chunks of a text. */
export function encodeStore(store: Store): readonly string[] {
  const chunks = printStore(store)
  encoded.set(chunks, store)
  return chunks
}

/**
 * The store in a snapshot, or null if its text is invalid. Results are cached, since all servers of one thread restore
 * the same snapshots, and a fold meets them again and again.
 */
export function decodeStore(chunks: readonly string[]): Store | null {
  const own = encoded.get(chunks)
  if (own !== undefined) return own
  const text = chunks.join('')
  const cached = decodeCache.find((entry) => entry.text === text)
  if (cached !== undefined) return cached.store
  const store = parseStore(text)
  const older = decodeCache.filter((entry) => entry.text.length <= maxOlderLength)
  if (store !== null) decodeCache = [{ text, store }, ...older].slice(0, maxCached)
  return store
}

const encoded = new WeakMap<readonly string[], Store>()
let decodeCache: readonly { readonly text: string; readonly store: Store }[] = []
const maxCached = 4
/** Only the newest snapshot may be longer: each one keeps a whole store alive, in every thread. */
const maxOlderLength = 1024 * 1024
