import {
  lastIndex,
  termAt,
  type Log,
  type LogIndex,
  type RaftMessage,
  type ServerId,
} from '../raft/index'
import type { Disk } from '../server/disk'
import type { Message } from '../server/messages'
import type { World } from '../world/world'
import { messagesOf, serverChecker, type Checker } from './checker'

/**
 * A server sends a promise only after its own disk holds it: a term, a vote, or the entries that it
 * acknowledges (Figure 2; thesis §3.8). Only a leader may send entries before they are durable on its own
 * disk (thesis §10.2.1).
 */
export function keptPromises(first: World): Checker {
  return serverChecker(first, (folded, { id, raft }, before) => {
    const disk = folded.applied.world.servers[id]?.disk
    // A message that waited for a write refers to the log before this step.
    const logs = [before?.raft.log ?? raft.log, raft.log]
    if (disk === undefined) return null
    for (const { message } of messagesOf(folded.applied)) {
      const lacks = whatLacks(message, disk, logs)
      if (lacks !== null) {
        const detail = `${id} sent ${message.type} to ${message.to} before ${lacks} was on its disk.`
        return { invariant: 'Durability', detail }
      }
    }
    return null
  })
}

/** What a message promises but the disk doesn't hold; null if it holds everything. */
function whatLacks(message: Message, disk: Disk, logs: readonly Log[]): string | null {
  if (!('term' in message)) return null
  const isAskedOnly =
    message.type === 'PreVote' || (message.type === 'PreVoteResponse' && message.voteGranted)
  if (!isAskedOnly && message.term > disk.currentTerm) return `term ${message.term}`
  const vote = voteIn(message)
  if (vote !== null && disk.currentTerm === message.term && disk.votedFor !== vote) {
    return `the vote for ${vote}`
  }
  const matchIndex = matchIn(message)
  // A batch can accept entries and then cut them off for the leader of a later term. They count as if they
  // had been written.
  const isOver = message.term < disk.currentTerm
  const isHeld =
    matchIndex === null || isOver || logs.some((log) => isSame(disk.log, log, matchIndex))
  return isHeld ? null : `entry ${matchIndex}`
}

function voteIn(message: RaftMessage): ServerId | null {
  if (message.type === 'RequestVote') return message.from
  return message.type === 'RequestVoteResponse' && message.voteGranted ? message.to : null
}

function matchIn(message: RaftMessage): LogIndex | null {
  if (message.type === 'InstallSnapshotResponse') return message.matchIndex
  return message.type === 'AppendEntriesResponse' && message.success ? message.matchIndex : null
}

/**
 * Whether the durable log is the acknowledged one up to an index. Entries covered by a snapshot are committed
 * and need no check.
 */
function isSame(durable: Log, promised: Log, index: LogIndex): boolean {
  if (index > lastIndex(durable) || index > lastIndex(promised)) return false
  if (index < durable.baseIndex || index < promised.baseIndex) return true
  return termAt(durable, index) === termAt(promised, index)
}
