/** Limits the memory of the dead ends that searches remember. Forgetting one costs steps, but changes no result. */
export interface FailureCache {
  /** Counts one more dead end in this map. Beyond the limit, the oldest maps are emptied. */
  count(map: Map<unknown, unknown>): void
}

/** In dead ends, of about 200 bytes each. */
const maxSize = 1_200_000
/** An empty map takes as much memory as this many dead ends. */
const sizeOfMap = 3

export function createFailureCache(): FailureCache {
  const sizes = new Map<Map<unknown, unknown>, number>()
  let total = 0
  return {
    count(map) {
      const before = sizes.get(map) ?? 0
      const size = before === 0 ? sizeOfMap + 1 : before + 1
      sizes.set(map, size)
      total += size - before
      if (total <= maxSize) return
      for (const [oldest, itsSize] of sizes) {
        oldest.clear()
        sizes.delete(oldest)
        total -= itsSize
        if (total <= maxSize / 2) return
      }
    },
  }
}
