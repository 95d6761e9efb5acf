import { changedFields } from '../../../core/lib/changed-fields'
import type { JsonObject } from '../../judge/traces/trace'
import { clientMessage } from '../checks/client-history'
import type { Finding } from '../checks/finding'
import { describeMove } from '../protocol'
import { blankState, firstDifference, type Saved, type State } from '../server/learner-values'
import type { Effect, Envelope, Step } from '../server/step'

/** The steps of a run as JSON lines (docs/reference/traces.md), with a `finding` line in the move that fails. */
export function writeTrace(
  nodes: readonly string[],
  steps: readonly Step[],
  finding: Finding,
  codeLine: number | undefined,
): string {
  const lines: JsonObject[] = [
    { ev: 'start', nodes, compacts: false, states: true, complete: true, t: 0 },
  ]
  for (const step of steps) {
    const {
      move: { server: node, at },
      before,
      after,
    } = step
    const write = (added: readonly JsonObject[]) =>
      lines.push(...added.map((line) => ({ ...line, t: Math.round(at) })))
    let faultyLine: number | undefined
    write(inputLines(step))
    for (const effect of step.effects) {
      const added = effectLines(step, effect)
      if (effect === finding.clue.effect && added.length > 0) faultyLine = lines.length + 1
      write(added)
    }
    if (!step.isCut || step === steps.at(-1))
      write(stateLines(node, step.isBoot ? null : before, after))
    if (step !== finding.step) continue
    const { rule, text, clue } = finding
    const line = faultyLine ?? lines.length + 1
    write([{ ev: 'finding', rule, node, text, line, index: clue.index, codeLine }])
  }
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('')
}

function inputLines(step: Step): readonly JsonObject[] {
  const { move, number, isBoot, received, call, disk } = step
  const node = move.server
  if (number === 0) return disk === null ? [] : diskLines(node, null, blankState)
  const lines: JsonObject[] = []
  if (!isBoot || move.type === 'restart') lines.push({ ev: 'move', node, text: describeMove(move) })
  if (isBoot) lines.push({ ev: 'crash', node }, { ev: 'boot', node })
  if (received !== null) lines.push({ ev: 'recv', id: received.id })
  if (call !== null)
    lines.push(...clientLines(`call ${call.id}`, clientMessage({ step, call, reply: null })))
  return lines
}

function effectLines(step: Step, effect: Effect): readonly JsonObject[] {
  const node = step.move.server
  const [codeLine] = effect.stack
  switch (effect.type) {
    case 'send':
      return [{ ...sendLine(effect.envelope), codeLine }]
    case 'persist':
      return diskLines(node, effect.old, effect.saved)
    case 'apply':
      return [{ ev: 'apply', node, index: effect.index, command: effect.command ?? null }]
    case 'answer':
    case 'refusal': {
      const message = clientMessage({ step, call: effect.call, reply: effect })
      return clientLines(`reply ${effect.call.id}`, { ...message, codeLine })
    }
    case 'print':
      return [{ ev: 'console', node, text: effect.text, codeLine }]
    case 'timer':
      return []
  }
}

/** The learner's own fields go beside the body, so that no reader takes one of them for Raft's. */
function sendLine({ id, from, to, name, message, data, request }: Envelope): JsonObject {
  const body = { ...message, type: name, ...(message.type === 'preVote' && { preVote: true }) }
  const own = Object.entries(data).filter(([field]) => !(field in body))
  const extra = own.length > 0 ? Object.fromEntries(own) : undefined
  return { ev: 'send', id, re: request?.id, src: from, dest: to, body, extra }
}

/** A message from or to a client arrives at once. */
function clientLines(id: string, message: JsonObject): readonly JsonObject[] {
  return [
    { ev: 'send', id, ...message },
    { ev: 'recv', id },
  ]
}

function diskLines(
  node: string,
  old: Saved | null,
  { currentTerm, votedFor, log }: Saved,
): readonly JsonObject[] {
  return stateLines(node, old, { currentTerm, votedFor, log }).map((line) => ({
    ...line,
    saved: true,
  }))
}

/** What has changed, or everything if `old` is null. */
function stateLines(
  node: string,
  old: Saved | State | null,
  now: Saved | State,
): readonly JsonObject[] {
  const changed = old === null ? now : changedFields(old, now)
  if (Object.keys(changed).length === 0) return []
  const line = { ev: 'state', node, ...changed }
  if (old?.log === now.log) return [line]
  // Index 0 is the placeholder, which a trace leaves out.
  const logFrom = old === null ? 1 : firstDifference(old.log, now.log)
  return [{ ...line, logFrom, log: now.log.slice(logFrom) }]
}
