import type { Branch, DebugState } from '../debugger'
import { lineOf } from './branch-relations'

/** The branches to offer the user. One that was only watched is left out, unless one in use continues it. */
export function listedBranches({
  branches,
  shown,
  live,
}: Pick<DebugState, 'branches' | 'shown' | 'live'>): readonly Branch[] {
  const used = branches.filter(({ isWatched }) => isWatched !== true).map(({ id }) => id)
  const lines = [shown, live, ...used].flatMap((id) => lineOf(branches, id))
  const needed = new Set(lines.map(({ branch }) => branch))
  return branches.filter(({ id, origin }) => origin !== 'blank' && needed.has(id))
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

/** The branch to compare another one with: its original or its parent, else a fork or a sibling of it, else any. */
export function nearestTo(branches: readonly Branch[], id: string): string | null {
  const branch = branches.find((each) => each.id === id)
  const others = branches.filter((each) => each.id !== id)
  const parent = branch?.parent?.branch
  const near =
    others.find((each) => each.id === branch?.original) ??
    others.find((each) => each.id === parent) ??
    others.find((each) => each.parent?.branch === id) ??
    others[0]
  return near?.id ?? null
}
