import type { Branch, DebugState } from '../debugger'

/**
 * The last event that two branches share, and the branch in which it happened; null if they share
 * none.
 */
export function partingOf(
  branches: readonly Branch[],
  a: string,
  b: string,
): { readonly branch: string; readonly event: number } | null {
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
  let next: { readonly branch: string; readonly event: number } | null = null
  let branch = branches.find((each) => each.id === id)
  while (branch !== undefined) {
    const until = Math.min(branch.length, next?.event ?? Infinity, line.at(-1)?.until ?? Infinity)
    line.push({ branch: branch.id, until })
    next = branch.parent
    branch = branches.find((each) => each.id === next?.branch)
  }
  return line
}

/** The branches to offer the user. Those of a lesson that was only watched are left out once it is off the screen. */
export function listedBranches({
  branches,
  shown,
  live,
}: Pick<DebugState, 'branches' | 'shown' | 'live'>): readonly Branch[] {
  if (branches.every(({ isWatched }) => isWatched !== true)) return branches
  const rootOf = (id: string) => lineOf(branches, id).at(-1)?.branch
  const used = branches.filter(({ isWatched }) => isWatched !== true).map(({ id }) => id)
  const roots = new Set([shown, live, ...used].map(rootOf))
  return branches.filter(({ id }) => roots.has(rootOf(id)))
}

/** A branch and its forks, in the order in which they left it. */
export interface BranchNode<B = Branch> {
  readonly branch: B
  readonly children: readonly BranchNode<B>[]
}

/** The branches without a parent, each with all its descendants. */
export function treeOf<B extends Pick<Branch, 'id' | 'parent'>>(
  branches: readonly B[],
): readonly BranchNode<B>[] {
  const below = (parent: string | null): readonly BranchNode<B>[] =>
    branches
      .filter((branch) => (branch.parent?.branch ?? null) === parent)
      .toSorted((a, b) => (a.parent?.event ?? 0) - (b.parent?.event ?? 0))
      .map((branch) => ({ branch, children: below(branch.id) }))
  return below(null)
}

/** The branch to compare another one with: its parent, else a fork or a sibling of it, else any. */
export function nearestTo(branches: readonly Branch[], id: string): string | null {
  const branch = branches.find((each) => each.id === id)
  const others = branches.filter((each) => each.id !== id)
  const parent = branch?.parent?.branch
  const near =
    others.find((each) => each.id === parent) ??
    others.find((each) => each.parent?.branch === id) ??
    others[0]
  return near?.id ?? null
}
