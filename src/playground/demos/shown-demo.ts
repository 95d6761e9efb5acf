import { lineOf } from '../debug/branches/branch-relations'
import type { DebugState, Point } from '../debug/debugger'
import { demos, runOfDemo, type Demo } from './demos'

/** The demo that the shown branch is or continues, and the point at which the user has taken over. Null for other runs. */
export function shownDemo({
  branches,
  shown,
}: DebugState): (Point & { readonly demo: Demo }) | null {
  // A lesson or a scenario that was started later shares no events with the demo.
  const root = lineOf(branches, shown).findLast(({ until }) => until > 0)
  // A run that is opened twice gets a number after a dot.
  const demo = demos.find((each) => runOfDemo(each) === root?.branch.split('.')[0])
  return root && demo ? { demo, branch: root.branch, event: root.until } : null
}
