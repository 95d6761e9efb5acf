import { append, at, emptyList, slice } from '../../../core/lib/persistent-list'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Fact } from '../facts/fact'
import { observe, observeJump, observeStart } from '../facts/observe'
import { emptyPlot, extendPlot, type Plot } from '../plot/plot'
import { answersFrom, answersUntil, answersWithJump, answersWithStep } from './answers'
import { between, countThrough, lastOf } from './event-list'
import type { PlotVersion, PlotVersions } from './plot-data'
import { noPlot, provideTeller } from './teller'

const maxVersions = 4096

provideTeller({
  plotFrom,
  plotWithStep,
  plotWithJump,
  answersFrom,
  answersWithStep,
  answersWithJump,
  answersUntil,
})

function plotFrom(world: World): PlotVersions {
  return addVersion(noPlot, world.count, extendPlot(emptyPlot, world, observeStart))
}

export function plotWithStep(before: PlotVersions, step: RecordedStep): PlotVersions {
  return extend(before, step.applied.world, (observer) => observe(observer, step))
}

/** Continues at a later world, after `skipped` unknown events. */
function plotWithJump(before: PlotVersions, world: World, skipped: number): PlotVersions {
  // A story that has not begun has no gap.
  const gap = lastOf(before)?.plot.episodes.length === 0 ? 0 : skipped
  return extend(before, world, (observer) => observeJump(observer, gap))
}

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

function extend(
  versions: PlotVersions,
  world: World,
  look: Parameters<typeof extendPlot>[2],
): PlotVersions {
  const before = lastOf(versions)?.plot
  if (before === undefined) return versions
  const plot = extendPlot(before, world, look)
  return plot === before ? versions : addVersion(versions, world.count, plot)
}

/**
 * If there are too many versions, some of the older half are dropped: first those that only add to a sum. A branch from
 * there then begins with a slightly older plot.
 */
function addVersion(before: PlotVersions, event: number, plot: Plot): PlotVersions {
  const versions = append(before, [{ event, plot, digest: 0 as const }])
  if (versions.size <= maxVersions) return versions
  const all = slice(versions, 0, versions.size)
  const older = all.slice(0, all.length >>> 1)
  const latest = (i: number) => all[i]?.plot.episodes.at(-1)
  const onlyAdds = (i: number) => latest(i)?.type === 'sum' && latest(i)?.key === latest(i - 1)?.key
  const lean = older.filter((_, i) => i % 2 === 0 || !onlyAdds(i))
  const kept = lean.length < older.length * 0.9 ? lean : older.filter((_, i) => i % 2 === 0)
  return append(append(emptyList<PlotVersion>(), kept), all.slice(older.length))
}
