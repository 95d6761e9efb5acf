import type { Beginning, BranchSummary } from '../../../runtime/adapters/branch-summary'
import { fullName } from '../../story/command-words'
import { stepAt, storyOf } from '../../story/story'
import { through } from '../../story/timeline/event-list'
import { lastPlot } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import type { Branch } from '../debugger'

/** The most acts in a summary. */
const maxActs = 4

export function summaryOf(branch: Branch, branches: readonly Branch[]): BranchSummary {
  const acts = actsIn(branch.timeline)
  return {
    beginning: beginningOf(branch, branches),
    acts: acts.slice(-maxActs),
    hasEarlierActs: acts.length > maxActs,
  }
}

function beginningOf(branch: Branch, branches: readonly Branch[]): Beginning {
  const { beginning, original, parent } = branch
  const left = branches.find(({ id }) => id === (original ?? parent?.branch))
  if (left === undefined) return beginning
  const type = original === undefined ? beginning.type : 'replay'
  return { ...beginning, type, parent: { id: left.id, after: lastSharedStep(branch) } }
}

/** By a branch's `beginning`, which it keeps while it grows. */
const sharedStepCache = new WeakMap<Beginning, string | null>()

/** The title of the last step as it was told at the fork. Later, that step may grow or be summed up. */
function lastSharedStep({ beginning, timeline, base }: Branch): string | null {
  if (!sharedStepCache.has(beginning)) {
    const story = storyOf({ ...timeline, plot: through(timeline.plot, base), forecast: undefined })
    sharedStepCache.set(beginning, story[stepAt(story, base)]?.title ?? null)
  }
  return sharedStepCache.get(beginning) ?? null
}

/** What was done to the cluster, without what the servers did by themselves. */
function actsIn(timeline: Timeline): readonly string[] {
  const titles = new Map(storyOf(timeline).map(({ key, title }) => [key, title]))
  // A command that waits is told after later ones.
  const episodes = lastPlot(timeline.plot).episodes.toSorted((a, b) => a.from - b.from)
  return episodes.flatMap((episode) => {
    if (episode.act === null && episode.type !== 'sum') return []
    return episode.type === 'command' ? fullName(episode.command) : (titles.get(episode.key) ?? [])
  })
}
