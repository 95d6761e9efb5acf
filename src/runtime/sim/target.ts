import type { ServerId } from '../../core/raft/index'
import type { Server } from '../../core/server/server'
import { leadersOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'

/** The server that an action affects. The leader is looked up when the action happens; there may be none. */
export type Target = ServerId | 'leader'

export function targetIn(world: World, target: Target): ServerId | null {
  return target === 'leader' ? (leaderOf(world)?.id ?? null) : target
}

/** The running leader with the highest term. An older leader may not know yet that it was replaced. */
export function leaderOf(world: World): Server | null {
  return leadersOf(world).find(({ server }) => server?.failure === null)?.server ?? null
}

/** The servers that can take steps. A server stops working when its disk has failed. */
export function runningServers(world: World): readonly Server[] {
  const running: Server[] = []
  for (const { server } of Object.values(world.servers))
    if (server !== null && server.failure === null) running.push(server)
  return running
}
