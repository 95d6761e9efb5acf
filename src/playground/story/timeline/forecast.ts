import type { WorldRecord } from '../../../core/world/record'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { PlotVersions } from './plot-data'
import { plotWithStep } from './plot-versions'

/** How a paused run will go on if only the earliest possible event happens, again and again. */
export interface Forecast {
  /** The events that are still to come. */
  readonly records: readonly WorldRecord[]
  /** The world and the plot after the last of them. */
  readonly world: World
  readonly plot: PlotVersions
}

/** Adds an event to the end of a forecast. */
export function extendForecast({ records, plot }: Forecast, step: RecordedStep): Forecast {
  const { record, applied } = step
  return { records: [...records, record], world: applied.world, plot: plotWithStep(plot, step) }
}

/** The last event that has really happened. */
export function lastRealEvent({ world, records }: Forecast): number {
  return world.count - records.length
}
