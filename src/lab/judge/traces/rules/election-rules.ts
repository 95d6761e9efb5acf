import { wholeAndInOrder } from '../../../../core/lib/assumptions'
import { cite, citeCrash, citeHolding, citeLoss, entryName, label, logEnding } from './citations'
import {
  type Holding,
  holdingsFrom,
  type Knowledge,
  type Position,
  put,
  type ServerFacts,
  type Transit,
  type Vote,
} from './knowledge'
import { isMoreUpToDate } from '../../../../core/lib/log-order'
import type { MessageOf, Sent } from '../trace'

/** A server stands for election. */
export function checkCandidacy(
  run: Knowledge,
  sent: Sent,
  message: MessageOf<'RequestVote'>,
): void {
  const server = run.server(sent.src)
  const { term } = message
  const last = { index: message.lastLogIndex, term: message.lastLogTerm, line: sent.line }
  if (last.term === 0) run.origin = Math.min(run.origin ?? 1, last.index)
  if (!run.couldHave(server, last)) allowInitialEntries(run, last, term)
  // A server that shows its disk may lose an unsaved candidacy in a crash, whose line may be missing.
  const needs = run.hasStates || run.hasSkippedStates ? wholeAndInOrder : []
  castVote(run, server, term, { node: server.name, line: sent.line, needs })
  const asked = server.asked.get(term) ?? put(server.asked, term, new Set<string>())
  asked.add(sent.dest)
  if (server.candidacies.has(term)) return
  const stands = `${label(server.name)} stands in term ${term} with ${logEnding(last)}`
  if (!run.couldHave(server, last))
    run.report.remark(
      'claims-unknown-entry',
      `${stands}, which it can't have. Is lastLogIndex the log's length?`,
    )
  server.candidacies.set(term, last)
  const held = holdingAhead(run, server, last, term)
  if (held !== undefined)
    run.report.accuse(
      'forgets-entries',
      `${stands}, although it had ${entryName(held)}`,
      [...citeHolding(server, held), ...citeLoss(server, held, held.index)],
      held.index,
    )
}

/** A server grants a request. The vote is for the request's term, whatever the reply says. */
export function checkVote(
  run: Knowledge,
  { sent: reply, pairingNeeds: needs }: Transit,
  request: Sent,
  message: MessageOf<'RequestVote'>,
): void {
  const voter = run.server(reply.src)
  const { term } = message
  castVote(run, voter, term, { node: request.src, line: reply.line, needs })
  const last = { index: message.lastLogIndex, term: message.lastLogTerm }
  const held = holdingAhead(run, voter, last, term)
  if (held === undefined) return
  run.report.accuse(
    'vote-for-stale-log',
    `${label(voter.name)} votes for ${label(request.src)} in term ${term}, although its own log, with ${entryName(held)}, is more up to date`,
    [
      ...citeHolding(voter, held),
      ...citeCrash(voter, held.line),
      cite(request.line, request.src, `asks for the vote with ${logEnding(last)}`),
    ],
    held.index,
  )
}

/** A server sends its first message as the leader of a term. */
export function checkElected(
  run: Knowledge,
  server: ServerFacts,
  term: number,
  firstLine: number,
): void {
  const { name } = server
  const { majority } = run
  const votes = [...(server.votes.get(term) ?? [])].filter(([voter]) => voter !== name)
  if (majority === null || votes.length + 1 >= majority) return
  run.shortfall ??= { node: name, term, count: votes.length + 1, line: firstLine }
  const candidacy = server.candidacies.get(term)
  const proof = votes.map(([voter, { line }]) => cite(line, voter, `votes for ${label(name)}`))
  if (candidacy !== undefined) proof.unshift(cite(candidacy.line, name, `stands in term ${term}`))
  for (const { line, voter, term: votedIn } of server.voidVotes) {
    if (candidacy === undefined || line <= candidacy.line) continue
    const flaw =
      votedIn === term
        ? 'again, which counts only once'
        : `for term ${votedIn}, which doesn't count in term ${term}`
    proof.push(cite(line, name, `receives the vote of ${label(voter)} ${flaw}`))
  }
  const text = `${label(name)} leads term ${term} with ${votes.length + 1} of the ${majority} votes that it needs, counting its own`
  run.report.accuse('leads-unelected', text, proof)
}

/** Entries that no leader sent are a placeholder, or come from bootstrapping or an earlier run's disks. */
function allowInitialEntries(run: Knowledge, last: Position, term: number): void {
  const hasInitialEntries = run.base >= 0
  const mayBeInitial = run.leaders.size === 0 || (hasInitialEntries && !run.leaders.has(last.term))
  if (!mayBeInitial) return
  const isPlaceholder = last.index <= 1 && last.term === 1
  if (isPlaceholder) {
    run.base = last.index
    if (last.index === 0) run.origin = 0
    return
  }
  // A message that is missing or unreadable may have carried them.
  if (run.hasGap) return
  // After the first election, an entry of the term that it stands in can only be misstated.
  if (run.leaders.size > 0 && last.term >= term) return
  run.late = true
  run.report.remark(
    'initial-entries',
    `A candidate has ${entryName(last)}, which no leader sent, so the beginning counts as missing. If all servers start with it, write "base": ${last.index} in the start line.`,
  )
}

function castVote(
  run: Knowledge,
  voter: ServerFacts,
  term: number,
  { node, line, needs }: Vote,
): void {
  const first = voter.votedFor.get(term)
  if (first === undefined) voter.votedFor.set(term, { node, line, needs })
  if (first === undefined || first.node === node) return
  const vote = (candidate: string): string =>
    candidate === voter.name
      ? `${label(voter.name)} stands in term ${term}, which is a vote for itself`
      : `${label(voter.name)} votes for ${label(candidate)} in term ${term}`
  // Some implementations set votedFor to the leader that they follow. That election is over, so it can do no harm.
  if (run.leaderOf(term) === node && voter.delivered.has(term))
    return run.report.remark(
      'vote-for-leader',
      `${vote(node)}, whom it already follows, after another vote at line ${first.line}. That is harmless, unless it has cleared votedFor.`,
    )
  run.report.accuse(
    'two-votes',
    `${vote(node)}, after voting for ${first.node === voter.name ? 'itself' : label(first.node)}`,
    [{ line: first.line, text: vote(first.node) }, ...citeCrash(voter, first.line)],
    null,
    // Without a crash line, the first vote may be that of an instance that was already killed.
    voter.isCrashImplied && voter.crashLine > first.line
      ? wholeAndInOrder
      : [...first.needs, ...needs],
  )
}

/** A position from before `term` that the server holds and that is more up to date than `last` (§5.4.1). */
function holdingAhead(
  run: Knowledge,
  server: ServerFacts,
  last: Position,
  term: number,
): Holding | undefined {
  return holdingsFrom(server.holding).find(
    (held) =>
      held.leaderTerm < term && isMoreUpToDate(held, last) && run.stillHolds(server, held, held),
  )
}
