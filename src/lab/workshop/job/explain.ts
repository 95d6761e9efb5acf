import { ellipsize } from '../../../core/lib/printable'
import type { Departure } from '../checks/departures'
import type { Finding } from '../checks/finding'
import type { Explanation, MoveDetail, Note, Schedule } from '../reports'
import type { Setting } from '../search/run'
import { replay, type Result } from '../search/schedule'
import { harmIn } from '../search/seek-harm'
import type { Step } from '../server/step'
import { explainEndlessRun } from './endless-run'
import { causeOf, suspectLines } from './suspect-lines'
import { writeTrace } from './write-trace'

/** A run that is stuck or floods has no natural end, so it is cut off so many steps after its finding. */
const stepsAfterOmission = 30
/** So many steps to each side of the finding have their lines of code and variables. */
const reach = 200
const maxValueLength = 200

/** Runs a failing schedule twice: to find the step that is to blame, and to look into it. Null if it does not fail again. */
export function explainFailure(
  setting: Setting,
  schedule: Schedule,
): { readonly explanation: Explanation; readonly trace: string } | null {
  const traced = findingIn(replay(setting, schedule))?.step.index
  if (traced === undefined) return null
  const shown = { from: traced - reach, to: traced + reach, traced }
  const result = replay({ ...setting, shown }, schedule)
  const found = findingIn(result)
  if (found === null) return null
  const finding = causeOf(result.run.program, found) ?? found
  const { run } = result
  const { rule, text, step, clue, consequence } = finding
  const steps =
    result.mistake === null ? run.steps.slice(0, traced + stepsAfterOmission + 1) : run.steps
  const codeLines = suspectLines(run.program, step, clue)
  const harm = finding === found ? (harmIn(run) ?? consequence) : found
  const explanation = {
    rule,
    text:
      run.deferredAt === undefined
        ? text
        : `${text}. What line ${run.deferredAt} leaves to a promise never runs here`,
    move: step.number,
    isLocated: finding.isUnlocated !== true,
    codeLines,
    harm: harm === undefined ? null : { move: harm.step.number, text: harm.text },
    details: detailsOf(steps, step),
  }
  return { explanation, trace: writeTrace(run.ids, steps, finding, codeLines[0]) }
}

function findingIn(result: Result): Finding | null {
  return result.failure === null ? null : (result.mistake ?? explainEndlessRun(result))
}

/** A move with a crash shows the variables from before its handler and after the new start. Move 0 shows the server that is to blame. */
function detailsOf(steps: readonly Step[], guilty: Step): readonly MoveDetail[] {
  return steps.flatMap((step) => {
    const { number, move, inspection, isCut } = step
    const isLeftOut =
      number === 0 ? move.server !== guilty.move.server : steps[step.index - 1]?.isCut
    if (inspection === null || isLeftOut === true) return []
    const boot = isCut ? steps[step.index + 1] : undefined
    const { before } = inspection
    const { after } = boot?.inspection ?? inspection
    const variables = [...new Set([...after.keys(), ...before.keys()])].map((name) => ({
      name,
      ...excerpts(before.get(name), after.get(name)),
    }))
    const ranLines = [...inspection.ranLines, ...(boot?.inspection?.ranLines ?? [])]
    return { move: number, ranLines, variables }
  })
}

/** Two values, shortened so that their first difference stays in sight. */
function excerpts(before?: string, after?: string): Record<'before' | 'after', string | null> {
  let same = 0
  while (before !== after && before?.[same] === after?.[same]) same++
  const start = same > maxValueLength / 2 ? same - maxValueLength / 4 : 0
  const excerpt = (text?: string) =>
    text === undefined
      ? null
      : ellipsize((start > 0 ? '…' : '') + text.slice(start), maxValueLength)
  return { before: excerpt(before), after: excerpt(after) }
}

/** Runs a passing schedule again, to find the line at which a step departs from Figure 2. */
export function explainDeparture(
  setting: Setting,
  schedule: Schedule,
  index: number,
  { text, clueIn }: Departure,
): Note {
  const shown = { from: index, to: index, traced: index }
  const step = replay({ ...setting, shown }, schedule).run.steps[index]
  const lines = step === undefined ? [] : suspectLines(setting.program, step, clueIn(step) ?? {})
  return { text, codeLine: lines[0] ?? null }
}
