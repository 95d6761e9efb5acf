import { rootOf } from '../debug/branches/branch-relations'
import type { DebugState, Point } from '../debug/debugger'
import { demoOfRun, type Demo } from './demos'

/** After a reload, a “what if” has no parent branch. This remembers where it left its demo. */
let restored: { readonly branch: string; readonly demoPoint: Point } | null = null

export function restoreDemoPoint(branch: string, demoPoint: Point): void {
  restored = { branch, demoPoint }
}

/** The demo that the shown branch is or continues, and the point at which the user has taken over. Null for other runs. */
export function shownDemo({
  branches,
  shown,
}: DebugState): (Point & { readonly demo: Demo }) | null {
  const root = rootOf(branches, shown)
  if (root === undefined) return null
  // A run's id gets a suffix if the run is shortened, or opened twice.
  const point =
    restored !== null && root.branch.startsWith(restored.branch)
      ? restored.demoPoint
      : { branch: root.branch, event: root.until }
  const demo = demoOfRun(point.branch)
  return demo === undefined ? null : { ...point, demo }
}
