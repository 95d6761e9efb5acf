import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { RequestError } from '../../../core/lib/request-error'
import { yieldToBrowser } from '../../../runtime/cluster/task-queue'
import type { WorldRecord } from '../../../core/world/record'
import { replayFrom } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import type { DebuggerContext } from '../debugger-context'

/** Milliseconds of work before the page gets the thread back, so that no frame is late. */
const sliceMs = 6
/** The number of records read at a time. */
const readSlice = 1000

/** Consecutive events that have not been checked. It shrinks from its beginning. */
export interface UncheckedEvents {
  /** The world before the first of them. */
  before: World
  /** The last of them. */
  until: number
  /** Null: they must be read back. */
  readonly steps: readonly RecordedStep[] | null
}

/** The events that breakpoints have yet to check, and the function that checks them. */
export interface CatchUp {
  readonly context: DebuggerContext
  readonly waiting: UncheckedEvents[]
  readonly check: (before: World, step: RecordedStep) => void
  readonly reportBacklog: () => void
}

/**
 * Checks all waiting events in order. While it runs, more may be added, and some or all of them
 * removed.
 */
export async function checkWaiting({
  context,
  waiting,
  check,
  reportBacklog,
}: CatchUp): Promise<void> {
  let sliceEnd = performance.now() + sliceMs

  /** Checks the events of a stretch one after the other, as long as they matter. */
  async function checkEvents(
    unchecked: UncheckedEvents,
    steps: Iterable<RecordedStep>,
  ): Promise<void> {
    for (const step of steps) {
      if (waiting[0] !== unchecked || unchecked.before.count >= unchecked.until) return
      const { before } = unchecked
      unchecked.before = step.applied.world
      check(before, step)
      if (performance.now() >= sliceEnd) await yieldToPage()
    }
  }

  async function yieldToPage(): Promise<void> {
    // Not a timer: in a hidden page timers fire once a second.
    await yieldToBrowser()
    reportBacklog()
    sliceEnd = performance.now() + sliceMs
  }

  /** Reads the next records of a stretch; none if they cannot be read. */
  async function read({ before, until }: UncheckedEvents): Promise<readonly WorldRecord[]> {
    const count = Math.min(readSlice, until - before.count)
    try {
      return await context.tree.read(context.live(), before.count + 1, count)
    } catch (error) {
      // The run is over, so there is nothing left to stop.
      if (error instanceof RequestError) waiting.length = 0
      return []
    }
  }

  async function readBack(unchecked: UncheckedEvents): Promise<void> {
    const records = await read(unchecked)
    if (waiting[0] !== unchecked) return
    if (records.length > 0)
      return checkEvents(unchecked, replayFrom(unchecked.before, { records, stood: [] }))
    context.change({ unread: context.state().unread + unchecked.until - unchecked.before.count })
    waiting.shift()
  }

  for (let unchecked = waiting[0]; unchecked !== undefined; unchecked = waiting[0]) {
    const { steps, before } = unchecked
    const first = before.count + 1 - (steps?.[0]?.event ?? 0)
    if (!context.breakpointState.isLooking()) waiting.length = 0
    else if (steps === null) await readBack(unchecked)
    else await checkEvents(unchecked, steps.slice(first))
    if (waiting[0] === unchecked && unchecked.before.count >= unchecked.until) waiting.shift()
  }
}
