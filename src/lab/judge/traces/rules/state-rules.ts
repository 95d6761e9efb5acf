import { CannotJudge } from '../../../../core/lib/cannot-judge'
import { cite, entryName, label } from './citations'
import { endOf, isFromLeader } from './delivery'
import {
  type Knowledge,
  maxTermsBack,
  type Position,
  put,
  type ServerFacts,
  type ServerState,
} from './knowledge'
import {
  emptyLog,
  isBehind,
  lacks,
  lastPosition,
  replaceFrom,
  statedEntry,
  type StatedLog,
  termAt,
} from './stated-log'
import {
  checkLimit,
  type Message,
  saysYes,
  type SendEvent,
  type Sent,
  type TraceEvent,
} from '../trace'
import type { Citation } from '../verdict'

type StateEvent = Extract<TraceEvent, { ev: 'state' }>

/** A server shows its variables, or what it has saved. */
export function observeState(run: Knowledge, event: StateEvent): void {
  const server = run.server(event.node)
  const { isSaved, lastIncluded, log: _, ...fields } = event.change
  run.namesSnapshot ||= (lastIncluded?.index ?? 0) > Math.max(0, run.base)
  const old = isSaved ? server.saved : server.state
  const { log, kept } = nextLog(run, old?.log, event)
  const now: ServerState = { ...old, ...fields, log, line: event.line }
  if (isSaved) {
    server.saved = now
    return
  }
  server.state = now
  remarkOnTerm(run, server, old, now)
  if (old === null) remarkOnRestart(run, server, now)
  else {
    checkVoteKept(run, server, old, now)
    checkDeletion(run, server, old, now, kept + 1)
    checkCommitMatched(run, server, old, now)
  }
  if (now.matchIndex !== old?.matchIndex || now.role !== old?.role)
    checkMatchIndex(run, server, now)
  checkCommitted(run, server, now, Math.min(old?.commitIndex ?? 0, kept) + 1)
}

/** `kept` is the last index that the line leaves as it was. */
function nextLog(
  run: Knowledge,
  old: StatedLog | undefined,
  { change: { lastIncluded, log: listed }, line }: StateEvent,
): { readonly log: StatedLog | undefined; readonly kept: number } {
  if (listed === undefined && lastIncluded === undefined) return { log: old, kept: Infinity }
  if ((run.origin ?? 0) < 0)
    throw new CannotJudge(
      line,
      'A state line has a log, but the messages count entries from 0. State lines need them to count from 1.',
    )
  const isRebased = lastIncluded !== undefined && lastIncluded.index !== old?.base.index
  if (listed === undefined && isRebased)
    throw new CannotJudge(
      line,
      'With a new lastIncludedIndex, a state line needs "log": the entries after it.',
    )
  const before = isRebased || old === undefined ? emptyLog(lastIncluded) : old
  if (listed === undefined) return { log: old, kept: Infinity }
  const from = listed.from ?? before.base.index + 1
  if (from <= before.base.index || from > before.last + 1) {
    run.report.gap(
      `logFrom is ${from}, but the log so far has the indexes after ${before.base.index} and up to ${before.last}`,
    )
    return { log: undefined, kept: Infinity }
  }
  // A whole log that may have been compacted is a matter for `ShiftedLogs`.
  const isPlaceKnown = listed.from !== null || !run.compacts
  if (isPlaceKnown && listed.firstEntryIndex && listed.firstEntryIndex !== from)
    run.report.remark(
      'shifted-log',
      `the log is read from index ${from}, but its first entry has index ${listed.firstEntryIndex}.`,
    )
  const { log, added, kept } = replaceFrom(before, from, listed.entries, line)
  run.statedEntries += added.length
  checkLimit('entries', run.statedEntries, line)
  return { log, kept }
}

/** The rules about terms and leaders go by messages, because a state line may be written halfway through a change of role. */
function remarkOnTerm(
  run: Knowledge,
  { name }: ServerFacts,
  old: ServerState | null,
  { currentTerm: term, role, line }: ServerState,
): void {
  if (term === undefined) return
  if (old?.currentTerm !== undefined && term < old.currentTerm)
    run.report.remark(
      'state-term-falls',
      `the currentTerm of ${label(name)} falls from ${old.currentTerm} to ${term}. That is a mistake if the state lines are exact. Only messages are judged for it.`,
    )
  if (role !== 'leader') return
  const first = run.statedLeaders.get(term) ?? put(run.statedLeaders, term, { node: name, line })
  if (first.node !== name)
    run.report.remark(
      'state-two-leaders',
      `${label(name)} has the role of leader in term ${term}, as ${label(first.node)} has in line ${first.line}. That is a mistake if the state lines are exact. Only messages are judged for it.`,
    )
}

/** A server may lose a term or a vote in a crash only if no message has told of it. */
function remarkOnRestart(run: Knowledge, server: ServerFacts, now: ServerState): void {
  const { currentTerm: term, votedFor } = now
  const sent = server.highestBeforeCrash
  if (term === undefined || sent === null) return
  const name = label(server.name)
  const advice =
    'That is a mistake if it has read its disk by then. Only messages are judged for it.'
  const vote = server.votedFor.get(term)
  if (term < sent.term)
    run.report.remark(
      'state-term-falls',
      `${name} restarts in term ${term}, although it sent term ${sent.term} at line ${sent.line}. ${advice}`,
    )
  else if (vote !== undefined && votedFor === null)
    run.report.remark(
      'state-vote-lost',
      `${name} restarts without its vote in term ${term}, which it gave at line ${vote.line}. ${advice}`,
    )
}

function checkVoteKept(
  run: Knowledge,
  { name }: ServerFacts,
  old: ServerState,
  now: ServerState,
): void {
  const { currentTerm: term, votedFor } = now
  if (term === undefined || term !== old.currentTerm) return
  // Some implementations keep their leader in votedFor. And a leader grants no vote, whatever its votedFor is.
  const isHarmless = now.role === 'leader' || votedFor === run.leaderOf(term)
  if (old.votedFor == null || votedFor === old.votedFor || isHarmless) return
  run.report.accuse(
    'vote-changes',
    `${label(name)} changes votedFor from ${old.votedFor} to ${votedFor} within term ${term}`,
    [cite(old.line, name, `has votedFor ${old.votedFor} in term ${term}`)],
  )
}

/** A server may delete an entry only if it conflicts with its leader's log. `index` is the first that may have changed. */
function checkDeletion(
  run: Knowledge,
  { name }: ServerFacts,
  old: ServerState,
  now: ServerState,
  index: number,
): void {
  const term = old.log && termAt(old.log, index)
  const { currentTerm, log } = now
  if (term === undefined || currentTerm === undefined || log === undefined) return
  if (!lacks(log, { index, term })) return
  const isLeader = old.role === 'leader' && old.currentTerm === currentTerm
  const leaderHasEntry = term === currentTerm || run.termInLeaderLog(currentTerm, index) === term
  if (!isLeader && !leaderHasEntry) return
  const entry = entryName({ index, term })
  run.report.accuse(
    'deletes-without-conflict',
    `${label(name)} deletes ${entry}, although ${isLeader ? 'it leads' : 'its leader has that entry too'}`,
    [cite(old.line, name, `has ${entry}`)],
    index,
  )
}

function checkCommitMatched(
  run: Knowledge,
  server: ServerFacts,
  old: ServerState,
  now: ServerState,
): void {
  const { commitIndex: index = 0, currentTerm = -1, log } = now
  const request = server.lastDelivered
  const isRaised = old.commitIndex !== undefined && index > old.commitIndex
  if (!run.hasBeginning || !isRaised || log === undefined) return
  if (request?.message.kind !== 'AppendEntries' || request.message.term !== currentTerm) return
  const matched = server.delivered.get(currentTerm)?.highestEnd ?? 0
  // An entry of the current term can only have come from its leader.
  if (index <= matched || termAt(log, log.last) === currentTerm) return
  const end = endOf(request.message)
  run.report.accuse(
    'commits-unmatched',
    `${label(server.name)} raises commitIndex to ${index}, but its log is known to match the leader's only up to index ${matched}`,
    [cite(request.line, request.src, `sends a request that ends at index ${end}`)],
    index,
  )
}

function checkMatchIndex(
  run: Knowledge,
  server: ServerFacts,
  { role, currentTerm, matchIndex, log }: ServerState,
): void {
  if (role !== 'leader' || currentTerm === undefined || !run.hasBeginning) return
  for (const [name, index] of matchIndex ?? []) {
    const ack = server.acks.get(currentTerm)?.get(name)
    if (name === server.name || index <= Math.max(ack?.index ?? 0, run.base)) continue
    // A reply may tell more than its request asked, such as where the follower's log ends.
    const hasReplied = server.repliesInTerm.get(name) === currentTerm
    if (hasReplied && !isKnownToLack(run.server(name).state, currentTerm, log, index)) continue
    if (hasReplied) doubtOldState(run, name, run.server(name).state?.line ?? 0, index)
    const acknowledged = ack?.index ? `only up to index ${ack.index}` : 'no entry'
    run.report.accuse(
      'match-unproven',
      `${label(server.name)} has matchIndex ${index} for ${label(name)}, which has acknowledged ${acknowledged} in term ${currentTerm}`,
      ack === undefined ? [] : [cite(ack.line, name, `acknowledges up to index ${ack.index}`)],
      index,
    )
  }
}

/** Whether a follower's own state in the leader's term shows that it lacks the leader's entry at an index. */
function isKnownToLack(
  follower: ServerState | null,
  leaderTerm: number,
  leaderLog: StatedLog | undefined,
  index: number,
): boolean {
  if (follower?.currentTerm !== leaderTerm) return false
  if (follower.log === undefined || leaderLog === undefined) return false
  // No log matches an index that the leader itself doesn't have.
  const term = termAt(leaderLog, index) ?? -1
  return term !== 0 && lacks(follower.log, { index, term })
}

function checkCommitted(
  run: Knowledge,
  { name }: ServerFacts,
  { commitIndex = 0, log, line }: ServerState,
  from: number,
): void {
  if (log === undefined) return
  if (commitIndex > log.last)
    return run.report.accuse(
      'commits-unmatched',
      `${label(name)} has commitIndex ${commitIndex}, but its log ends at index ${log.last}`,
      [],
      commitIndex,
    )
  let newest: Position | null = null
  for (let index = Math.max(from, log.base.index + 1); index <= commitIndex; index++) {
    const { term = 0, command = null } = statedEntry(log, index) ?? {}
    const entry = { index, term, command }
    const first = run.committed.get(index)
    if (first === undefined) {
      newest = entry
      run.committed.set(index, { ...entry, node: name, line })
      continue
    }
    if (first.term !== entry.term)
      return run.report.accuse(
        'commits-differently',
        `${label(name)} takes ${entryName(entry)} as committed`,
        [cite(first.line, first.node, `commits ${entryName(first)}`)],
        index,
      )
    if (command !== first.command)
      run.report.remark(
        'state-commands',
        `${label(name)} commits ${entryName(entry)}, but doesn't show the same command for it as ${label(first.node)} in line ${first.line}. That is a mistake, unless one line only shows more, such as a result. Only the commands in messages and apply lines are judged.`,
      )
  }
  if (newest !== null) checkCommitSafe(run, name, newest)
}

/** An entry is safe only if no server that lacks it could be elected, even if all crashed now. */
function checkCommitSafe(run: Knowledge, name: string, entry: Position): void {
  const { majority } = run
  const logs = [...run.members].flatMap((node) => {
    const { saved, state } = run.server(node)
    const { log, line = 0 } = saved ?? state ?? {}
    return log === undefined ? [] : [{ node, log, line, isSaved: saved !== null }]
  })
  if (majority === null || logs.length < run.members.size) return
  for (const rival of logs.filter(({ log }) => lacks(log, entry))) {
    const voters = logs.filter(({ log }) => !isBehind(rival.log, log))
    if (voters.length < majority) continue
    for (const { node, line, log } of voters)
      if (lacks(log, entry)) doubtOldState(run, node, line, entry.index)
    const proof = voters.map(({ node, log, line, isSaved }): Citation => {
      const end = log.last === 0 ? 'is empty' : `ends at ${entryName(lastPosition(log))}`
      return { line, text: `The ${isSaved ? 'saved ' : ''}log of ${label(node)} ${end}` }
    })
    const votes = voters.map(({ node }) => label(node)).join(', ')
    return run.report.accuse(
      'commits-too-early',
      `${label(name)} commits ${entryName(entry)}, but ${label(rival.node)} ${rival.isSaved ? 'has not saved' : 'lacks'} it, and could still be elected by ${votes}`,
      proof,
      entry.index,
    )
  }
}

/** A finding rests on a state that lacks an entry. If the server has acknowledged that entry since, the state is too old. */
function doubtOldState(run: Knowledge, node: string, stateLine: number, index: number): void {
  const acks = [...run.servers.values()].map(({ state, acks: byTerm }) =>
    byTerm.get(state?.currentTerm ?? -1)?.get(node),
  )
  const { holding } = run.server(node)
  if (holding !== null) acks.push({ ...holding, line: holding.ackLine ?? holding.line })
  const newer = acks.find((ack) => ack !== undefined && ack.index >= index && ack.line > stateLine)
  if (newer === undefined) return
  run.report.doubt('old-state', {
    text: `the last state of ${label(node)}, in line ${stateLine}, lacks entry ${index}, but its message in line ${newer.line} says that it has it. Write a state line after each handler that changes a variable. If the recorder does, write "vouches": ["states-at-once"] in the start line.`,
    undermines: 'states-at-once',
    unlessVouched: 'states-at-once',
    allowsPass: true,
  })
}

/** A server must save its term, vote and entries before it says yes or sends as a leader. Only a trace that shows its disk can tell. */
export function checkSaved(run: Knowledge, { sent, request }: SendEvent): void {
  const { saved } = run.server(sent.src)
  if (saved === null) return
  const unsaved = unsavedPart(run, saved, sent.message, request?.message, sent.dest)
  if (unsaved === null) return
  const act = describePromise(sent)
  run.report.accuse('unsaved', `${label(sent.src)} ${act} before it has saved ${unsaved}`, [
    { line: saved.line, text: `This is the last that ${label(sent.src)} has saved` },
  ])
}

function describePromise({ message, dest }: Sent): string {
  if (isFromLeader(message)) return 'sends as a leader'
  if (message.kind === 'RequestVoteReply') return `votes for ${label(dest)}`
  return `says yes to ${label(dest)}`
}

/** Names what the message promises and the disk lacks. Null if all of it is saved. */
function unsavedPart(
  run: Knowledge,
  saved: ServerState,
  message: Message,
  request: Message | undefined,
  dest: string,
): string | null {
  const isYes = saysYes(message)
  if (!isYes && !isFromLeader(message)) return null
  // A yes promises what its request asked for.
  const basis = isYes ? request : message
  if (basis === undefined || !('term' in basis) || basis.term === null) return null
  const { currentTerm = Infinity, votedFor, log } = saved
  if (currentTerm < basis.term) return `term ${basis.term}`
  // In a later term, the server may rightly have replaced the vote and the entries.
  if (currentTerm > basis.term) return null
  if (!isYes) return votedFor === null ? 'its vote for itself' : null
  if (basis.kind === 'RequestVote')
    return votedFor !== undefined && votedFor !== dest ? 'that vote' : null
  if (basis.kind !== 'AppendEntries' || log === undefined) return null
  const matchIndex = 'matchIndex' in message ? message.matchIndex : null
  const index = Math.min(endOf(basis), matchIndex ?? Infinity)
  const term = run.termInLeaderLog(basis.term, index)
  const isUnsaved = log.last < index || (term !== null && lacks(log, { index, term }))
  return isUnsaved ? `entry ${index}` : null
}

/** A crash loses an unsaved term, and the server's unsaved votes for itself. `checkSaved` has made sure that no promise rests on them. */
export function forgetUnsaved(server: ServerFacts): void {
  server.state = null
  const { saved, highestSent } = server
  if (saved?.currentTerm === undefined || highestSent === null) return
  const firstLost = saved.currentTerm + (saved.votedFor === null ? 0 : 1)
  const lowest = Math.max(firstLost, highestSent.term - maxTermsBack)
  for (let term = highestSent.term; term >= lowest; term--) {
    if (server.votedFor.get(term)?.node !== server.name) continue
    server.votedFor.delete(term)
    server.candidacies.delete(term)
  }
  if (saved.currentTerm < highestSent.term)
    server.highestSent = { term: saved.currentTerm, line: saved.line }
}
