import { digest } from '../../../core/lib/digest'
import { RequestError } from '../../../core/lib/request-error'
import type { Breakpoint } from '../../../runtime/recording/breakpoint'
import { hitBy } from '../breakpoints/hits'
import type { DebuggerContext } from '../debugger-context'
import type { Travel } from './go-to'
import { whyNever } from './run-until'

/** The number of events that are read at a time. */
const slice = 1000

/** Searches the events before the shown one, the latest first, and goes to the first that hits a breakpoint. */
export async function runBackUntil(
  context: DebuggerContext,
  travel: Travel,
  breakpoint: Breakpoint,
): Promise<void> {
  const why = whyNever(breakpoint)
  if (why !== null) throw new RequestError(why)
  await travel.ensurePaused()
  const { tree } = context
  const { id, earliest, violations } = tree.branch(context.state().shown)
  const { moment, stop: current } = context.state()
  // A step finishes even if it hits a breakpoint, so the present can be a few events past the hit.
  const isAtStop = moment === null && current?.interruptsPlay === false
  const isAtHit = isAtStop && digest(current.breakpoint) === digest(breakpoint)
  const shown = isAtHit ? current.event : context.shownWorld().count
  function brokenAt(event: number): string | null {
    const violation = violations.find((each) => each.event === event)
    return violation === undefined ? null : `${violation.invariant} is violated`
  }
  await context.work('Running back', async (report) => {
    for (let last = shown - 1; last > earliest; last -= slice) {
      if (context.isAborted()) return
      const before = await tree.worldAt(id, Math.max(earliest, last - slice))
      const steps = await tree.events(id, before.count + 1, last)
      const hits = steps.flatMap((step, i) => {
        const sentence =
          breakpoint.type === 'violation'
            ? brokenAt(step.event)
            : hitBy(breakpoint, steps[i - 1]?.applied.world ?? before, step)
        return sentence === null ? [] : { event: step.event, sentence, breakpoint }
      })
      const stop = hits.at(-1)
      if (stop !== undefined) {
        await travel.goTo(stop.event, id)
        return context.change({ stop })
      }
      report(shown - before.count, shown - earliest)
    }
    throw new RequestError('No earlier event hits this breakpoint.')
  })
}
