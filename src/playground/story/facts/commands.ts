import type { DecisionOf } from '../../../core/explain/phrase'
import { configurationAt } from '../../../core/explain/configuration-at'
import { entries } from '../../../core/lib/persistent-map'
import { commitRules, termAt, type RaftNode } from '../../../core/raft/index'
import type { ServerDecision } from '../../../core/server/step'
import { commandAt, commandId } from '../../../core/server/sent-command'
import {
  copiesAmong,
  copiesOf,
  isCommitWeak,
  positionAt,
  recounted,
  tooFewCopiesOf,
} from './copies'
import { forwardOf, isRead, isWrite } from './command-kinds'
import { noteDetail } from './details'
import type { Command, CommandStage, Write } from './fact'
import { note, remember, type Observer, type StepObserver } from './observer'
import { reachOf } from './reach'

/** A write that no leader has appended yet. */
export const newWrite = {
  kind: 'write',
  entry: null,
  copies: null,
  tooFew: null,
  appendedAt: null,
  committedAt: null,
  lastToConfirm: null,
  reply: null,
  repeat: null,
  isReplaced: false,
  isFromRetry: false,
  isCommitWeak: false,
  inherited: null,
  overtaken: null,
  waiting: null,
} as const satisfies Partial<Write>

/** Follows the commands through one decision of a server. */
export function followCommands(observer: StepObserver, decision: ServerDecision): void {
  const { world, known, raft } = observer
  switch (decision.type) {
    case 'proposed':
      return afterProposal(observer, decision)
    case 'appended':
      for (const command of storedIn(observer, decision.lastIndex - decision.added + 1))
        afterCopy(observer, 'copied', command)
      return
    case 'matchAdvanced':
      for (const command of storedIn(observer, decision.matchIndex, decision.matchIndex))
        if (command.obstacle !== null) afterCopy(observer, 'confirmed', command)
      return
    case 'commitLearned':
      for (const command of storedIn(observer, decision.fromIndex, decision.toIndex))
        if (command.committedAt !== null)
          noteCommand(observer, 'learned', recounted(world, command))
      return
    case 'applied':
      if (raft.role.type === 'leader') afterExecution(observer, decision)
      return
    case 'clientRefused': {
      const command = findCommand(observer, decision.client, decision.serial)
      if (decision.because === 'lostLeadership' && command && forwardOf(command) === null)
        rememberCommand(observer, { ...command, refusedBy: raft.id })
      return
    }
    case 'truncated':
      for (const command of known.commands.filter(isWrite))
        if (command.entry?.term === decision.oldTerm && command.entry.index >= decision.fromIndex)
          rememberCommand(observer, { ...command, isReplaced: true })
      return
    default:
  }
}

/** The commands whose entries a server has between two indexes. */
function storedIn({ known, raft }: StepObserver, first: number, last = Infinity) {
  return known.commands
    .filter(isWrite)
    .filter(
      ({ entry }) =>
        entry !== null &&
        first <= entry.index &&
        entry.index <= last &&
        termAt(raft.log, entry.index) === entry.term,
    )
}

function afterCopy(observer: StepObserver, stage: CommandStage, command: Write): void {
  if (command.committedAt !== null || command.entry === null) return
  const copies = copiesOf(observer.world, observer.raft, command.entry)
  noteCommand(observer, stage, { ...command, copies })
}

function afterProposal(observer: StepObserver, decision: DecisionOf<'proposed'>): void {
  const { world, known, raft, lost } = observer
  const entry = { index: decision.index, term: decision.term }
  // The entry may have been replaced later in the same step.
  if (termAt(raft.log, entry.index) !== entry.term || known.commands.every(isOver)) return
  const id = commandAt(raft.log, entry.index)?.id
  const sent = known.commands.find((each) => each.id === id)
  if (sent === undefined) return
  // A read goes through the log if the option has changed since it was sent.
  const command = isWrite(sent) ? sent : { ...sent, ...newWrite }
  // A retry adds a copy of the entry, which matters only when it is executed.
  if (command.committedAt !== null || command.entry?.term === entry.term) {
    const type = command.committedAt === null ? 'appendedWhileWaiting' : 'appendedAgain'
    if (command.repeat === null) noteDetail(observer, command.id, raft.id, { type })
    return
  }
  const copies = copiesOf(world, raft, entry)
  const overtaken = known.commands
    .filter(({ from, asked, isResent }) => from < command.from && asked === raft.id && !isResent)
    .filter(isWrite)
    .find((each) => each.entry === null && !command.isResent && isInFlight(observer, each))
  noteCommand(observer, 'appended', {
    ...command,
    server: raft.id,
    entry,
    appendedAt: world.count,
    overtaken: overtaken?.operation ?? null,
    copies,
    obstacle: reachOf(world, raft.id, commitRules(raft.rules)).isQuorum ? null : 'noMajority',
    isReplaced: false,
    isFromRetry: command.entry !== null || (command.isResent && known.lastAct > command.from),
    isCommitWeak: isCommitWeak(raft, copies.configuration),
  })
  for (const { message } of lost)
    if (message.type === 'AppendEntries' && message.entries.length > 0)
      noteDetail(observer, command.id, message.to, { type: 'copyLost' })
}

export function isInFlight({ world }: Observer, { id }: Command): boolean {
  return [...entries(world.inFlight)].some(
    ([, { message }]) => 'serial' in message && commandId(message.from, message.serial) === id,
  )
}

/** A leader executes a command's entry, or a later copy of it. */
function afterExecution(observer: StepObserver, execution: DecisionOf<'applied'>): void {
  const { world, known, raft, decisions } = observer
  const { client, serial, index, kind, isRetry, reply } = execution
  const open = findCommand(observer, client, serial)
  if (open?.kind !== 'write' || open.entry === null) return
  if (open.committedAt !== null) {
    const isNews = kind === 'write' && index > open.entry.index && open.repeat === null
    const repeat = isRetry ? 'remembered' : 'executed'
    if (isNews && reply.type !== 'expired')
      noteCommand(observer, 'repeated', { ...open, server: raft.id, repeat })
    return
  }
  const commit = decisions.find((each) => each.type === 'committed' && each.toIndex >= index)
  const trigger = commit && decisions[decisions.indexOf(commit) - 1]
  const configuration = configurationAt(raft, decisions, commit ?? execution)
  const entry = positionAt(world, raft, index) ?? { index, term: raft.currentTerm }
  const committed = [open, ...storedIn(observer, 1, raft.commitIndex)]
  const waiting = known.commands
    .filter(isWrite)
    .find((each) => !committed.includes(each) && isStuckInLog(each))
  noteCommand(observer, 'committed', {
    ...open,
    server: raft.id,
    entry,
    copies: copiesAmong(world, configuration, entry),
    tooFew: tooFewCopiesOf(world, raft, configuration, entry),
    obstacle: null,
    committedAt: world.count,
    lastToConfirm: trigger?.type === 'matchAdvanced' ? trigger.follower : null,
    reply,
    repeat: isRetry ? 'only' : null,
    inherited: entry.term < raft.currentTerm ? howInherited(raft) : null,
    waiting: waiting?.operation ?? null,
  })
}

function howInherited({ rules, log, commitIndex, currentTerm }: RaftNode): Write['inherited'] {
  if (rules.commitOnlyOwnTerm) return 'withLater'
  return (termAt(log, commitIndex) ?? currentTerm) < currentTerm ? 'byCounting' : null
}

export function isStuckInLog({ entry, obstacle, result, isReplaced }: Write): boolean {
  return entry !== null && obstacle !== null && result === null && !isReplaced
}

/** Whether a command has ended, and has no entry that may still be committed. */
export function isOver(command: Command): boolean {
  if (command.result === null) return false
  return isRead(command) || command.entry === null || command.committedAt !== null
}

export function findCommand({ known }: Observer, client: string, serial: number) {
  return known.commands.find(({ id }) => id === commandId(client, serial))
}

export function rememberCommand(observer: Observer, command: Command): void {
  const commands = observer.known.commands.map((each) => (each.id === command.id ? command : each))
  remember(observer, { commands })
}

export function noteCommand(observer: Observer, stage: CommandStage, command: Command): void {
  rememberCommand(observer, command)
  note(observer, { type: 'command', stage, command })
}
