import { useMemo, type ReactNode } from 'react'

import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { StepContext } from '../layout/stage-context'
import { serverChanges } from './server-changes'

interface ChangesSinceProps {
  /** The world before the step, or null if it is not known. */
  readonly before: World | null
  /** The first event of the step. */
  readonly from: number
  readonly children: ReactNode
}

/** Makes the stage in it mark what a step has changed. */
export function ChangesSince({ before, from, children }: ChangesSinceProps) {
  const changes = useFrameStore(useStores().clusterStore, ({ world }) =>
    serverChanges(before, world),
  )
  const step = useMemo(() => ({ from, changes }), [from, changes])
  return <StepContext value={step}>{children}</StepContext>
}
