import type { ServerId } from '../../core/raft/index'
import type { Server } from '../../core/server/server'
import type { World } from '../../core/world/world'

/** The server that an action affects. The leader is looked up when the action happens; there may be none. */
export type Target = ServerId | 'leader'

export function targetIn(world: World, target: Target): ServerId | null {
  return target === 'leader' ? (leaderOf(world)?.id ?? null) : target
}

/** The running leader with the highest term. An older leader may not know yet that it was replaced. */
export function leaderOf(world: World): Server | null {
  let latest: Server | null = null
  for (const server of runningServers(world)) {
    const isLater = latest === null || server.raft.currentTerm > latest.raft.currentTerm
    if (server.raft.role.type === 'leader' && isLater) latest = server
  }
  return latest
}

/** The servers that can take steps. A server stops working when its disk has failed. */
export function runningServers(world: World): readonly Server[] {
  const running: Server[] = []
  for (const { server } of Object.values(world.servers))
    if (server !== null && server.failure === null) running.push(server)
  return running
}
