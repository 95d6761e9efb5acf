import { describe, expect, it } from 'vitest'

import { queueOf } from '../../cluster/paused'
import { drawLively } from '../../cluster/testing/lively-requests'
import { toldCluster } from '../../cluster/testing/told-cluster'
import { randomFrom } from '../../../core/lib/random'
import { serverId } from '../../../core/raft/index'
import { defaultLinkRule } from '../../../core/server/links'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { worldHash } from '../../../core/world/hash'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { counterpartOf } from './counterpart'
import { requestReader } from './requests-in'

const lives = Array.from({ length: 60 }, (_, seed) => ({ seed }))

async function live(seed: number) {
  const lived = toldCluster({ ...plainHeader, seed })
  let random = randomFrom(seed)
  for (let i = 0; i < 80; i++) {
    const drawn = drawLively(lived.world(), random)
    random = drawn.random
    await lived.ask(drawn.request)
  }
  return lived
}

function first(world: World) {
  return queueOf(world)[0] ?? expect.fail('something is in flight')
}

describe('the requests that are read back from a recording', () => {
  it.each(lives)('come to the same world again: life $seed', async ({ seed }) => {
    const lived = await live(seed)
    const again = toldCluster({ ...plainHeader, seed })
    const read = requestReader()
    for (const { step, before } of lived.steps) await again.ask(...read(step, before))
    expect(worldHash(again.world())).toBe(worldHash(lived.world()))
  })

  it('are of every kind that can be asked while time is paused', async () => {
    const types = new Set<string>()
    for (const { seed } of lives) {
      const { steps } = await live(seed)
      const read = requestReader()
      for (const { step, before } of steps)
        for (const { type } of read(step, before)) types.add(type)
    }
    const kinds: readonly Request['type'][] = [
      ...(['put', 'get', 'append', 'delete', 'cas', 'increment', 'exists', 'register'] as const),
      ...(['crash', 'restart'] as const),
      ...(['freeze', 'thaw', 'cut', 'heal', 'partition', 'link', 'drop', 'deliver'] as const),
      ...(['hold', 'release', 'duplicate', 'complete', 'setDisk', 'advance', 'timeout'] as const),
      ...([
        'snapshot',
        'transfer',
        'changeVoters',
        'addServer',
        'promote',
        'demote',
        'removeServer',
      ] as const),
      ...(['setConfiguration', 'skewClock', 'setOptions', 'setRule'] as const),
    ]
    expect([...types].toSorted()).toEqual([...kinds].toSorted())
  })

  it('tell who comes from who has come, and was refused', async () => {
    const { ask, steps, world } = toldCluster(plainHeader)
    // A leader that has not committed an entry of its own term refuses the change, but the new server stays.
    const election: readonly Request[] = [
      { type: 'setOptions', options: { noop: false } },
      { type: 'timeout', server: s1, timer: 'election' },
    ]
    await ask(...election)
    for (let i = 0; i < 3; i++) await ask({ type: 'deliver', message: first(world()).id })
    const members: readonly Request[] = [
      { type: 'addServer', as: 'voter', alwaysStarts: true },
      { type: 'promote', server: serverId('S4') },
      { type: 'addServer', as: 'learner' },
    ]
    const count = steps.length
    await ask(...members)
    const read = requestReader()
    const all = steps.map(({ step, before }) => read(step, before))
    expect(all.slice(count).flat()).toEqual(members)
  })

  const rule = { ...defaultLinkRule, lossPercent: 10 }

  it.each<{ asked: readonly Request[]; why: string }>([
    { asked: [{ type: 'cut', from: s1, to: s2 }], why: 'a cut is one' },
    { asked: [{ type: 'partition', groups: [[s1, s2], [s3]] }], why: 'two sides are one partition' },
    { asked: [{ type: 'partition', groups: [[s1], [s2], [s3]] }], why: 'and so are three' },
    { asked: [{ type: 'cut', from: s1, to: s2 }, { type: 'cut', from: s2, to: s1 }], why: 'two cuts are two' },
    { asked: [{ type: 'cut', from: s1, to: s2 }, { type: 'heal', from: null, to: null }], why: 'healing all is one' },
    { asked: [{ type: 'link', which: { type: 'one', from: s1, to: s2 }, rule }], why: 'a rule of one link' },
    { asked: [{ type: 'heal', from: null, to: null }], why: 'what changes nothing was said all the same' },
  ])('$why', async ({ asked }) => {
    const { ask, steps } = toldCluster(plainHeader)
    await ask(...asked)
    const read = requestReader()
    expect(steps.flatMap(({ step, before }) => read(step, before))).toEqual(asked)
  }) // prettier-ignore
})

describe('a message is found again', () => {
  const campaign = (server: typeof s1): Request => ({ type: 'timeout', server, timer: 'election' })

  async function afterCampaigns(...servers: (typeof s1)[]) {
    const { ask, world } = toldCluster(plainHeader)
    for (const server of servers) await ask(campaign(server))
    return world()
  }

  it('under its own name, where that says the same', async () => {
    const [here, there] = [await afterCampaigns(s1), await afterCampaigns(s1, s2)]
    expect(counterpartOf(first(here), there)?.id).toBe(first(here).id)
  })

  it('under another name, where the same is said there', async () => {
    const here = await afterCampaigns(s1)
    const told = toldCluster(plainHeader)
    await told.ask({ type: 'heal', from: null, to: null }, campaign(s1))
    const [meant, other] = [first(here), first(told.world())]
    expect(other.id).not.toBe(meant.id)
    expect(counterpartOf(meant, told.world())).toBe(other)
  })

  it('but not as one of its kind that says something else', async () => {
    const here = await afterCampaigns(s1, s1)
    const there = await afterCampaigns(s1)
    const later = queueOf(here)[2] ?? expect.fail('two campaigns send four')
    expect(counterpartOf(later, there)).toBeUndefined()
  })

  it('or not at all', async () => {
    const here = await afterCampaigns(s1)
    expect(counterpartOf(first(here), await afterCampaigns(s2))).toBeUndefined()
  })
})
