import { expect, it, onTestFinished } from 'vitest'

import { leaderOf } from '../../../core/world/queries'
import { openRealCluster, submit } from '../../../runtime/cluster/testing/real-cluster'
import { shownBranch } from '../../store/debug-store'
import { inDetail, storyOf } from '../../story/story'
import { openDebugger } from '../open-debugger'

const put = { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null } as const

it.each(['indexedDb', 'memory'] as const)(
  'real workers do what the simulated copy has foreseen, %s',
  async (storage) => {
    const debug = openDebugger(openRealCluster({ storage }))
    onTestFinished(() => debug.close())
    const branch = () => shownBranch(debug.state())
    const present = () => debug.worldAt(branch().length, branch().id)
    await expect.poll(() => storyOf(branch().timeline).length, { timeout: 60_000 }).not.toBe(0)
    await submit(debug, put)
    await debug.request({ type: 'pause' })
    while (leaderOf(await present()) === null) await debug.request({ type: 'step' })
    const server = leaderOf(await present()) ?? expect.unreachable()
    debug.request({ ...put, value: '2' }).catch(() => {})
    await expect.poll(() => storyOf(branch().timeline).at(-1)?.title).toContain('x=2')
    await debug.request({ type: 'crash', server, fault: null })

    // Any event that differs from the foreseen one drops the forecast.
    await debug.move('nextSubstep')
    const unforeseen = new Set<number>()
    debug.watch(() => branch().timeline.forecast ?? unforeseen.add(branch().length))
    const { id, length } = branch()
    for (let presses = 0; presses < 6; presses++) {
      await debug.move('nextSubstep')
      const shown = debug.state().moment?.event ?? branch().length
      expect(branch().length - shown).toBeLessThanOrEqual(3)
      expect(inDetail(storyOf(branch().timeline)).map(({ event }) => event)).toContain(shown)
    }
    expect([...unforeseen]).toEqual([])
    expect(branch().length).toBeGreaterThan(length)
    expect(debug.state().branches).toMatchObject([{ id }])
    expect((await debug.verify()).divergence).toBeNull()
  },
)
