import { emptyList, type List } from '../../../core/lib/persistent-list'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Plot } from '../plot/plot'
import { through } from './event-list'

/**
 * The plot of a run up to an event. Events wait here until `foldPlot` has folded them, so that the first page need not
 * load the code that does it. Folding replaces `state` and changes nothing that a reader sees.
 */
export interface LazyPlot {
  readonly event: number
  /** The number of events that waited when this one was added. */
  readonly waiting: number
  state:
    | { readonly type: 'folded'; readonly versions: List<PlotVersion> }
    | { readonly type: 'start'; readonly world: World }
    | { readonly type: 'step'; readonly before: LazyPlot; readonly step: RecordedStep }
    | { readonly type: 'jump'; readonly before: LazyPlot; readonly world: World }
}

/** The plot as it was from an event on. A branch that begins there continues from it. */
export interface PlotVersion {
  readonly event: number
  readonly plot: Plot
  /** Keeps the list from hashing the plot. */
  readonly digest: 0
}

/** For a timeline that has no story. */
export const noPlot: LazyPlot = {
  event: 0,
  waiting: 0,
  state: { type: 'folded', versions: emptyList() },
}

/** If nothing folds the plot, because its code can't be loaded, it begins again after this many events. */
const maxWaiting = 50_000

export function plotFrom(world: World): LazyPlot {
  return { event: world.count, waiting: 0, state: { type: 'start', world } }
}

export function plotWithStep(before: LazyPlot, step: RecordedStep): LazyPlot {
  if (before === noPlot) return before
  const { world } = step.applied
  const waiting = before.state.type === 'folded' ? 1 : before.waiting + 1
  if (waiting > maxWaiting) return plotFrom(world)
  return { event: world.count, waiting, state: { type: 'step', before, step } }
}

export function plotWithJump(before: LazyPlot, world: World): LazyPlot {
  return { event: world.count, waiting: before.waiting + 1, state: { type: 'jump', before, world } }
}

/** The part up to an event. */
export function plotUntil(whole: LazyPlot, event: number): LazyPlot {
  let plot = whole
  while (plot.event > event && 'before' in plot.state) plot = plot.state.before
  if (plot.event <= event || plot.state.type !== 'folded') return plot
  const versions = through(plot.state.versions, event)
  return { event, waiting: 0, state: { type: 'folded', versions } }
}
