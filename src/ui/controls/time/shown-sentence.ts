import { describeStep } from '../../../core/explain/sentences'
import type { DebugState } from '../../../playground/debug/debugger'
import { eventBetweenSteps } from '../../../playground/debug/moves/between-steps'
import { inDetail, stepAt, storyOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import type { ClusterState } from '../../../playground/store/cluster-store'
import { shownBranch } from '../../../playground/store/debug-store'
import type { ViewState } from '../../../playground/store/selection-store'
import { usePlayback } from '../../actions/playback/use-playback'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { headlineOf } from '../../picture/stage/world/stage-words'
import { termAt } from './story-axis'

/** How often the sentence may change while time runs, in milliseconds. */
export const refreshMs = 250

/** If Next passes more events than this behind a still picture, the sentence says so. */
const longSearchEvents = 60

/** How long a sentence stays while the run plays, in milliseconds. */
export function readingMs(sentence: string): number {
  return Math.min(4000, 600 + 25 * sentence.length)
}

/** A sentence and its event. `event` is null if it is about none. */
interface ShownSentence {
  readonly text: string
  readonly event: number | null
}

export function isRunningLive({ world, present }: ClusterState): boolean {
  return present === null && world !== null && world.perMille !== 0
}

/** The one sentence about the shown moment. It does not render for heartbeats. */
export function useShownSentence(): ShownSentence {
  const { clusterStore, debugStore, viewStore } = useStores()
  const { isReplaying } = usePlayback()
  const grain = useFrameStore(viewStore, (state) => state.grain)
  const isRunning = useFrameStore(clusterStore, isRunningLive)
  // The debugger's state changes with every change of the cluster's.
  return useFrameStore(
    debugStore,
    (state) => sentenceOf(state, clusterStore.getState(), isReplaying, isRunning ? 'step' : grain),
    isRunning ? refreshMs : 0,
  )
}

/**
 * The sentence of the story's step, or that of a single event if the user has moved to one. Events that pass by
 * themselves are too many to be read, so they have their step's. Before the first step, it says who leads.
 */
export function sentenceOf(
  state: DebugState,
  { world, lately }: ClusterState,
  isReplaying: boolean,
  grain: ViewState['grain'] = 'step',
): ShownSentence {
  const { moment, playingTo, ranOn, work } = state
  const { timeline, length } = shownBranch(state)
  const story = grain === 'substep' ? inDetail(storyOf(timeline)) : storyOf(timeline)
  const step = story[stepAt(story, playingTo ?? moment?.event ?? length)]
  // A move by message keeps its moment on the screen until it has found the next.
  const isSearching = work !== null && (grain !== 'message' || moment === null)
  const isPassing = isReplaying || playingTo !== null || isSearching
  const told = givesWayToEvents(step, grain) ? undefined : step
  const single = isPassing ? null : eventBetweenSteps(state, told, moment?.recent ?? lately)
  // The search pauses time, which is no news while the bar says that the servers run on.
  const isOwnPause = work !== null && single?.record.type === 'speed'
  if (single !== null && !isOwnPause) return { text: describeStep(single), event: single.event }
  const now = headlineOf(moment?.world ?? world).sentence
  const isQuiet = ranOn?.hasStep === false && ranOn.event >= (step?.event ?? 0)
  const isHeldByNext = work !== null && moment?.event === ranOn?.event
  if (isQuiet && (moment === null || isHeldByNext) && world?.perMille === 0) {
    if (grain === 'message')
      return {
        text: `No message to stop at: heartbeats that change nothing don’t count. ${now}`,
        event: null,
      }
    // The story tells only once that a server cannot win, however often it tries.
    const term = termAt(timeline, moment?.event ?? length)
    const quiet =
      step !== undefined && term > termAt(timeline, step.event)
        ? `More elections find no winner, up to term ${term}.`
        : 'The story has no new step yet.'
    return { text: `${quiet} ${now}`, event: null }
  }
  if (moment !== null && work?.of === null && grain === 'substep') {
    const next = story.find(({ event }) => event > moment.event)?.event ?? length
    if (Math.min(work.done, next - moment.event) > longSearchEvents)
      return { text: 'The servers run on. The picture waits for something new…', event: null }
  }
  if (step === undefined) return { text: now, event: null }
  // While time runs, the number of a write's copies changes faster than it can be read.
  const isRunning = moment === null && world?.perMille !== 0
  const isCopying = isRunning && step.isUnderWay === true && step.subject?.type === 'entry'
  return { text: isCopying ? `${step.title}.` : step.sentence, event: step.event }
}

/** Whether the event at which a step ends is told by itself. A violation or a mistake is always told by its step. */
function givesWayToEvents(step: StoryStep | undefined, grain: ViewState['grain']): boolean {
  if (step === undefined || step.kind === 'violation' || step.isMistake) return false
  // A step sums up many messages, also those of other conversations.
  if (grain === 'message') return step.kind !== 'fault'
  // A command's step grows with each of its events, and would hide them all.
  return grain === 'event' && step.subject?.type === 'entry'
}
