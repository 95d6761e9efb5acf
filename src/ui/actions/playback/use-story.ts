import type { DebugState } from '../../../playground/debug/debugger'
import { stepAt, storyOf } from '../../../playground/debug/story/story'
import type { StoryStep } from '../../../playground/debug/story/story-step'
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

function shownStoryOf(state: DebugState): ShownStory {
  const { timeline, length } = shownBranch(state)
  const steps = storyOf(timeline)
  return { steps, current: stepAt(steps, state.moment?.event ?? length) }
}
