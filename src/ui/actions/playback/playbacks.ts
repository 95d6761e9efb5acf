import type { StoreApi } from 'zustand/vanilla'

import type { Stores } from '../../parts/stores'
import type { PlaybackEvent } from './playback.machine'

/*
 * A lesson has the keys of playback, but doesn't show it. This file lets the keys work without importing the state
 * machine, so that a lesson is drawn without waiting for xstate.
 */

/** The state of play, pause and speed, with the means to change it. */
export interface Playback {
  readonly state: 'waiting' | 'playing' | 'paused' | 'pausing' | 'resuming' | 'late'
  /** The speed of the current or the next play. */
  readonly perMille: number
  /** Whether a recording of the past is playing. */
  readonly isReplaying: boolean
  readonly stopReplay: () => void
  /** `toggle` plays or pauses what is shown: the past, a paused scenario, or the cluster. It stops the debugger's work. */
  readonly send: (event: PlaybackEvent) => void
}

/** The playback of each page that has shown or used it. */
export const playbacks = new WeakMap<Stores['clusterStore'], StoreApi<Playback>>()
