import { describe, expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import type { TimedAction } from './plan'
import { newCoverage } from './coverage'
import { drawPlan } from './draw-plan'
import { runPlan } from './run-plan'

/** A server crashes three times, and each time its disk loses the last entries that it had acknowledged. */
function planWithLosses(seed: number) {
  const drawn = drawPlan(seed)
  const { servers } = drawn
  const losses = [700, 1700, 2500].map((atMs, i): TimedAction => {
    const server = servers[(seed + i) % servers.length] ?? serverId('S1')
    const fault = { type: 'loseEntries', count: 1 + (seed % 4) } as const
    return { atMs, action: { type: 'corrupt', server, fault, downMs: 30 } }
  })
  const asked = drawn.actions.filter(({ action }) => action.type === 'submit')
  const actions = [...asked, ...losses].toSorted((a, b) => a.atMs - b.atMs)
  return { ...drawn, links: defaultLinks, actions }
}

/**
 * With these seeds, the leader has to notice that a follower lost entries. In other runs a majority loses entries, which can't be
 * repaired.
 */
describe('disks that lose acknowledged entries of a minority', () => {
  it.each([26, 31, 44, 52, 54, 59, 60, 76, 107, 111])(
    'stop nobody, and all agree in the end: seed %i',
    (seed) => {
      const coverage = newCoverage()
      expect(runPlan(planWithLosses(seed), coverage).finding).toBeNull()
      expect(coverage.get('promiseDoubted')).toBeGreaterThan(0)
    },
  )
})
