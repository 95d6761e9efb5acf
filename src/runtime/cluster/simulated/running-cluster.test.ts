import { expect, it } from 'vitest'

import {
  allRules,
  defaultRaftOptions,
  fromMs,
  serverId,
  type ServerId,
} from '../../../core/raft/index'
import { flightsOf } from '../../../core/world/flight'
import { worldHash } from '../../../core/world/hash'
import { leaderOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { Asked } from '../../../core/world/request-schemas'
import type { World } from '../../../core/world/world'
import { openRunningCluster } from './running-cluster'

/** Three servers that have had a second to elect a leader. */
async function open(seed = 1) {
  const beginning = { build: '', seed, servers: 3, options: defaultRaftOptions, rules: allRules }
  const cluster = openRunningCluster(beginning)
  let world!: World
  cluster.subscribe((event) => 'world' in event && (world = event.world))
  const ask = (asked: Asked) => cluster.request(asked as Request)
  const run = (ms: number) => cluster.runFor(fromMs(ms))
  await ask({ type: 'play' })
  run(1000)
  const leader = leaderOf(world) ?? expect.unreachable()
  const follower = serverId(leader === 'S1' ? 'S2' : 'S1')
  const slotOf = (id: ServerId) => world.servers[id] ?? expect.unreachable()
  return { cluster, world: () => world, ask, run, leader, follower, slotOf }
}

const put = { type: 'put', key: 'x', value: '1' } as const

it('has the same run for the same seed, and its recording reproduces it', async () => {
  async function hashOf(seed: number) {
    const { cluster, world, ask, run, leader } = await open(seed)
    const answer = ask(put)
    await ask({ type: 'crash', server: leader })
    run(1000)
    await ask({ type: 'restart', server: leader })
    run(1000)
    expect(await answer).toMatchObject({ type: 'done' })
    expect(await cluster.verify()).toMatchObject({ divergence: null, violations: [] })
    return worldHash(world())
  }
  expect(await hashOf(7)).toBe(await hashOf(7))
  expect(await hashOf(7)).not.toBe(await hashOf(8))
})

it('gives the client its session as soon as there is a leader', async () => {
  const { world } = await open()
  expect(Object.values(world().clients)).toMatchObject([{ session: expect.any(String) }])
})

it('starts a further client with its first command, and knows no other', async () => {
  const { world, ask, run } = await open()
  const answer = ask({ ...put, client: 'C2.a' })
  run(500)
  expect(await answer).toMatchObject({ type: 'done' })
  expect(Object.keys(world().clients)).toEqual(['C1.1', 'C2.a'])
  await expect(ask({ ...put, client: 'B' })).rejects.toThrow('There is no client B.')
})

it('lets a slow write take its time, unless time is paused', async () => {
  const { ask, run, leader, slotOf } = await open()
  await ask({ type: 'disk', server: leader, delayMs: 200 })
  void ask(put)
  run(100)
  expect(slotOf(leader).writing).not.toBeNull()
  await ask({ type: 'pause' })
  expect(slotOf(leader).writing).toBeNull()
})

it('answers a request by hand after the write that its server is busy with', async () => {
  const { ask, run, leader, follower, slotOf, world } = await open()
  await ask({ type: 'disk', server: leader, delayMs: 50 })
  void ask(put)
  run(30)
  expect(slotOf(leader).writing).not.toBeNull()
  await ask({ type: 'transfer', to: follower })
  run(500)
  expect(leaderOf(world())).toBe(follower)
})

it('ends a server whose disk is full', async () => {
  const { ask, run, follower, slotOf } = await open()
  await ask({ type: 'disk', server: follower, delayMs: 0, isFull: true })
  void ask(put)
  run(200)
  expect(slotOf(follower).server).toBeNull()
})

it('drops a message while time runs', async () => {
  const { world, ask } = await open()
  void ask(put)
  const flying = () => flightsOf(world()).find(({ message }) => message.type === 'ClientRequest')
  await ask({ type: 'drop', message: flying()?.id ?? '' })
  expect(flying()).toBeUndefined()
})

it('goes on playing after a visit to another run, and counts the time of both', async () => {
  const { cluster, world, ask, run } = await open()
  await cluster.load(world())
  expect(cluster.tick(fromMs(1))).toBe(false)
  await ask({ type: 'play' })
  run(500)
  await cluster.backToOwn()
  run(100)
  expect([cluster.worldNow(), cluster.elapsed()]).toEqual([fromMs(1100), fromMs(1600)])
})

it('begins a new cluster with the options that were chosen', async () => {
  const { cluster, world, ask } = await open()
  cluster.keepChoice?.({ type: 'setOptions', options: { noop: false } })
  await ask({ type: 'newCluster', servers: 2 })
  expect(Object.keys(world().servers)).toEqual(['S1', 'S2'])
  expect(world()).toMatchObject({ at: 0, perMille: 1000, options: { noop: false } })
})
