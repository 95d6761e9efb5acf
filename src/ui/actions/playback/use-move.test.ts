import { expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { moveThroughRun } from './use-move'

/** A run that went on for some events after a breakpoint's hit, as real threads do. */
async function runPausedAt(pausedAt: number | null) {
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 10; i++) await cluster.request({ type: 'step' })
  await cluster.goTo(3)
  return { ...cluster, state: () => ({ ...cluster.state(), pausedAt }) }
}

it.each([
  { to: 'end', pausedAt: 8, event: 8 },
  { to: 'end', pausedAt: null, event: undefined },
  { to: 'start', pausedAt: 8, event: 0 },
] as const)(
  'with a hit at $pausedAt, moving to the $to shows event $event',
  async ({ to, pausedAt, event }) => {
    const cluster = await runPausedAt(pausedAt)
    await moveThroughRun(cluster, to)
    expect(cluster.state().moment?.event).toBe(event)
  },
)
