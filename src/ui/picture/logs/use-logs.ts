import { useState } from 'react'

import type { ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from './log-view'

/** If more entries than this are committed between two drawings, they can't be read, and drawings are rarer. */
const busyEntries = 8
const busyRestMs = 250

/** The world for the logs: at once while time is paused or the past is shown, else a few times a second. */
export function useLogsWorld(): { readonly world: World | null; readonly isBusy: boolean } {
  const { clusterStore, debugStore } = useStores()
  const isPaused = useFrameStore(clusterStore, ({ world }) => world?.perMille === 0)
  const isPast = useFrameStore(debugStore, ({ moment }) => moment !== null)
  const [drawn, setDrawn] = useState({ committed: 0, isBusy: false })
  const isStill = isPaused || isPast
  const restMs = isStill ? 0 : drawn.isBusy ? busyRestMs : logRestMs
  const { world } = useFrameStore(clusterStore, (state) => ({ world: state.world }), restMs)
  const committed = world?.committed.index ?? 0
  if (committed !== drawn.committed)
    setDrawn({ committed, isBusy: committed - drawn.committed > busyEntries })
  return { world, isBusy: drawn.isBusy && !isStill }
}

/** The selected server if it is a leader, also one of an old term. */
export function useSelectedLeader(): ServerId | null {
  const { clusterStore, viewStore } = useStores()
  const selected = useFrameStore(viewStore, ({ selection }) =>
    selection?.type === 'server' ? selection.server : null,
  )
  return useFrameStore(clusterStore, ({ world }) =>
    selected !== null && world?.servers[selected]?.server?.raft.role.type === 'leader'
      ? selected
      : null,
  )
}
