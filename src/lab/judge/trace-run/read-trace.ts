import { grouped } from '../../../core/explain/words'
import { TraceJudge } from '../traces/judge'
import { parseMapping, type Mapping } from '../traces/importer/mapping'
import type { Finding } from '../traces/verdict'
import { kindOfInput, wrongInput } from '../../../input-kind'
import { reasonOf } from '../../../core/lib/reason-of'
import { RequestError } from '../../../core/lib/request-error'
import { Observation, observe } from './observe'
import { TraceClients } from './trace-clients'
import { lineOf, type TraceRun } from './trace-run'

/** The page keeps every line in memory. The command line doesn't. */
export const pageLimits = { megabytes: 50, lines: 500_000, servers: 15 }

const linesPerSlice = 200

/**
 * Judges a trace and prepares it for the page, yielding its progress. Of several runs in a file, that with the finding is
 * shown, or the first unreadable one, or the last. Throws a sentence if the trace is refused.
 */
export function* readTrace(text: string, mapping = parseMapping({})): Generator<number, TraceRun> {
  checkTraceSize(text.length)
  // The piece after the last line end may be empty, so two more pieces are needed to see one line too many.
  const lines = text.split(/\r\n?|\n/u, pageLimits.lines + 2)
  if (lines.at(-1) === '') lines.pop()
  if (lines.length > pageLimits.lines) throw tooLarge(`${grouped(pageLimits.lines)} lines`)
  let current = new Observation()
  const runs = [current]
  const clients = new TraceClients()
  /** The step at which each finding was made. Its line may have many events. */
  const foundAt = new WeakMap<Finding, number | undefined>()
  const judge = new TraceJudge({
    mapping,
    onEvent(event, knowledge) {
      if (event.ev === 'start') {
        current = new Observation()
        runs.push(current)
      }
      observe(current, event, knowledge)
      for (const each of judge.newFindings) foundAt.set(each, current.steps.at(-1)?.event)
      clients.take(event, knowledge, current.steps.at(-1)?.event ?? event.line)
      if (current.servers.size > pageLimits.servers) throw tooLarge(`${pageLimits.servers} servers`)
    },
  })
  for (let at = 0; at < lines.length; at += linesPerSlice) {
    // The judge forgives a last line that is cut off, so it must see whether the file ends with a line end.
    const isLastSlice = at + linesPerSlice >= lines.length
    const end = !isLastSlice || /[\r\n]$/u.test(text.slice(-1)) ? '\n' : ''
    judge.write(lines.slice(at, at + linesPerSlice).join('\n') + end)
    yield at / lines.length
  }
  const verdict = judge.end()
  const refusal =
    verdict.read.messages === 0 && verdict.finding === null
      ? wrongInput(kindOfInput(text), ['trace'])
      : null
  if (refusal !== null) throw new RequestError(refusal)
  const { finding } = verdict
  const shown = runToShow(runs, finding) ?? current
  if (finding !== null) markFinding(shown, finding, foundAt.get(finding))
  const { steps, moves, firstIndex } = shown
  const messages = [...shown.messages.values()]
  // As for the judge: without any `recv`, a message is delivered when it is sent.
  if (!steps.some(({ type }) => type === 'recv' || type === 'move'))
    for (const { sent, received } of messages) received.push(sent)
  const servers = [...shown.servers].sort(new Intl.Collator('en', { numeric: true }).compare)
  return {
    lines,
    verdict,
    servers,
    firstIndex,
    steps,
    messages,
    moves,
    clients: clients.history(verdict),
  }
}

function runToShow(runs: readonly Observation[], finding: Finding | null): Observation | undefined {
  const beginsBeforeFinding = ({ steps: [first] }: Observation): boolean =>
    finding !== null && first !== undefined && first.event <= finding.line
  return (
    runs.findLast(beginsBeforeFinding) ??
    runs.find(({ steps }) => steps.some(({ isUnreadable }) => isUnreadable)) ??
    runs.findLast(({ messages }) => messages.size > 0)
  )
}

export function checkTraceSize(bytes: number): void {
  if (bytes > pageLimits.megabytes * 1e6) throw tooLarge(`${pageLimits.megabytes} MB`)
}

function tooLarge(limit: string): Error {
  return new RequestError(
    `This trace has more than ${limit}, which is the page’s limit. Use the command line: raft-playground judge FILE. To see its finding here, open a copy that ends at that line.`,
  )
}

/** Reads a mapping as the user typed it. Throws a sentence. */
export function readMapping(text: string): Mapping {
  try {
    return parseMapping(JSON.parse(text.trim() || '{}'))
  } catch (error) {
    throw error instanceof SyntaxError
      ? new Error(`The mapping is not valid JSON: ${reasonOf(error)}`)
      : error
  }
}

function markFinding({ steps }: Observation, { line, node, proof }: Finding, foundAt = 0): void {
  const proofLines = new Set(proof.map((each) => each.line))
  for (const step of steps) {
    if (lineOf(foundAt) === line && lineOf(step.event) === line && step.event !== foundAt) continue
    if (lineOf(step.event) === line && step.node === node && step.type !== 'recv')
      step.mark = 'forbidden'
    else if (proofLines.has(lineOf(step.event))) step.mark = 'proof'
    if (step.message !== null) step.message.mark ??= step.mark
  }
}
