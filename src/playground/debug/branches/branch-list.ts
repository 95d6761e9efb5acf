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
