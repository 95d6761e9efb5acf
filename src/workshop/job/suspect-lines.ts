import type { Clue } from '../checks/finding'
import type { Program } from '../protocol'
import type { Stack, Step } from '../server/step'

const maxLines = 4
/** Of those that a pattern matches. */
const maxMatches = 2

/** The lines that did or decided what is wrong in a traced step, the most telling first. */
export function suspectLines(
  program: Program,
  { inspection }: Step,
  clue: Clue,
): readonly number[] {
  const { variable, effect, pattern, stack = [], isOmission } = clue
  const earlyReturn = isOmission && inspection?.earlyReturn
  const ran = [...(inspection?.ranLines ?? [])]
  const textOf = (line: number): string => program.lines[line - 1]?.replace(/\/\/.*/, '') ?? ''
  const matching = (wanted: RegExp) =>
    ran
      .filter((line) => wanted.test(textOf(line)))
      .slice(-maxMatches)
      .reverse()

  /** A helper only does what it is told, so its caller counts. */
  function authorOf(lines: Stack): readonly number[] {
    const author = lines.findIndex((line) => !program.helperLines.includes(line))
    return lines.slice(0, Math.max(author, 0) + 1).reverse()
  }

  /** The declarations of the constants that a line uses, if they ran in this step or at the top level. */
  function constantsIn(line: number): readonly number[] {
    const names = textOf(line).match(/(?<![.\w])[A-Za-z_]\w*\b(?![(.:[])/g) ?? []
    return names.flatMap((name) => {
      const declaration = `const ${name} = (?!.*=>)`
      const global = program.lines.findIndex((text) => new RegExp(`^${declaration}`).test(text))
      return global >= 0 ? [global + 1] : matching(new RegExp(`^\\s*${declaration}`)).slice(0, 1)
    })
  }

  /** The condition just above a line, if it ran and could have kept that line from running. */
  function guardOf(line: number): readonly number[] {
    const isGuard = (each: number) =>
      ran.includes(each) && /\bif\b.*(\breturn\b|\{\s*$)/.test(textOf(each))
    return [line - 1, line - 2].filter(isGuard).slice(0, 1)
  }

  const changes = inspection?.changes.filter(({ name }) => name === variable) ?? []
  // A change of role is mostly decided by the caller of a function such as becomeLeader.
  const changed = changes.flatMap((each) =>
    variable === 'role' ? each.stack.slice(0, 2) : authorOf(each.stack),
  )
  const isUnchanged = variable !== undefined && changes.length === 0
  const lines = new Set([
    ...(earlyReturn === undefined ? [] : [earlyReturn]),
    ...(pattern === undefined ? [] : matching(pattern)),
    ...changed,
    ...(isUnchanged ? matching(writing(variable)) : []),
    ...authorOf(effect?.stack ?? []),
    ...stack.slice(0, 1),
  ])
  for (const guard of [...lines].flatMap(guardOf)) lines.add(guard)
  // The loop also visits the lines that it adds.
  for (const line of lines)
    if (lines.size < maxLines) for (const each of constantsIn(line)) lines.add(each)
  for (const caller of stack.slice(1, 2)) lines.add(caller)
  return [...lines].slice(0, maxLines)
}

/** Matches the lines that look as if they changed a variable: an assignment, or a statement that calls its method. */
function writing(variable: string): RegExp {
  const assignment = String.raw`\b${variable}(\[.*?\]|\.length)?\s*([-+?|]*=(?!=)|\+\+|--)`
  const call = String.raw`(^|[){;]|else)\s*${variable}\.\w+\(`
  return new RegExp(`${assignment}|${call}`)
}
