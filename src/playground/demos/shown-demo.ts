import { rootOf } from '../debug/branches/branch-relations'
import type { DebugState, Point } from '../debug/debugger'
import { demoOfRun, type Demo } from './demos'

/** A reload opens a “what if” without its demo. For such a branch, this is the point at which the user had taken over. */
const takeovers = new Map<string, Point>()

export function rememberTakeover(branch: string, point: Point): void {
  takeovers.set(branch, point)
}

/** The demo that the shown branch is or continues, and the point at which the user has taken over. Null for other runs. */
export function shownDemo({
  branches,
  shown,
}: DebugState): (Point & { readonly demo: Demo }) | null {
  const root = rootOf(branches, shown)
  if (root === undefined) return null
  const point = takeovers.get(root.branch) ?? { branch: root.branch, event: root.until }
  const demo = demoOfRun(point.branch)
  return demo === undefined ? null : { ...point, demo }
}
