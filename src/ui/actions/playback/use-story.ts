import type { DebugState } from '../../../playground/debug/debugger'
import { inDetail, stepAt, storyOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import { plotUntil } from '../../../playground/story/timeline/lazy-plot'
import { shownBranch } from '../../../playground/store/debug-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

export interface ShownStory {
  readonly steps: readonly StoryStep[]
  /** The index of the last step that has happened at the shown moment, or -1. */
  readonly current: number
}

/** The story of the shown branch. It does not render for heartbeats. */
export function useStory(): ShownStory {
  return useFrameStore(useStores().debugStore, shownStoryOf)
}

/** The same with substeps for steps, if the user has chosen to move in detail. */
export function useStoryInGrain(): ShownStory {
  const isDetailed = useIsDetailed()
  return useFrameStore(useStores().debugStore, (state) => shownStoryOf(state, isDetailed))
}

export function useIsDetailed(): boolean {
  return useFrameStore(useStores().viewStore, ({ grain }) => grain === 'substep')
}

export function shownStoryOf(state: DebugState, isDetailed = false): ShownStory {
  const { timeline, length } = shownBranch(state)
  // The servers stop a few events after a breakpoint's hit, which is the present for the user.
  const pausedAt = state.shown === state.live ? state.pausedAt : null
  const plot = pausedAt === null ? timeline.plot : plotUntil(timeline.plot, pausedAt)
  const story = storyOf({ plot, violations: timeline.violations })
  const steps = isDetailed ? inDetail(story) : story
  return { steps, current: stepAt(steps, state.moment?.event ?? length) }
}
