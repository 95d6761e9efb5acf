import type { DebugState } from '../../../playground/debug/debugger'
import { storyOf } from '../../../playground/debug/story/story'
import { shownBranch } from '../../../playground/store/debug-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useMove } from './use-move'

export interface StoryMoves {
  readonly hasBack: boolean
  /** The live branch always has a next step, because it can run on. */
  readonly hasNext: boolean
  /** Jumps to the step before. */
  readonly back: () => void
  /** Plays the events that lead to the next step, and stops there. */
  readonly next: () => void
}

/** Back and Next of the shown branch's story. It does not render for heartbeats. */
export function useStoryMoves(): StoryMoves {
  const move = useMove()
  const ends = useFrameStore(useStores().debugStore, endsOf)
  return { ...ends, back: () => move('previousStep'), next: () => move('nextStep') }
}

function endsOf(state: DebugState): Pick<StoryMoves, 'hasBack' | 'hasNext'> {
  const { timeline, earliest, length } = shownBranch(state)
  const event = state.moment?.event ?? length
  const hasLaterStep = (storyOf(timeline).at(-1)?.event ?? 0) > event
  return { hasBack: event > earliest, hasNext: hasLaterStep || state.shown === state.live }
}
