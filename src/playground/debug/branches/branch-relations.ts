import type { Branch, Point } from '../debugger'

/**
 * The last event that two branches share, and the branch in which it happened; null if they share
 * none.
 */
export function partingOf(branches: readonly Branch[], a: string, b: string): Point | null {
  const line = lineOf(branches, b)
  for (const { branch, until } of lineOf(branches, a)) {
    const other = line.find((each) => each.branch === branch)
    if (other !== undefined) return { branch, event: Math.min(until, other.until) }
  }
  return null
}

/** A branch and its ancestors, each with the last event of it that belongs to the branch. */
export function lineOf(
  branches: readonly Branch[],
  id: string,
): readonly { readonly branch: string; readonly until: number }[] {
  const line: { branch: string; until: number }[] = []
  let next: Point | null = null
  let branch = branches.find((each) => each.id === id)
  while (branch !== undefined) {
    const until = Math.min(branch.length, next?.event ?? Infinity, line.at(-1)?.until ?? Infinity)
    line.push({ branch: branch.id, until })
    next = branch.parent
    branch = branches.find((each) => each.id === next?.branch)
  }
  return line
}
