import type { RaftNode, ServerId } from '../../../core/raft/index'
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

/** Requests for votes and their answers leave a server only once its term and its vote are on disk. */
export function afterSending(observer: Observer, server: ServerId, { sent, lost }: Applied): void {
  if (sent.length + lost.length === 0 || observer.known.stuck.includes(server)) return
  for (const { message } of [...sent, ...lost]) {
    if (message.type !== 'RequestVote' && message.type !== 'RequestVoteResponse') continue
    const type = message.type === 'RequestVote' ? 'requestsSent' : 'answerSent'
    return noteDetail(observer, subjects.election, server, { type, term: message.term })
  }
}
