import { isInContact } from '../../../core/explain/contact'
import { readRules, type ReadMode, type ServerId } from '../../../core/raft/index'
import type { DecisionOf } from '../../../core/explain/phrase'
import { commandId } from '../../../core/server/sent-command'
import type { ServerDecision } from '../../../core/server/step'
import { pendingTries } from '../../../core/world/pending-reads'
import { isRead } from './command-kinds'
import { findCommand, noteCommand, rememberCommand } from './commands'
import { noteDetail } from './details'
import type { Read, ReadBasis } from './fact'
import type { StepObserver } from './observer'
import { reachOf } from './reach'

/** A read that no server has taken yet. */
export const newRead = {
  kind: 'read',
  ordinal: 1,
  latest: null,
  forwardedTo: null,
  forwardId: null,
  releasedAt: null,
  round: null,
  confirmedAt: null,
  awaited: null,
  readBy: {},
} as const satisfies Partial<Read>

/** Follows the reads that have no entry. The servers' queues show which of them is forwarded or noted. */
export function followReads(observer: StepObserver, decision: ServerDecision): void {
  const { world, known, raft } = observer
  if (decision.type === 'readAnswered') return afterAnswer(observer, decision)
  for (const read of known.commands) {
    if (!isRead(read) || !isUnanswered(read)) continue
    if (decision.type === 'readForwarded') afterForward(observer, read, decision.to)
    if (decision.type === 'readNoted') afterNoting(observer, read, decision.round)
    if ((read.forwardedTo ?? read.asked) !== raft.id) continue
    if (decision.type === 'committed' && read.obstacle === 'ownTerm') afterNoting(observer, read)
    if (decision.type === 'readConfirmed') {
      noteDetail(observer, read.id, raft.id, { type: 'roundConfirmed' })
      rememberCommand(observer, { ...read, round: decision.round, confirmedAt: world.count })
    }
  }
}

/** Notes the reads for which a follower has the leader's commit index, and that still wait after its step. */
export function afterWaitingReads(observer: StepObserver): void {
  const { world, known, raft } = observer
  const waiting = world.servers[raft.id]?.server?.reads ?? []
  if (waiting.length === 0) return
  for (const read of known.commands.filter(isRead)) {
    if (!isUnanswered(read) || read.asked !== raft.id || read.obstacle === 'notApplied') continue
    const awaited = waiting.find(
      ({ client, serial, readIndex }) =>
        readIndex !== null && commandId(client, serial) === read.id,
    )?.readIndex
    if (awaited != null)
      noteCommand(observer, 'noted', { ...read, obstacle: 'notApplied', awaited })
  }
}

function afterForward(observer: StepObserver, read: Read, forwardedTo: ServerId): void {
  const { world, raft, decisions } = observer
  const forwards = decisions.filter(({ type }) => type === 'readForwarded')
  const newest = world.servers[raft.id]?.server?.reads.slice(-forwards.length) ?? []
  const own = newest.findLast(({ client, serial }) => commandId(client, serial) === read.id)
  if (read.asked !== raft.id || own === undefined) return
  const forwarded = { ...read, forwardId: own.id }
  rememberCommand(observer, forwarded)
  noteDetail(observer, read.id, raft.id, { type: 'readForwarded' })
  const obstacle = isInContact(world, raft.id, forwardedTo) ? null : 'noContact'
  // A retry that is forwarded again meets the same obstacle.
  if (forwardedTo !== read.forwardedTo || (obstacle !== null && obstacle !== read.obstacle))
    noteCommand(observer, 'noted', { ...forwarded, forwardedTo, obstacle })
}

/** Called with `round` when a read reaches the leader, and without it after a commit that may release a held read. */
function afterNoting(observer: StepObserver, read: Read, round?: number): void {
  const { world, raft } = observer
  const { id, rules } = raft
  const pending = pendingTries(world, id, read).at(-1)
  if (pending === undefined || (round !== undefined && round !== pending.round)) return
  const isHeld = pending.readIndex === null
  if (!isHeld) noteDetail(observer, read.id, id, { type: 'readNoted' })
  const { isQuorum } = reachOf(world, id, readRules(rules))
  const obstacle = isHeld ? 'ownTerm' : isQuorum ? null : 'noMajority'
  const forwardedTo = pending.from === null ? null : id
  const releasedAt = round === undefined ? world.count : null
  const isNewTry = read.isResent && obstacle === null
  if (isNewTry || forwardedTo !== read.forwardedTo || obstacle !== read.obstacle)
    noteCommand(observer, 'noted', { ...read, forwardedTo, obstacle, releasedAt })
}

/** Whether a read may need a round of messages, and the server that is asked has not answered it. */
function isUnanswered({ mode, result, asked, readBy }: Read): boolean {
  const isOpen = result === null && asked !== null && !(asked in readBy)
  return isOpen && (mode === 'readIndex' || mode === 'lease')
}

function afterAnswer(observer: StepObserver, answer: DecisionOf<'readAnswered'>): void {
  const { world, raft } = observer
  const sent = findCommand(observer, answer.client, answer.serial)
  if (sent?.result !== null || answer.mode === 'log') return
  // A get has no entry if the option has changed since it was sent.
  const command: Read = isRead(sent) ? sent : { ...sent, ...newRead, mode: answer.mode }
  const basis = basisOfRead(observer, answer.mode)
  // If a server answers twice in different ways, either reply may be the one that arrives.
  const isSame = (command.readBy[raft.id] ?? { basis }).basis === basis
  const applied = world.servers[raft.id]?.server?.lastApplied ?? 0
  const isForwarded = command.forwardedTo !== null && raft.role.type !== 'leader'
  const isConfirmed = basis === 'readIndex' && raft.rules.readWhenApplied
  const readIndex = isForwarded && isConfirmed ? answer.readIndex : null
  const read = { basis: isSame ? basis : null, applied, readIndex, event: world.count }
  const readBy = { ...command.readBy, [raft.id]: read }
  rememberCommand(observer, { ...command, server: raft.id, readBy })
  if (isConfirmed) noteDetail(observer, command.id, raft.id, { type: 'readConfirmed' })
  if (basis === 'local' || basis === 'lease')
    noteDetail(observer, command.id, raft.id, { type: 'readAlone' })
}

/**
 * What the reply to a read relied on. Null if this step doesn't show it, or if a rule is off that a confirmation by a
 * majority needs.
 */
function basisOfRead({ raft, decisions }: StepObserver, mode: ReadMode): ReadBasis | null {
  if (mode === 'local' || mode === 'log') return mode
  const isLeased = decisions.some(({ type }) => type === 'leaseRead')
  const isConfirmed = decisions.some(({ type }) => type === 'readConfirmed')
  // With both decisions or neither, it is not known which of them this read has used.
  if (mode === 'lease' && isLeased === isConfirmed) return null
  if (mode === 'lease' && isLeased) return 'lease'
  const { confirmReads, confirmByNewRounds, echoOnlyWithinTerm, bothHalvesDecide } = raft.rules
  if (!confirmReads && isConfirmed) return 'unconfirmed'
  const isSound = confirmReads && confirmByNewRounds && echoOnlyWithinTerm && bothHalvesDecide
  return isSound === true ? 'readIndex' : null
}
