import { useCallback, useContext } from 'react'

import { DialogContext, type DialogName } from '../parts/Dialog'
import { useStores } from '../parts/stores'
import { useRequest } from '../parts/use-request'
import type { Offer } from './action'

/** Does what an offer says. An offer that doesn't apply does nothing. */
export type Perform = (offer: Offer) => void

/** `useRequest`, with a function that performs offers and reports their failures in the same way. */
export function usePerform(report: 'inline' | 'notice' = 'inline') {
  const stores = useStores()
  const requester = useRequest(report)
  const { send, run } = requester
  // A frame and a server's window have actions, but no dialogs.
  const openDialog = useContext(DialogContext)
  const perform = useCallback<Perform>(
    (offer) => {
      const open = (name: DialogName) => openDialog?.(name)
      send(...offer.requests)
      if (offer.run !== null) run(async () => offer.run?.({ ...stores, open }))
    },
    [stores, send, run, openDialog],
  )
  return { ...requester, perform }
}
