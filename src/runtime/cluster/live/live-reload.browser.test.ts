import { afterEach, expect, it } from 'vitest'

import { databaseNames, deleteNamed } from '../../adapters/disk/database-indexeddb'
import { digest } from '../../../core/lib/digest'
import { patiently } from '../../../core/lib/testing/patiently'
import { isJoint, type ServerId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import type { Cluster, StorageKind } from '../cluster'
import { openLiveDisks } from '../reload/live-disks'
import { defaultSettings, type ClusterSettings } from '../reload/settings'
import { submit } from '../testing/real-cluster'
import { openLiveCluster } from './live-cluster'

const settings: ClusterSettings = { ...defaultSettings, servers: 3 }

/** The name under which the browser stores the cluster. */
let name = ''
let saved: ClusterSettings = settings

let cluster: Cluster
let world: World
let stopHearing: () => void

async function open(perMille: number, storage: StorageKind = 'indexedDb'): Promise<void> {
  cluster = openLiveCluster({
    cluster: name,
    settings: saved,
    storage,
    disks: storage === 'memory' ? null : await openLiveDisks(name),
    perMille,
    build: 'test',
    saveSettings: (changed) => (saved = changed),
  })
  stopHearing = cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
  })
}

async function openNew(): Promise<void> {
  name = `reload-${crypto.randomUUID()}`
  saved = settings
  await open(1000)
  await until(isLed)
}

/**
 * Closes the page without warning and opens it again. Time runs so slowly that no server campaigns before it is
 * stopped.
 */
async function reload(): Promise<void> {
  await kill()
  await open(1)
  await cluster.request({ type: 'pause' })
  await until(({ servers }) => Object.values(servers).every(({ status }) => status !== 'starting'))
}

async function kill(): Promise<void> {
  stopHearing()
  await cluster.close()
}

afterEach(kill)

async function until(isReached: (now: World) => boolean): Promise<void> {
  if (isReached(world)) return
  await new Promise<void>((resolve) => {
    const stop = cluster.subscribe((event) => {
      if (event.type !== 'records' || !isReached(event.world)) return
      resolve()
      queueMicrotask(() => stop())
    })
  })
}

const isLeading = ({ server }: ServerSlot) => server?.raft.role.type === 'leader'
const isLed = ({ servers }: World) => Object.values(servers).some(isLeading)

/** Whether this many servers are voters of the committed configuration. */
const hasVoters = (count: number) => {
  return ({ servers }: World) => {
    const raft = Object.values(servers).find(isLeading)?.server?.raft
    const last = raft?.configurations.at(-1)
    if (raft === undefined || last === undefined || last.index > raft.commitIndex) return false
    return !isJoint(last.configuration) && last.configuration.voters.length === count
  }
}

async function put(key: string, value: string): Promise<void> {
  const asked: Request = { type: 'put', key, value, server: null, mode: null, as: null }
  expect(await submit(cluster, asked)).toMatchObject({ type: 'done' })
}

async function get(key: string): Promise<string | null> {
  await cluster.request({ type: 'setSpeed', speed: 1 })
  await cluster.request({ type: 'play' })
  await until(isLed)
  const asked: Request = { type: 'get', key, server: null, mode: null, as: null }
  const outcome = await cluster.request(asked)
  if (outcome.type !== 'done' || outcome.reply.type !== 'ok') throw new Error('a read is answered')
  return outcome.reply.value
}

/** The world after time was paused. */
async function pausedWorld(): Promise<World> {
  await cluster.request({ type: 'pause' })
  return world
}

const disksIn = ({ servers }: World) =>
  Object.fromEntries(Object.values(servers).map(({ id, disk }) => [id, digest(disk)]))

/** The servers that have databases. */
async function written(): Promise<readonly string[]> {
  const names = (await databaseNames()) ?? []
  const own = names.filter((each) => each.startsWith(`raft/${name}`) && /S\d$/.test(each))
  return [...new Set(own.map((each) => each.slice(0, -'/S1'.length)))]
}

it('an image that is loaded as the own cluster replaces its disks, also for a reload', async () => {
  await openNew()
  await put('x', 'kept')
  const past = await pausedWorld()
  await cluster.request({ type: 'play' })
  await put('x', 'dropped')
  await cluster.load(past, true)
  await cluster.backToOwn()
  expect(disksIn(world)).toEqual(disksIn(past))
  await patiently(async () => expect(await written()).toEqual([`raft/${name}/${world.header.run}`]))
  await reload()
  expect(await get('x')).toBe('kept')
})

it('the own cluster is there again, whatever took its place, and nothing of that', async () => {
  await openNew()
  await cluster.request({ type: 'setRule', rule: 'oneVotePerTerm', isOn: false })
  await put('x', 'before the forks')
  const past = await pausedWorld()
  await cluster.request({ type: 'play' })
  await put('x', 'of the own cluster')
  const own = disksIn(await pausedWorld())
  await cluster.load(past)
  await cluster.request({ type: 'setOptions', options: { noop: false } })
  await cluster.request({ type: 'addServer', as: 'learner' })
  await cluster.request({ type: 'play' })
  await put('x', 'of the first fork')
  await cluster.load(await pausedWorld())
  await cluster.request({ type: 'play' })
  await put('x', 'of the second')

  await reload()
  expect(disksIn(world)).toEqual(own)
  expect(world.options).toEqual(settings.options)
  expect(world.rules.oneVotePerTerm).toBe(false)
  expect(await get('x')).toBe('of the own cluster')
  await expect.poll(written).toHaveLength(1)
})

it('the own cluster goes on where it was left, without an election, and comes back with what it wrote since', async () => {
  await openNew()
  // Otherwise the leader steps down when its only follower is slow.
  await cluster.request({ type: 'setOptions', options: { checkQuorum: false } })
  await put('x', 'before')
  await cluster.request({ type: 'crash', server: follower(), fault: null })
  const left = await pausedWorld()
  await cluster.request({ type: 'play' })
  await cluster.load(left)
  await cluster.request({ type: 'play' })
  await put('x', 'of the fork')

  await cluster.backToOwn()
  expect(termsIn(world)).toEqual(termsIn(left))
  await put('y', 'after')
  expect(await get('x')).toBe('before')
  await cluster.request({ type: 'addServer', as: 'learner' })
  await cluster.request({ type: 'setOptions', options: { preVote: false } })
  for (const { id, status } of Object.values(world.servers))
    if (status === 'down') await cluster.request({ type: 'restart', server: id })
  expect(await cluster.verify()).toMatchObject({ divergence: null, violations: [] })
  await expect.poll(written).toHaveLength(1)
  const own = disksIn(await pausedWorld())
  await reload()
  expect(disksIn(world)).toEqual(own)
  expect(Object.keys(world.servers)).toHaveLength(4)
  expect(world.options.preVote).toBe(false)
  expect(await get('y')).toBe('after')
})

it('without databases the own cluster goes on where it was left, too', async () => {
  await open(1000, 'memory')
  await until(isLed)
  await put('x', 'of the own cluster')
  const past = await pausedWorld()
  await cluster.request({ type: 'play' })
  await cluster.load(past)
  await cluster.request({ type: 'play' })
  await put('x', 'of the fork')
  await cluster.backToOwn()
  const server = follower()
  await cluster.request({ type: 'crash', server, fault: null })
  await cluster.request({ type: 'restart', server })
  expect(await get('x')).toBe('of the own cluster')
  expect(await cluster.verify()).toMatchObject({ divergence: null, violations: [] })
})

it('after two changes of the voters and a reload no invariant is broken', async () => {
  await openNew()
  await cluster.request({ type: 'setOptions', options: { checkQuorum: false } })
  const leaderId = Object.values(world.servers).find(isLeading)?.id
  const voters = Object.values(world.servers).map(({ id }) => id)
  const [gone] = voters.filter((id) => id !== leaderId)
  await put('x', 'before')
  const change = { type: 'changeVoters', how: 'joint', server: null } as const
  await cluster.request({ ...change, voters: voters.filter((id) => id !== gone) })
  await until(hasVoters(2))
  await cluster.request({ ...change, voters: leaderId === undefined ? [] : [leaderId] })
  await until(hasVoters(1))
  await reload()
  expect(await get('x')).toBe('before')
  await put('x', 'after')
  expect(await cluster.verify()).toMatchObject({ divergence: null, violations: [] })
})

it('a new cluster takes the place of the own one, also from a fork, and comes back', async () => {
  await openNew()
  const choice = { type: 'setOptions', options: { preVote: false } } as const
  await cluster.request(choice)
  cluster.keepChoice?.(choice)
  await put('x', 'of the old cluster')
  await cluster.load(await pausedWorld())
  await cluster.request({ type: 'setOptions', options: { sticky: false } })
  await cluster.request({ type: 'newCluster', servers: 1 })
  await until(isLed)
  expect(world.options).toEqual({ ...settings.options, preVote: false })
  await put('y', 'of the new one')
  await cluster.backToOwn()
  await reload()
  expect(Object.keys(world.servers)).toHaveLength(1)
  expect(await get('x')).toBeNull()
  expect(await get('y')).toBe('of the new one')
  await expect.poll(written).toHaveLength(1)
})

it('a page that is killed anywhere between the own cluster and a fork leaves the own one, whole', async () => {
  await openNew()
  await put('x', 'of the past')
  const past = await pausedWorld()
  await cluster.request({ type: 'play' })
  await put('x', 'of the own cluster')
  const own = disksIn(await pausedWorld())
  for (const queue of [0, 64, 1024, null]) {
    const away = cluster.load(past)
    if (queue === null) await away
    const back = queue === null ? cluster.backToOwn() : away
    await Promise.race([back, passTurns(queue ?? 64)])
    await Promise.all([reload(), away.catch(() => {}), back.catch(() => {})])
    expect(disksIn(world)).toEqual(own)
  }
  await expect.poll(written).toHaveLength(1)
})

it('when the site’s data was cleared, servers start over with empty disks, and are shown', async () => {
  await openNew()
  await put('x', 'before')
  const servers = Object.values(world.servers).map(({ id }) => id)
  for (const server of servers) await cluster.request({ type: 'crash', server, fault: null })
  const names = (await databaseNames()) ?? []
  await deleteNamed(names.filter((each) => each.startsWith(`raft/${name}/S`)))

  for (const server of servers) await cluster.request({ type: 'restart', server })
  await until(isLed)
  expect(await get('x')).toBeNull()
  expect(await cluster.verify()).toMatchObject({ divergence: null })
})

function follower(): ServerId {
  const found = Object.values(world.servers).find(
    ({ server }) => server?.raft.role.type === 'follower',
  )
  if (found === undefined) throw new Error('somebody follows')
  return found.id
}

const termsIn = ({ servers }: World) =>
  Object.values(servers).map(({ server }) => server?.raft.currentTerm ?? null)

/** Lets other tasks run, as happens on a page between two events. */
async function passTurns(count: number): Promise<void> {
  const { port1, port2 } = new MessageChannel()
  for (let turn = 0; turn < count; turn++) {
    await new Promise((resolve) => {
      port1.onmessage = resolve
      port2.postMessage(null)
    })
  }
}
