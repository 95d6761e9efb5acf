import { at } from '../../../core/lib/persistent-list'
import type { Fact } from '../facts/fact'
import { emptyPlot, type Plot } from '../plot/plot'
import { between, countThrough, lastOf } from './event-list'
import type { PlotVersions } from './plot-versions'

/** The plot after the last event. */
export function lastPlot(versions: PlotVersions): Plot {
  return lastOf(versions)?.plot ?? emptyPlot
}

/** The plot after an event. */
export function plotAt(versions: PlotVersions, event: number): Plot {
  return at(versions, countThrough(versions, event) - 1)?.plot ?? emptyPlot
}

/** The facts of an event. In a very long run, some of the older ones are no longer kept. */
export function factsAt(versions: PlotVersions, event: number): readonly Fact[] {
  return between(versions, event, event).flatMap(({ plot }) => plot.facts)
}

/** The latest fact up to an event that passes a test. */
export function lastFact(
  versions: PlotVersions,
  until: number,
  test: (fact: Fact) => boolean,
): Fact | undefined {
  for (let i = countThrough(versions, until) - 1; i >= 0; i--) {
    const fact = at(versions, i)?.plot.facts.findLast(test)
    if (fact !== undefined) return fact
  }
  return undefined
}
