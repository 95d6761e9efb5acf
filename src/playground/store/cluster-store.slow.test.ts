import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { serverId } from '../../core/raft/index'
import { recordBytes } from '../../core/world/record-bytes'
import { plainHeader } from '../../core/world/testing/header'
import { createClusterStore } from './cluster-store'

it('keeps the newest steps, and fewer of them if clients write large values', async () => {
  const cluster = openSimulatedCluster(plainHeader)
  const store = createClusterStore(cluster)
  const value = 'raft'.repeat(12_500)
  const server = serverId('S1')
  for (let i = 0; i < 120; i++) {
    const put = { type: 'put', key: `k${i % 10}`, value: `${i}${value}` } as const
    await cluster.request({ ...put, as: { client: `c${i}`, serial: 1 }, mode: null, server })
  }
  const { recent, world } = store.getState()
  const bytes = recent.reduce((sum, { record }) => sum + recordBytes(record), 0)
  expect(bytes).toBeGreaterThan(3 * 1024 * 1024)
  expect(bytes).toBeLessThan(5 * 1024 * 1024)
  expect(recent.at(-1)?.applied.world).toBe(world)
})

it('remembers a crash though thousands of steps come after it', async () => {
  const cluster = openSimulatedCluster(plainHeader)
  const store = createClusterStore(cluster)
  await cluster.request({ type: 'crash', server: serverId('S3'), fault: null })
  for (let i = 0; i < 2200; i++) {
    const put = { type: 'put', key: 'x', value: `${i}`, mode: null } as const
    await cluster.request({ ...put, as: { client: 'c', serial: 1 }, server: serverId('S1') })
  }
  const { recent } = store.getState()
  expect(recent.length).toBeLessThan(2100)
  expect(recent.map(({ record }) => record)).toContainEqual(
    expect.objectContaining({ type: 'crash', server: 'S3' }),
  )
})
