import { lastIndex, type LogIndex, type ServerId } from '../../../../core/raft/index'
import type { Message } from '../../../../core/server/messages'
import { logOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'

interface ComparedEntry {
  readonly type: 'entry'
  readonly server: ServerId
  readonly index: LogIndex
}

/**
 * The two places that a message makes its receiver compare, the receiver's first: those at `prevLogIndex` (§5.3), or the
 * ends of two logs (§5.4.1). The start of a log has no cell, so it is left out.
 */
export function comparedEntries(message: Message, world: World): readonly ComparedEntry[] {
  const entryAt = (server: ServerId, index: LogIndex): ComparedEntry[] =>
    index > 0 ? [{ type: 'entry', server, index }] : []
  if (message.type === 'AppendEntries')
    return [message.to, message.from].flatMap((server) => entryAt(server, message.prevLogIndex))
  if (message.type !== 'RequestVote' && message.type !== 'PreVote') return []
  const voter = world.servers[message.to]
  if (voter === undefined) return []
  return [
    ...entryAt(message.to, lastIndex(logOf(voter))),
    ...entryAt(message.from, message.lastLogIndex),
  ]
}
