import { wholeAndInOrder } from '../../../../core/lib/assumptions'
import { checkApply } from './apply-rules'
import { label } from './citations'
import { deliver, isFromLeader, type LeaderMessage, matchRequest, termOf } from './delivery'
import { checkCandidacy } from './election-rules'
import {
  type Knowledge,
  maxFirstTerm,
  put,
  type ServerFacts,
  type Span,
  type Transit,
} from './knowledge'
import { checkLeader } from './leader-rules'
import { checkReply, checkTermKept, limitCredits } from './reply-rules'
import { checkSaved, forgetUnsaved, observeState } from './state-rules'
import {
  isReply,
  type Message,
  type MessageOf,
  type SendEvent,
  type Sent,
  type TraceEntry,
  type TraceEvent,
} from '../trace'

/** Checks one event against what is known, and adds what it proves. */
export function observe(run: Knowledge, event: TraceEvent): void {
  switch (event.ev) {
    case 'send':
      return observeSend(run, event)
    case 'recv':
      run.hasRecv = true
      return deliver(run, run.transits[event.sent.serial] ?? null, event.line)
    case 'crash':
      return crash(run.server(event.node), event.line)
    case 'boot':
      return boot(run, run.server(event.node), event.line)
    case 'apply':
    case 'state':
      if (run.server(event.node).status === 'down') return skipReport(run, event)
      return event.ev === 'apply' ? checkApply(run, event) : observeState(run, event)
    case 'finding':
      return run.report.accuse(event.rule, event.text, [])
    case 'gap':
      return run.report.gap(event.reason)
    case 'other':
      run.hasSkippedStates ||= event.skipped === 'state'
      if (event.skipped === 'recv') {
        run.hasRecv = true
        run.hasUnknownDelivery = true
      }
  }
}

function observeSend(run: Knowledge, event: SendEvent): void {
  const { sent, line, entries, commitIndex } = event
  const message = sent.message.kind === 'zombie' ? sent.message.original : sent.message
  run.transits[sent.serial] = null
  if (message.kind === 'client' || message.kind === 'unreadable') return
  if (entries.some((entry) => entry.skipsIndex)) {
    run.mayLackEntries = true
    run.report.remark(
      'entry-skips-index',
      "an entry's own index is higher than its place after prevLogIndex. It is judged by its place, so record all entries of a message.",
    )
  }
  const { counts } = run
  const server = run.server(sent.src)
  // A zombie's message comes from an instance that was killed. The trace marks it, or it follows a crash line.
  const isMarked = sent.message.kind === 'zombie'
  const isZombie = isMarked || server.status === 'down'
  const transit: Transit = {
    sent,
    message,
    isZombie,
    pairingNeeds: event.isRequestCertain ? [] : wholeAndInOrder,
    request: null,
    commitIndex,
    mayHideCommit: event.mayHideCommit,
    spans: spansOf(message, entries),
    credits: null,
    deliveredLine: null,
    unanswered: 0,
    termBefore: null,
    holdingBefore: null,
  }
  run.transits[sent.serial] = transit
  if (message.kind === 'RequestVote' || isFromLeader(message)) {
    // A leader may have any entry of its own term.
    if (message.kind !== 'RequestVote') server.mayHave.set(message.term, Infinity)
    if (!isZombie) checkRequest(run, sent, message, entries)
  } else if ('term' in message) {
    transit.request = matchRequest(run, transit, event.request)
    if (!isZombie) counts[transit.request === null ? 'unmatchedReplies' : 'matchedReplies']++
    checkReply(run, transit)
    if (event.isIndexUnchecked) limitCredits(run, transit)
  }
  if (!isZombie) {
    checkSaved(run, event)
    const term = termOf(message) ?? -1
    if (term > (server.highestSent?.term ?? -1)) server.highestSent = { term, line }
    count(run, message, entries)
  } else if (isMarked) counts.zombies++
  else if ('term' in message) skipWhileDown(run, server, event)
  if (!run.hasRecv) deliver(run, transit, line)
}

function skipReport(run: Knowledge, { ev, node }: { ev: string; node: string }): void {
  run.counts.whileDown++
  run.report.remark(
    'no-boot',
    `this ${ev} line of ${label(node)} follows its crash, and is not judged. If it has restarted, a boot line is missing.`,
  )
}

/** A killed server may still finish what it was doing. If it answers a newer request, or wins an election, it is alive. */
function skipWhileDown(run: Knowledge, server: ServerFacts, { sent, request }: SendEvent): void {
  const { message } = sent
  const { crashLine } = server
  run.counts.whileDown++
  if (isReply(message)) server.openAtCrash--
  const asked = request ?? (server.openAtCrash < 0 ? server.lastDelivered : null)
  const answers = isReply(message) && asked !== null && asked.line > crashLine
  const isElected =
    isFromLeader(message) &&
    message.term > (server.highestSent?.term ?? 0) &&
    server.votes.has(message.term)
  const skipped = `after its crash at line ${crashLine}, and is not judged. If it has restarted, a boot line is missing or late: write it before the server starts.`
  if (!answers && !isElected)
    return run.report.remark('no-boot', `${label(sent.src)} sends ${skipped}`)
  run.report.doubt('no-boot', {
    text: `${label(sent.src)} ${answers ? 'answers a request from' : 'wins an election'} ${skipped} If the killed instance still runs, give its lines "zombie": true.`,
    undermines: 'no-missing-lines',
  })
}

function checkRequest(
  run: Knowledge,
  sent: Sent,
  message: MessageOf<'RequestVote'> | LeaderMessage,
  entries: readonly TraceEntry[],
): void {
  const server = run.server(sent.src)
  // Servers boot one after another, so the first candidate may ask some that have no boot line yet.
  const hasLeader = run.leaders.size > 0 || isFromLeader(message)
  const areMembersKnown = run.members.size > 0 && hasLeader
  const isBetweenMembers = run.members.has(sent.src) && run.members.has(sent.dest)
  if (run.listedMembers.size > 0 && !run.membersChange && !isBetweenMembers)
    run.report.doubt('stranger', {
      text: `${label(run.members.has(sent.src) ? sent.dest : sent.src)} is not among the start line's nodes. Give each server one name. If it is a new server, write "membersChange": true there.`,
      undermines: [
        'two-votes',
        'two-leaders',
        'accepts-mismatch',
        'applies-out-of-order',
        'applies-wrong-entry',
      ],
      allowsPass: true,
    })
  if (run.listedMembers.size > 0) noteStrangers(run, sent)
  if (areMembersKnown && !isBetweenMembers) run.membersChange = true
  if (message.kind === 'RequestVote') run.mayHaveBegunAgain ||= isNewBeginning(run, server, message)
  checkTermKept(run, server, message.term, server.highestBeforeCrash)
  if (message.kind === 'RequestVote') checkCandidacy(run, sent, message)
  else checkLeader(run, sent, message, entries)
}

function noteStrangers(
  { listedMembers: members, strangers, addressees }: Knowledge,
  { src, dest, message }: Sent,
): void {
  for (const name of [src, dest])
    if (!members.has(name) && !strangers.has(name)) strangers.set(name, false)
  const key = `${message.kind} ${src}`
  const names = addressees.get(key) ?? put(addressees, key, new Set([src]))
  if (!members.has(src) || names.has(dest)) return
  names.add(dest)
  if (![...members].every((member) => names.has(member))) return
  for (const name of names) if (!members.has(name)) strangers.set(name, true)
}

/** Whether a candidacy looks like a run's first, although its server was further, or all servers have restarted. */
function isNewBeginning(
  run: Knowledge,
  server: ServerFacts,
  { term, lastLogTerm }: MessageOf<'RequestVote'>,
): boolean {
  if (term > maxFirstTerm || lastLogTerm > 0) return false
  const wasFurther = server.holding !== null || (server.highestSent?.term ?? 0) > term
  return wasFurther || [...run.servers.values()].every(({ crashLine }) => crashLine > 0)
}

function count({ counts }: Knowledge, message: Message, entries: readonly TraceEntry[]): void {
  if ('term' in message) counts.messages++
  if ('term' in message && message.term === null) counts.repliesWithoutTerm++
  if (message.kind === 'AppendEntries') counts.entries += message.entryCount
  if (entries.some(({ command }) => command !== null)) counts.withCommands++
  if (
    message.kind === 'AppendEntriesReply' &&
    message.matchIndex !== null &&
    !message.isMatchAmbiguous
  )
    counts.withMatchIndex++
}

function spansOf(message: Message, entries: readonly TraceEntry[]): readonly Span[] | null {
  if (message.kind !== 'AppendEntries' || message.entryCount === 0) return null
  const first = message.prevLogIndex + 1
  const last = message.prevLogIndex + message.entryCount
  let span: Span = { term: entries[0]?.term ?? null, first, last }
  const spans = [span]
  for (const [at, { term }] of entries.entries()) {
    if (term === span.term) continue
    span.last = first + at - 1
    span = { term, first: first + at, last }
    spans.push(span)
  }
  return spans
}

function crash(server: ServerFacts, line: number): void {
  if (server.status === 'down') return
  server.status = 'down'
  server.crashLine = line
  server.isCrashImplied = false
  forgetUnsaved(server)
  server.highestBeforeCrash = server.highestSent
  server.lastApplied = null
  const channels = [...server.channels.vote.values(), ...server.channels.log.values()]
  server.openAtCrash = channels.reduce((sum, { open }) => sum + open, 0)
  for (const channel of channels) Object.assign(channel, { open: 0, only: null })
}

function boot(run: Knowledge, server: ServerFacts, line: number): void {
  server.bootLine = line
  if (server.status === 'unknown' && server.highestSent === null) server.joinLine = line
  // A restart may lack its crash line. But a server may also send before its first boot line is written.
  if (server.status === 'up') crash(server, line)
  else if (server.status === 'unknown' && server.holding !== null) server.crashLine = line
  server.isCrashImplied = server.status !== 'down'
  server.status = 'up'
  server.lastApplied = null
  // A name that is not listed may be a client's. Only its messages can show that the members change.
  if (run.listedMembers.size > 0 && !run.membersChange) return
  if (!run.members.has(server.name) && run.leaders.size > 0) {
    // If a leader came before the first boot line, the trace lacks its beginning.
    if (run.members.size === 0) run.late = true
    run.membersChange = true
  }
  run.members.add(server.name)
}
