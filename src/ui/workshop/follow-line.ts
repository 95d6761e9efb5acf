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
