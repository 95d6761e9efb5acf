import { listed } from '../../../core/explain/words'
import { firstDifference, isSameCommand } from '../server/learner-values'
import { commandName } from '../server/literal'
import type { EffectOf, Step } from '../server/step'
import type { Facts, Log } from './facts'
import { accuse, entryName, type Finding } from './finding'

/** A leader's matchIndex covers only what the follower has really stored in this term. */
export function checkMatchIndex(facts: Facts, step: Step): Finding | null {
  const { matchIndex, log, currentTerm } = step.after
  if (matchIndex === step.before.matchIndex) return null
  for (const [id, index] of Object.entries(matchIndex)) {
    if (id === step.move.server || index <= 0 || index === step.before.matchIndex[id]) continue
    const isNewLeader = step.before.role !== 'leader'
    if (facts.holders(log, index, currentTerm).includes(id)) continue
    // A committed entry stays, so knowledge of it from an earlier term holds.
    const term = facts.committed[index]?.term
    if (isNewLeader && term !== undefined && facts.of(id).log[index]?.term === term) continue
    const truth = describeLack(facts, step, id)
    const act = isNewLeader
      ? `begins to lead with matchIndex ${index} for ${id}`
      : `sets matchIndex for ${id} to ${index}`
    const text = `${act}, but ${truth}${describeOldReply(step)}`
    return accuse(step, 'match-unproven', text, { variable: 'matchIndex', index })
  }
  return null
}

/** The first entry of a leader that a follower lacks. */
function describeLack(facts: Facts, { after, disk }: Step, id: string): string {
  const { logs, storedIn } = facts.of(id)
  const theirs = logs.get(after.currentTerm)
  if (theirs === undefined) return `${id} has acknowledged nothing in term ${after.currentTerm}`
  const index = firstDifference(after.log, theirs)
  if (index === after.log.length) return `its own log ends at index ${index - 1}`
  const storing = storedIn.get(index)
  if (
    disk !== null &&
    storing !== undefined &&
    storing.after.log[index]?.term === after.log[index]?.term
  )
    return `${id} has not saved entry ${index}, which it took in move ${storing.number}`
  if (index === theirs.length) return `${id}'s log ends at index ${index - 1}`
  return `${id} has another entry at index ${index}: ${entryName(theirs[index])}`
}

function describeOldReply({ received, after }: Step): string {
  const request = received?.request?.message
  const isOld = request?.type === 'AppendEntries' && request.term < after.currentTerm
  return isOld ? `. The reply answers a request of term ${request.term}` : ''
}

export function checkCommitInLog(step: Step): Finding | null {
  const { commitIndex, log } = step.after
  if (commitIndex < log.length) return null
  const text = `has commitIndex ${commitIndex}, but its log ends at index ${log.length - 1}`
  const variable = commitIndex === step.before.commitIndex ? 'log' : 'commitIndex'
  return accuse(step, 'commits-unmatched', text, { variable })
}

/** commitIndex covers only entries that are committed. */
export function checkCommit(facts: Facts, step: Step): Finding | null {
  const { commitIndex: index, log, currentTerm, role } = step.after
  if (index <= step.before.commitIndex) return null
  const isCommitted = facts.confirmCommit(log, index, currentTerm)
  // The crash may have prevented the save that this commit counts on.
  if (step.isCut && firstDifference(log, step.disk?.log ?? log) < log.length) return null
  const clue = { variable: 'commitIndex', index }
  const raises = `raises commitIndex to ${index}`
  if (role !== 'leader') {
    const reason = isCommitted
      ? describeUnmatched(facts, step)
      : describeUncommitted(facts, log, index)
    return reason === null
      ? null
      : accuse(step, 'commits-unmatched', `${raises}, but ${reason}`, clue)
  }
  if (isCommitted) return null
  const holders = facts.holders(log, index, currentTerm)
  if (holders.length >= facts.majority) {
    const text = `${raises} in term ${currentTerm}, although that entry has term ${log[index]?.term}, and no entry of term ${currentTerm} is on a majority`
    return accuse(step, 'commit-of-older-term', text, clue)
  }
  if (holders.length + 1 === facts.majority && !holders.includes(step.move.server)) {
    const appending = facts.of(step.move.server).storedIn.get(index) ?? step
    const text = `appends entry ${index} without saving it, and counts that copy when it commits the entry in move ${step.number}`
    return accuse(appending, 'commits-too-early', text, { variable: 'log', index })
  }
  const who =
    holders.length === 0
      ? 'no server has'
      : `only ${listed(holders)} ${holders.length === 1 ? 'has' : 'have'}`
  const text = `${raises}, although ${who} ${step.disk === null ? 'stored' : 'saved'} that entry in term ${currentTerm}. It needs ${facts.majority} of ${facts.ids.length}`
  return accuse(step, 'commit-without-majority', text, clue)
}

function describeUncommitted({ committed }: Facts, log: Log, index: number): string {
  if (index >= committed.length) return `entry ${index} is not committed`
  return `it has ${entryName(log[index])} at index ${index}, and the committed entry is ${entryName(committed[index])}`
}

/** A follower may be right by luck. Only with Figure 2's messages alone is it certain what it can know. */
function describeUnmatched(facts: Facts, { received, after, move }: Step): string | null {
  const isPlain = received?.message.type === 'AppendEntries' && received.unread.length === 0
  const matched = facts.of(move.server).matched.get(after.currentTerm) ?? 0
  if (!isPlain || facts.hasOwnTypes || after.commitIndex <= matched) return null
  return `the leader's requests have shown their logs to match only up to index ${matched}`
}

/** A server applies the committed entries of its log in order. It may leave out those that change nothing. */
export function checkApply(facts: Facts, step: Step, effect: EffectOf<'apply'>): Finding | null {
  const { index, command } = effect
  const { log, currentTerm } = step.after
  const server = facts.of(step.move.server)
  const last = server.lastApplied
  server.lastApplied = index
  const clue = { effect, index }
  const isLeftOut = command == null && !isFirstWrite(log, index)
  if (index >= log.length || (!isLeftOut && !isSameCommand(command, log[index]?.command))) {
    const truth =
      index < log.length
        ? `log[${index}] has ${commandName(log[index]?.command)}`
        : `its log ends at index ${log.length - 1}`
    const text = `calls apply with index ${index} and ${commandName(command)}, but ${truth}`
    return accuse(step, 'applies-wrong-entry', text, clue)
  }
  if (!facts.confirmCommit(log, index, currentTerm))
    return accuse(
      step,
      'applies-wrong-entry',
      `applies index ${index}, but ${describeUncommitted(facts, log, index)}`,
      clue,
    )
  const order = { ...clue, variable: 'lastApplied' }
  if (last !== null && index <= last) {
    const text =
      index === last ? `applies index ${index} again` : `applies index ${index} after index ${last}`
    return accuse(step, 'applies-out-of-order', text, order)
  }
  if (command?.type === 'write' && !isFirstWrite(log, index)) {
    const undone = log.slice(0, index).findLast((entry) => entry.command?.type === 'write')?.command
    const text = `applies ${commandName(command)} a second time, at index ${index}. That undoes ${commandName(undone)}`
    if (undone?.id !== command.id) return accuse(step, 'applies-twice', text, clue)
  }
  // A Raft may save a state machine of its own, and go on from there.
  const isAfterRestart = last === null && server.hasRestarted
  if (isAfterRestart && server.savesOwnFields) return null
  const since = isAfterRestart ? ' since it started again with an empty state machine' : ''
  for (let skipped = (last ?? 0) + 1; skipped < index; skipped++)
    if (isFirstWrite(log, skipped))
      return accuse(
        step,
        'applies-out-of-order',
        `applies index ${index}, but has skipped index ${skipped}${since}`,
        order,
      )
  return null
}

/** False for a read, a no-op, and a second copy of a write. */
function isFirstWrite(log: Log, index: number): boolean {
  const command = log[index]?.command
  return (
    command?.type === 'write' &&
    log.findIndex((entry) => entry.command?.id === command.id) === index
  )
}

/** A write is answered only once it is committed, and refused only if it never will be. */
export function checkAnswer(
  facts: Facts,
  step: Step,
  effect: EffectOf<'answer' | 'refusal'>,
): Finding | null {
  const { call } = effect
  if (call.type === 'read') return null
  const { log, currentTerm } = step.after
  const index = log.findIndex(({ command }) => command?.id === call.id)
  if (effect.type === 'refusal') {
    if (index < 0) return null
    const text = `appends ${commandName(call)}, but returns false, which tells the client that the write is refused`
    return accuse(step, 'wrong-answer', text, { pattern: /\breturn\b/ })
  }
  if (facts.confirmCommit(log, index, currentTerm)) return null
  if (facts.committed.some(({ command }) => command?.id === call.id)) return null
  const truth = index < 0 ? 'that write is not in its log' : `its entry ${index} is not committed`
  return accuse(
    step,
    'wrong-answer',
    `tells a client that ${commandName(call)} is done, but ${truth}`,
    { effect },
  )
}
