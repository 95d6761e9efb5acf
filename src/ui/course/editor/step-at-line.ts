import type { Lesson } from '../../../course/lesson/lesson'
import { traitsOf } from '../../../runtime/scenario/language/keywords'

/**
 * The step in which a line of a lesson is seen. Both are counted from 1. A line that moves the servers is seen at the
 * next `say`, so the result may be one more than the number of steps.
 */
export function stepAtLine({ scenario }: Lesson, line: number): number {
  const types = scenario.lines.flatMap(({ number, statement }) =>
    number <= line && statement !== null ? [statement.type] : [],
  )
  const begun = types.filter((type) => type === 'say').length
  const last = types.at(-1)
  return last !== undefined && traitsOf(last).describesStep ? Math.max(1, begun) : begun + 1
}
