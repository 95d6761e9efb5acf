import type { RecordedStep } from '../../../runtime/cluster/cluster'
import type { WorldRecord } from '../../../core/world/record'
import { replayFrom } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import { createCheckpoints, type Checkpoints } from './checkpoints'

/** Reads records of one run: at most `count` from event `first` on, as far as they are kept. */
export type ReadRecords = (first: number, count: number) => Promise<readonly WorldRecord[]>

/** Consecutive events, folded, and the world before the first of them. */
export interface Segment {
  readonly before: World
  readonly steps: readonly RecordedStep[]
}

/**
 * The events that belong to a branch itself. Some worlds are kept as checkpoints; the records
 * between two of them are read and folded when they are needed. So the memory is bounded however
 * long the branch is.
 */
export interface BranchLog {
  /** The world before its first own event. */
  readonly first: World
  last(): World
  /** Adds new events. */
  addSteps(steps: readonly RecordedStep[]): void
  /** Continues at a later world, whose events were skipped. */
  jump(world: World): void
  /**
   * The segment around an event: from that event or the next one to at least the one after it, if
   * that exists and is kept.
   */
  segmentOf(event: number): Promise<Segment>
  readonly checkpoints: Checkpoints
}

/** The most events in a segment: some milliseconds of folding. */
const usualSegment = 1000
/** The number of segments kept in memory, since users move around one place. */
const maxFolded = 6
/** The number of extra worlds kept from folding on from a distant checkpoint. */
const maxPassed = 24

export function createBranchLog(
  first: World,
  read: ReadRecords,
  stood: readonly number[],
  checkpoints = createCheckpoints(first),
  segmentLength = usualSegment,
): BranchLog {
  /** The newest events, and the world before them. */
  let tail: Segment & { readonly steps: RecordedStep[] } = { before: first, steps: [] }
  /** The events just before them: users who pause time look at what has just happened. */
  let older: Segment | null = null
  /** Most recently used first. */
  let folded: readonly Segment[] = []
  let passed: readonly World[] = []
  /** Only one fold runs at a time. A second caller for the same events then finds them ready. */
  const folding = createTaskQueue()

  /** Folds from the nearest known world before an event to a point after it. */
  async function fold(event: number): Promise<Segment> {
    let world = newest(checkpoints.notAfter(event), passed, event)
    const next = checkpoints.after(event) ?? tail.before
    const until = Math.min(next.count, tail.before.count)
    for (;;) {
      const before = world
      const count = Math.min(segmentLength, until - before.count)
      const records = await read(before.count + 1, count)
      const steps = [...replayFrom(before, { records, stood })]
      world = steps.at(-1)?.applied.world ?? before
      if (steps.length > 0 && world.count < until) passed = withPassed(passed, world)
      if (steps.length === 0 || world.count > event) return { before, steps }
    }
  }

  async function foldedAt(event: number): Promise<Segment> {
    const segment = folded.find((each) => isIn(each, event)) ?? (await fold(event))
    folded = [segment, ...folded.filter((each) => each !== segment)].slice(0, maxFolded)
    return segment
  }

  return {
    first,
    last: () => tail.steps.at(-1)?.applied.world ?? tail.before,
    addSteps(steps) {
      for (const step of steps) {
        tail.steps.push(step)
        if (tail.steps.length < segmentLength) continue
        older = tail
        tail = { before: step.applied.world, steps: [] }
        checkpoints.offer(tail.before)
      }
    },
    jump(world) {
      older = null
      tail = { before: world, steps: [] }
      checkpoints.add(world)
    },
    async segmentOf(event) {
      if (event >= tail.before.count) return tail
      if (older !== null && isIn(older, event)) return older
      return folding.run(() => foldedAt(event))
    },
    checkpoints,
  }
}

function withPassed(passed: readonly World[], world: World): readonly World[] {
  return [world, ...passed.filter(({ count }) => count !== world.count)].slice(0, maxPassed)
}

/** Whether the segment contains the world after this event. */
function isIn({ before, steps }: Segment, event: number): boolean {
  return before.count <= event && event < before.count + Math.max(1, steps.length)
}

/** The latest of these worlds that is not after an event. */
function newest(checkpoint: World, passed: readonly World[], event: number): World {
  return passed.reduce(
    (found, world) => (world.count <= event && world.count > found.count ? world : found),
    checkpoint,
  )
}

/** The world after an event of the segment, or null. */
export function worldAfter({ before, steps }: Segment, event: number): World | null {
  if (event === before.count) return before
  return steps[event - before.count - 1]?.applied.world ?? null
}
