import type { Lesson } from '../../../course/lesson/lesson'
import type { Statement } from '../../../runtime/scenario/language/syntax'

/** The lines that describe the step of the last `say`. */
const describing: ReadonlySet<Statement['type'] | undefined> = new Set([
  'say',
  'step',
  'show',
  'hide',
  'label',
  'code',
  'look',
  'ask',
  'pick',
  'order',
  'suppose',
  'right',
  'wrong',
] as const)

/**
 * The step in which a line of a lesson is seen. Both are counted from 1. A line that moves the servers is seen at the
 * next `say`, so the result may be one more than the number of steps.
 */
export function stepAtLine({ scenario }: Lesson, line: number): number {
  const types = scenario.lines.flatMap(({ number, statement }) =>
    number <= line && statement !== null ? [statement.type] : [],
  )
  const begun = types.filter((type) => type === 'say').length
  return Math.max(1, describing.has(types.at(-1)) ? begun : begun + 1)
}
