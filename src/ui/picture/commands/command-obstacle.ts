import { whyNoCommit } from '../../../core/explain/why-no-commit'
import type { Operation } from '../../../core/kv/operation'
import { readRules, type ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { commandId, commandsIn } from './command-entries'

interface Waiting {
  readonly client: string
  readonly serial: number
  readonly operation: Operation | null
  /** Whether it is a local read, which any server answers by itself. */
  readonly isLocal: boolean
}

/**
 * What keeps a server from answering a command, or null. Too few voters are the reason only if the leader needs them:
 * not for an entry that it has committed, and not for a read that it answers by itself.
 */
export function whyNoAnswer(
  { client, serial, operation, isLocal }: Waiting,
  asked: ServerId | null,
  world: World,
  form: 'brief' | 'full',
): string | null {
  const slot = asked === null ? undefined : world.servers[asked]
  const server = slot?.status === 'up' ? slot.server : null
  if (isLocal && (server !== null || asked === null)) return null
  if (server?.raft.role.type !== 'leader') return whyNoCommit(world, asked, form)
  const { raft, reads } = server
  const index = commandsIn(raft.log).get(commandId(client, serial))
  if (index !== undefined && index <= raft.commitIndex) return null
  if (index !== undefined || operation?.type !== 'get') return whyNoCommit(world, asked, form)
  const isHeld = reads.some((read) => read.client === client && read.serial === serial)
  return isHeld ? whyNoCommit(world, asked, form, readRules(raft.rules)) : null
}
