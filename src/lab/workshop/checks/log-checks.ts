import { firstDifference, isSameEntry } from '../server/learner-values'
import { lastIndexOf, type MessageOf } from '../server/messages'
import type { EffectOf, Step } from '../server/step'
import type { Facts, Log } from './facts'
import { accuse, entryName, fieldClue, type Finding } from './finding'

/** Matches the lines that write to the disk. */
const saving = /persist|save\w*\(/i

/** A leader only appends. Any other server copies its leader's entries, and deletes only those that conflict. */
export function checkLogChange(facts: Facts, step: Step): Finding | null {
  const { before, after } = step
  if (after.role === 'leader') return checkLeaderLog(facts, step, after.currentTerm)
  if (after.log === before.log || !facts.hasLogs) return null
  const index = firstDifference(before.log, after.log)
  const appendsAndStepsDown =
    before.role === 'leader' &&
    index === before.log.length &&
    after.log.at(-1)?.term === before.currentTerm
  if (appendsAndStepsDown) return checkLeaderLog(facts, step, before.currentTerm)
  const leader = facts.leaders.get(after.currentTerm)
  const deleted = before.log[index]
  if (deleted !== undefined && (leader === undefined || leader.log[index]?.term === deleted.term)) {
    const reason =
      leader === undefined
        ? `term ${after.currentTerm} has no leader`
        : `the leader ${leader.id} has that entry too`
    const text = `${index < after.log.length ? 'overwrites' : 'deletes'} entry ${index}, although ${reason}`
    return accuse(step, 'deletes-without-conflict', text, { variable: 'log', index })
  }
  return index < after.log.length ? checkCopies(step, leader, index) : null
}

function checkLeaderLog(facts: Facts, step: Step, term: number): Finding | null {
  const { log } = step.after
  const leader = facts.leaders.get(term)
  if (leader === undefined || leader.log === log) return null
  const kept = firstDifference(leader.log, log)
  if (kept < leader.log.length) {
    const text = `${kept < log.length ? 'overwrites' : 'deletes'} entry ${kept}, although it leads`
    return accuse(step, 'leader-rewrites', text, { variable: 'log', index: kept })
  }
  leader.log = log
  const index = log.findIndex((entry, at) => at >= kept && entry.term !== term)
  if (index < 0) return null
  const text = `leads term ${term}, but gives its new entry ${index} the term ${log[index]?.term}`
  return accuse(step, 'entry-differs', text, { variable: 'log', index })
}

/** A follower's log must be its leader's up to its last new entry (Log Matching, §5.3). */
function checkCopies(
  step: Step,
  leader: { readonly id: string; readonly log: Log } | undefined,
  firstNew: number,
): Finding | null {
  const { log, role, currentTerm } = step.after
  const index = firstDifference(log, leader?.log ?? [])
  if (index === log.length) return null
  const clue = { variable: 'log', index: Math.max(index, firstNew) }
  const request = step.received?.message
  if (request?.type === 'AppendEntries' && request.term !== currentTerm) {
    const text = `stores entries from a request of term ${request.term}, although its currentTerm is ${currentTerm}`
    return accuse(
      step,
      request.term < currentTerm ? 'accepts-older-term' : 'entry-differs',
      text,
      clue,
    )
  }
  if (leader === undefined || step.received === null) {
    const text = `appends ${entryName(log[firstNew])}, although it is a ${role}`
    return accuse(step, 'appends-without-leading', text, clue)
  }
  const where = `at index ${index}, where the leader ${leader.id} has ${entryName(leader.log[index])}`
  const isKept = isSameEntry(step.before.log[index], log[index])
  const act = isKept ? `stores entry ${firstNew}, but keeps` : 'stores'
  return accuse(step, 'entry-differs', `${act} ${entryName(log[index])} ${where}`, clue)
}

/** Only a term's leader sends AppendEntries, and it states its log truly. */
export function checkAppendRequest(
  facts: Facts,
  step: Step,
  effect: EffectOf<'send'>,
): Finding | null {
  const { envelope, disk } = effect
  const { message, from } = envelope
  if (message.type !== 'AppendEntries') return null
  const { term, leaderCommit } = message
  const { role, currentTerm, commitIndex } = step.after
  const leader = facts.leaders.get(term)
  if (term !== currentTerm && leader?.id !== from) {
    const text = `sends AppendEntries with term ${term}, but its currentTerm is ${currentTerm}`
    return accuse(step, 'misstates', text, fieldClue(effect, 'term'))
  }
  if (leader?.id !== from) {
    const text = `sends AppendEntries in term ${term}, although it is a ${role}`
    return accuse(step, 'leads-unelected', text, {
      // A new term is a good reason for a new role.
      variable: currentTerm === step.before.currentTerm ? 'role' : undefined,
      stack: effect.stack.slice(effect.stack.length > 1 ? 1 : 0),
    })
  }
  if (
    disk !== null &&
    (disk.currentTerm < term || (disk.currentTerm === term && disk.votedFor === null))
  ) {
    const unsaved = disk.currentTerm < term ? `term ${term}` : 'its vote for itself'
    const leads = accuse(step, 'unsaved', `sends as a leader before it has saved ${unsaved}`, {
      effect,
    })
    const candidacy = facts.of(from).votes.get(term)?.step ?? step
    if (
      candidacy === step ||
      (candidacy.disk?.votedFor === from && candidacy.disk.currentTerm === term)
    )
      return leads
    const text = `starts an election, but does not save ${unsaved}`
    const variable = candidacy.after.votedFor === from ? 'currentTerm' : 'votedFor'
    const unsavedVote = accuse(candidacy, 'unsaved', text, { variable, pattern: saving })
    return { ...unsavedVote, consequence: leads }
  }
  leader.sentUpTo = Math.max(leader.sentUpTo, lastIndexOf(message))
  let flaw = facts.hasLogs ? flawOf(message, leader.log) : null
  if (leaderCommit > commitIndex && !facts.confirmCommit(leader.log, leaderCommit, term))
    flaw ??= ['leaderCommit', `leaderCommit ${leaderCommit}, but its commitIndex is ${commitIndex}`]
  if (flaw === null) return null
  const [field, text] = flaw
  const finding = accuse(
    step,
    'misstates',
    `sends AppendEntries with ${text}`,
    fieldClue(effect, field),
  )
  // A field of the learner's own may mark a heartbeat whose other fields mean nothing.
  return message.entries.length === 0 ? facts.unlessExcused(envelope, finding) : finding
}

function flawOf(
  { prevLogIndex, prevLogTerm, entries }: MessageOf<'AppendEntries'>,
  log: Log,
): readonly [field: string, text: string] | null {
  const previous = log[prevLogIndex]
  if (previous === undefined)
    return [
      'prevLogIndex',
      `prevLogIndex ${prevLogIndex}, but the last index of its log is ${log.length - 1}`,
    ]
  if (previous.term !== prevLogTerm)
    return [
      'prevLogTerm',
      `prevLogIndex ${prevLogIndex} and prevLogTerm ${prevLogTerm}, but log[${prevLogIndex}] has term ${previous.term}`,
    ]
  const offset = entries.findIndex((entry, at) => !isSameEntry(entry, log[prevLogIndex + 1 + at]))
  if (offset < 0) return null
  const index = prevLogIndex + 1 + offset
  return [
    'entries',
    `prevLogIndex ${prevLogIndex}, so entries[${offset}] must be log[${index}]. It is ${entryName(entries[offset])}, but the log has ${entryName(log[index])} there`,
  ]
}

interface Acceptance {
  readonly request: MessageOf<'AppendEntries'>
  /** The reply's matchIndex, or else the end of the request. */
  readonly stated: number
  /** The index up to which the yes vouches for the request. */
  readonly promised: number
}

/** Null unless the message says yes to an AppendEntries. */
function acceptance({ envelope: { message, request } }: EffectOf<'send'>): Acceptance | null {
  const isYes = message.type === 'AppendEntriesReply' && message.success
  if (!isYes || request?.message.type !== 'AppendEntries') return null
  const end = lastIndexOf(request.message)
  const stated = message.matchIndex ?? end
  return { request: request.message, stated, promised: Math.min(end, stated) }
}

/** A follower says yes only to a request of its term that fits its log. */
export function checkConsistency(
  facts: Facts,
  step: Step,
  effect: EffectOf<'send'>,
): Finding | null {
  const accepted = acceptance(effect)
  if (accepted === null) return null
  const { term, prevLogIndex: index, prevLogTerm } = accepted.request
  const { currentTerm, log } = step.before
  if (term < currentTerm) {
    const text = `says yes to a request of term ${term}, although it has reached term ${currentTerm}`
    return accuse(step, 'accepts-older-term', text, { effect, pattern: /[<>=] currentTerm\b/ })
  }
  if (!facts.hasLogs || accepted.promised < index || log[index]?.term === prevLogTerm) return null
  const truth =
    index < log.length
      ? `its log[${index}] has term ${log[index]?.term}`
      : `its log ends at index ${log.length - 1}`
  const text = `says yes to a request with prevLogIndex ${index} and prevLogTerm ${prevLogTerm}, although ${truth}`
  const clue = { effect, index, pattern: /\bif\b.*prevLog(Index|Term)/ }
  return facts.unlessExcused(effect.envelope, accuse(step, 'accepts-mismatch', text, clue))
}

/** A yes promises that the entries are in the log, and on the disk. */
export function checkStored(facts: Facts, step: Step, effect: EffectOf<'send'>): Finding | null {
  const accepted = acceptance(effect)
  if (accepted === null) return null
  const { envelope, disk } = effect
  const { request, promised, stated } = accepted
  const { log, currentTerm } = step.after
  const saysYes = `says yes to ${envelope.to}`
  if (disk !== null && disk.currentTerm < request.term) {
    const lapse = currentTerm < request.term ? 'taken on and saved' : 'saved'
    const text = `${saysYes} before it has ${lapse} term ${request.term}`
    return accuse(step, 'unsaved', text, { effect, variable: 'currentTerm' })
  }
  const leaderLog = facts.leaders.get(request.term)?.log
  if (!facts.hasLogs || leaderLog === undefined || facts.doubts.has(envelope)) return null
  const lacks = (each: Log, index: number) =>
    index > 0 && (index >= each.length || each[index]?.term !== leaderLog[index]?.term)
  if (lacks(log, promised)) {
    const index = firstDifference(leaderLog, log)
    // It has taken a part, and may have said so. Then it is up to the leader.
    const isPartial = index > request.prevLogIndex + 1 && index === log.length
    if (isPartial && envelope.unread.length > 0) return null
    const text = `${saysYes}, but has not stored entry ${index}: the request has ${entryName(leaderLog[index])} there, and its log has ${entryName(log[index])}`
    return facts.unlessExcused(
      envelope,
      accuse(step, 'accepts-without-storing', text, { effect, variable: 'log', index }),
    )
  }
  if (disk !== null && lacks(disk.log, promised)) {
    const text = `${saysYes} before it has saved entry ${firstDifference(leaderLog, disk.log)}`
    const clue = { effect, variable: 'log', pattern: saving }
    return facts.unlessExcused(envelope, accuse(step, 'unsaved', text, clue))
  }
  // A Raft may count its matchIndex in another way, or never read it.
  if (lacks(log, stated)) {
    const text = `replies with matchIndex ${stated}, but its log matches the leader's only up to index ${firstDifference(leaderLog, log) - 1}`
    facts.doubts.set(envelope, accuse(step, 'acks-too-much', text, fieldClue(effect, 'matchIndex')))
  }
  return null
}
