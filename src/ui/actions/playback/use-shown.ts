import { isInPast, type DebugState } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** The shown branch and event. */
export interface ShownEvent {
  readonly event: number
  /** The last event of the branch, and the first that can be shown. */
  readonly last: number
  readonly earliest: number
  /** Whether a moment of the past is shown. */
  readonly isPast: boolean
  /** Whether the servers of the shown branch are running. */
  readonly isLive: boolean
  /** The first violation or divergence of the branch, or null if there is none. */
  readonly firstError: number | null
}

export function useShown(restMs = 0): ShownEvent {
  const { debugStore } = useStores()
  return useFrameStore(debugStore, shownOf, restMs)
}

export function shownOf(state: DebugState): ShownEvent {
  const { length, earliest, timeline, divergence } = shownBranch(state)
  const errors = [timeline.violations[0]?.event, divergence?.event]
  const firstError = Math.min(...errors.map((event) => event ?? Infinity))
  return {
    event: state.moment?.event ?? length,
    last: lastEvent(state),
    earliest,
    isPast: isInPast(state),
    isLive: state.shown === state.live,
    firstError: Number.isFinite(firstError) ? firstError : null,
  }
}

/** The last event of the shown branch, without those that happened after a breakpoint's hit. */
export function lastEvent(state: DebugState): number {
  return (state.shown === state.live ? state.pausedAt : null) ?? shownBranch(state).length
}
