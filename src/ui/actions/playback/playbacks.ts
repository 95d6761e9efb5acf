import type { StoreApi } from 'zustand/vanilla'

import type { Stores } from '../../parts/stores'
import type { PlaybackEvent } from './playback.machine'
import type { Playback } from './use-playback'

/*
 * A lesson has the keys of playback, but doesn't show it. This file lets the keys work without importing the state
 * machine, so that a lesson is drawn without waiting for xstate.
 */

/** The playback of each page that has shown or used it. */
export const playbacks = new WeakMap<Stores['clusterStore'], StoreApi<Playback>>()

/** Plays, pauses or changes the speed. If the page's playback has started, the event is sent before this returns. */
export async function sendToPlayback(stores: Stores, event: PlaybackEvent): Promise<void> {
  const playback =
    playbacks.get(stores.clusterStore) ?? (await import('./use-playback')).playbackOf(stores)
  playback.getState().send(event)
}
