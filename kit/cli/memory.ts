import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

import type { History } from '../../src/judge/linearizability/history'

/**
 * Node aborts when its heap is full, and no code can catch that. So the commands that read large files watch the heap,
 * and refuse a file before that happens. The heap is the only limit, so a larger one takes larger files.
 */
export const heap = {
  /** V8's limit includes the young generation, where nothing stays for long. */
  capacity: (): number => getHeapStatistics().heap_size_limit - youngGenerationBytes,
  /** With the garbage that has not been collected yet. */
  used: (): number => getHeapStatistics().used_heap_size,
  collectGarbage(): void {
    setFlagsFromString('--expose-gc')
    const gc = runInNewContext('gc') as () => void
    gc()
  },
}

const youngGenerationBytes = 48 * 2 ** 20

/** Shares of the heap's capacity. */
const shares = {
  /** A collection takes seconds. The gap between this and `full` keeps collections rare. */
  collect: 0.85,
  /** The rest is for what is allocated at once, such as a Map that doubles. */
  full: 0.78,
  /** A search may use nearly all, because its needs are known beforehand. */
  search: 0.95,
} as const

/** What the search of one key keeps for each of its operations. */
const searchBytesPerOperation = 400

/** Cheap enough to call for every row of a file. */
export function isHeapFull(): boolean {
  return exceeds(shares.collect) && exceedsAfterCollection(shares.full)
}

/** Whether the search for an order fits. It takes one key at a time, and can't be interrupted within a key. */
export function hasRoomToSearch({ operations }: History): boolean {
  const counts = new Map<string, number>()
  let most = 0
  for (const { operation } of operations) {
    const count = (counts.get(operation.key) ?? 0) + 1
    counts.set(operation.key, count)
    most = Math.max(most, count)
  }
  const share = shares.search - (most * searchBytesPerOperation) / heap.capacity()
  return !(exceeds(share) && exceedsAfterCollection(share))
}

/** The end of a sentence about something that doesn't fit, and the remedy. */
export function needsMoreMemory(): string {
  const megabytes = Math.round(heap.capacity() / 2 ** 20)
  return `needs more memory than Node's heap of ${megabytes} MB. NODE_OPTIONS=--max-old-space-size=${2 * megabytes} gives it more.`
}

function exceeds(share: number): boolean {
  return heap.used() > share * heap.capacity()
}

function exceedsAfterCollection(share: number): boolean {
  heap.collectGarbage()
  return exceeds(share)
}
