import { useState } from 'react'

import type { RaftNode } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { isCampaign } from '../../parts/server/vote-text'
import { useStores } from '../../parts/stores'
import { usePolled } from '../../parts/use-polled'
import { drawnParts, steadyWorlds } from '../../picture/logs/world/use-logs'

/** How often a panel reads the world, in milliseconds. Text that changes faster can't be read. */
export const panelRestMs = 120

/**
 * The world for a panel. It stays the same through heartbeats, so its time, its timers and its messages in flight are
 * old. A part that shows those reads them itself. Only during an election does it follow the messages, for the votes.
 */
export function useSteadyWorld(): World | null {
  const { clusterStore } = useStores()
  const [steady] = useState(() => steadyWorlds(shownParts))
  return usePolled(() => steady(clusterStore.getState().world), panelRestMs)
}

/** What the panels and their buttons depend on. */
function shownParts(world: World): readonly unknown[] {
  const servers = Object.values(world.servers).flatMap((slot) => {
    const { incarnation, clock, failure, disk, diskSetting, writing, server } = slot
    const running =
      server === null ? [] : [server.writing, server.failure, ...raftParts(server.raft)]
    return [incarnation, clock, failure, disk, diskSetting, writing, ...running]
  })
  const { clients, links, options, disk, perMille } = world
  const inFlight = isCampaign(world) ? world.inFlight : null
  return [...drawnParts(world), clients, links, options, disk, perMille, inFlight, ...servers]
}

function raftParts({ options, storedIndex, role }: RaftNode): readonly unknown[] {
  const leader = role.type === 'follower' ? role.leaderId : null
  const plans = role.type === 'leader' ? [role.transfer, role.promoting] : []
  return [options, storedIndex, role.type, leader, ...plans]
}
