import type { Clue } from '../checks/finding'
import type { Program } from '../protocol'
import { blankState } from '../server/learner-values'
import type { Stack, Step } from '../server/step'

const maxLines = 6
/** Of those that a pattern matches. */
const maxMatches = 2

/** The lines that did or decided what is wrong in a traced step, the most telling first. */
export function suspectLines(
  program: Program,
  { inspection, isBoot }: Step,
  clue: Clue,
): readonly number[] {
  const { variable, effect, pattern, stack = [], isOmission } = clue
  const earlyReturn = isOmission && inspection?.earlyReturn
  const ran = [...(inspection?.ranLines ?? [])]
  const textOf = (line: number): string => program.lines[line - 1]?.replace(/\/\/.*/, '') ?? ''
  const isHelper = (line: number) => program.helperLines.includes(line)
  const matching = (wanted: RegExp) =>
    ran
      .filter((line) => wanted.test(textOf(line)))
      .slice(-maxMatches)
      .reverse()
      .sort((a, b) => Number(isHelper(a)) - Number(isHelper(b)))

  /** A helper only does what it is told, so its caller counts. */
  function authorOf(lines: Stack): readonly number[] {
    const author = lines.findIndex((line) => !isHelper(line))
    return lines.slice(0, Math.max(author, 0) + 1).reverse()
  }

  /** The lines that gave the names in a line their values in this step. */
  function sourcesOf(line: number): readonly number[] {
    return namesIn(textOf(line)).flatMap((name) =>
      matching(
        new RegExp(
          `(?<![.\\w])${name}( *[-+|&]*=(?![=>])(?! *\\(.*=>)|\\+\\+|[.\\w]*\\.(add|push|sort)\\()`,
        ),
      ),
    )
  }

  /** The top-level constants that a line uses. */
  function constantsIn(line: number): readonly number[] {
    return namesIn(textOf(line)).flatMap((name) => {
      const declaration = new RegExp(`^const ${name} = (?!.*=>|new )`)
      const at = program.lines.findIndex((text) => declaration.test(text))
      return at < 0 ? [] : at + 1
    })
  }

  /** The condition just above a line, if it ran and could have kept that line from running. */
  function guardOf(line: number): readonly number[] {
    const isGuard = (each: number) =>
      ran.includes(each) && /\bif\b.*(\breturn\b|\{\s*$)/.test(textOf(each))
    return [line - 1, line - 2].filter(isGuard).slice(0, 1)
  }

  const changes = inspection?.changes.filter(({ name }) => name === variable) ?? []
  // At a start, the first change is only the declaration.
  if (isBoot) changes.reverse()
  // A change of role is mostly decided by the caller of a function such as becomeLeader.
  const changed = changes.flatMap((each) =>
    variable === 'role' ? each.stack.slice(0, 2) : authorOf(each.stack),
  )
  const isUnchanged = variable !== undefined && changes.length === 0
  const lines = new Set([
    ...(earlyReturn === undefined ? [] : [earlyReturn]),
    ...(pattern === undefined ? [] : matching(pattern)),
    ...changed,
    ...stack.slice(0, 1),
    ...(isUnchanged ? matching(writing(variable)) : []),
    ...authorOf(effect?.stack ?? []),
  ])
  for (const guard of [...lines].flatMap(guardOf)) lines.add(guard)
  // The loop also visits the lines that it adds.
  for (const line of lines)
    if (lines.size < maxLines) for (const each of sourcesOf(line)) lines.add(each)
  for (const constant of [...lines].flatMap(constantsIn)) lines.add(constant)
  for (const caller of stack.slice(1, 2)) lines.add(caller)
  return [...lines].slice(0, maxLines)
}

/** The names that a line reads, without Figure 2's state, which nearly every line touches. */
function namesIn(text: string): readonly string[] {
  const names = text.match(/(?<![.\w'"])[A-Za-z_]\w*\b(?![(:])/g) ?? []
  return [...new Set(names)].filter((name) => !Object.hasOwn(blankState, name))
}

/** Matches the lines that look as if they changed a variable: an assignment, a field, or a statement that calls its method. */
function writing(variable: string): RegExp {
  const assignment = String.raw`\b${variable}(\[.*?\]|\.length)?\s*([-+?|]*=(?!=)|\+\+|--)`
  const call = String.raw`(^|[){;]|else)\s*${variable}\.\w+\(`
  return new RegExp(`${assignment}|${call}|\\b${variable}:`)
}
