import { RequestError } from '../../../core/lib/request-error'
import type { WorldRecord } from '../../../core/world/record'
import { replayFrom } from '../../../core/world/replay'
import type { RecordedStep } from '../../../runtime/cluster/cluster'
import type { World } from '../../../core/world/world'
import { yieldToBrowser } from '../../../runtime/adapters/yield-to-browser'
import type { Hit } from './breakpoint-state'
import type { DebuggerContext } from '../debugger-context'

/**
 * Lets the breakpoints check each event of the live branch once, in order. Events that the page
 * receives are checked at once. Events that it skipped are read back from the recording, and newer
 * ones wait behind them, so that the first hit is the earliest.
 */
export interface BreakpointWatcher {
  /** New events, and the world before them. */
  onSteps(before: World, steps: readonly RecordedStep[]): void
  /** The page skipped the events between these two worlds. */
  jump(before: World, after: World): void
  /** Resolves when no events are waiting. */
  settled(): Promise<void>
  /** Time is paused for this event, so later ones need no check. */
  cut(event: number): void
  /** Drops all waiting events. */
  forget(): void
}

/** The most events kept in memory while they wait. Others are read back. */
const maxHeld = 8000
/**
 * How often the number of waiting events is reported, in milliseconds. A shorter delay is not
 * reported.
 */
const reportMs = 250
/** Milliseconds of work before the page gets the thread back, so that no frame is late. */
const sliceMs = 6
/** The number of records read at a time. */
const readSlice = 1000

export function createBreakpointWatcher(
  context: DebuggerContext,
  stopAt: (event: number, hit: Hit) => void,
): BreakpointWatcher {
  const { breakpointState } = context
  const waiting: UncheckedEvents[] = []
  const backlog: Backlog = { context, stopAt, waiting, checking: null, nextReport: 0, sliceEnd: 0 }
  return {
    onSteps(before, steps) {
      if (!breakpointState.isLooking()) return
      if (backlog.checking !== null) {
        const isTooMuch = heldOf(waiting) + steps.length > maxHeld
        const until = before.count + steps.length
        return wait(backlog, { before, until, steps: isTooMuch ? null : steps })
      }
      let found = before
      for (const step of steps) {
        if (step.event > lastRelevantEvent(context)) return
        check(backlog, found, step)
        found = step.applied.world
      }
    },
    jump(before, after) {
      if (breakpointState.isLooking()) wait(backlog, { before, until: after.count, steps: null })
    },
    async settled() {
      while (backlog.checking !== null) await backlog.checking
    },
    cut(event) {
      for (const unchecked of waiting) unchecked.until = Math.min(unchecked.until, event - 1)
      const left = waiting.filter(({ before, until }) => before.count < until)
      waiting.splice(0, waiting.length, ...left)
    },
    forget() {
      waiting.length = 0
    },
  }
}

/** The events that wait to be checked. */
interface Backlog {
  readonly context: DebuggerContext
  readonly stopAt: (event: number, hit: Hit) => void
  /** In order. */
  readonly waiting: UncheckedEvents[]
  /** Resolves when nothing is waiting; null while nothing is. */
  checking: Promise<void> | null
  /** The time of the page at which the number of waiting events is reported next. */
  nextReport: number
  /** The time of the page at which it gets the thread back. */
  sliceEnd: number
}

/** Consecutive events that have not been checked. It shrinks from its beginning. */
interface UncheckedEvents {
  /** The world before the first of them. */
  before: World
  /** The last of them. */
  until: number
  /** Null: they must be read back. */
  readonly steps: readonly RecordedStep[] | null
}

function check({ context, stopAt }: Backlog, before: World, step: RecordedStep): void {
  const hit = context.breakpointState.hitNow(before, step)
  if (hit !== null) stopAt(step.event, hit)
}

/** Time may be paused for the event after this one. */
function lastRelevantEvent(context: DebuggerContext): number {
  return (context.state().stop?.event ?? Infinity) - 1
}

function wait(backlog: Backlog, { before, until: last, steps }: UncheckedEvents): void {
  const { context, waiting } = backlog
  const until = Math.min(last, lastRelevantEvent(context))
  if (before.count >= until) return
  const newest = waiting.at(-1)
  const isOne = steps === null && newest?.steps === null && newest.until === before.count
  if (isOne) newest.until = until
  else waiting.push({ before, until, steps })
  backlog.checking ??= catchUp(backlog)
  report(backlog)
}

function report(backlog: Backlog): void {
  const now = performance.now()
  if (now < backlog.nextReport) return
  backlog.nextReport = now + reportMs
  backlog.context.change({ behind: lengthOf(backlog.waiting) })
}

async function catchUp(backlog: Backlog): Promise<void> {
  const { context, waiting } = backlog
  backlog.nextReport = performance.now() + reportMs
  backlog.sliceEnd = performance.now() + sliceMs
  try {
    await checkWaiting(backlog)
  } catch {
    context.change({ unread: context.state().unread + lengthOf(waiting) })
    waiting.length = 0
  }
  if (context.state().behind > 0) context.change({ behind: 0 })
  // Events may have been added since the last check.
  backlog.checking = waiting.length > 0 ? catchUp(backlog) : null
}

/** Checks all waiting events in order. While it runs, more may be added, and some or all of them removed. */
async function checkWaiting(backlog: Backlog): Promise<void> {
  const { context, waiting } = backlog
  for (let unchecked = waiting[0]; unchecked !== undefined; unchecked = waiting[0]) {
    const { steps, before } = unchecked
    const first = before.count + 1 - (steps?.[0]?.event ?? 0)
    if (!context.breakpointState.isLooking()) waiting.length = 0
    else if (steps === null) await readBack(backlog, unchecked)
    else await checkEvents(backlog, unchecked, steps.slice(first))
    if (waiting[0] === unchecked && unchecked.before.count >= unchecked.until) waiting.shift()
  }
}

/** Checks the events of a stretch one after the other, as long as they matter. */
async function checkEvents(
  backlog: Backlog,
  unchecked: UncheckedEvents,
  steps: Iterable<RecordedStep>,
): Promise<void> {
  for (const step of steps) {
    if (backlog.waiting[0] !== unchecked || unchecked.before.count >= unchecked.until) return
    const { before } = unchecked
    unchecked.before = step.applied.world
    check(backlog, before, step)
    if (performance.now() < backlog.sliceEnd) continue
    // Not a timer: in a hidden page timers fire once a second.
    await yieldToBrowser()
    report(backlog)
    backlog.sliceEnd = performance.now() + sliceMs
  }
}

/** Reads the next records of a stretch, and checks them. A stretch that cannot be read is counted and dropped. */
async function readBack(backlog: Backlog, unchecked: UncheckedEvents): Promise<void> {
  const { context, waiting } = backlog
  const { before } = unchecked
  const count = Math.min(readSlice, unchecked.until - before.count)
  let records: readonly WorldRecord[] = []
  try {
    records = await context.tree.read(context.live, before.count + 1, count)
  } catch (error) {
    // The run is over, so there is nothing left to stop.
    if (error instanceof RequestError) waiting.length = 0
  }
  if (waiting[0] !== unchecked) return
  if (records.length > 0)
    return checkEvents(backlog, unchecked, replayFrom(before, { records, stood: [] }))
  context.change({ unread: context.state().unread + unchecked.until - before.count })
  waiting.shift()
}

/** The number of waiting events. */
function lengthOf(waiting: readonly UncheckedEvents[]): number {
  return waiting.reduce((sum, { before, until }) => sum + until - before.count, 0)
}

function heldOf(waiting: readonly UncheckedEvents[]): number {
  return waiting.reduce((sum, { steps }) => sum + (steps?.length ?? 0), 0)
}
