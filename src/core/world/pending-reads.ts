import type { PendingRead, ServerId } from '../raft/index'
import { commandId } from '../server/sent-command'
import type { World } from './world'

interface SentRead {
  readonly id: string
  readonly asked: ServerId | null
  /** The id under which `asked` has forwarded it. */
  readonly forwardId: number | null
}

/** The reads that wait in a leader's queue. */
export function pendingReads({ servers }: World, leader: ServerId): readonly PendingRead[] {
  const role = servers[leader]?.server?.raft.role
  return role?.type === 'leader' ? role.reads : []
}

/** The tries of one read in a leader's queue. Their ids come from the server that the client asked. */
export function pendingTries(world: World, leader: ServerId, read: SentRead): PendingRead[] {
  if (read.asked === null) return []
  const ids: readonly (number | null)[] = world.servers[read.asked]?.server?.reads
    .filter(({ client, serial }) => commandId(client, serial) === read.id)
    .map(({ id }) => id) ?? [read.forwardId]
  return pendingReads(world, leader).filter(
    ({ id, from }) => (from ?? leader) === read.asked && ids.includes(id),
  )
}
