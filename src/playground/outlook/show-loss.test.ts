import { expect, it } from 'vitest'

import { logIndex, serverId, termAt } from '../../core/raft/index'
import { logOf } from '../../core/world/queries'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { openDebugger } from '../debug/open-debugger'
import { branchOf, endOf } from '../testing/saved-tab'
import { showLoss } from './show-loss'
import { boardWorld, logsOf } from './testing/boards'

async function figure8() {
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  await cluster.load(boardWorld(logsOf('1,2,4;1,2;1,2;1;1,3')))
  return cluster
}

it('shows the loss in a new branch from the shown moment', async () => {
  const cluster = await figure8()
  const { id: branch, length: event } = branchOf(cluster)
  await cluster.request({ type: 'advance', ms: 1 })
  await cluster.goTo(event)
  await showLoss(cluster, { index: 2, term: 2 })
  expect(branchOf(cluster)).toMatchObject({ parent: { branch, event }, violations: [] })
  const slots = Object.values((await endOf(cluster)).servers)
  expect(slots.map((slot) => termAt(logOf(slot), logIndex(2)))).toEqual([3, 3, 3, null, 3])
})

it('first repairs a full disk, which could not store the run’s writes', async () => {
  const cluster = await figure8()
  const server = serverId('S5')
  await cluster.request({ type: 'disk', server, delayMs: 0, isFull: true })
  await showLoss(cluster, { index: 2, term: 2 })
  expect((await endOf(cluster)).servers[server]).not.toHaveProperty('diskSetting')
})

it('refuses a safe entry', async () => {
  await expect(showLoss(await figure8(), { index: 1, term: 1 })).rejects.toThrow(
    'No run is known that loses entry 1 of term 1.',
  )
})
