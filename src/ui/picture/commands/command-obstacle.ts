import { serverObstacle } from '../../../core/explain/server-obstacle'
import { whyNoCommit } from '../../../core/explain/why-no-commit'
import { readRules, type ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { commandsIn } from './command-entries'
import type { SentCommand } from './command-history'
import { forwardedTo, forwardObstacle } from './forwarded-read'

/**
 * What keeps a server from answering a command, or null. Too few voters are the reason only if the leader needs them:
 * not for an entry that it has committed, and not for a read that it answers by itself.
 */
export function whyNoAnswer(
  { id, client, serial, operation, readMode }: SentCommand,
  asked: ServerId | null,
  world: World,
  form: 'brief' | 'full',
): string | null {
  const slot = asked === null ? undefined : world.servers[asked]
  const server = slot?.status === 'up' ? slot.server : null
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
  return isHeld ? serverObstacle(world, raft.id, form, readRules(raft.rules)) : null
}
