import type { Recorded } from '../../core/world/replay'
import { inSlices } from '../../runtime/recording/in-slices'
import type { Debugger } from '../debug/debugger'
import type { StoryStep } from '../story/story-step'

/** The steps of a story from `first` to `last`, counted from 0. They are the events after `after` up to `until`. */
export interface StepRange {
  readonly story: readonly StoryStep[]
  readonly first: number
  readonly last: number
  readonly after: number
  readonly until: number
}

/** The most events before a range that are added to it. */
const maxEarlierEvents = 100_000

export function rangeOf(story: readonly StoryStep[], first: number, last: number): StepRange {
  const steps = story.slice(first, last + 1)
  const after = Math.min(...steps.map(({ from }) => from)) - 1
  return { story, first, last, after: Math.max(0, after), until: steps.at(-1)?.event ?? 0 }
}

/**
 * The recording of some steps. It begins as much earlier as it must for its reader to be told the same: a commit is
 * only told if its command was seen.
 */
export async function recordingOfRange(
  cluster: Pick<Debugger, 'recording'>,
  branch: string,
  range: StepRange,
): Promise<Recorded> {
  const { storyOfRun } = await import('./lesson/run-lesson')
  const cutAfter = (start: number) => cluster.recording(range.until, branch, range.until - start)
  const wanted = textIn(range.story, range)
  let best = { start: range.after, text: '' }
  for (const start of startsOf(range)) {
    const recorded = await cutAfter(start)
    const text = textIn((await inSlices(storyOfRun(recorded))).story, range)
    if (text === wanted) return recorded
    if (text !== best.text) best = { start, text }
  }
  // The story has learned from later events. So the shortest cut that tells as much as the longest one is taken.
  return cutAfter(best.start)
}

/** The range's own start, then those of ever earlier steps, and at last that of the run. */
function startsOf({ story, first, last, after }: StepRange): readonly number[] {
  const starts = [after]
  for (let earlier = 1; earlier < first; earlier *= 2)
    starts.push(rangeOf(story, first - earlier, last).after)
  return [...new Set([...starts, 0])].filter((start) => after - start <= maxEarlierEvents)
}

function textIn(story: readonly StoryStep[], { after, until }: StepRange): string {
  const steps = story.filter(({ event }) => event > after && event <= until)
  return steps.map(({ sentence }) => sentence).join('\n')
}
