import { accuse, type Clue, type Finding } from '../checks/finding'
import type { Program } from '../protocol'
import type { Change, Stack, Step } from '../server/step'

const maxLines = 6
/** The most lines that are taken from one pattern, or from the callers of a line that throws. */
const maxOfKind = 2

/** The variables that are checked after each move. */
const checkedNames = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex']
/** The indexes with which Figure 2 looks up an entry, each with its lowest value. */
const lowestIndexes = { nextIndex: 1, lastApplied: 0 }

/** The lines that did or decided what is wrong in a traced step, the most telling first. */
export function suspectLines(program: Program, step: Step, clue: Clue): readonly number[] {
  const { variable = '', effect, pattern, stack = [], isOmission } = clue
  const code = new RanCode(program, step)
  const earlyReturn = isOmission && step.inspection?.earlyReturn
  const changes = changesOf(variable, step).filter((each) => each.step === step)
  // A handler changes the log in parts, and any of them may be the wrong one.
  const wrong = variable === 'log' && !step.isBoot ? changes : changes.slice(-1)
  const lines = new Set([
    ...wrong.flatMap((each) =>
      variable === 'role' ? code.deciderOf(each.stack) : code.authorOf(each.stack),
    ),
    ...(earlyReturn === undefined ? [] : [earlyReturn]),
    ...(pattern === undefined ? [] : code.matching(pattern)),
    ...stack.slice(0, 1),
    ...(variable !== '' && wrong.length === 0 ? code.matching(attemptToChange(variable)) : []),
    ...code.authorOf(effect?.stack ?? []),
  ])
  const addAll = (more: readonly number[]) => more.forEach((line) => lines.add(line))
  addAll([...lines].flatMap((line) => code.guardOf(line)))
  // The loop also visits the lines that it adds.
  for (const line of lines) if (lines.size < maxLines) addAll(code.sourcesOf(line))
  addAll(stack.slice(1, 1 + maxOfKind))
  return [...lines].slice(0, maxLines)
}

/** If an error or a false field comes from an index that was set outside the log, setting it is the mistake. */
export function causeOf(program: Program, { rule, step, clue }: Finding): Finding | null {
  if (rule !== 'exception' && rule !== 'misstates') return null
  const lines = suspectLines(program, step, clue)
  for (const [variable, lowest] of Object.entries(lowestIndexes)) {
    const changes = changesOf(variable, step)
    if (!changes.some(({ stack }) => lines.includes(stack[0] ?? 0))) continue
    const lastOfEachItem = new Map(changes.map((each) => [each.item, each]))
    for (const { item, value, step: setter, stack } of lastOfEachItem.values()) {
      const last = setter.after.log.length - 1
      const isInLog = Number(value) >= lowest && Number(value) <= lowest + last
      const isWholeTable = variable === 'nextIndex' && item === variable
      if (isInLog || isWholeTable || stack.length === 0) continue
      const text = `sets ${item} to ${value}, but its own log ends at index ${last}, so ${variable} must be at least ${lowest} and at most ${lowest + last}`
      return accuse(setter, rule, text, { stack: [...stack.slice(0, 1), ...lines.slice(0, 1)] })
    }
  }
  return null
}

/** The changes of a variable up to the end of a step, the latest last. */
function changesOf(variable: string, { inspection }: Step): readonly Change[] {
  return inspection?.changes.filter(({ name }) => name === variable) ?? []
}

/** The change has passed the checks of an earlier move, or only takes on the message's term. */
function isTrusted({ name, value, step }: Change, now: Step): boolean {
  const ofNewTerm = [String(step.received?.data.term), 'null', "'follower'"]
  const adoptsTerm = now.after.currentTerm > now.before.currentTerm && ofNewTerm.includes(value)
  return checkedNames.includes(name) && (step !== now || adoptsTerm)
}

/** The learner's code, with the lines that ran in one step. Its methods return lines. */
class RanCode {
  private readonly program: Program
  private readonly step: Step
  private readonly ran: readonly number[]

  constructor(program: Program, step: Step) {
    this.program = program
    this.step = step
    this.ran = [...(step.inspection?.ranLines ?? [])]
  }

  /** The last lines that ran and match, the latest first, but those of helpers after the others. */
  matching(pattern: RegExp): readonly number[] {
    return this.ran
      .filter((line) => pattern.test(this.textOf(line)))
      .slice(-maxOfKind)
      .reverse()
      .sort((a, b) => Number(this.isHelper(a)) - Number(this.isHelper(b)))
  }

  /** A helper only does what it is told, so its caller comes first. */
  authorOf(stack: Stack): readonly number[] {
    const author = stack.findIndex((line) => !this.isHelper(line))
    return stack.slice(0, Math.max(author, 0) + 1).reverse()
  }

  /** A line without a condition of its own, as in a function becomeLeader, was decided by its caller. */
  deciderOf(stack: Stack): readonly number[] {
    const [line = 0] = stack
    const hasCondition = /\bif\b/.test(this.textOf(line)) || this.guardOf(line).length > 0
    return stack.slice(0, hasCondition ? 1 : 2)
  }

  /** The condition just above a line, if it ran and could have kept that line from running. */
  guardOf(line: number): readonly number[] {
    const isGuard = (each: number) =>
      this.ran.includes(each) && /\bif\b.*(\breturn\b|\{\s*$)/.test(this.textOf(each))
    return [line - 1, line - 2].filter(isGuard).slice(0, 1)
  }

  /** The lines that last set the variables which a line reads: in this step, and before it. */
  sourcesOf(line: number): readonly number[] {
    const { step, ran } = this
    if (!ran.includes(line)) return []
    const names = this.textOf(line).match(/(?<![.\w'"])[A-Za-z_]\w*\b(?![(:]| *=[^=])/g) ?? []
    return names.flatMap((name) => {
      const changes = changesOf(name, step)
      // The probes can't see a local variable.
      if (changes.length === 0) return this.matching(changeOf(name))
      const before = ran.slice(0, ran.indexOf(line))
      const now = changes.findLast(
        (each) => each.step === step && before.includes(each.stack[0] ?? 0),
      )
      const earlier = changes.findLast((each) => each.step !== step)
      return [now, earlier].flatMap((each) =>
        each && !isTrusted(each, step) ? each.stack.slice(0, 1) : [],
      )
    })
  }

  /** Without its comment. Only the start of a very long line is read, so that the patterns stay quick. */
  private textOf(line: number): string {
    return this.program.lines[line - 1]?.slice(0, 400).replace(/\/\/.*/, '') ?? ''
  }

  private isHelper(line: number): boolean {
    return this.program.helperLines.includes(line)
  }
}

/** What follows a name that is assigned, or whose item or length is. */
const assignment = String.raw`(\[[^\]]*\]|\.length)?\s*([-+?|&]*=(?![=>])|\+\+|--)`

function changeOf(name: string): RegExp {
  return new RegExp(String.raw`(?<![.\w])${name}(${assignment}|[.\w]*\.(add|push|sort)\()`)
}

/** Matches the lines that look as if they changed a variable: an assignment, a field, or a statement that calls its method. */
function attemptToChange(name: string): RegExp {
  return new RegExp(String.raw`\b${name}(${assignment}|:)|(^|[){;]|else)\s*${name}\.\w+\(`)
}
