import { createStore } from 'zustand/vanilla'

import { weakMemoize } from '../../../../core/lib/memoize'
import type { Debugger } from '../../../../playground/debug/debugger'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useStage } from '../../layout/stage-context'
import { CornerNotes } from './CornerNotes'

/** Invites the first line across the sandbox's ring, until the user acts on the cluster. */
export function LineHint() {
  const { cluster, viewStore } = useStores()
  const { layout, sides } = useStage()
  const hasActed = useFrameStore(actsOf(cluster), (acts) => acts.hasActed)
  const isSandbox = useFrameStore(
    viewStore,
    ({ route }) => route.page === 'sandbox' && !route.isPresenting,
  )
  if (hasActed || !isSandbox || sides.length > 0 || layout.servers.size < 2) return null
  return (
    <CornerNotes corner="top left">
      <p data-hint>Draw a line across the ring to split the network.</p>
    </CornerNotes>
  )
}

/** It belongs to the cluster, so that the hint doesn't return with the ring after another view. */
const actsOf = weakMemoize((cluster: Debugger) => {
  const acts = createStore(() => ({ hasActed: false }))
  cluster.subscribeToActs(() => acts.setState({ hasActed: true }))
  return acts
})
