import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { newWorld } from '../../core/world/new-world'
import type { Branch } from '../debug/debugger'
import { newTimeline } from '../story/timeline/timeline'

export function branch(id: string, length: number, parent: Branch['parent'] = null): Branch {
  return {
    id,
    origin: parent === null ? 'disks' : 'fork',
    beginning: { type: 'stored', at: 0 },
    revision: 0,
    isNamed: false,
    name: id,
    parent,
    header: scenarioHeader,
    base: parent?.event ?? 0,
    length,
    timeline: newTimeline(newWorld(scenarioHeader)),
    earliest: 0,
    violations: [],
    isCompared: false,
    divergence: null,
  }
}

/** main ──┬ 10 d ──── 15 deep, main ── 20 e, and a branch that was opened from a link. */
export const branches: readonly Branch[] = [
  branch('main', 40),
  branch('e', 60, { branch: 'main', event: 20 }),
  branch('d', 30, { branch: 'main', event: 10 }),
  branch('deep', 18, { branch: 'd', event: 15 }),
  branch('opened', 5),
]
