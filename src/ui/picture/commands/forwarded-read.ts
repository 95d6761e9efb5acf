import { canSend } from '../../../core/explain/contact'
import type { ReadMode, ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'

/** The leader that a follower asks for the index of this read (thesis §6.4). Null if it does not forward the read. */
export function forwardedTo(
  readMode: ReadMode | null,
  server: ServerId | null,
  world: World,
): ServerId | null {
  const slot = server === null ? undefined : world.servers[server]
  if (readMode !== 'readIndex' && readMode !== 'lease') return null
  if (slot?.status !== 'up' || slot.server === null) return null
  const { role, options } = slot.server.raft
  return options.forward && role.type === 'follower' ? role.leaderId : null
}

/** What stands between a follower and its leader, while the follower waits for the index of this read. Else null. */
export function forwardObstacle(
  { client, serial }: { readonly client: string; readonly serial: number },
  follower: ServerId,
  leader: ServerId,
  world: World,
): string | null {
  const reads = world.servers[follower]?.server?.reads ?? []
  const read = reads.find((each) => each.client === client && each.serial === serial)
  if (read?.readIndex !== null) return null
  const status = world.servers[leader]?.status
  if (status !== 'up') return `${leader} is ${status === 'frozen' ? 'frozen' : 'down'}`
  if (!canSend(world, follower, leader)) return `${follower} does not reach ${leader}`
  return canSend(world, leader, follower) ? null : `${follower} can’t hear ${leader}`
}
