import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Branch } from '../debugger'
import { storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../timeline/timeline'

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
  const scenes = storyOf(timeline).flatMap((step) => {
    const place = step.event - first.count - 1
    const [then, world] = [timelines[place], steps[place]?.applied.world]
    return then === undefined || world === undefined ? [] : [{ step, world, story: storyOf(then) }]
  })
  return { first, steps, scenes }
}
