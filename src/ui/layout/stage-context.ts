import { createContext, useContext } from 'react'

import type { Cluster } from '../../cluster/cluster'
import type { ClusterStore } from '../../store/cluster-store'
import type { Side } from '../../world/partition'
import type { World } from '../../world/world'
import type { StageLayout } from './stage-layout'

/** The context that all parts of one stage share. */
interface StageShared {
  /** Whether the picture has to speak for itself: it names votes and messages. */
  readonly isOnSlide: boolean
  readonly layout: StageLayout
  readonly loop: FrameLoop
  /** The link whose button has the focus, such as `S1-S2`. */
  readonly focusedLink: string | null
  /** The sides of the network while it is partitioned. */
  readonly sides: readonly Side[]
}

export const StageContext = createContext<StageShared | null>(null)

export function useStage(): StageShared {
  const stage = useContext(StageContext)
  if (stage === null) throw new Error('useStage outside a stage')
  return stage
}

/** Draws a part of the stage for a moment of world time. */
type Draw = (now: number, world: World) => void

/**
 * One animation frame for everything that moves on the stage, without React. It does nothing while time is
 * stopped and no message is added or removed.
 */
export interface FrameLoop {
  /** Calls `draw` now and in every frame, until the returned function is called. */
  add(draw: Draw): () => void
  start(): () => void
}

export function createFrameLoop(cluster: Cluster, clusterStore: ClusterStore): FrameLoop {
  const draws = new Set<Draw>()
  let frame = 0
  let drawnAt = -1
  let drawnWorld: World | null = null
  const run = () => {
    frame = requestAnimationFrame(run)
    const { world } = clusterStore.getState()
    const now = cluster.worldNow()
    if (world === null || (now === drawnAt && world === drawnWorld)) return
    drawnAt = now
    drawnWorld = world
    for (const draw of draws) draw(now, world)
  }
  return {
    add(draw) {
      draws.add(draw)
      const { world } = clusterStore.getState()
      if (world !== null) draw(cluster.worldNow(), world)
      return () => draws.delete(draw)
    },
    start() {
      frame = requestAnimationFrame(run)
      return () => cancelAnimationFrame(frame)
    },
  }
}
