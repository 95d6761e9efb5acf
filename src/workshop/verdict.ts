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
      /** The event of the step that fails. */
      readonly event: number
      readonly codeLine: number | null
      /** How many moves lead to that step. */
      readonly moves: number
    }
)

/**
 * The verdict that both the page and `simulate` show. The verdict of a failure comes from its trace alone, so the trace
 * page and `judge` agree with it.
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
  const run = readWholeTrace(trace)
  const { finding, result, problems } = run.verdict
  const history = run.clients.operations.length === 0 ? noHistory : explainHistory(run.clients)
  const overall = resultOf(result, history.verdict)
  if (overall !== 'forbidden' && overall !== 'not linearizable')
    return cannotRun(
      problems[0] ??
        'A run failed, but not when it was repeated. Does the code keep anything outside its own variables?',
    )
  const wrongAnswer = history.operations[history.contradiction.at(-1) ?? -1]
  const step = run.steps.find(({ mark, event }) =>
    finding === null ? event === wrongAnswer?.response?.at : mark === 'forbidden',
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

function readWholeTrace(trace: string): TraceRun {
  const reading = readTrace(trace)
  let slice = reading.next()
  while (!slice.done) slice = reading.next()
  return slice.value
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

const maxListedMoves = 40

/** A verdict for a terminal, with the moves that lead to a failure. */
export function verdictLines(verdict: WorkshopVerdict): readonly string[] {
  if (verdict.result === 'passed') return [`${verdict.title}. ${verdict.text}`]
  const place = verdict.codeLine === null ? '' : ` at line ${verdict.codeLine}`
  const head = `${verdict.title}${place}: ${verdict.text}`
  if (verdict.result === 'error') return [head]
  const { finding } = verdict.run.verdict
  const rule = finding && rules[finding.rule]
  const moves = verdict.run.moves
    .slice(1, verdict.moves + 1)
    .map(({ text }, at) => `${String(at + 1).padStart(4)}  ${text}`)
  return [
    head,
    ...(moves.length > maxListedMoves ? ['   …', ...moves.slice(-maxListedMoves)] : moves),
    ...(rule
      ? [`Rule ${verdict.rule} (${rule.section}): ${rule.statement}`, `Usual cause: ${rule.cause}`]
      : []),
  ]
}
