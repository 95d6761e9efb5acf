import { wholeAndInOrder } from '../../../core/lib/assumptions'
import { cite, label } from './citations'
import type { Knowledge } from './knowledge'
import { vouchAdvice } from '../doubt'
import type { TraceEvent } from '../trace'
import { compareCommands, showsMore } from './commands'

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
