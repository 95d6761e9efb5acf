import { parseStore, printStore } from './snapshot-text'
import type { Store } from './store'

/**
 * Encodes a whole store for a snapshot. Results are cached in both directions, since all servers of one
 * thread take and restore the same snapshots, and a fold meets them again and again.
 */
export function encodeStore(store: Store): string {
  const known = texts.get(store)
  if (known !== undefined) return known
  const printed = printStore(store)
  const text = recallText(printed)?.text ?? printed
  remember(text, store)
  return text
}

/** The store in a snapshot, or null if the text is invalid. */
export function decodeStore(text: string): Store | null {
  const known = recallText(text)
  if (known !== undefined) return known.store
  const store = parseStore(text)
  if (store !== null) remember(text, store)
  return store
}

interface Memory {
  readonly text: string
  readonly store: Store
}

const texts = new WeakMap<Store, string>()
let lately: readonly Memory[] = []
const maxLately = 4
/** Only the newest snapshot may be longer: each one keeps a whole store alive, in every thread. */
const maxOlderLength = 1024 * 1024

/** Servers that execute the same commands have equal stores, but not the same one. They share the text. */
function recallText(text: string): Memory | undefined {
  return lately.find((memory) => memory.text === text)
}

function remember(text: string, store: Store): void {
  texts.set(store, text)
  const others = lately.filter((memory) => memory.text !== text)
  lately = [{ text, store }, ...others.filter((old) => old.text.length <= maxOlderLength)].slice(
    0,
    maxLately,
  )
}
