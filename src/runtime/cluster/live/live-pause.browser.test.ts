import { afterEach, beforeEach, expect, it } from 'vitest'

import { realNow } from '../../adapters/clock-world'
import { acquireServerLock } from '../../adapters/lock-web'
import { serverId } from '../../../core/raft/index'
import type { WorldRecord } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import type { Cluster, ClusterEvent } from '../cluster'
import { yieldToBrowser } from '../../adapters/yield-to-browser'
import { openRealCluster } from '../testing/real-cluster'
import { serverLock } from './shared-names'

const [s1, s2, s3] = [serverId('S1'), serverId('S2'), serverId('S3')]
let cluster: Cluster
let world: World
let recorded: WorldRecord[]
let release: () => void

/** A cluster in which one thread can't start before `release`, as on a busy machine. */
beforeEach(async () => {
  const name = `pause-${crypto.randomUUID()}`
  recorded = []
  release = await acquireServerLock(serverLock(name, s2))
  cluster = openRealCluster({ cluster: name })
  cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
    if (event.type === 'records') recorded.push(...event.steps.map(({ record }) => record))
  })
})

afterEach(async () => {
  release()
  await cluster.close()
})

function until(isReached: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const look = (event: ClusterEvent) => {
      if ((event.type === 'records' || event.type === 'world') && isReached()) resolve()
    }
    cluster.subscribe(look)
  })
}

/** Pauses the cluster, but delays the message to one thread, so its clock goes on for a while. */
async function pauseLate(): Promise<void> {
  await until(() => [s1, s3].every((id) => world.servers[id]?.status === 'up'))
  const isPaused = until(() => world.perMille === 0)
  const paused = cluster.request({ type: 'pause' })
  await isPaused
  const { at } = world
  const began = realNow()
  while (realNow() - began < 20) await yieldToBrowser()
  release()
  await paused
  expect(world.at).toBeGreaterThan(at)
}

it('once time is paused all clocks show the same, whoever heard of it late', async () => {
  await pauseLate()
  const { at } = world
  for (const server of [s1, s2, s3])
    await cluster.request({ type: 'timeout', server, timer: 'election' })
  const steps = recorded.filter(({ type }) => type === 'step')
  expect(steps.slice(-3).map((step) => 'at' in step && step.at)).toEqual([at, at, at])
})

it('and a leader is elected step by step, by a clock that never goes back', async () => {
  await pauseLate()
  const first = recorded.length
  const isLed = () =>
    Object.values(world.servers).some(({ server }) => server?.raft.role.type === 'leader')
  for (let i = 0; i < 200 && !isLed(); i++) await cluster.request({ type: 'step' })
  expect(isLed()).toBe(true)
  const times = recorded.slice(first).flatMap((record) => ('at' in record ? [record.at] : []))
  expect(times).toEqual([...times].sort((a, b) => a - b))
})

it('who is frozen while time is paused is so when that is answered', async () => {
  release()
  await cluster.request({ type: 'pause' })
  for (const server of [s1, s2, s3]) {
    await cluster.request({ type: 'freeze', server })
    expect(world.servers[server]?.status).toBe('frozen')
    await cluster.request({ type: 'thaw', server })
    expect(world.servers[server]?.status).toBe('up')
  }
})
