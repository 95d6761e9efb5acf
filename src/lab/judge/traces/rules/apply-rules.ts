import { wholeAndInOrder } from '../../../../core/lib/assumptions'
import { cite, entryName, label } from './citations'
import type { Knowledge, KnownEntry, ServerFacts, SuspectApply } from './knowledge'
import { vouchAdvice } from '../doubt'
import type { TraceEvent } from '../trace'
import type { Citation } from '../verdict'
import { compareCommands, compareWithEntry, findEarlierDifference, showsMore } from './commands'

type ApplyEvent = Extract<TraceEvent, { ev: 'apply' }>

/** A server gives an entry or a snapshot to its state machine. */
export function checkApply(run: Knowledge, event: ApplyEvent): void {
  const { node, index, line, command } = event
  const server = run.server(node)
  run.counts.applies++
  if (command !== null) run.counts.appliedCommands++
  const last = server.lastApplied
  server.lastApplied = { index, line }
  if (event.isSnapshot) {
    run.namesSnapshot ||= index > Math.max(0, run.base)
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, index)
    // The state machine may take or ignore a snapshot that is behind it.
    if (last !== null && index < last.index) server.lastApplied = null
    return
  }
  server.firstApplied ??= index
  if (last === null) checkFirstApply(run, event)
  else if (index !== last.index + 1) checkJump(run, event, last)
  checkSameCommand(run, event)
  if (!run.mayCompareApplies) return
  if (run.members.size > 0 && !run.members.has(node) && !run.membersChange)
    return run.report.remark(
      'apply-stranger',
      `${label(node)} is not among the members, so its apply lines are not compared with the log or the commits. Give each server one name.`,
    )
  checkCommitted(run, event)
  if (!run.appliesBeforeLog) checkEntry(run, event)
}

/** The server applies another index than the one after its last. */
function checkJump(
  run: Knowledge,
  { node, index, line }: ApplyEvent,
  last: { readonly index: number; readonly line: number },
): void {
  const text = `${label(node)} applies index ${index} after index ${last.index}`
  const proof = [cite(last.line, node, `applies index ${last.index}`)]
  if (index < last.index && index === run.server(node).firstApplied)
    run.report.doubt('applies-again', {
      text: `${label(node)} applies its log from index ${index} again, as after a restart. Write a boot line before a server restarts, and each apply line at once. If the recorder does both, ${vouchAdvice}.`,
      undermines: 'no-missing-lines',
      unlessVouched: 'no-missing-lines',
      allowsPass: true,
    })
  if (index <= last.index) return run.report.accuse('applies-out-of-order', text, proof, index)
  const mayFollowSnapshot = run.late || run.server(node).mayHaveUpTo > last.index
  if (mayFollowSnapshot) return
  // No-ops and configurations may never reach the state machine, but then every server must skip them.
  const skipped = run.applied.get(index - 1) ?? run.applied.get(last.index + 1)
  if (skipped !== undefined) {
    proof.push(cite(skipped.line, skipped.node, 'applies an entry between the two'))
    return run.report.accuse('applies-out-of-order', text, proof, index)
  }
  run.notApplied.set(index - 1, { node, line, text })
  run.report.remark(
    'apply-skips',
    `${text}. That is only right if the entries between them have no commands.`,
  )
}

/** A server that has never crashed and has no snapshot must begin with the first entry that has a command. */
function checkFirstApply(run: Knowledge, { node, index }: ApplyEvent): void {
  const server = run.server(node)
  if (!run.hasBeginning || server.crashLine > 0 || run.hasSnapshots) return
  const mayStartAfter = Math.max(server.mayHaveUpTo, run.base, run.placeholder)
  const previous = run.applied.get(index - 1)
  if (previous === undefined || index - 1 <= mayStartAfter) return
  run.report.accuse(
    'applies-out-of-order',
    `${label(node)} begins to apply at index ${index}`,
    [cite(previous.line, previous.node, `applies index ${index - 1}`)],
    index,
  )
}

function checkSameCommand(run: Knowledge, event: ApplyEvent): void {
  const { node, index, line, command, parts } = event
  const skip = run.notApplied.get(index)
  if (skip !== undefined)
    run.report.accuse(
      'applies-differently',
      `${label(node)} applies index ${index}, which ${label(skip.node)} has skipped`,
      [skip],
      index,
      wholeAndInOrder,
    )
  const first = run.applied.get(index)
  if (first === undefined || (showsMore(event, first) && !showsMore(first, event)))
    run.applied.set(index, { node, line, command, parts })
  const difference = first && compareCommands(run, index, event, first)
  if (difference) {
    const [now, before] = difference
    run.report.accuse(
      'applies-differently',
      `${label(node)} applies ${now} at index ${index}`,
      [cite(first.line, first.node, `applies ${before} at index ${index}`)],
      index,
    )
  }
}

/** A server knows of a commit from a leader's message or, as the leader, from a majority's acknowledgements. */
function checkCommitted(run: Knowledge, { node, index, line }: ApplyEvent): void {
  const { majority } = run
  const server = run.server(node)
  // A single server commits without a message.
  if (majority === null || majority === 1) return
  const knowsOfCommit = (each: ServerFacts): boolean => index <= run.commitBound(each)
  if (knowsOfCommit(server)) return
  if (server.mayKnowMoreCommits && [...run.servers.values()].some(knowsOfCommit)) {
    run.appliesOnUnreadMessage = true
    return
  }
  const term = server.highestSent?.term ?? 0
  const mayLead = server.candidacies.has(term) || run.leaderOf(term) === node
  // Before the first election, the entry may be from bootstrapping or from an earlier run's disk.
  if (!mayLead && run.leaders.size === 0) {
    run.appliesBeforeLeader = true
    return
  }
  const known = run.commitBound(server)
  const knowledge = known > run.placeholder ? `commits only up to index ${known}` : 'no commit'
  const acks = [...(server.acks.get(term) ?? [])]
  const proof = acks.map(([name, ack]) =>
    cite(ack.line, name, `acknowledges up to index ${ack.index}`),
  )
  const request = server.lastDelivered
  if (request?.message.kind === 'AppendEntries')
    proof.push(
      cite(request.line, request.src, `sends leaderCommit ${request.message.leaderCommit}`),
    )
  const copies = 1 + acks.filter(([, ack]) => ack.index >= index).length
  if (mayLead && copies < majority) run.shortfall ??= { node, term, count: copies, line }
  run.report.accuse(
    'applies-uncommitted',
    `${label(node)} applies index ${index}, although it knows of ${knowledge}`,
    proof,
    index,
  )
}

/** The server must have the entry that is committed at this index, and must apply that entry's command. */
function checkEntry(run: Knowledge, event: ApplyEvent): void {
  const { node, index } = event
  const server = run.server(node)
  const committed = committedEntry(run, server, index)
  if (committed?.entry.command == null || event.command === null) run.counts.appliesWithoutEntry++
  if (committed === null) return
  const { entry, proof } = committed
  const difference = compareWithEntry(run, event, entry)
  const earlier = difference === null ? findEarlierDifference(run, event, entry) : null
  if (earlier !== null) accuseEarlier(run, event, earlier, proof)
  else if (difference !== null) {
    const [applied, logged] = difference
    run.report.accuse(
      'applies-wrong-entry',
      `${label(node)} applies ${applied} at index ${index}, where the log has ${logged}`,
      [citeCommand(entry, logged), ...proof],
      index,
      ['applies-as-logged'],
    )
  } else if (run.members.has(node) && !run.couldHave(server, entry))
    run.report.accuse(
      'applies-wrong-entry',
      `${label(node)} applies index ${index}, although it can't have the committed ${entryName(entry)}`,
      proof,
      index,
      wholeAndInOrder,
    )
}

/** The finding is at the line that completes the evidence, because a proof cites only earlier lines. */
function accuseEarlier(
  run: Knowledge,
  { node, index }: ApplyEvent,
  { line, entry, difference: [applied, logged] }: SuspectApply,
  proof: readonly Citation[],
): void {
  run.report.accuse(
    'applies-wrong-entry',
    `${label(node)} applies index ${index} as the log has it, but has applied ${applied} at index ${entry.index}, where the log has ${logged}`,
    [
      citeCommand(entry, logged),
      cite(line, node, `applies ${applied} at index ${entry.index}`),
      ...proof,
    ],
    entry.index,
    ['applies-as-logged'],
  )
}

function citeCommand(entry: KnownEntry, command: string | undefined): Citation {
  const text = `The log has ${entryName(entry)} with the command ${command}`
  return { line: entry.commandLine ?? entry.line, text }
}

/** Null if the messages so far don't show which entry is committed at an index. */
function committedEntry(
  run: Knowledge,
  { ownCommit }: ServerFacts,
  index: number,
): { readonly entry: KnownEntry; readonly proof: readonly Citation[] } | null {
  const latest = run.announcements.at(-1)
  if (latest !== undefined && index <= latest.index) {
    const entry = run.entryAt(latest.leader.term, index)
    const act = `announces the entries up to ${latest.index} as committed`
    return entry === undefined
      ? null
      : { entry, proof: [cite(latest.line, latest.leader.node, act)] }
  }
  // A leader applies an entry before it announces the commit.
  if (ownCommit === null || index > ownCommit.index) return null
  const entry = run.entryAt(ownCommit.term, index)
  return entry === undefined ? null : { entry, proof: [] }
}
