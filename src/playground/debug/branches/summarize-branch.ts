import type { Beginning, BranchSummary } from '../../../runtime/adapters/branch-summary'
import { fullName } from '../../story/command-words'
import { stepAt, storyOf } from '../../story/story'
import { lastPlot } from '../../story/timeline/plot-versions'
import type { Timeline } from '../../story/timeline/timeline-data'
import type { Branch } from '../debugger'

/** The most acts in a summary. */
const maxActs = 4

export function summaryOf(branch: Branch, branches: readonly Branch[]): BranchSummary {
  const { beginning, timeline } = branch
  const left = branches.find(({ id }) => id === branch.parent?.branch)
  const acts = actsIn(timeline)
  return {
    beginning:
      left === undefined ? beginning : { ...beginning, parent: parentOf(left, branch.base) },
    acts: acts.slice(-maxActs),
    hasEarlierActs: acts.length > maxActs,
  }
}

function parentOf({ id, name, timeline }: Branch, event: number): Beginning['parent'] {
  const story = storyOf(timeline)
  return { id, name, after: story[stepAt(story, event)]?.title ?? null }
}

/** What was done to the cluster, without what the servers did by themselves. */
function actsIn(timeline: Timeline): readonly string[] {
  const titles = new Map(storyOf(timeline).map(({ key, title }) => [key, title]))
  return lastPlot(timeline.plot).episodes.flatMap((episode) => {
    if (episode.act === null && episode.type !== 'sum') return []
    return episode.type === 'command' ? fullName(episode.command) : (titles.get(episode.key) ?? [])
  })
}
