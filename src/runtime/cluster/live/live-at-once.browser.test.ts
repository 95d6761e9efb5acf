import { afterEach, beforeEach, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Cluster } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { openRealCluster, submit } from '../testing/real-cluster'

const s1 = serverId('S1')
const put: Request = { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null }

let cluster: Cluster
let world: World

beforeEach(async () => {
  cluster = openRealCluster({ storage: 'indexedDb' })
  cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
  })
  await submit(cluster, put)
})
afterEach(() => cluster.close())

const newCluster = (servers: number) => cluster.request({ type: 'newCluster', servers })
it('of two new clusters at once the later one stays', async () => {
  await Promise.all([newCluster(1), newCluster(2)])
  expect(Object.keys(world.servers)).toEqual(['S1', 'S2'])
  await expect(submit(cluster, put)).resolves.toMatchObject({ type: 'done' })
})

it('what is asked right after a new cluster is asked of that', async () => {
  const [, answer] = await Promise.all([newCluster(1), submit(cluster, put)])
  expect(answer).toMatchObject({ type: 'done', reply: { value: null } })
  await cluster.caughtUp()
  expect(world.servers[s1]?.server?.store.values.size).toBe(1)
})

const fork = () => cluster.load(world)
const crash = () => cluster.request({ type: 'crash', server: s1, fault: null })
const pause = () => cluster.request({ type: 'pause' })

it('a disk that is read while a branch begins has what the branch begins with', async () => {
  await submit(cluster, put)
  await pause()
  await cluster.caughtUp()
  const { recovered } = await cluster.readDisk(s1)
  const { header } = world
  const read = new Promise((resolve) =>
    cluster.subscribe((event) => {
      if (event.type === 'world' && event.world.header.run !== header.run)
        queueMicrotask(() => resolve(cluster.readDisk(s1)))
    }),
  )
  await fork()
  const currentTerm = recovered.type === 'loaded' && recovered.disk.currentTerm
  expect(currentTerm).toBeGreaterThan(0)
  expect(await read).toMatchObject({ recovered: { disk: { currentTerm } } })
})

it('what is asked right before a new cluster does not wait for ever', async () => {
  const [answer] = await Promise.allSettled([cluster.request(put), newCluster(1)])
  expect(answer).toMatchObject({ reason: { message: 'The cluster is starting over.' } })
})

/** Every refusal must have a message, and the cluster must still work afterwards. */
it('pairs that get in each other’s way', async () => {
  // Only one of three servers may be crashed.
  const another = () => newCluster(3)
  const pairs = [
    [another, another],
    [another, crash],
    [crash, another],
    [another, pause],
    [pause, another],
    [another, fork],
    [fork, another],
    [fork, crash],
    [fork, fork],
  ]
  for (const pair of pairs) {
    const ended = await Promise.allSettled(pair.map((ask) => ask()))
    const refused = ended.flatMap((one) => (one.status === 'rejected' ? [one.reason] : []))
    for (const reason of refused) expect(reason).toBeInstanceOf(RequestError)
    await cluster.request({ type: 'play' })
    await expect(submit(cluster, put)).resolves.toMatchObject({ type: 'done' })
  }
})
