import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Branch } from '../../../playground/debug/debugger'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { withViolation } from '../../../playground/story/timeline/timeline'
import { plainHeader } from '../../../core/world/testing/header'
import { shownOf } from './use-shown'

const { state } = openDebugger(openSimulatedCluster(plainHeader))
const divergence = { event: 2, sentence: 'S1 after step 1 differs' }

it.each([
  { change: (branch: Branch) => branch, firstError: null, why: 'no error' },
  { change: withTwo, firstError: 3, why: 'the first of two violations' },
  {
    change: (branch: Branch) => ({ ...withTwo(branch), divergence }),
    firstError: 2,
    why: 'a divergence before them',
  },
])('$why', ({ change, firstError }) => {
  const now = state()
  const shown = shownOf({ ...now, branches: now.branches.map(change) })
  expect(shown.firstError).toBe(firstError)
  expect(shown).toMatchObject({ isPast: false, isLive: true, earliest: 0 })
  expect(shown.event).toBe(shown.last)
})

function withTwo(branch: Branch): Branch {
  const later = withViolation(branch.timeline, 5, 'Log Matching')
  return { ...branch, timeline: withViolation(later, 3, 'Election Safety') }
}
