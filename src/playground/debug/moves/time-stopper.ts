import type { Audit, RecordedStep } from '../../../runtime/cluster/cluster'
import type { World } from '../../../core/world/world'
import type { Stop } from '../debugger'
import type { DebuggerContext } from '../debugger-context'
import type { Moves } from './moves'
import type { SetBreakpoint } from '../../../runtime/recording/breakpoint'
import type { Hit } from '../breakpoints/breakpoint-state'
import { createBreakpointWatcher } from '../breakpoints/breakpoint-watcher'

/** Pauses time at the earliest event that hits a breakpoint, and shows the moment after it. */
export interface TimeStopper {
  /** Another run has begun with this world. */
  begin(world: World): void
  /** New events, which the subscribers have just received, and the world before them. */
  onSteps(before: World, steps: readonly RecordedStep[]): void
  /** The page skipped the events between these two worlds. The breakpoints check them later. */
  jump(before: World, after: World): void
  /** An invariant was found broken. */
  violate(violation: Audit['violations'][number]): void
  setBreakpoints(breakpoints: readonly SetBreakpoint[]): void
  /** Resolves when no events are waiting to be checked. */
  settled(): Promise<void>
}

export function createTimeStopper(context: DebuggerContext, moves: Moves): TimeStopper {
  const { cluster, tree, breakpointState } = context
  const watcher = createBreakpointWatcher(context, stopAt)
  /**
   * The last event that was skipped or happened while time ran. Later ones were requested one by one: if the view
   * went back to one of those, the next request would fork the run.
   */
  let rewindLimit = 0

  /**
   * One fault can break several invariants, and skipped events are checked later, so time is
   * stopped for the earliest hit.
   */
  function stopAt(event: number, hit: Hit): void {
    const { stop: known, moment } = context.state()
    if (known !== null && known.event <= event) return
    // If the user looks at something else while time is paused, the view stays there.
    const isElsewhere = moment !== null && moment.event !== known?.event
    const interruptsPlay = context.isRunning || (event <= rewindLimit && !isElsewhere)
    const stop = { event, ...hit, interruptsPlay }
    watcher.cut(event)
    context.abort()
    context.change({ stop })
    // The events after a violation are evidence, and those after a pause may be the user's work. Both must stay.
    const isPresent = context.isRunning && hit.breakpoint.type !== 'violation'
    if (interruptsPlay) showMoment(stop, isPresent).catch(ignoreEndedRun)
  }

  async function showMoment(stop: Stop, isPresent: boolean): Promise<void> {
    const live = context.live
    if (context.isRunning) await cluster.request({ type: 'pause' })
    // The user may have moved on in the meantime, or an earlier hit was found.
    if (context.state().stop !== stop) return
    context.change({ pausedAt: isPresent ? stop.event : null })
    await moves.goTo(stop.event, live)
  }

  return {
    begin(world) {
      rewindLimit = world.count
      watcher.forget()
      breakpointState.begin()
    },
    onSteps(before, steps) {
      rewindLimit =
        steps.findLast(({ applied }) => applied.world.perMille > 0)?.event ?? rewindLimit
      watcher.onSteps(before, steps)
    },
    jump(before, after) {
      rewindLimit = after.count
      watcher.jump(before, after)
    },
    violate(violation) {
      const hit = breakpointState.broken([violation], violation.event)
      if (hit !== null) stopAt(violation.event, hit)
    },
    setBreakpoints(breakpoints) {
      breakpointState.set(breakpoints, tree.last(context.live).count)
      if (!breakpointState.isLooking()) watcher.forget()
      context.change({ breakpoints, unread: 0 })
    },
    settled: watcher.settled,
  }
}

/** The run ended in the meantime. */
function ignoreEndedRun(): void {}
