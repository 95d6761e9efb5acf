import type { StoreApi } from 'zustand/vanilla'

import type { Stores } from '../../parts/stores'

/*
 * A lesson has the keys of playback, but doesn't show it. This file lets the keys work without importing the state
 * machine, so that a lesson is drawn without waiting for it.
 */

export type PlaybackEvent =
  /** The speed of the world has changed. 0 means paused. */
  | { readonly type: 'world'; readonly perMille: number }
  /** The cluster has accepted a speed, perhaps while it is paused. */
  | { readonly type: 'speed'; readonly perMille: number }
  | { readonly type: 'toggle' }
  | { readonly type: 'stopReplay' }
  /** The user has chosen a speed. */
  | { readonly type: 'choose'; readonly perMille: number }
  | { readonly type: 'faster' }
  | { readonly type: 'slower' }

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

/** The speeds that the user steps through, in thousandths of real time: 1/100× to 1×. */
export const speeds: readonly number[] = [10, 20, 50, 100, 200, 500, 1000]

/** The next faster or slower speed in the list. */
export function stepSpeed(perMille: number, direction: 'faster' | 'slower'): number {
  const faster = speeds.find((speed) => speed > perMille)
  const slower = speeds.findLast((speed) => speed < perMille)
  return (direction === 'faster' ? faster : slower) ?? perMille
}
