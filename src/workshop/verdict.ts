import { type ExplainedHistory, explainHistory } from '../judge/linearizability/explain-history'
import { readTrace } from '../judge/trace-run/read-trace'
import { noHistory, resultOf } from '../judge/trace-run/trace-result'
import type { TraceRun } from '../judge/trace-run/trace-run'
import { headlineOf } from '../judge/trace-run/trace-words'
import { count } from '../core/explain/words'
import { rules } from '../judge/traces/rules'
import { printable } from '../core/lib/printable'
import { reasonOf } from '../core/lib/reason-of'
import type { Coverage, Outcome } from './protocol'

export type WorkshopVerdict = { readonly title: string; readonly text: string } & (
  | { readonly result: 'passed' }
  | { readonly result: 'error'; readonly codeLine: number | null }
  | {
      readonly result: 'failed'
      /** The judge's rule, or `not-linearizable`. */
      readonly rule: string
      readonly run: TraceRun
      readonly history: ExplainedHistory
      /** Of the step that fails. */
      readonly event: number
      readonly codeLine: number | null
      /** How many lead to that step. */
      readonly moves: number
    }
)

/**
 * The one verdict of the page and of `simulate`. That of a failure comes from its trace alone, read as the trace page
 * and `judge` read it.
 */
export function verdictOf(outcome: Outcome): WorkshopVerdict {
  if (outcome.type === 'error') return cannotRun(outcome.message, outcome.line)
  if (outcome.type === 'passed')
    return {
      result: 'passed',
      title: `No failure in ${count(outcome.coverage.runs, 'run')}`,
      text: describeCoverage(outcome.coverage),
    }
  try {
    return verdictOfTrace(outcome.trace)
  } catch (error) {
    return cannotRun(`The trace of the run can't be read. ${reasonOf(error)}`)
  }
}

function verdictOfTrace(trace: string): WorkshopVerdict {
  const reading = readTrace(trace)
  let read = reading.next()
  while (!read.done) read = reading.next()
  const run = read.value
  const { finding, result, problems } = run.verdict
  const history = run.clients.operations.length === 0 ? noHistory : explainHistory(run.clients)
  if (!['forbidden', 'not linearizable'].includes(resultOf(result, history.verdict)))
    return cannotRun(
      problems[0] ??
        'A run failed, but not when it was repeated. Does the code keep anything outside its own variables?',
    )
  const wrongAt = history.operations[history.contradiction.at(-1) ?? -1]?.response?.at
  const step = run.steps.find(({ mark, event }) =>
    finding === null ? event === wrongAt : mark === 'forbidden',
  )
  return {
    result: 'failed',
    title: headlineOf(result, history.verdict, finding?.rule).text,
    text: finding === null ? history.sentence : sentence(finding.text),
    rule: finding?.rule ?? 'not-linearizable',
    run,
    history,
    event: step?.event ?? run.lines.length,
    codeLine: step?.codeLine ?? null,
    moves: step?.move ?? 0,
  }
}

const sentence = (text: string): string => (/[.?…]$/.test(text) ? text : `${text}.`)

function cannotRun(message: string, codeLine: number | null = null): WorkshopVerdict {
  return {
    result: 'error',
    title: 'The code can’t be run',
    text: sentence(printable(message)),
    codeLine,
  }
}

function describeCoverage({
  moves,
  leaders,
  lost,
  duplicated,
  conflicts,
  committed,
  crashes,
}: Coverage): string {
  const parts = [
    count(moves, 'move'),
    count(leaders, 'elected leader'),
    count(lost, 'lost message'),
    count(duplicated, 'repeated message'),
    count(conflicts, 'repaired conflict'),
    count(committed, 'committed entry', 'committed entries'),
    count(crashes, 'crash', 'crashes'),
  ].filter((part) => !part.startsWith('0 '))
  return `They had ${parts.join(', ')}. Other runs may still fail.`
}

/** A verdict for a terminal, with the moves that lead to a failure. */
export function verdictLines(verdict: WorkshopVerdict): readonly string[] {
  const place =
    verdict.result !== 'passed' && verdict.codeLine !== null ? ` at line ${verdict.codeLine}` : ''
  if (verdict.result === 'passed') return [`${verdict.title}. ${verdict.text}`]
  const head = `${verdict.title}${place}: ${verdict.text}`
  if (verdict.result === 'error') return [head]
  const { finding } = verdict.run.verdict
  const rule = finding && rules[finding.rule]
  const moves = verdict.run.moves
    .slice(1, verdict.moves + 1)
    .map(({ text }, at) => `${String(at + 1).padStart(4)}  ${text}`)
  return [
    head,
    ...(moves.length > 40 ? ['   …', ...moves.slice(-40)] : moves),
    ...(rule
      ? [`Rule ${verdict.rule} (${rule.section}): ${rule.statement}`, `Usual cause: ${rule.cause}`]
      : []),
  ]
}
