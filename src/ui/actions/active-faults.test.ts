import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { entries } from '../../core/lib/persistent-map'
import { serverId } from '../../core/raft/index'
import { defaultLinkRule, defaultLinks, type LinkRule } from '../../core/server/links'
import { clientId, type Peer } from '../../core/server/messages'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import { openStores } from '../parts/stores'
import { activeFaults, healAll } from '../../core/explain/active-faults'
import { endFault } from './fault-actions'

const [S1, S2, S3] = [serverId('S1'), serverId('S2'), serverId('S3')]
const C1 = clientId('C1.test')
const cut = (from: Peer, to: Peer): Request => ({ type: 'cut', from, to })
const one = (from: Peer, to: Peer, rule: Partial<LinkRule>): Request => ({
  type: 'link',
  which: { type: 'one', from, to },
  rule: { ...defaultLinkRule, ...rule },
})
const all = (type: 'servers' | 'clients', rule: Partial<LinkRule>): Request => ({
  type: 'link',
  which: { type },
  rule: { ...defaultLinkRule, ...rule },
})
const half = { lossPercent: 50 }
const partition: Request = { type: 'partition', groups: [[S1], [S2, S3]] }
const slowDisk: Request = { type: 'disk', server: S2, delayMs: 200, isFull: false }

async function after(...requests: readonly Request[]) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(plainHeader), {})
  await endFault(cluster, requests, false)
  const world = () => clusterStore.getState().world!
  const faults = () => activeFaults(world())
  return { cluster, world, faults, labels: () => faults().map(({ label }) => label) }
}

it.each<readonly [readonly string[], readonly Request[]]>([
  [['partition S1 | S2 S3'], [partition]],
  [
    ['partition S1 | S2 S3', 'C1 → S2 cut'],
    [partition, cut(C1, S2)],
  ],
  [
    ['S1–S2 cut', 'S3 → S1 cut'],
    [cut(S1, S2), cut(S2, S1), cut(S3, S1)],
  ],
  [['S2–S3: 50 % dropped'], [one(S3, S2, half), one(S2, S3, half)]],
  [
    ['S2 → S3: 50 % dropped', 'S3 → S2: 10–90 ms delay'],
    [one(S2, S3, half), one(S3, S2, { delayMaxMs: 90 })],
  ],
  [
    ['50 % dropped, 5 % doubled between servers', '30 ms delay to clients'],
    [
      all('servers', { ...half, duplicatePercent: 5 }),
      all('clients', { delayMinMs: 30, delayMaxMs: 30 }),
    ],
  ],
  [[], [all('servers', { delayMinMs: 0, delayMaxMs: 1 })]],
  [
    ['S1 crashed', 'S2 clock 2×', 'S2 disk +200 ms', 'S3 frozen'],
    [
      { type: 'crash', server: S1, fault: null },
      { type: 'skewClock', server: S2, rate: 2 },
      slowDisk,
      { type: 'freeze', server: S3 },
    ],
  ],
  [['S2 disk full'], [{ ...slowDisk, delayMs: 0, isFull: true }]],
  [['S2 disk full, +200 ms'], [{ ...slowDisk, isFull: true }]],
  [['disk writes held'], [{ type: 'setDisk', disk: 'hand' }]],
])('shows %j, and each chip ends its own fault only', async (expected, requests) => {
  expect((await after(...requests)).labels()).toEqual(expected)
  for (const [i, label] of expected.entries()) {
    const { cluster, faults, labels } = await after(...requests)
    await endFault(cluster, faults()[i]?.requests ?? [], false)
    expect(labels()).toEqual(expected.filter((other) => other !== label))
  }
})

it('releases held messages', async () => {
  const { cluster, world, faults, labels } = await after({
    type: 'timeout',
    server: S1,
    timer: 'election',
  })
  for (const [, { id }] of entries(world().inFlight))
    await cluster.request({ type: 'hold', message: id })
  expect(labels()).toEqual(['2 messages held'])
  await endFault(cluster, faults()[0]?.requests ?? [], false)
  expect(labels()).toEqual([])
})

it('a slow disk ends with the server’s thread, and is not shown before it began', async () => {
  const { cluster, world, labels } = await after(cut(S1, S2))
  const before = world().count
  await endFault(cluster, [cut(S2, S1), slowDisk], false)
  const { count } = world()
  await cluster.request({ type: 'crash', server: S2, fault: null })
  await cluster.request({ type: 'restart', server: S2 })
  expect(labels()).toEqual(['S1–S2 cut'])
  await cluster.goTo(count)
  expect(labels()).toEqual(['S1–S2 cut', 'S2 disk +200 ms'])
  await cluster.goTo(before)
  expect(labels()).toEqual(['S1 → S2 cut'])
})

it('Heal all leaves the links as in a new cluster, and crashed servers down', async () => {
  const { cluster, world, labels } = await after(
    partition,
    all('servers', half),
    all('clients', { delayMaxMs: 200 }),
    one(S2, S3, {}),
    one(C1, S3, half),
    { type: 'crash', server: S1, fault: null },
  )
  await endFault(cluster, healAll(world()), false)
  expect({ ...world().links, version: 0 }).toEqual(defaultLinks)
  expect(labels()).toEqual(['S1 crashed'])
  expect(healAll(world())).toEqual([])
})

it('each fault knows what it breaks', async () => {
  const { faults } = await after(partition, all('servers', half), one(S2, S3, half), slowDisk)
  expect(faults().map(({ place }) => place)).toEqual([
    { type: 'partition' },
    null,
    { type: 'link', from: S2, to: S3 },
    { type: 'server', server: S2, label: 'disk +200 ms' },
  ])
})
