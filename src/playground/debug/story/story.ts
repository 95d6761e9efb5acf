import { capital } from '../../../core/explain/words'
import { slice } from '../../../core/lib/persistent-list'
import { markWords, type TimelineMark } from '../timeline/mark'
import type { Timeline } from '../timeline/timeline-data'
import type { StoryStep } from './story-step'

const maxCommits = 40

type Source = Pick<Timeline, 'commits' | 'violations'>
const cache = new WeakMap<object, Source & { readonly steps: readonly StoryStep[] }>()

/** The steps of a run, oldest first. It is the same array while only heartbeats are added. */
export function storyOf(timeline: Timeline): readonly StoryStep[] {
  const { marks, commits, violations } = timeline
  const known = cache.get(marks)
  if (known?.commits === commits && known.violations === violations) return known.steps
  const latest = slice(commits, Math.max(0, commits.size - maxCommits), commits.size)
  const steps = [
    ...slice(marks, 0, marks.size),
    ...latest.map((event): TimelineMark => ({ type: 'commit', event })),
    ...violations,
  ]
    .flatMap(stepsOf)
    .toSorted((a, b) => a.event - b.event)
    .filter((step, i, all) => step.event !== all[i + 1]?.event)
  cache.set(marks, { commits, violations, steps })
  return steps
}

/** The index of the last step that has happened at an event, or -1. */
export function stepAt(story: readonly StoryStep[], event: number): number {
  return story.findLastIndex((step) => step.event <= event)
}

function stepsOf(mark: TimelineMark): readonly StoryStep[] {
  const kind = kindOf(mark)
  if (kind === null) return []
  const { event } = mark
  const title = capital(markWords(mark))
  return [{ key: `${kind} ${event}`, kind, from: event, event, title, sentence: `${title}.` }]
}

function kindOf(mark: TimelineMark): StoryStep['kind'] | null {
  switch (mark.type) {
    case 'role':
      if (mark.role === 'leader') return 'election'
      if (mark.role === 'down') return 'fault'
      if (mark.was === 'down') return 'repair'
      return mark.was === 'leader' ? 'stepDown' : null
    case 'cut':
    case 'note':
      return 'fault'
    case 'heal':
      return 'repair'
    case 'truncation':
      return 'replacement'
    case 'violation':
      return 'violation'
    default:
      return 'command'
  }
}
