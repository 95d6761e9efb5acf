import { afterEach, beforeEach, expect, it, vi } from 'vitest'

import { lecture } from '../../testing/lecture'
import type { Debugger } from '../debugger'

// Test files share their modules, and others have loaded the teller.
beforeEach(() => void vi.resetModules())
afterEach(() => void vi.resetModules().restoreAllMocks())

const { header, records } = lecture(1)

/** Follows a run with writes and faults, falls behind once, and adds a fork. */
async function follow(): Promise<Debugger> {
  const { playedCluster } = await import('../../testing/played-cluster')
  const { openDebugger } = await import('../open-debugger')
  const cluster = playedCluster(header, records)
  const debug = openDebugger(cluster)
  cluster.tell(600)
  cluster.jump(50)
  cluster.tell(600)
  await debug.addFork({ branch: debug.state().live, event: 400 }, 'fork', records.slice(400, 500))
  return debug
}

const storiesOf = (debug: Debugger) =>
  debug.state().branches.map(({ timeline: { plot, answers } }) => ({ plot, answers }))

it('branches that begin before the teller has loaded get the same stories as later ones', async () => {
  // A fork's id is random.
  vi.spyOn(Math, 'random').mockReturnValue(0.5)
  const early = await follow()
  expect(storiesOf(early).map(({ plot }) => plot.size)).toEqual([0, 0])

  await import('../../story/story')
  expect(storiesOf(early)).toEqual(storiesOf(await follow()))
})
