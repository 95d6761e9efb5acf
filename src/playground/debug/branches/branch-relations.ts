import type { Branch, DebugState, Point } from '../debugger'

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
  let branch = findBranch(branches, id)
  while (branch !== undefined) {
    const until = Math.min(branch.length, next?.event ?? Infinity, line.at(-1)?.until ?? Infinity)
    line.push({ branch: branch.id, until })
    next = branch.parent
    branch = branches.find((each) => each.id === next?.branch)
  }
  return line
}

/** The oldest branch with which a branch shares events. A scenario or a lesson begins anew, and shares none. */
export function rootOf(
  branches: readonly Branch[],
  id: string,
): ReturnType<typeof lineOf>[number] | undefined {
  return lineOf(branches, id).findLast(({ until }) => until > 0)
}

/** Whether a branch is the own cluster's, or shares events with it, or continues such a branch after a reload. */
export function isOwnWork(state: DebugState, id = state.shown): boolean {
  const root = findBranch(state.branches, rootOf(state.branches, id)?.branch ?? id)
  const isContinued = root?.wasOwnWork === true && root.id !== id
  return isContinued || shareEvents(state, id, state.own)
}

export function shareEvents({ branches }: DebugState, ...pair: [string, string]): boolean {
  const [a, b] = pair.map((id) => rootOf(branches, id)?.branch ?? id)
  return a === b
}

/** Finds a branch by its id, or by one that it had before it was rewound. */
export function findBranch(branches: readonly Branch[], id: string): Branch | undefined {
  return branches.find((each) => each.id === id || each.formerIds?.includes(id))
}
