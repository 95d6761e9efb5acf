import type { Mistake } from '../../../ui/parts/editor/editor-marks'
import type { MoveCursor } from './move-cursor'
import type { Result } from './runs'

/** What the editor marks. The lines are those of the edited code. */
export interface CodeMarks {
  /** The error that the code threw. */
  readonly mistakes: readonly Mistake[]
  /** The lines that did or decided what is wrong, if the shown move has the mistake. The most telling is first. */
  readonly blamedLines: readonly number[]
  /** All lines that ran in the shown move. */
  readonly ranLines: readonly number[]
}

export function codeMarks(
  edited: string,
  result: Result | null,
  cursor: MoveCursor | null,
): CodeMarks {
  if (result === null) return { mistakes: [], blamedLines: [], ranLines: [] }
  const follow = (lines: readonly (number | null)[]) =>
    lines.flatMap((line) => (line === null ? [] : (followLine(result.code, edited, line) ?? [])))
  const ranLines = follow(
    cursor?.details?.ranLines ?? cursor?.current.map(({ codeLine }) => codeLine) ?? [],
  )
  const isAtMistake = cursor !== null && cursor.number === cursor.failure.moves
  const blamedLines = isAtMistake ? follow(cursor.failure.codeLines) : []

  // A blamed line need not be the wrong one, so only errors are underlined.
  const isError = cursor === null || cursor.failure.rule === 'exception'
  const [line] = isError ? follow([result.codeLine]) : []
  if (line === undefined) return { mistakes: [], blamedLines, ranLines }
  const text = edited.split('\n')[line - 1] ?? ''
  const indent = text.length - text.trimStart().length
  return { mistakes: [{ line, column: indent + 1, sentence: result.text }], blamedLines, ranLines }
}

/**
 * Finds a line of the code that ran in the edited code, and returns its new number. Returns null if the line was
 * changed, or if it can't be told from equal lines. Lines count from 1.
 */
export function followLine(ran: string, edited: string, line: number): number | null {
  const before = ran.split('\n')
  const after = edited.split('\n')
  const text = before[line - 1]
  if (text === undefined) return null

  const isStartUnchanged = before.slice(0, line).every((each, i) => each === after[i])
  if (isStartUnchanged) return line

  const shifted = line + after.length - before.length
  const isEndUnchanged = before.slice(line - 1).every((each, i) => each === after[shifted - 1 + i])
  if (isEndUnchanged) return shifted

  const occursOnce = (lines: readonly string[]) =>
    lines.filter((each) => each === text).length === 1
  return occursOnce(before) && occursOnce(after) ? after.indexOf(text) + 1 : null
}
