/**
 * Where a line of the code that ran stands in the edited code. Null if it was changed, or can't be told from others like
 * it. Lines count from 1.
 */
export function followLine(ran: string, edited: string, line: number): number | null {
  const [before, after] = [ran.split('\n'), edited.split('\n')]
  const text = before[line - 1]
  if (text === undefined) return null
  if (before.slice(0, line).every((each, i) => each === after[i])) return line
  const shift = after.length - before.length
  if (before.slice(line - 1).every((each, i) => each === after[line - 1 + i + shift]))
    return line + shift
  const isOnce = (lines: readonly string[]) => lines.filter((each) => each === text).length === 1
  return isOnce(before) && isOnce(after) ? after.indexOf(text) + 1 : null
}
