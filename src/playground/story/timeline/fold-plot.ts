import { append, at, emptyList, slice, type List } from '../../../core/lib/persistent-list'
import type { Fact } from '../facts/fact'
import { observe, observeJump, observeStart } from '../facts/observe'
import { emptyPlot, extendPlot, type Plot } from '../plot/plot'
import { between, countThrough, lastOf } from './event-list'
import type { LazyPlot, PlotVersion } from './lazy-plot'

const maxVersions = 4096

/** Folds the events that wait, which frees them, and returns the plot after the last. */
export function foldPlot(lazy: LazyPlot): Plot {
  const waiting: LazyPlot[] = [lazy]
  for (let each = lazy; 'before' in each.state; each = each.state.before)
    waiting.push(each.state.before)
  let versions = emptyList<PlotVersion>()
  for (const each of waiting.toReversed()) {
    versions = versionsAfter(versions, each)
    each.state = { type: 'folded', versions }
  }
  return lastOf(versions)?.plot ?? emptyPlot
}

/** The facts of an event. In a very long run, some of the older ones are no longer kept. */
export function factsAt(lazy: LazyPlot, event: number): readonly Fact[] {
  return between(versionsOf(lazy), event, event).flatMap(({ plot }) => plot.facts)
}

/** The latest fact up to an event that passes a test. */
export function lastFact(
  lazy: LazyPlot,
  until: number,
  test: (fact: Fact) => boolean,
): Fact | undefined {
  const versions = versionsOf(lazy)
  for (let i = countThrough(versions, until) - 1; i >= 0; i--) {
    const fact = at(versions, i)?.plot.facts.findLast(test)
    if (fact !== undefined) return fact
  }
  return undefined
}

function versionsOf(lazy: LazyPlot): List<PlotVersion> {
  foldPlot(lazy)
  return lazy.state.type === 'folded' ? lazy.state.versions : emptyList()
}

function versionsAfter(versions: List<PlotVersion>, { event, state }: LazyPlot): List<PlotVersion> {
  if (state.type === 'folded') return state.versions
  if (state.type === 'start')
    return addVersion(versions, event, extendPlot(emptyPlot, state.world, observeStart))
  const before = lastOf(versions)?.plot ?? emptyPlot
  // A story that has not begun has no gap.
  const skipped = before.episodes.length === 0 ? 0 : event - state.before.event
  const plot =
    state.type === 'step'
      ? extendPlot(before, state.step.applied.world, (observer) => observe(observer, state.step))
      : extendPlot(before, state.world, (observer) => observeJump(observer, skipped))
  return plot === before ? versions : addVersion(versions, event, plot)
}

/**
 * If there are too many versions, some of the older half are dropped: first those that only add to a sum. A branch from
 * there then begins with a slightly older plot.
 */
function addVersion(before: List<PlotVersion>, event: number, plot: Plot): List<PlotVersion> {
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
