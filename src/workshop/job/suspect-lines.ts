import type { Clue } from '../checks/finding'
import type { Program } from '../protocol'
import { blankState } from '../server/learner-values'
import type { Stack, Step } from '../server/step'

const maxLines = 6
/** The most lines that are taken from one pattern, or from the callers of a line that throws. */
const maxOfKind = 2

/** The lines that did or decided what is wrong in a traced step, the most telling first. */
export function suspectLines(
  program: Program,
  { inspection, isBoot }: Step,
  clue: Clue,
): readonly number[] {
  const { variable, effect, pattern, stack = [], isOmission } = clue
  const code = new RanCode(program, [...(inspection?.ranLines ?? [])])
  const earlyReturn = isOmission && inspection?.earlyReturn
  const changes = inspection?.changes.filter(({ name }) => name === variable) ?? []
  // At a start, the first change is only the declaration.
  if (isBoot) changes.reverse()
  const changed = changes.flatMap((each) =>
    variable === 'role' ? code.deciderOf(each.stack) : code.authorOf(each.stack),
  )
  const isUnchanged = variable !== undefined && changes.length === 0
  const lines = new Set([
    ...(earlyReturn === undefined ? [] : [earlyReturn]),
    ...(pattern === undefined ? [] : code.matching(pattern)),
    ...changed,
    ...stack.slice(0, 1),
    ...(isUnchanged ? code.matching(attemptToChange(variable)) : []),
    ...code.authorOf(effect?.stack ?? []),
  ])
  const addAll = (more: readonly number[]) => more.forEach((line) => lines.add(line))
  addAll([...lines].flatMap((line) => code.guardOf(line)))
  // The loop also visits the lines that it adds.
  for (const line of lines) if (lines.size < maxLines) addAll(code.sourcesOf(line))
  addAll([...lines].flatMap((line) => code.constantsIn(line)))
  addAll(stack.slice(1, 1 + maxOfKind))
  return [...lines].slice(0, maxLines)
}

/** The learner's code, with the lines that ran in one step. Its methods return lines. */
class RanCode {
  private readonly program: Program
  private readonly ran: readonly number[]

  constructor(program: Program, ran: readonly number[]) {
    this.program = program
    this.ran = ran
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

  /** The lines that gave the names in a line their values in this step. */
  sourcesOf(line: number): readonly number[] {
    return this.namesIn(line).flatMap((name) => this.matching(changeOf(name)))
  }

  /** The top-level constants that a line uses. */
  constantsIn(line: number): readonly number[] {
    return this.namesIn(line).flatMap((name) => {
      const declaration = new RegExp(`^const ${name} = (?!.*=>|new )`)
      const at = this.program.lines.findIndex((text) => declaration.test(text))
      return at < 0 ? [] : at + 1
    })
  }

  /** The names that a line reads, without Figure 2's state, which nearly every line touches. */
  private namesIn(line: number): readonly string[] {
    const names = this.textOf(line).match(/(?<![.\w'"])[A-Za-z_]\w*\b(?![(:])/g) ?? []
    return [...new Set(names)].filter((name) => !Object.hasOwn(blankState, name))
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
