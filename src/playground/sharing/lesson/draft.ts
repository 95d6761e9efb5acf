import { printLine } from '../../../runtime/scenario/language/print'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import type { ServerId } from '../../../core/raft/index'

/** The first steps of a run as lines of a lesson: as many as one way of writing repeats truly. */
export interface Draft {
  /** exact: it has a line for each message. */
  readonly form: 'short' | 'exact'
  /** The lines before the first step, with the opening sentence. */
  readonly head: readonly string[]
  /** The lines of each step. They end with the run's sentence. */
  readonly steps: readonly (readonly string[])[]
  readonly notes: readonly string[]
  /** The servers that the next step would show wrongly, if that is why the draft ends. */
  readonly differing: readonly ServerId[]
}

export function print(statement: Statement): string {
  return printLine({ number: 0, statement, columns: [], comment: null })
}
