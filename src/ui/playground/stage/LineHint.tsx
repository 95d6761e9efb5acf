import { createStore } from 'zustand/vanilla'

import { weakMemoize } from '../../../core/lib/memoize'
import { serversOf } from '../../../core/world/queries'
import type { Debugger } from '../../../playground/debug/debugger'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** Invites the first line across the sandbox's ring, until the user acts on the cluster. */
export function LineHint() {
  const { cluster, clusterStore, viewStore } = useStores()
  const canSplit = useFrameStore(
    clusterStore,
    ({ world }) => serversOf(world).length > 1 && world?.links.cuts.length === 0,
  )
  const hasActed = useFrameStore(actsOf(cluster), (acts) => acts.hasActed)
  const isSandbox = useFrameStore(
    viewStore,
    ({ route }) => route.page === 'sandbox' && !route.isPresenting,
  )
  if (hasActed || !isSandbox || !canSplit) return null
  return <p data-screen-only>Draw a line across the ring to split the network.</p>
}

/** It belongs to the cluster, so that the hint doesn't return with the ring after another view. */
const actsOf = weakMemoize((cluster: Debugger) => {
  const acts = createStore(() => ({ hasActed: false }))
  cluster.subscribeToActs(() => acts.setState({ hasActed: true }))
  return acts
})
