import { expect, it } from 'vitest'

import type { Operation } from '../../../core/kv/operation'
import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { shownBranch } from '../../store/debug-store'
import { storyOf } from '../../story/story'
import { openDebugger } from '../open-debugger'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const put = (value: string): Operation => ({ type: 'put', key: 'x', value })

/** Sends the operations together while time is paused and x is 0. Returns the sentence at each stop of Next. */
async function stopsAfter(operations: readonly Operation[], seed: number) {
  const debug = openDebugger(openSimulatedCluster({ ...plainHeader, servers, seed }))
  async function send(operation: Operation) {
    // A command resolves only when it is answered, and the simulated cluster does all else within this task.
    debug.request({ ...operation, server: null, mode: null, as: null }).catch(() => {})
    await new Promise((resolve) => setTimeout(resolve))
  }
  await send(put('0'))
  for (let i = 0; i < 300; i++) await debug.request({ type: 'step' })
  for (const operation of operations) await send(operation)
  const stops: string[] = []
  await debug.move('nextStep')
  while (debug.state().ranOn?.hasStep) {
    stops.push(storyOf(shownBranch(debug.state()).timeline).at(-1)?.sentence ?? '')
    await debug.move('nextStep')
  }
  return stops
}

it.each([1, 2, 3])(
  'Next stops only at the commits of overlapping writes, seed %i',
  async (seed) => {
    const stops = await stopsAfter(['1', '2', '3'].map(put), seed)
    expect(stops.length).toBeGreaterThan(0)
    expect(stops.filter((each) => !each.includes('so it is committed'))).toEqual([])
  },
)

it('says that a write has overtaken an earlier one, and only then', async () => {
  const writes = ['1', '2', '3'].map(put)
  expect((await stopsAfter(writes, 3))[1]).toMatch(
    /^x=3 has overtaken x=2 on the way to the leader/u,
  )
  expect((await stopsAfter(writes, 1)).join()).not.toContain('overtaken')
})

it('says that a read was sent before an increment that it misses', async () => {
  const stops = await stopsAfter(
    [
      { type: 'increment', key: 'x', by: 1 },
      { type: 'get', key: 'x' },
    ],
    6,
  )
  expect(stops.at(-1)).toMatch(/with x=0, .* sent before “increment x by 1” was committed/u)
})
