import type { Branch, DebugState } from '../debugger'

/** The branches to offer the user. */
export function listedBranches({ branches }: Pick<DebugState, 'branches'>): readonly Branch[] {
  return branches.filter(({ origin }) => origin !== 'blank')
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
