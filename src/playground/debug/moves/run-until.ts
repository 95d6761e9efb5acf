import { RequestError } from '../../../core/lib/request-error'
import type { Breakpoint } from '../../../runtime/recording/breakpoint'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'
import type { DebuggerContext, ReportProgress } from '../debugger-context'
import type { Travel } from './go-to'

/** The number of past events between two progress reports. */
const slice = 1000
/** Milliseconds of work before the page gets the thread back. */
const sliceMs = 12

/**
 * Moves on through the recorded events, then makes the earliest possible event happen again and
 * again, until a breakpoint is hit.
 */
export async function runUntil(
  context: DebuggerContext,
  travel: Travel,
  breakpoint: Breakpoint,
): Promise<void> {
  const { breakpointState } = context
  const why = whyNever(breakpoint)
  if (why !== null) throw new RequestError(why)
  await travel.ensurePaused()
  const disarm = breakpointState.arm(breakpoint, context.tree.last(context.live).count)
  try {
    await context.work('Running on', async (report) => {
      context.change({ stop: null })
      const first = context.shownWorld().count
      if (context.state().moment !== null && !(await goToHit(context, travel, report))) return
      await stepWhile(
        context,
        () => true,
        async () => {
          await context.cluster.request({ type: 'step' })
          report(context.shownWorld().count - first, null)
        },
      )
    })
  } finally {
    disarm()
  }
}

/** Calls `step` again and again, until `goesOn` is false or something stops it. */
export async function stepWhile(
  context: DebuggerContext,
  goesOn: () => boolean,
  step: () => Promise<void>,
): Promise<void> {
  const live = context.live
  const view = context.state().moment?.event
  let began = performance.now()
  while (shouldContinue(context, live, view) && goesOn()) {
    await step()
    if (performance.now() - began < sliceMs) continue
    // A simulated cluster never gives the thread back to the page by itself.
    await new Promise((resolve) => setTimeout(resolve))
    began = performance.now()
  }
}

/** Plays on from the shown moment, unless a recorded event after it hits a breakpoint. */
export async function resume(context: DebuggerContext, travel: Travel): Promise<void> {
  context.change({ stop: null })
  const isAtEnd = await context.work('Running on', (report) => goToHit(context, travel, report))
  const { stop } = context.state()
  if (isAtEnd) await context.cluster.request({ type: 'play' })
  else if (stop !== null) context.change({ stop: { ...stop, interruptsPlay: true } })
}

/** An invalid predicate never becomes true. */
export function whyNever(breakpoint: Breakpoint): string | null {
  if (breakpoint.type !== 'predicate') return null
  const parsed = parsePredicate(breakpoint.text)
  return parsed.type === 'wrong' ? parsed.sentence : null
}

/**
 * Whether to go on: the breakpoint was not hit, and the user has not resumed time, left the
 * event in `view`, which is none for the present, or begun a new run.
 */
export function shouldContinue(
  context: DebuggerContext,
  live: string,
  view: number | undefined,
): boolean {
  const { stop, moment } = context.state()
  const isElsewhere = moment?.event !== view || context.isRunning || context.live !== live
  return !context.isAborted() && stop === null && !isElsewhere
}

/**
 * Searches the recorded events. False: the search ended there, because of a hit or because this
 * branch cannot be continued.
 */
export async function goToHit(
  context: DebuggerContext,
  travel: Travel,
  report: ReportProgress,
): Promise<boolean> {
  const { tree, breakpointState } = context
  const { shown } = context.state()
  const { length, violations } = tree.branch(shown)
  const first = context.shownWorld()
  let before = first
  while (before.count < length && !context.isAborted()) {
    const steps = await tree.events(shown, before.count + 1, before.count + slice)
    if (steps.length === 0) break
    for (const step of steps) {
      const hit =
        breakpointState.hit(before, step) ?? breakpointState.broken(violations, step.event)
      before = step.applied.world
      if (hit === null) continue
      await travel.goTo(step.event)
      context.change({ stop: { event: step.event, ...hit } })
      return false
    }
    report(before.count - first.count, length - first.count)
  }
  await travel.goTo(before.count)
  return context.state().moment === null && !context.isAborted()
}
