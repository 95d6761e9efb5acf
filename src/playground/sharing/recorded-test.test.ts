import { expect, it } from 'vitest'

import { micros } from '../../core/raft/index'
import { drawPlan } from '../../runtime/sim/draw-plan'
import { createSimulation, headerOf } from '../../runtime/sim/simulation'
import type { WorldRecord } from '../../core/world/record'
import { testOfRun } from './recorded-test'

it('makes the same server lead, though nothing was asked after the election', async () => {
  const plan = { ...drawPlan(1), clients: [] }
  const records: WorldRecord[] = [{ type: 'speed', perMille: 1000, at: micros(0) }]
  const simulation = createSimulation({ ...plan, watch: ({ record }) => records.push(record) })
  const leader = () =>
    Object.values(simulation.world().servers).find(
      ({ server }) => server?.raft.role.type === 'leader',
    )
  simulation.runUntil(() => leader() !== undefined, 10_000)
  simulation.run(1000)
  const run = { header: headerOf(plan), records, stood: [], name: null, beside: null }
  const text = await testOfRun({
    ...run,
    moment: 0,
    hash: 0,
    breakpoints: [],
    selection: null,
    stage: 'ring',
  })
  expect(text).toContain(
    `await cluster.elect('${leader()?.id}')\n  await expect(cluster).toHaveLeader`,
  )
})
