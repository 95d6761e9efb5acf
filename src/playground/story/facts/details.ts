import type { MessageOf } from '../../../core/explain/messages'
import {
  lastIndex,
  logIndex,
  termAt,
  type RaftMessage,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import { isCut } from '../../../core/server/links'
import { commandId } from '../../../core/server/sent-command'
import type { ServerDecision } from '../../../core/server/step'
import { pendingTries } from '../../../core/world/pending-reads'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { isRead, isWrite } from './command-kinds'
import { holds } from './copies'
import type { Detail, Fact, FactOf } from './fact'
import { note, remember, type Observer, type StepObserver } from './observer'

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
  electionOf: (term: number): string => `election of term ${term}`,
  members: 'members',
  logOf: (server: ServerId): string => `log of ${server}`,
}

export function isOfLog(subject: string): boolean {
  return subject.startsWith('log of ')
}

export function detailsIn<Type extends Detail['type']>(trail: readonly Fact[], type: Type) {
  return trail.filter(
    (fact): fact is FactOf<'detail'> & { readonly detail: { readonly type: Type } } =>
      fact.type === 'detail' && fact.detail.type === type,
  )
}

export function serversOf(facts: readonly { readonly server: string }[]): readonly string[] {
  return [...new Set(facts.map(({ server }) => server))]
}

/** Follows the repair of a log, and the copying of a change of members, through one decision of a server. */
export function followRepairs(observer: StepObserver, decision: ServerDecision): void {
  const { id, role } = observer.raft
  switch (decision.type) {
    case 'appendRefused': {
      const { from: leader, because } = decision
      if (because.type !== 'olderTerm')
        noteDetail(observer, subjects.logOf(id), id, { type: 'refused', leader, because })
      if (because.type === 'tooShort') afterGap(observer, leader, because.lastIndex + 1)
      return
    }
    case 'backtracked': {
      const { type, follower, nextIndex } = decision
      return noteDetail(observer, subjects.logOf(follower), id, { type, follower, nextIndex })
    }
    case 'configurationTaken':
      if (decision.because === 'appended' && role.type !== 'leader')
        noteDetail(observer, subjects.members, id, { type: 'changeCopied', index: decision.index })
      return
    default:
  }
}

/** A follower has refused a message for lack of this index. Unless a catch-up tells that, the command there does. */
function afterGap(observer: StepObserver, leader: ServerId, index: number): void {
  const { known, raft } = observer
  const missed = known.commands
    .filter(isWrite)
    .find(({ entry }) => entry?.index === index && entry.term === raft.currentTerm)
  if (missed?.result === null && known.behind[raft.id] == null)
    noteDetail(observer, missed.id, raft.id, { type: 'copyMissed', leader })
}

/** Notes the messages that substeps show. Most leave a server only once its disk has what they promise. */
export function afterSending(observer: StepObserver): void {
  const { sent, lost } = observer
  const { id: server } = observer.raft
  if (sent.length + lost.length === 0 || observer.known.stuck.includes(server)) return
  const messages = [...sent, ...lost].map(({ message }) => message)
  const vote = messages.find(
    (message) => message.type === 'RequestVote' || message.type === 'RequestVoteResponse',
  )
  if (vote !== undefined) {
    const type = vote.type === 'RequestVote' ? 'requestsSent' : 'answerSent'
    noteDetail(observer, subjects.electionOf(vote.term), server, { type, term: vote.term })
  }
  for (const { message } of sent) {
    if (message.type === 'AppendEntries' || message.type === 'InstallSnapshot')
      afterRepairSent(observer, message)
    if ('matchIndex' in message) afterMatch(observer, message)
  }
  for (const message of messages) {
    if (message.type === 'ClientResponse') afterRedirect(observer, message)
    if (message.type !== 'AppendEntriesResponse') continue
    if (message.success) afterAnswer(observer, message)
    else noteDetail(observer, subjects.logOf(server), server, { type: 'refusalSent' })
  }
}

/** The receiver of a message, unless it is down, cut off from the sender, or in a later term. */
function receiverOf({ servers, links }: World, { from, to, term }: RaftMessage): RaftNode | null {
  const raft = servers[to]?.server?.raft
  return raft === undefined || term < raft.currentTerm || isCut(links, from, to) ? null : raft
}

/** Notes a message that repairs a follower's log, unless the follower can't get it or would refuse it. */
function afterRepairSent(
  observer: Observer,
  message: MessageOf<'AppendEntries' | 'InstallSnapshot'>,
): void {
  const { from, to: follower } = message
  const raft = receiverOf(observer.world, message)
  if (raft === null) return
  function noteRepair(detail: Detail, toIndex: number): void {
    const { repairs } = observer.known
    if (repairs[follower] !== toIndex)
      remember(observer, { repairs: { ...repairs, [follower]: toIndex } })
    noteDetail(observer, subjects.logOf(follower), from, detail)
  }
  if (message.type === 'InstallSnapshot') {
    const { offset, lastIncludedIndex: index, lastIncludedTerm: term } = message
    if (offset === 0 && !holds(raft.log, { index, term }))
      noteRepair({ type: 'snapshotSent', follower }, index)
    return
  }
  const { prevLogIndex, prevLogTerm, entries } = message
  const isBehind = observer.known.behind[follower] != null
  if (!isBehind && prevLogIndex >= lastIndex(raft.log)) return
  if (termAt(raft.log, prevLogIndex) !== prevLogTerm) return
  const place = entries.findIndex(
    (entry, i) => termAt(raft.log, logIndex(prevLogIndex + 1 + i)) !== entry.term,
  )
  const isConflict = prevLogIndex + 1 + place <= lastIndex(raft.log)
  if (place < 0 || (!isConflict && !isBehind)) return
  const index = prevLogIndex + 1 + (isConflict ? place : 0)
  noteRepair({ type: 'entriesSent', follower, index, isConflict }, prevLogIndex + entries.length)
}

/** Notes a follower's first answer that confirms its repair. */
function afterMatch(
  observer: Observer,
  answer: Extract<RaftMessage, { matchIndex: unknown }>,
): void {
  const { from: id, to: leader, matchIndex } = answer
  const { repairs } = observer.known
  if (matchIndex === null || matchIndex < (repairs[id] ?? Infinity)) return
  remember(observer, { repairs: { ...repairs, [id]: null } })
  if (receiverOf(observer.world, answer)?.role.type === 'leader')
    noteDetail(observer, subjects.logOf(id), id, { type: 'matchSent', leader, matchIndex })
}

/** Once a server has the command, only another server's pointer to the latest leader is news. */
function afterRedirect(observer: Observer, message: MessageOf<'ClientResponse'>): void {
  const { from, to, serial, outcome } = message
  if (outcome.type !== 'redirect') return
  const command = observer.known.commands.find(({ id }) => id === commandId(to, serial))
  if (command?.result !== null || command.server === from) return
  if (isWrite(command) && command.repeat !== null) return
  // A client that waits for a leader is refused all the time.
  if (outcome.leaderId === null && command.obstacle !== null) return
  const namesLeader = outcome.leaderId !== null && outcome.leaderId === leaderOf(observer.world)
  if (command.server === null || namesLeader)
    noteDetail(observer, command.id, from, { type: 'redirected', leaderId: outcome.leaderId })
}

/** A follower's answer may confirm its copy of a command, or the leader for a read. */
function afterAnswer(
  observer: Observer,
  answer: MessageOf<'AppendEntriesResponse'> & { success: true },
): void {
  const { from, to, term, matchIndex, round } = answer
  for (const command of observer.known.commands) {
    const { id, obstacle, result } = command
    if (obstacle !== null || result !== null) continue
    if (isRead(command)) {
      if (pendingTries(observer.world, to, command).some((read) => read.round === round))
        noteDetail(observer, id, from, { type: 'roundAnswered', leader: to })
      continue
    }
    const { entry, committedAt } = command
    if (committedAt !== null) continue
    const role = observer.world.servers[to]?.server?.raft.role
    const confirmed = role?.type === 'leader' ? (role.progress[from]?.matchIndex ?? 0) : 0
    if (entry?.term === term && confirmed < entry.index && entry.index <= matchIndex)
      noteDetail(observer, id, from, { type: 'copyStored' })
  }
}
