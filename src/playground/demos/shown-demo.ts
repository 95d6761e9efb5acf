import { rootOf } from '../debug/branches/branch-relations'
import type { DebugState, Point } from '../debug/debugger'
import { demoOfRun, type Demo } from './demos'

/** The demo that the shown branch is or continues, and the point at which the user has taken over. Null for other runs. */
export function shownDemo({
  branches,
  shown,
}: DebugState): (Point & { readonly demo: Demo }) | null {
  const root = rootOf(branches, shown)
  const demo = root && demoOfRun(root.branch)
  return root && demo ? { demo, branch: root.branch, event: root.until } : null
}
