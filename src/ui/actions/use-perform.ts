import { useCallback } from 'react'

import { useStores } from '../parts/stores'
import { useDataStore } from '../parts/use-data-store'
import { useRequest } from '../parts/use-request'
import type { Offer } from './action'
import type { ClusterSubject } from './cluster-actions'
import { isTimePaused } from './paused'

/** Does what an offer says. An offer that doesn't apply does nothing. */
export type Perform = (offer: Offer) => void

/** `useRequest`, with a function that performs offers and reports their failures in the same way. */
export function usePerform(report: 'inline' | 'notice' = 'inline') {
  const stores = useStores()
  const requester = useRequest(report)
  const { send, run } = requester
  const perform = useCallback<Perform>(
    (offer) => {
      send(...offer.requests)
      if (offer.run !== null) run(async () => offer.run?.(stores))
    },
    [stores, send, run],
  )
  return { ...requester, perform }
}

/**
 * An offer for the world that is shown, for a control that is always on the screen. The world changes with every
 * frame, but the control renders only when the offer's texts or requests change. Null while there is no world.
 * Don't use it for an action whose `run` reads the world: functions can't be compared, so that world would be old.
 */
export function useWorldOffer(offerIn: (subject: ClusterSubject) => Offer | null): Offer | null {
  return useDataStore(useStores().clusterStore, (state) =>
    state.world === null ? null : offerIn({ world: state.world, isPaused: isTimePaused(state) }),
  )
}
