import type { World } from '../../core/world/world'
import type { DebugState } from '../../playground/debug/debugger'
import { hasLesson } from '../../playground/store/navigate'
import { modeOf } from '../../route'
import type { ViewState } from '../../playground/store/selection-store'
import { useStores, type Stores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import type { PageSubject } from './page-actions'
import { isTimePaused } from './paused'
import { playbackOf, usePlayback, type Playback } from './playback/use-playback'
import { shownOf, type Shown } from './playback/use-shown'

/** The state that the actions on time depend on. */
export interface TimeSubject extends Shown {
  /** Whether the cluster runs in the present, or the recording in the past. */
  readonly isPlaying: boolean
  /** The speed of the current or the next play. */
  readonly perMille: number
  /** Whether another branch is shown, while the servers are still those of the user's own cluster. */
  readonly isVisit: boolean
  /** Whether the debugger is running on, or searching. */
  readonly isBusy: boolean
  readonly branches: number
  readonly hasLeftLesson: boolean
  readonly isPresenting: boolean
}

/** The state that any action depends on. Keys and the search take their subjects from it. */
export interface ActionState extends TimeSubject, PageSubject {
  readonly world: World | null
  readonly isPaused: boolean
}

export function actionStateOf(stores: Stores): ActionState {
  const cluster = stores.clusterStore.getState()
  const view = stores.viewStore.getState()
  const debug = debugPart(stores.debugStore.getState())
  return {
    ...debug,
    ...viewPart(view),
    ...playbackPart(playbackOf(stores).getState(), debug.isPast),
    selection: view.selection,
    world: cluster.world,
    isPaused: isTimePaused(cluster),
  }
}

/** The number of the event changes with every frame, so it is read once in `restMs`. */
export function useTimeSubject(restMs = 100): TimeSubject {
  const { debugStore, viewStore } = useStores()
  const debug = useFrameStore(debugStore, debugPart, restMs)
  const view = useFrameStore(viewStore, viewPart)
  return { ...debug, ...view, ...playbackPart(usePlayback(), debug.isPast) }
}

function debugPart(state: DebugState) {
  const shown = shownOf(state)
  return {
    ...shown,
    isVisit: shown.isAway && state.live === state.own,
    isBusy: state.work !== null,
    branches: state.branches.length,
  }
}

function viewPart(view: ViewState) {
  return {
    hasLeftLesson: hasLesson(view) && modeOf(view.route) !== 'learn',
    isPresenting: view.route.isPresenting,
  }
}

function playbackPart({ state, isReplaying, perMille }: Playback, isPast: boolean) {
  const isRunning = state === 'playing' || state === 'pausing' || state === 'waiting'
  return { isPlaying: isPast ? isReplaying : isRunning, perMille }
}
