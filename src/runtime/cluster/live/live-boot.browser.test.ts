import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'

import { entries } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import type { InFlight, World } from '../../../core/world/world'
import type { Cluster } from '../cluster'
import { openRealCluster } from '../testing/real-cluster'

const s2 = serverId('S2')
let cluster: Cluster
let world: World

beforeEach(() => {
  cluster = openRealCluster({ storage: 'indexedDb' })
  cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
  })
})

afterEach(() => cluster.close())

async function until(isReached: () => boolean): Promise<void> {
  if (isReached()) return
  await new Promise<void>((resolve) => {
    const stop = cluster.subscribe((event) => {
      if (event.type !== 'records' || !isReached()) return
      resolve()
      queueMicrotask(() => stop())
    })
  })
}

function waiting(): readonly InFlight[] {
  const all = [...entries(world.inFlight)].map(([, flying]) => flying)
  return all.filter(({ to, isStray }) => to === s2 && !isStray)
}

it('who comes up while time is paused takes in what waited for it', async () => {
  await until(() => Object.values(world.servers).every(({ status }) => status === 'up'))
  await cluster.request({ type: 'crash', server: s2, fault: null })
  await until(() => waiting().length > 1)
  await Promise.all([
    cluster.request({ type: 'restart', server: s2 }),
    cluster.request({ type: 'pause' }),
  ])
  await until(() => world.servers[s2]?.status === 'up')
  const had = new Set(waiting().map(({ id }) => id))
  const { at } = world
  await cluster.request({ type: 'play' })
  // On a busy machine, S2 may lag behind the world's time.
  await until(() =>
    [...entries(world.inFlight)].some(
      ([, { from, sentAt }]) => from === s2 && sentAt > at + 500_000,
    ),
  )
  expect(waiting().filter(({ id }) => had.has(id))).toEqual([])
  expect((await cluster.verify()).divergence).toBeNull()
})

it('a server that starts does not count a jump of the page’s clock as time', async () => {
  const jumpMs = 3_600_000
  await until(() => Object.values(world.servers).every(({ status }) => status === 'up'))
  await cluster.request({ type: 'crash', server: s2, fault: null })
  const now = performance.now.bind(performance)
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + jumpMs)
  onTestFinished(() => clock.mockRestore())
  await cluster.request({ type: 'restart', server: s2 })
  await cluster.request({ type: 'pause' })
  expect(world.servers[s2]?.status).toBe('up')
  expect(world.at).toBeLessThan(jumpMs * 1000)
})

it('verify waits for servers that are starting', async () => {
  const { hashesCompared } = await cluster.verify()
  expect(hashesCompared).toBeGreaterThanOrEqual(2 * Object.keys(world.servers).length)
})

it('verify goes on with the run that replaces its own', async () => {
  await cluster.request({ type: 'pause' })
  const [audit] = await Promise.all([
    cluster.verify(),
    cluster.request({ type: 'newCluster', servers: 1 }),
  ])
  expect(audit.divergence).toBeNull()
  expect(audit.hashesCompared).toBeGreaterThan(0)
})

it('verify waits for servers that continue from an image', async () => {
  await until(() => Object.values(world.servers).every(({ status }) => status === 'up'))
  await cluster.request({ type: 'pause' })
  // The own cluster is left in several turns, and any other run at once.
  await cluster.load(world)
  const [, audit] = await Promise.all([cluster.load(world), cluster.verify()])
  expect(audit.hashesCompared).toBeGreaterThanOrEqual(2 * Object.keys(world.servers).length)
})
