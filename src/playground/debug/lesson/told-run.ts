import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Branch } from '../debugger'
import { storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../timeline/timeline'
import { serverStates } from './server-state'

/** The events of a run, and the steps of its story. */
export interface ToldRun {
  readonly first: World
  readonly steps: readonly RecordedStep[]
  readonly scenes: readonly Scene[]
}

/** One step of a story, with the world and the whole story as they were at its moment. */
export interface Scene {
  readonly step: StoryStep
  readonly world: World
  readonly story: readonly StoryStep[]
  /** The states of the servers from that moment until the next step begins. A lesson may show any of them. */
  readonly states: ReadonlySet<string>
}

export function tellRun(
  first: World,
  steps: readonly RecordedStep[],
  violations: Branch['violations'],
): ToldRun {
  let timeline = newTimeline(first)
  const timelines = steps.map((step) => {
    timeline = extendTimeline(timeline, step)
    for (const { event, invariant } of violations)
      if (event === step.event) timeline = withViolation(timeline, event, invariant)
    return timeline
  })
  const story = storyOf(timeline)
  const placeOf = (event: number) => event - first.count - 1
  const scenes = story.flatMap((step, i) => {
    const place = placeOf(step.event)
    const [then, world] = [timelines[place], steps[place]?.applied.world]
    if (then === undefined || world === undefined) return []
    const during = steps.slice(place, placeOf(story[i + 1]?.from ?? Infinity))
    const states = new Set(during.flatMap(({ applied }) => serverStates(applied.world)))
    return [{ step, world, story: storyOf(then), states }]
  })
  return { first, steps, scenes }
}
