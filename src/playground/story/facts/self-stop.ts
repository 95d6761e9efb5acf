import { logIndex, termAt, type RaftNode } from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import type { SelfStop } from './fact'

/** Why a server's step has thrown, from its state before the step and the messages that it took. */
export function selfStopOf(raft: RaftNode, messages: readonly Message[]): SelfStop {
  for (const message of messages) {
    if (message.type !== 'AppendEntries' && message.type !== 'InstallSnapshot') continue
    const { from: leader, term } = message
    if (raft.role.type === 'leader' && term === raft.currentTerm)
      return { type: 'secondLeader', leader, term }
    if (message.type !== 'AppendEntries' || term < raft.currentTerm) continue
    const conflict = message.entries
      .map((entry, i) => ({ index: logIndex(message.prevLogIndex + 1 + i), term: entry.term }))
      .find((entry) => (termAt(raft.log, entry.index) ?? entry.term) !== entry.term)
    if (conflict !== undefined && conflict.index <= raft.commitIndex)
      return { type: 'committedEntry', leader, index: conflict.index }
  }
  return { type: 'error' }
}
