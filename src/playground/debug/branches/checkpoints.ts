import { entryAt, lastIndex } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'

/**
 * Worlds of one run, kept as starting points for folding its records. There are enough that none is
 * far from any event, and few enough to fit into memory. If there are too many or they are too
 * large, every other one is dropped, and new ones are kept half as often.
 */
export interface Checkpoints {
  /** Keeps a world if the last one is far enough before it. */
  offer(world: World): void
  /** Keeps a world in any case. */
  add(world: World): void
  /** The latest world that is not after an event; the first one if all are. */
  notAfter(event: number): World
  /** The earliest world after an event, or null. */
  after(event: number): World | null
  /** A copy with only the worlds before an event. */
  before(event: number): Checkpoints
  count(): number
}

interface CheckpointLimits {
  /** The initial number of events between two worlds. */
  readonly interval: number
  readonly most: number
  /** The most bytes that they may take up, as estimated by `growth`. */
  readonly maxBytes: number
  /** A short run gets a part of `maxBytes`: 30 % at first, and all of it from this many events on. */
  readonly longRun?: number
}

/**
 * An hour at ten commands a second has 1.2 million events, and keeps a world every 4,000. For small values the
 * estimate is about twice the real size. Large values fill a short run's part within seconds.
 */
const usualLimits: CheckpointLimits = { interval: 1000, most: 2048, maxBytes: 80e6, longRun: 1e6 }

export function createCheckpoints(first: World, limits = usualLimits): Checkpoints {
  let { interval } = limits
  let kept = [first]
  let bytes = 0

  function add(world: World): void {
    const last = kept.at(-1) ?? first
    if (world.count <= last.count) return
    kept.push(world)
    bytes += growth(last, world)
    const room = limits.maxBytes * Math.min(1, 0.3 + (0.7 * world.count) / (limits.longRun ?? 1))
    while (kept.length > 2 && (kept.length > limits.most || bytes > room)) thin()
  }

  /** Drops every other world. The first one stays, since everything can be folded from there. */
  function thin(): void {
    interval *= 2
    kept = kept.filter((_, i) => i % 2 === 0)
    bytes = kept.slice(1).reduce((sum, world, i) => sum + growth(kept[i] ?? first, world), 0)
  }

  return {
    offer(world) {
      const last = kept.at(-1) ?? first
      if (world.count - last.count >= interval) add(world)
    },
    add,
    notAfter: (event) => kept.findLast((world) => world.count <= event) ?? first,
    after: (event) => kept.find((world, i) => i > 0 && world.count > event) ?? null,
    before(event) {
      const copy = createCheckpoints(first, { ...limits, interval })
      for (const world of kept) if (world.count < event) copy.add(world)
      return copy
    },
    count: () => kept.length,
  }
}

/**
 * Measured sizes in the trees of entries and values: for an entry, for a value, and for the nodes
 * above some values.
 */
const bytesPerEntry = 40
const bytesPerValue = 60
const bytesPerWay = 350
const valuesPerWay = 8

/**
 * Estimates the bytes that a world adds to an earlier one of the same run: new log entries that
 * still exist, the values they wrote, and new snapshots.
 */
export function growth(before: World, after: World): number {
  return Object.values(after.servers).reduce(
    (bytes, slot) => bytes + grown(before.servers[slot.id], slot),
    0,
  )
}

function grown(before: ServerSlot | undefined, after: ServerSlot): number {
  const log = logOf(after)
  const end = lastIndex(log)
  const added = Math.max(0, end - (before === undefined ? 0 : lastIndex(logOf(before))))
  const { size } = log.entries
  const values = after.server?.store.values.size ?? 0
  const last = entryAt(log, end)
  // The servers share the command's text, but each has its own copy of the value.
  const text = last?.type === 'command' ? last.command.length : 0
  const snapshot = snapshotOf(after)
  const isNew = snapshot !== (before === undefined ? null : snapshotOf(before))
  return (
    Math.min(added, size) * bytesPerEntry +
    Math.min(added, size + values) * text +
    Math.min(added, values) * bytesPerValue +
    Math.min(added, Math.ceil(values / valuesPerWay)) * bytesPerWay +
    (isNew ? (snapshot?.data.length ?? 0) : 0)
  )
}

function snapshotOf({ server, disk }: ServerSlot) {
  return server?.raft.snapshot ?? disk.snapshot
}
