import type { World } from '../../../core/world/world'
import { storyOf } from '../../story/story'
import { extendForecast, type Forecast } from '../../story/timeline/forecast'
import type { DebuggerContext } from '../debugger-context'
import type { KnownRun } from './next-stop'
import { stepWhile } from './run-until'

/** The live branch, with its forecast if it has one. */
export function knownRun(context: DebuggerContext, forecast = forecastOf(context)): KnownRun {
  const { violations, mistakes, answers } = context.tree.branch(context.live).timeline
  const { world, plot } = forecast
  return { world, plot, story: storyOf({ plot, violations, mistakes, answers }) }
}

/** Whether the live servers have done what was foreseen so far. */
export function hasForecast({ tree, live }: DebuggerContext): boolean {
  return tree.branch(live).timeline.forecast !== undefined
}

/**
 * Extends the forecast of the live branch in a simulated copy, while `goesOn` holds. No real server moves. Returns
 * whether it has ended at something that will stop them: a breakpoint's hit, or a violation.
 */
export async function lookAhead(
  context: DebuggerContext,
  goesOn: (run: KnownRun) => boolean,
): Promise<boolean> {
  const { tree, breakpointState, live } = context
  const present = tree.last(live)
  let forecast = forecastOf(context)
  let isHit = false
  const { openClusterCopy } = await import('./foresee')
  const copy = await openClusterCopy(forecast.world)
  async function step(): Promise<void> {
    for (const next of await copy.step()) {
      isHit ||= breakpointState.hitNow(forecast.world, next) !== null
      forecast = extendForecast(forecast, next)
    }
    const broken = tree.branch(live).violations.map(({ invariant }) => invariant)
    const fresh = copy.violations().filter(({ invariant }) => !broken.includes(invariant))
    isHit ||= fresh.some(({ event }) => breakpointState.broken(fresh, event) !== null)
  }
  try {
    await stepWhile(context, () => !isHit && goesOn(knownRun(context, forecast)), step)
  } finally {
    await copy.close()
  }
  if (!isStillAt(context, live, present)) return false
  tree.update(live, { timeline: { ...tree.branch(live).timeline, forecast } })
  context.change({})
  return isHit
}

/** A request may reach the servers while the copy runs. */
function isStillAt(context: DebuggerContext, live: string, world: World): boolean {
  return context.live === live && context.tree.last(live) === world
}

function forecastOf({ tree, live }: DebuggerContext): Forecast {
  const { forecast, plot } = tree.branch(live).timeline
  return forecast ?? { records: [], world: tree.last(live), plot }
}
