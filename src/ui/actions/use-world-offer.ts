import { useRef } from 'react'

import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import type { Offer } from './action'
import type { ClusterSubject } from './cluster-actions'
import { isTimePaused } from './paused'

/**
 * An offer for the world that is shown, for a control that is always on the screen. The world changes with every
 * frame, but the control renders only when the offer's texts or requests change. Null while there is no world.
 * Don't use it for an action whose `run` reads the world: functions can't be compared, so that world would be old.
 */
export function useWorldOffer(offerIn: (subject: ClusterSubject) => Offer | null): Offer | null {
  const last = useRef<Offer | null>(null)
  return useFrameStore(useStores().clusterStore, (state) => {
    const { world } = state
    const offer = world === null ? null : offerIn({ world, isPaused: isTimePaused(state) })
    if (JSON.stringify(offer) !== JSON.stringify(last.current)) last.current = offer
    return last.current
  })
}
