import type { RaftNode, ServerId } from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import type { ServerDecision } from '../../../core/server/step'
import type { Applied } from '../../../core/world/applied'
import type { Detail } from './fact'
import { note, type Observer } from './observer'

/** Notes something that only a substep tells. */
export function noteDetail(
  observer: Observer,
  subject: string,
  server: ServerId,
  detail: Detail,
): void {
  note(observer, { type: 'detail', subject, server, detail })
}

/** The subjects of details. That of a command is its id. */
export const subjects = {
  election: 'election',
  members: 'members',
  logOf: (server: ServerId): string => `log of ${server}`,
}

/** Follows the repair of a log, and the copying of a change of members, through one decision of a server. */
export function followRepairs(observer: Observer, raft: RaftNode, decision: ServerDecision): void {
  const { id, role } = raft
  switch (decision.type) {
    case 'appendRefused': {
      const { from: leader, because } = decision
      if (because.type !== 'olderTerm')
        noteDetail(observer, subjects.logOf(id), id, { type: 'refused', leader, because })
      return
    }
    case 'backtracked': {
      const { follower, nextIndex } = decision
      return noteDetail(observer, subjects.logOf(follower), id, {
        type: 'backtracked',
        follower,
        nextIndex,
      })
    }
    case 'snapshotSent': {
      const { to: follower, offset } = decision
      if (offset === 0)
        noteDetail(observer, subjects.logOf(follower), id, { type: 'snapshotSent', follower })
      return
    }
    case 'configurationTaken':
      if (decision.because === 'appended' && role.type !== 'leader')
        noteDetail(observer, subjects.members, id, { type: 'changeCopied', index: decision.index })
      return
    default:
  }
}

/** Requests for votes, their answers, and the answers to a leader leave a server only once its disk has what they promise. */
export function afterSending(observer: Observer, server: ServerId, { sent, lost }: Applied): void {
  if (sent.length + lost.length === 0 || observer.known.stuck.includes(server)) return
  for (const { message } of [...sent, ...lost]) {
    if (message.type === 'AppendEntriesResponse' && message.success) afterAnswer(observer, message)
    if (message.type !== 'RequestVote' && message.type !== 'RequestVoteResponse') continue
    const type = message.type === 'RequestVote' ? 'requestsSent' : 'answerSent'
    return noteDetail(observer, subjects.election, server, { type, term: message.term })
  }
}

/** A follower's answer may confirm its copy of a command, or the leader for a read. */
function afterAnswer(
  observer: Observer,
  {
    from,
    to,
    term,
    matchIndex,
    round,
  }: Extract<Message, { type: 'AppendEntriesResponse'; success: true }>,
): void {
  for (const { id, entry, mode, committedAt, obstacle, result } of observer.known.commands) {
    if (committedAt !== null || obstacle !== null || result !== null) continue
    if (entry?.term === term && entry.index <= matchIndex)
      noteDetail(observer, id, from, { type: 'copyStored' })
    const role = observer.world.servers[to]?.server?.raft.role
    const isAwaited = role?.type === 'leader' && role.reads.some((read) => read.round === round)
    if (isAwaited && (mode === 'readIndex' || mode === 'lease'))
      noteDetail(observer, id, from, { type: 'roundAnswered' })
  }
}
