import { listedBranches } from '../../playground/debug/branches/branch-list'
import { inPerMille } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { canResume } from '../../playground/debug/debugger'
import { firstPerMille } from '../../runtime/cluster/speeds'
import { hasOwnRun, linkOf, sourceOf, whatIfIn } from '../../route'
import type { Stores } from '../parts/stores'
import type { PageSubject } from './page-actions'
import { isTimePaused } from './paused'
import { canGoLive } from './playback/live'
import { playbacks, type Playback } from './playback/playbacks'
import { shownOf, type ShownEvent } from './playback/use-shown'
import type { ToolSubject } from './tool-actions'

/** The state that the actions on time depend on. */
export interface TimeSubject extends ShownEvent {
  /** Whether the cluster runs in the present, or the recording in the past. */
  readonly isPlaying: boolean
  /** The speed of the current or the next play. */
  readonly perMille: number
  readonly canResume: boolean
  readonly canGoLive: boolean
  /** Whether the debugger is running on, or searching. */
  readonly isBusy: boolean
  readonly branches: number
  /** What the user has taken over in the “what if” that is shown, or null. */
  readonly takenOver: ReturnType<typeof sourceOf> | null
  /** Whether the sandbox shows another branch than the one in which the user last acted. */
  readonly isBesideOwn: boolean
}

/** The state that keys take their subjects from. No tool has a key, so a lesson doesn't load the tools. */
export interface KeyState extends TimeSubject, PageSubject {
  readonly world: World | null
  readonly isPaused: boolean
}

/** The state that any action depends on. The search takes its subjects from it. */
export interface ActionState extends KeyState, ToolSubject {}

export function keyStateOf(stores: Stores): KeyState {
  const cluster = stores.clusterStore.getState()
  const view = stores.viewStore.getState()
  const debug = stores.debugStore.getState()
  const shown = shownOf(debug)
  const playback = playbacks.get(stores.clusterStore)?.getState()
  const link = linkOf(view.route)
  return {
    ...shown,
    ...(playback === undefined ? beforePlayback(stores) : playbackPart(playback, shown.isPast)),
    canResume: canResume(debug),
    canGoLive: canGoLive(debug),
    isBusy: debug.work !== null,
    branches: listedBranches(debug).length,
    takenOver: link !== null && whatIfIn(link) !== null ? sourceOf(link) : null,
    isBesideOwn: !hasOwnRun(view.route) && debug.shown !== debug.own,
    selection: view.selection,
    showsRun: ['sandbox', 'debug', 'lesson'].includes(view.route.page),
    world: cluster.world,
    isPaused: isTimePaused(cluster),
  }
}

export function playbackPart({ state, isReplaying, perMille }: Playback, isPast: boolean) {
  const isRunning = state === 'playing' || state === 'pausing' || state === 'waiting'
  return { isPlaying: isPast ? isReplaying : isRunning, perMille }
}

/** Until the page's playback has started, no recording plays, and the stores know the speed. */
function beforePlayback({ clusterStore, debugStore }: Stores) {
  const cluster = clusterStore.getState()
  const isPlaying = !isTimePaused(cluster)
  const { speed } = debugStore.getState()
  const lastSet = speed === undefined ? firstPerMille : inPerMille(speed)
  return { isPlaying, perMille: isPlaying ? (cluster.world?.perMille ?? lastSet) : lastSet }
}
