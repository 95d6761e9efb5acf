import type { RecordedStep } from '../../../core/world/recorded-step'
import type { DebugState } from '../../../playground/debug/debugger'
import { isMessageStop } from '../../../playground/debug/moves/message-stops'
import { mainOf } from '../../../playground/debug/moves/stopping-places'
import type { Grain } from '../../../playground/store/selection-store'
import { inDetail, stepAt, storyOf } from '../../../playground/story/story'
import type { StoryStep, Subject } from '../../../playground/story/story-step'
import { through } from '../../../playground/story/timeline/event-list'
import { shownBranch } from '../../../playground/store/debug-store'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePlayback } from './use-playback'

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

/** What the step that is shown or played is about, and whether the user has stopped at its moment or is on the way there. */
export function useSubject(): { subject: Subject | undefined; isAtMoment: boolean } {
  const { debugStore, viewStore } = useStores()
  const chosen = useFrameStore(viewStore, (state) => state.grain)
  // A lesson's step may be any substep of its recording.
  const grain = usePicture().kind === 'recordedLesson' ? 'substep' : chosen
  return useFrameStore(debugStore, (state) => subjectOf(state, grain))
}

export function subjectOf(state: DebugState, grain: Grain): ReturnType<typeof useSubject> {
  const { steps } = shownStoryOf(state, grain !== 'step')
  const event = state.playingTo ?? state.moment?.event ?? shownBranch(state).length
  const step = steps[stepAt(steps, event)]
  const isByStory = grain === 'step' || grain === 'substep'
  return { subject: step?.subject, isAtMoment: isByStory && step?.event === event }
}

/**
 * The event that is shown while the user moves by message. Null for any other size of step, and while time or a replay
 * runs. A lesson and a frame keep the marks of their own steps.
 */
export function useMessageStep(): RecordedStep | null {
  const isByMessage = useFrameStore(useStores().viewStore, ({ grain }) => grain === 'message')
  const { isReplaying } = usePlayback()
  const { kind } = usePicture()
  const { past, latest } = useMainSteps(isByMessage && !isReplaying && kind === 'run')
  const shown = past ?? latest
  // A search that has found nothing ends at some heartbeat.
  return shown !== null && isMessageStop(shown, null) ? shown : null
}

/** The event that led to the past moment, and to the paused present, not counting a write or a hash after it. */
export function useMainSteps(
  isWanted = true,
): Readonly<Record<'past' | 'latest', RecordedStep | null>> {
  const { clusterStore, debugStore } = useStores()
  const past = useFrameStore(debugStore, ({ moment }) =>
    isWanted && moment !== null ? (mainOf(moment.recent) ?? null) : null,
  )
  const latest = useFrameStore(clusterStore, ({ world, lately }) =>
    isWanted && world?.perMille === 0 ? (mainOf(lately) ?? null) : null,
  )
  return { past, latest }
}

/** The first event whose changes are marked: that of the story's step, or the one message that is shown. */
export function useChangesFrom(): number {
  const ofStory = changesFromOf(useStoryInGrain())
  return useMessageStep()?.event ?? ofStory
}

export function changesFromOf({ steps, current }: ShownStory): number {
  const step = steps[current]
  return step?.changesFrom ?? step?.from ?? 0
}

export function useIsDetailed(): boolean {
  return useFrameStore(useStores().viewStore, ({ grain }) => grain === 'substep')
}

export function shownStoryOf(state: DebugState, isDetailed = false): ShownStory {
  const { timeline, length } = shownBranch(state)
  // The servers stop a few events after a breakpoint's hit, which is the present for the user.
  const pausedAt = state.shown === state.live ? state.pausedAt : null
  // Next runs on to a whole step, and then shows its substeps.
  const until = pausedAt === null ? Infinity : Math.max(pausedAt, state.ranOn?.event ?? 0)
  const plot = through(timeline.plot, until)
  const story = storyOf({ ...timeline, plot })
  const steps = isDetailed ? inDetail(story) : story
  return { steps, current: stepAt(steps, state.moment?.event ?? length) }
}
