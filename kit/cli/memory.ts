import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

import type { History } from '../../src/linearizability/history'

/**
 * Node aborts when its heap is full, and no code can catch that. So the commands that read large files watch the heap,
 * and refuse a file before that happens. The heap is the only limit, so a larger one takes larger files.
 */
export const heap = {
  /** The limit of the old generation, because nothing stays in the young one for long. */
  capacity: (): number => capacity,
  /** With the garbage that has not been collected yet. */
  used: (): number => getHeapStatistics().used_heap_size,
  collectGarbage(): void {
    setFlagsFromString('--expose-gc')
    const gc = runInNewContext('gc') as () => void
    gc()
  },
}

const megabyte = 2 ** 20

const capacity = oldGenerationLimit({
  heapLimit: getHeapStatistics().heap_size_limit,
  flags: [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv].join(' '),
  nodeVersion: Number.parseInt(process.versions.node),
})

interface Runtime {
  /** V8's `heap_size_limit`, which is the sum of both generations. */
  readonly heapLimit: number
  /** Node's flags. Of two with the same name, the later one counts. */
  readonly flags: string
  readonly nodeVersion: number
}

/** In bytes. V8 doesn't report it, so without a flag this is an estimate that is never too high. */
export function oldGenerationLimit({ heapLimit, flags, nodeVersion }: Runtime): number {
  const flag = (name: string): number => {
    const matches = flags.replaceAll('_', '-').matchAll(new RegExp(`--${name}[= ]"?([\\d.]+)`, 'g'))
    return Number([...matches].at(-1)?.[1] ?? 0)
  }
  const isPercentage = flag('max-old-space-size-percentage') > 0
  const oldSpace = flag('max-old-space-size') * megabyte
  if (oldSpace > 0 && !isPercentage) return oldSpace
  // The young generation has three semi-spaces. V8 rounds their size up to a power of two.
  const semiSpace = flag('max-semi-space-size')
  if (semiSpace > 0) return heapLimit - 3 * 2 ** Math.ceil(Math.log2(semiSpace)) * megabyte
  const largestYoung = 3 * (nodeVersion <= 22 ? 16 : 64) * megabyte
  if (isPercentage) return heapLimit - largestYoung
  // On a small machine, a semi-space has at most a 32nd of the old generation's size.
  return Math.max(heapLimit - largestYoung, (heapLimit * 32) / (32 + 3))
}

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

/** Cheap enough to call for every row of a file. `plannedBytes` count as if they were in use already. */
export function isHeapFull(plannedBytes = 0): boolean {
  const planned = plannedBytes / heap.capacity()
  return exceeds(shares.collect - planned) && exceedsAfterCollection(shares.full - planned)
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
  const megabytes = Math.round(heap.capacity() / megabyte)
  return `needs more memory than Node's heap of ${megabytes} MB. NODE_OPTIONS=--max-old-space-size=${2 * megabytes} gives it more.`
}

function exceeds(share: number): boolean {
  return heap.used() > share * heap.capacity()
}

function exceedsAfterCollection(share: number): boolean {
  heap.collectGarbage()
  return exceeds(share)
}
