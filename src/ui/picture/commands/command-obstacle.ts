import { canSend } from '../../../core/explain/contact'
import { serverObstacle } from '../../../core/explain/server-obstacle'
import { whyNoCommit } from '../../../core/explain/why-no-commit'
import type { Operation } from '../../../core/kv/operation'
import { entries } from '../../../core/lib/persistent-map'
import { readRules, type ReadMode, type ServerId } from '../../../core/raft/index'
import { commandId } from '../../../core/server/sent-command'
import type { World } from '../../../core/world/world'

import type { CommandState } from '../scene/run-reader'
import { commandsIn } from './command-entries'

/**
 * What keeps a server from answering a command, or null. Too few voters are the reason only if the leader needs them:
 * not for an entry that it has committed, and not for a read that it answers by itself.
 */
export function whyNoAnswer(
  {
    id,
    client,
    serial,
    operation,
    readMode,
  }: Pick<CommandState, 'client' | 'serial' | 'readMode'> & {
    readonly id: string
    readonly operation: Operation
  },
  asked: ServerId | null,
  world: World,
  form: 'brief' | 'full',
): string | null {
  const slot = asked === null ? undefined : world.servers[asked]
  const server = slot?.status === 'up' ? slot.server : null
  if (server === null && isReplyInFlight(world, asked, id)) return null
  if (readMode === 'local' && (server !== null || asked === null)) return null
  const leader = forwardedTo(readMode, asked, world)
  if (asked !== null && leader !== null)
    return forwardObstacle({ client, serial }, asked, leader, world)
  if (server?.raft.role.type !== 'leader') return whyNoCommit(world, asked, form)
  const { raft, reads } = server
  const index = commandsIn(raft.log).get(id)
  if (index !== undefined && index <= raft.commitIndex) return null
  if (index !== undefined || operation.type !== 'get') return whyNoCommit(world, asked, form)
  const isHeld = reads.some((read) => read.client === client && read.serial === serial)
  if (!isHeld) return null
  return (
    serverObstacle(world, raft.id, form, readRules(raft.rules)) ?? ownTermObstacle(world, raft.id)
  )
}

function isReplyInFlight({ inFlight }: World, server: ServerId | null, id: string): boolean {
  for (const [, { from, to, message }] of entries(inFlight))
    if (from === server && 'serial' in message && commandId(to, message.serial) === id) return true
  return false
}

/** A leader holds reads until it has committed an entry of its own term (§8). Null if it holds none for that. */
export function ownTermObstacle({ servers }: World, leader: ServerId): string | null {
  const role = servers[leader]?.server?.raft.role
  const isHolding =
    role?.type === 'leader' && role.reads.some(({ readIndex }) => readIndex === null)
  return isHolding ? `no commit in ${leader}’s term yet` : null
}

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
  if (!canSend(world, leader, follower)) return `${follower} can’t hear ${leader}`
  return ownTermObstacle(world, leader)
}
