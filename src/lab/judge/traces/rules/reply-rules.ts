import { wholeAndInOrder } from '../../../../core/lib/assumptions'
import { printable } from '../../../../core/lib/printable'
import { cite, citeCrash, citeHolding, citeLoss, entryName, label } from './citations'
import { assumeStored, creditsOf, endOf, termOf } from './delivery'
import { checkVote } from './election-rules'
import {
  addHolding,
  holdingsFrom,
  type Knowledge,
  type ServerFacts,
  type Transit,
} from './knowledge'
import { type MessageOf, saysYes } from '../trace'
import type { Citation } from '../verdict'

/** A server answers. */
export function checkReply(run: Knowledge, reply: Transit): void {
  const { sent, message, request } = reply
  const server = run.server(sent.src)
  const isYes = saysYes(message)
  const namesIndex = message.kind === 'HeartbeatReply' && message.matchIndex != null
  if (isYes || namesIndex || message.kind === 'InstallSnapshotReply')
    reply.credits = creditsOf(run, reply)
  if (reply.isZombie || request?.isZombie === true) return
  if (request !== null) checkRequestTerm(run, reply, request, isYes)
  // Term 0 is a field that was never filled in.
  const term = termOf(message) ?? 0
  const termBefore = request === null ? server.highestBeforeCrash : request.termBefore
  if (term > 0) checkTermKept(run, server, term, termBefore)
  if (message.kind === 'RequestVoteReply' && isYes && request?.message.kind === 'RequestVote')
    checkVote(run, reply, request.sent, request.message)
  if (message.kind !== 'AppendEntriesReply') return
  if (!isYes) server.refusals++
  if (request?.message.kind === 'AppendEntries') {
    if (isYes) checkAcceptance(run, sent.line, message, request, request.message)
    else checkRefusal(run, sent.line, message, request, request.message)
  }
  if (isYes) checkMatchIndex(run, reply, message)
}

/** An index that no rule checks counts only for what the follower can have. */
export function limitCredits(run: Knowledge, reply: Transit): void {
  const server = run.server(reply.sent.src)
  reply.credits &&= reply.credits.map(({ term, index }) => {
    const reach = Math.max(server.delivered.get(term)?.highestEnd ?? -1, run.commitBound(server))
    return { term, index: Math.min(index, reach) }
  })
}

/** `before` is the highest term that the server certainly sent before it decided on this message. */
export function checkTermKept(
  run: Knowledge,
  server: ServerFacts,
  term: number,
  before: ServerFacts['highestSent'],
): void {
  if (before === null || term >= before.term) return
  run.report.accuse(
    'term-falls',
    `${label(server.name)} is in term ${term}, after being in term ${before.term}`,
    [
      cite(before.line, server.name, `sends a message of term ${before.term}`),
      ...citeCrash(server, before.line),
    ],
  )
}

function checkRequestTerm(run: Knowledge, reply: Transit, request: Transit, isYes: boolean): void {
  const { src, dest } = reply.sent
  const requestTerm = termOf(request.message)
  if (requestTerm === null) return
  const replyTerm = termOf(reply.message) ?? requestTerm
  if (replyTerm < requestTerm)
    run.report.remark(
      'reply-term',
      `${label(src)} answers a request of term ${requestTerm} with term ${replyTerm}. Figure 2 adopts the term first.`,
    )
  const { termBefore } = request
  const hadSentLaterTerm = termBefore !== null && termBefore.term > requestTerm
  const isInLaterTerm = hadSentLaterTerm || replyTerm > requestTerm
  if (!isYes || !isInLaterTerm) return
  const proof = [cite(request.sent.line, dest, `sends the request, in term ${requestTerm}`)]
  if (hadSentLaterTerm) {
    const act = `sends a message of term ${termBefore.term}, before the request arrives`
    proof.push(cite(termBefore.line, src, act))
  }
  const reached = hadSentLaterTerm ? termBefore.term : replyTerm
  run.report.accuse(
    'accepts-older-term',
    `${label(src)} says yes to a request of term ${requestTerm}, although it has reached term ${reached}`,
    proof,
    null,
    replyTerm > requestTerm ? reply.pairingNeeds : wholeAndInOrder,
  )
}

function checkAcceptance(
  run: Knowledge,
  ackLine: number,
  { matchIndex }: MessageOf<'AppendEntriesReply'>,
  request: Transit,
  append: MessageOf<'AppendEntries'>,
): void {
  const server = run.server(request.sent.dest)
  const previous = { index: append.prevLogIndex, term: append.prevLogTerm }
  if (!run.couldHave(server, previous))
    run.report.accuse(
      'accepts-mismatch',
      `${label(server.name)} accepts a request that follows ${entryName(previous)}, which it can't have`,
      [citeRequest(request)],
      previous.index,
    )
  assumeStored(server, request)
  // A follower may take only a part, and say so.
  const index = Math.min(endOf(append), matchIndex ?? Infinity)
  const term = run.termInLeaderLog(append.term, index)
  const held = term === null ? previous : { index, term }
  if (held.index <= index && run.isEntry(held))
    addHolding(
      server,
      { index: held.index, term: held.term, line: request.sent.line },
      append.term,
      ackLine,
    )
}

function checkRefusal(
  run: Knowledge,
  line: number,
  reply: MessageOf<'AppendEntriesReply'>,
  request: Transit,
  append: MessageOf<'AppendEntries'>,
): void {
  if (reply.isBusy === true) return
  const server = run.server(request.sent.dest)
  // Without recv lines, a duplicate may still arrive unseen.
  request.unanswered--
  if (request.unanswered === 0 && run.hasRecv) server.undecided.delete(request)
  const knownTerm = Math.max(server.highestDelivered, server.highestSent?.term ?? 0)
  // A server rightly refuses the request of an older term, whatever its log has.
  if (reply.term !== append.term || knownTerm > append.term) return
  const previous = { index: append.prevLogIndex, term: append.prevLogTerm }
  const mayBeCompacted =
    run.compacts && (!run.hasBeginning || previous.index <= run.commitBound(server))
  if (mayBeCompacted && run.hasSnapshots) return
  const earlierTerms = holdingsFrom(server.holding).filter(
    ({ leaderTerm }) => leaderTerm < append.term,
  )
  const held = [...holdingsFrom(request.holdingBefore), ...earlierTerms].find(
    (each) =>
      run.termBefore(each, previous.index) === previous.term &&
      run.stillHolds(server, each, previous),
  )
  if (held === undefined) return
  // Some implementations protect their log from an overtaken request by refusing it, which is safe.
  const next = endOf(append) + 1
  const isOvertaken =
    (server.delivered.get(append.term)?.highestEnd ?? -1) >= next &&
    run.couldHave(server, { index: next, term: run.termInLeaderLog(append.term, next) ?? 0 })
  if (isOvertaken)
    return run.report.remark(
      'refuses-overtaken',
      `${label(server.name)} refuses an overtaken request, although it had ${entryName(previous)}. Figure 2 accepts it. Unless that is deliberate, the entry is lost.`,
    )
  if (mayBeCompacted) {
    const text = `${label(server.name)} refuses ${entryName(previous)}, which it had at line ${held.ackLine ?? held.line}`
    run.lostEntry ??= { node: server.name, line, text: printable(text) }
    return run.report.remark(
      'maybe-compacted',
      `${text}. It has compacted or lost it. If your Raft takes no snapshots, write "compacts": false in the start line.`,
    )
  }
  run.report.accuse(
    'forgets-entries',
    `${label(server.name)} refuses a request that follows ${entryName(previous)}, after ${held.ackLine === null ? 'sending' : 'acknowledging'} entries up to ${held.index}`,
    [...citeHolding(server, held), citeRequest(request), ...citeLoss(server, held, previous.index)],
    previous.index,
    reply.isBusy === undefined ? ['never-busy'] : [],
  )
}

function checkMatchIndex(
  run: Knowledge,
  { sent, credits, request }: Transit,
  { matchIndex, isMatchAmbiguous }: MessageOf<'AppendEntriesReply'>,
): void {
  const server = run.server(sent.src)
  if (matchIndex === null || run.majority === null) return
  const ends = (credits ?? []).map(({ term }) => server.delivered.get(term)?.highestEnd ?? -1)
  const delivered = Math.max(0, ...ends)
  if (matchIndex - run.commitOffset <= Math.max(delivered, run.commitBound(server))) return
  const text = `${label(sent.src)} acknowledges up to index ${matchIndex}, but nothing that it has from ${label(sent.dest)} in this term goes beyond ${delivered}`
  if (isMatchAmbiguous)
    run.report.remark(
      'reply-index',
      `${text}. If the leader takes that field as matchIndex, and not as nextIndex, say so in a mapping.`,
    )
  else
    run.report.accuse(
      'acks-too-much',
      text,
      request === null ? [] : [citeRequest(request)],
      matchIndex,
      // A former leader of fewer voters may have committed more than `commitBound` says.
      server.acks.size > 0 ? ['fixed-voters'] : [],
    )
}

function citeRequest({ sent, message }: Transit): Citation {
  const content =
    message.kind === 'AppendEntries'
      ? `: ${message.entryCount} ${message.entryCount === 1 ? 'entry' : 'entries'} after index ${message.prevLogIndex}`
      : ''
  return cite(sent.line, sent.src, `sends the request${content}`)
}
