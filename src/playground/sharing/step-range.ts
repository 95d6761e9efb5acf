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
/** A longer load is not added. None of its events is quiet, so they might not fit into a link. */
const maxLoadEvents = 10_000

export function rangeOf(story: readonly StoryStep[], first: number, last: number): StepRange {
  const steps = story.slice(first, last + 1)
  const after = Math.min(...steps.map(({ from }) => from)) - 1
  const { event = 0, substeps = [] } = steps.at(-1) ?? {}
  const own = substeps.filter((each) => each.event < (story[last + 1]?.from ?? Infinity))
  const until = Math.max(event, ...own.map((each) => each.event))
  return { story, first, last, after: Math.max(0, after), until }
}

/**
 * The recording of some steps. It starts earlier if the reader's story would otherwise differ from the sender's.
 * For example, the story tells of a commit only if it has seen the command.
 */
export async function recordingOfRange(
  cluster: Pick<Debugger, 'recording'>,
  branch: string,
  range: StepRange,
  onProgress?: (done: number) => void,
): Promise<Recorded> {
  const cutAfter = (start: number) => cluster.recording(range.until, branch, range.until - start)
  const starts = startsOf(range)
  if (starts.length === 1) return cutAfter(range.after)
  const { storyOfRun } = await import('./lesson/run-lesson')
  const wanted = textIn(range.story, range)
  let lastChange = { start: range.after, text: '' }
  for (const start of starts) {
    const recorded = await cutAfter(start)
    const text = textIn((await inSlices(storyOfRun(recorded), onProgress)).story, range)
    if (text === wanted) return recorded
    if (text !== lastChange.text) lastChange = { start, text }
  }
  // No cut matches, perhaps because later events changed the sender's story. Take the last one that made a difference.
  return cutAfter(lastChange.start)
}

/** The range's own start, then those of ever earlier steps. */
function startsOf({ story, first, last, after }: StepRange): readonly number[] {
  const earliest = story.slice(0, first).findLastIndex(isLongLoad) + 1
  const starts = new Set([after])
  for (let step = first, back = 1; step > earliest; back *= 2) {
    step = Math.max(earliest, first - back)
    starts.add(Math.max(rangeOf(story, step, last).after, after - maxEarlierEvents))
  }
  return [...starts]
}

function isLongLoad({ kind, from, event }: StoryStep): boolean {
  return kind === 'load' && event - from > maxLoadEvents
}

function textIn(story: readonly StoryStep[], { after, until }: StepRange): string {
  const steps = story.filter(({ event }) => event > after && event <= until)
  return steps.map(({ sentence }) => sentence).join('\n')
}
