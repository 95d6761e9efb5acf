import { count } from '../../core/explain/words'
import { printable } from '../../core/lib/printable'
import { reasonOf } from '../../core/lib/reason-of'
import { readTrace } from '../judge/trace-run/read-trace'
import type { TraceRun } from '../judge/trace-run/trace-run'
import { headlineOfRule, rules } from '../judge/traces/rule-table'
import type { RuleName } from '../judge/traces/verdict'
import { causeInStage } from './causes'
import type { Coverage, Explanation, Note, Outcome } from './reports'

export type WorkshopVerdict = { readonly title: string; readonly text: string } & (
  | {
      readonly result: 'passed'
      /** The situations that some run had, and those that none had. */
      readonly reached: readonly string[]
      readonly missed: readonly string[]
      readonly notes: readonly Note[]
    }
  | { readonly result: 'error'; readonly codeLine: number | null }
  | (Pick<Explanation, 'isLocated' | 'codeLines' | 'harm' | 'details'> & {
      readonly result: 'failed'
      readonly rule: RuleName
      readonly run: TraceRun
      /** The event of the step that fails. */
      readonly event: number
      /** The first of `codeLines`. */
      readonly codeLine: number | null
      /** The number of the move that fails. */
      readonly moves: number
      /** Null for an exception, which breaks no rule of Raft. */
      readonly why: Readonly<Record<'statement' | 'section' | 'lesson' | 'cause', string>> | null
    })
)

/** No run has these, whatever the code does. */
const neverTried = ['a client sends a command twice (the clients here never do)']

/** The verdict that both the page and `simulate` show. */
export function verdictOf(outcome: Outcome): WorkshopVerdict {
  if (outcome.type === 'error') return cannotRun(outcome.message, outcome.line)
  if (outcome.type === 'limit')
    return { ...cannotRun(outcome.message, outcome.line), title: 'A limit of the workshop' }
  if (outcome.type === 'passed') return passOf(outcome)
  try {
    return failureOf(outcome)
  } catch (error) {
    return cannotRun(`The trace of the run can't be read. ${reasonOf(error)}`)
  }
}

function passOf({ coverage, notes }: Outcome & { type: 'passed' }): WorkshopVerdict {
  const situations = (isReached: boolean) =>
    Object.entries(coverage.situations)
      .filter(([, runs]) => runs > 0 === isReached)
      .map(([name]) => printable(name))
  return {
    result: 'passed',
    title: `No failure in ${count(coverage.runs, 'run')}`,
    text: describeCoverage(coverage),
    reached: situations(true),
    missed: [...situations(false), ...(coverage.committed > 0 ? neverTried : [])],
    notes: notes.map((note) => ({ ...note, text: sentence(note.text) })),
  }
}

function failureOf({ explanation, trace, stage }: Outcome & { type: 'failed' }): WorkshopVerdict {
  const { rule, text, move, isLocated, codeLines, harm, details } = explanation
  const run = readWholeTrace(trace)
  const { statement, section, lesson } = rules[rule]
  const why = { statement, section, lesson, cause: causeInStage(rule, stage) }
  return {
    result: 'failed',
    title: headlineOfRule(rule),
    text: sentence(text),
    rule,
    run,
    event: run.verdict.finding?.line ?? run.lines.length,
    codeLine: codeLines[0] ?? null,
    codeLines,
    moves: move,
    isLocated,
    why: rule === 'exception' ? null : why,
    harm: harm && { ...harm, text: sentence(harm.text) },
    details,
  }
}

function readWholeTrace(trace: string): TraceRun {
  const reading = readTrace(trace)
  let slice = reading.next()
  while (!slice.done) slice = reading.next()
  return slice.value
}

const maxSentenceLength = 1000

function sentence(text: string): string {
  return printable(/[.?…]$/.test(text) ? text : `${text}.`, maxSentenceLength)
}

function cannotRun(message: string, codeLine: number | null = null): WorkshopVerdict {
  return {
    result: 'error',
    title: 'The code can’t be run',
    text: sentence(message),
    codeLine,
  }
}

function describeCoverage({ moves, leaders, conflicts, committed, crashes }: Coverage): string {
  const parts = [
    count(moves, 'move'),
    count(leaders, 'elected leader'),
    count(conflicts, 'repaired conflict'),
    count(committed, 'committed entry', 'committed entries'),
    count(crashes, 'crash', 'crashes'),
  ].filter((part) => !part.startsWith('0 '))
  return `They had ${parts.join(', ')}. Other runs may still fail.`
}

const maxListedMoves = 40

/** A verdict for a terminal, with the moves that lead to a failure. */
export function verdictLines(verdict: WorkshopVerdict): readonly string[] {
  if (verdict.result === 'passed') {
    const { title, text, notes, reached, missed } = verdict
    return [
      `${title}. ${text}`,
      ...notes.map((note) => `Note${placeOf(note.codeLine)}: ${note.text}`),
      ...(reached.length > 0 ? [`Reached: ${reached.join('; ')}.`] : []),
      ...(missed.length > 0 ? [`Never reached: ${missed.join('; ')}.`] : []),
    ]
  }
  const head = `${verdict.title}${placeOf(verdict.codeLine)}: ${verdict.text}`
  if (verdict.result === 'error') return [head]
  const { run, moves: guilty, harm, why, rule, codeLines } = verdict
  const first = Math.max(1, guilty - maxListedMoves + 1)
  const moves = run.moves.slice(first, (harm?.move ?? guilty) + 1).map(({ text }, at) => {
    const number = first + at
    return `${String(number).padStart(4)}  ${text}${number === guilty && verdict.isLocated ? '  ← here' : ''}`
  })
  const others = codeLines.slice(1)
  return [
    head,
    ...(others.length > 0
      ? [`See also ${others.length === 1 ? 'line' : 'lines'} ${others.join(', ')}.`]
      : []),
    ...(first > 1 ? ['   …'] : []),
    ...moves,
    ...(harm
      ? [
          `${harm.move === guilty ? 'In the same move' : `Later, in move ${harm.move}`}: ${harm.text}`,
        ]
      : []),
    ...(why
      ? [`Rule ${rule} (${why.section}): ${why.statement}`, `Usual cause: ${why.cause}`]
      : []),
  ]
}

function placeOf(codeLine: number | null): string {
  return codeLine === null ? '' : ` at line ${codeLine}`
}
