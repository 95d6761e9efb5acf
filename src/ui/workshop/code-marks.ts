import type { Cursor } from '../judge/use-cursor'
import type { Mistake } from '../parts/editor/editor-marks'
import { followLine } from './follow-line'
import type { Result } from './runs'

/** What the editor marks. The lines are those of the edited code. */
export interface CodeMarks {
  /** The error that the code threw. */
  readonly mistakes: readonly Mistake[]
  /** The lines that sent or printed something in the shown move. */
  readonly ranLines: readonly number[]
}

export function codeMarks(edited: string, result: Result | null, cursor: Cursor | null): CodeMarks {
  if (result === null) return { mistakes: [], ranLines: [] }
  const follow = (line: number | null) =>
    line === null ? null : followLine(result.code, edited, line)
  const ranLines = (cursor?.current ?? [])
    .map(({ codeLine }) => follow(codeLine))
    .filter((line) => line !== null)

  // The line that sent a forbidden message need not be wrong, so only errors are underlined.
  const isError = cursor === null || cursor.run.verdict.finding?.rule === 'exception'
  const line = isError ? follow(result.codeLine) : null
  if (line === null) return { mistakes: [], ranLines }
  const text = edited.split('\n')[line - 1] ?? ''
  const indent = text.length - text.trimStart().length
  return { mistakes: [{ line, column: indent + 1, sentence: result.text }], ranLines }
}
