import { label } from './citations'
import { contrast } from './json-lines'
import type { Knowledge } from './knowledge'
import type { TraceEvent } from './trace'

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
    server.mayHaveUpTo = Math.max(server.mayHaveUpTo, index)
    // The state machine may take or ignore a snapshot that is behind it.
    if (last !== null && index < last.index) server.lastApplied = null
    return
  }
  if (last !== null && index !== last.index + 1 && !run.hasGap) {
    const text = `${label(node)} applies index ${index} after index ${last.index}`
    const proof = [{ line: last.line, text: `${label(node)} applies index ${last.index}` }]
    // No-ops and configurations may never reach the state machine, but then on no server.
    const skipped = run.applied.get(index - 1) ?? run.applied.get(last.index + 1)
    const mayFollowSnapshot = run.late || server.mayHaveUpTo > last.index
    if (index <= last.index) run.report.accuse('applies-out-of-order', text, proof, index)
    else if (!mayFollowSnapshot && skipped !== undefined)
      run.report.accuse(
        'applies-out-of-order',
        text,
        [
          ...proof,
          { line: skipped.line, text: `${label(skipped.node)} applies an entry between the two` },
        ],
        index,
      )
    else if (!mayFollowSnapshot) {
      run.notApplied.set(index - 1, { node, line, text })
      run.report.remark(
        'apply-skips',
        `${text}. That is only right if the entries between them have no commands.`,
      )
    }
  }
  const isFirstEver =
    last === null &&
    run.isComplete &&
    server.crashLine === 0 &&
    !run.hasSnapshots &&
    Math.max(server.mayHaveUpTo, run.base, run.placeholder) < index - 1
  const before = isFirstEver ? run.applied.get(index - 1) : undefined
  if (before !== undefined)
    run.report.accuse(
      'applies-out-of-order',
      `${label(node)} begins to apply at index ${index}`,
      [{ line: before.line, text: `${label(before.node)} applies index ${index - 1}` }],
      index,
    )
  checkSameCommand(run, event)
}

function checkSameCommand(run: Knowledge, { node, index, line, command }: ApplyEvent): void {
  const skip = run.notApplied.get(index)
  if (skip !== undefined)
    run.report.accuse(
      'applies-differently',
      `${label(node)} applies index ${index}, which ${label(skip.node)} has skipped`,
      [skip],
      index,
    )
  const first = run.applied.get(index)
  if (first?.command == null) run.applied.set(index, { node, line, command })
  else if (command !== null && command !== first.command) {
    const [now, before] = contrast(command, first.command)
    run.report.accuse(
      'applies-differently',
      `${label(node)} applies ${now} at index ${index}`,
      [{ line: first.line, text: `${label(first.node)} applies ${before} at index ${index}` }],
      index,
    )
  }
}
