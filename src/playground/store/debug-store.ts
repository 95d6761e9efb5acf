import { createStore, type StoreApi } from 'zustand/vanilla'

import { versionOf, type Branch, type DebugState, type Debugger } from '../debug/debugger'

/** The user's position in time and among the branches, as the debugger reports it. */
export type DebugStore = StoreApi<DebugState>

export function createDebugStore(cluster: Debugger): DebugStore {
  const store = createStore<DebugState>(() => cluster.state())
  cluster.watch((state) => store.setState(state, true))
  return store
}

export function shownBranch({ branches, shown }: DebugState): Branch {
  const found = branches.find(({ id }) => id === shown)
  if (found === undefined) throw new Error('the branch that is shown is there')
  return found
}

/** A key for what is remembered about the events of the shown branch. */
export function shownVersion(state: DebugState): string {
  return versionOf(shownBranch(state))
}

export type FoundViolation = Branch['violations'][number]

/**
 * A violation of the running servers, as their branch has it. A fork's checker finds it in its first world, while the
 * branch has the event at which it happened.
 */
export function asInLiveBranch(
  { branches, live, shown }: DebugState,
  found: FoundViolation,
): FoundViolation | undefined {
  // Above another branch, it would be taken for that branch's.
  if (shown !== live) return undefined
  const violations = branches.find(({ id }) => id === live)?.violations ?? []
  return violations.find(({ invariant }) => invariant === found.invariant) ?? found
}

/** Changes with each new cluster, and not with a fork. */
export function firstBranchId({ branches }: DebugState): string {
  return branches[0]?.id ?? ''
}
