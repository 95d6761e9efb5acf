import { describe, expect, it } from 'vitest'

import { entries } from '../../core/lib/persistent-map'
import { lastIndex, paperOptions, serverId, type RaftOptions } from '../../core/raft/index'
import { leaderOf, logOf, serversOf } from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { select } from '../../playground/store/selection-store'
import { toldRun } from '../../playground/testing/linked-run'
import { recordingOf, toldCluster } from '../../runtime/cluster/testing/told-cluster'
import { readRun, writeRun } from '../../runtime/recording/run-codec'
import { finish } from '../../runtime/recording/shared-run'
import { openApp } from '../app/testing/open-app'
import { openStores } from '../parts/stores'
import { offerOf, type Offer } from './action'
import { activeFaults } from '../../core/explain/active-faults'
import { clusterActions } from './cluster-actions'
import { moveThroughRun } from './playback/use-move'
import { shownStoryOf } from './playback/use-story'
import { serverActions } from './server-actions'
import { splitVote } from './split-vote'

/** A paused cluster with a leader, in which x=1 is committed. */
async function openClass(size = 5, seed = 1, options: Partial<RaftOptions> = {}, hasWrite = true) {
  const servers = Array.from({ length: size }, (_, i) => serverId(`S${i + 1}`))
  const header = {
    ...plainHeader,
    servers,
    seed,
    options: { ...paperOptions, ...options },
  }
  const told = toldCluster(header)
  const { cluster, world } = told
  const page = { ...openStores(cluster, {}), open: () => {} }
  async function run(ms = 800): Promise<void> {
    const end = world().at + ms * 1000
    while (world().at < end) await cluster.request({ type: 'step' })
  }
  async function send(...requests: readonly Request[]): Promise<void> {
    for (const request of requests) {
      const answer = cluster.request(request)
      if (!('key' in request)) await answer
    }
  }
  async function perform(offer: Offer): Promise<void> {
    expect(offer.whyNot).toBeNull()
    await send(...offer.requests)
    await offer.run?.(page)
  }
  function offer(name: keyof typeof serverActions, server: string): Offer {
    const slot = world().servers[serverId(server)]
    if (slot === undefined) throw new Error(`There is no ${server}.`)
    return offerOf(serverActions[name], { world: world(), slot })
  }
  const put = (key: string) =>
    send({ type: 'put', key, value: '1', server: null, mode: null, as: null })
  await run()
  if (hasWrite) await put('x')
  await run()
  const leader = leaderOf(world()) ?? serverId('S1')
  const follower = servers.find((id) => id !== leader) ?? leader
  const steps = () => told.steps.map(({ step }) => step)
  const recording = () => recordingOf(told.first, steps())
  const story = () =>
    toldRun(recording())
      .story.map(({ sentence }) => sentence)
      .join('\n')
  const split = () => offerOf(clusterActions.splitVote, { world: world(), isPaused: true })
  const act = (name: keyof typeof serverActions, server: string) => perform(offer(name, server))
  return {
    ...page,
    world,
    run,
    send,
    put,
    perform,
    offer,
    act,
    split,
    leader,
    follower,
    steps,
    recording,
    story,
  }
}

describe('Split the vote', () => {
  const cases = [3, 4, 5, 7].flatMap((size) => [0, 25, 40].map((ms) => ({ size, ms })))
  it.each(cases)('splits $size servers, $ms ms into a write', async ({ size, ms }) => {
    const { cluster, put, perform, split, run, world, story } = await openClass(size, size + ms)
    await put('y')
    await run(ms)
    await perform(split())
    expect(shownStoryOf(cluster.state()).steps.at(-1)?.title).toMatch(/^The votes split/u)
    await run(2000)
    expect(story()).toContain('The votes split in term')
    expect(leaderOf(world())).not.toBeNull()
  })

  it('goes past the refusal of a write that a scenario has left in flight', async () => {
    const scenario = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=1 @S1'
    const app = await openApp('#/sandbox', { scenario })
    app.viewStore.setState({ grain: 'step' })
    await splitVote(app)
    expect(shownStoryOf(app.cluster.state()).steps.at(-1)?.title).toMatch(/^The votes split/u)
  })

  it('is not offered with pre-vote, which would refuse both candidates', async () => {
    const { split } = await openClass(5, 1, { preVote: true })
    expect(split().whyNot).toBe('Switch pre-vote off first.')
  })

  it('is not offered with a stickiness that stays, because the voters would refuse', async () => {
    const { split } = await openClass(5, 1, { sticky: true })
    expect(split().whyNot).toBe('Switch leader stickiness off first.')
  })

  it('takes three candidates while five run and none leads', async () => {
    const { send, leader, perform, split, run, story } = await openClass()
    await send({ type: 'crash', server: leader, fault: null }, { type: 'restart', server: leader })
    await perform(split())
    await run()
    expect(story()).toMatch(/The votes split in term \d: S\d has \d, S\d has \d and S\d has \d/)
  })

  it('begins at its first substep in detail', async () => {
    const { cluster, viewStore, perform, split } = await openClass(4)
    viewStore.setState({ grain: 'substep' })
    await perform(split())
    const { steps, current } = shownStoryOf(cluster.state(), true)
    expect(steps[current]?.sentence).toMatch(/^S\d and S\d time out/u)
  })

  it('goes on in the same branch after Next in detail', async () => {
    const { cluster, put, perform, split } = await openClass()
    await put('y')
    await cluster.move('nextSubstep')
    expect(cluster.state().moment).not.toBeNull()
    await perform(split())
    expect(cluster.state().branches).toHaveLength(1)
    expect(shownStoryOf(cluster.state()).steps.at(-1)?.title).toMatch(/^The votes split/u)
  })

  it('ignores Next while it is under way', async () => {
    const { cluster, clusterStore, viewStore, perform, split, leader, world } = await openClass()
    viewStore.setState({ grain: 'substep' })
    const presses: Promise<void>[] = []
    const unsubscribe = clusterStore.subscribe((state) => {
      if (state.world?.servers[leader]?.server !== null) return
      unsubscribe()
      presses.push(moveThroughRun(cluster, 'nextStep'), moveThroughRun(cluster, 'nextStep'))
    })
    await perform(split())
    await Promise.all(presses)
    expect(presses).toHaveLength(2)
    const undisturbed = await openClass()
    undisturbed.viewStore.setState({ grain: 'substep' })
    await undisturbed.perform(undisturbed.split())
    expect(world().count).toBe(undisturbed.world().count)
    expect(cluster.state().moment?.event).toBe(undisturbed.cluster.state().moment?.event)
  })

  it('ends at the split by step', async () => {
    const { cluster, perform, split, world } = await openClass()
    await perform(split())
    expect(shownStoryOf(cluster.state()).steps.at(-1)).toMatchObject({
      event: world().count,
      title: expect.stringMatching(/^The votes split/u),
    })
  })

  it('says why it cannot', async () => {
    const { send, split, leader, follower } = await openClass(3)
    await send({ type: 'crash', server: follower, fault: null })
    expect(split().whyNot).toBe('It takes 2 running followers in the latest term.')
    await send({ type: 'crash', server: leader, fault: null })
    expect(split().whyNot).toBe('A majority of the voters must run.')
    await send({ type: 'cut', from: leader, to: follower })
    expect(split().whyNot).toBe('Heal all links first.')
  })
})

describe('commands at a server', () => {
  it('read the key that was last written', async () => {
    const { put, run, act, offer, follower } = await openClass()
    await put('y')
    await run()
    await act('get', follower)
    await run()
    const read = { type: 'get', key: 'y', server: follower, as: null }
    expect(offer('get', follower).requests).toEqual([{ ...read, mode: null }])
    expect(offer('getLocal', follower).requests).toEqual([{ ...read, mode: 'local' }])
  })

  it('Put here sends once, and leaves nothing selected', async () => {
    const { act, run, steps, leader, viewStore } = await openClass()
    await act('cutOffOrReconnect', leader)
    select(viewStore, { type: 'server', server: leader })
    const { length: before } = steps()
    await act('put', leader)
    await run(2000)
    const sent = steps()
      .slice(before)
      .flatMap(({ applied }) => applied.sent)
    expect(sent.filter(({ message }) => message.type === 'ClientRequest')).toHaveLength(1)
    expect(viewStore.getState().selection).toBeNull()
  })
})

describe.each([1, 2, 3])('Next by step, seed %i,', (seed) => {
  const commitIndexes = (world: World) =>
    new Set(Object.values(world.servers).map(({ server }) => server?.raft.commitIndex))

  it('ends a write where Back will show it: all servers know of the commit', async () => {
    const { act, run, leader, cluster, world } = await openClass(5, seed)
    await act('put', leader)
    await moveThroughRun(cluster, 'nextStep')
    const { count } = world()
    expect(commitIndexes(world()).size).toBe(1)
    expect(cluster.state().moment).toBeNull()
    await run()
    expect(shownStoryOf(cluster.state()).steps.at(-1)?.event).toBe(count)
  })

  type Class = Awaited<ReturnType<typeof openClass>>
  const situations: Record<string, (page: Class) => Promise<unknown>> = {
    'another write': async ({ put, run }) => {
      await put('a')
      await run(6)
      await put('y')
    },
    'a read': async ({ put, run, act, leader }) => {
      await put('y')
      await run(25)
      await act('getLocal', leader)
    },
    'a lost copy': async ({ put, act, follower }) => {
      await act('dropNext', follower)
      await put('y')
    },
    'a follower that is cut off': async ({ put, run, act, follower }) => {
      await act('cutOffOrReconnect', follower)
      await run(100)
      await put('y')
    },
    'a removal': async ({ put, run, send, follower }) => {
      await put('y')
      await run(25)
      await send({ type: 'removeServer', server: follower })
    },
    'a new server': async ({ put, send }) => {
      await send({ type: 'addServer', as: 'voter' })
      await put('y')
    },
  }

  it.each(Object.keys(situations))('skips no step and adds none, with %s', async (name) => {
    async function titlesBy(next: (page: Class) => Promise<void>) {
      const page = await openClass(5, seed)
      await situations[name]?.(page)
      const titles = []
      while (titles.length < 4) {
        await next(page)
        expect(page.cluster.state().moment).toBeNull()
        titles.push(shownStoryOf(page.cluster.state()).steps.at(-1)?.title)
      }
      return titles
    }
    expect(await titlesBy(({ cluster }) => moveThroughRun(cluster, 'nextStep'))).toEqual(
      await titlesBy(({ cluster }) => cluster.move('nextStep')),
    )
  })

  it('waits for the reply of a server without followers', async () => {
    const { act, leader, cluster, world } = await openClass(1, seed)
    await act('put', leader)
    await moveThroughRun(cluster, 'nextStep')
    expect([...entries(world().inFlight)]).toEqual([])
  })

  it('stops at the commit of an entry that a new leader has inherited', async () => {
    const { act, run, send, leader, cluster, world } = await openClass(5, seed)
    const sentence = () => shownStoryOf(cluster.state()).steps.at(-1)?.sentence ?? ''
    await act('put', leader)
    await run(21)
    await send({ type: 'crash', server: leader, fault: null })
    for (let left = 10; left > 0 && !sentence().includes('commits it only now'); left--)
      await moveThroughRun(cluster, 'nextStep')
    expect(sentence()).toContain('commits it only now')
    expect(shownStoryOf(cluster.state()).steps.at(-1)?.event).toBe(world().count)
  })

  it('stops at the commit for a script', async () => {
    const { act, leader, cluster, world } = await openClass(5, seed)
    await act('put', leader)
    await cluster.move('nextStep')
    expect(commitIndexes(world()).size).toBe(2)
  })
})

describe('Drop the next message', () => {
  it('waits for a write, loses one copy, and is in the link', async () => {
    const { act, run, world, leader, follower, story, recording } = await openClass()
    const faults = () => activeFaults(world()).map(({ label }) => label)
    await act('dropNext', follower)
    await run()
    expect(faults()).toEqual([`${follower} loses next message`])
    await act('put', leader)
    await run()
    expect(faults()).toEqual([])
    expect(story().match(/is dropped/g)).toHaveLength(1)
    const ends = Object.values(world().servers).map((slot) => lastIndex(logOf(slot)))
    expect(new Set(ends).size).toBe(1)
    const bytes = finish(writeRun({ ...recording(), beside: null }, Infinity)) ?? new Uint8Array()
    const { records } = recording()
    expect(finish(readRun(bytes))).toMatchObject({ ending: null, recording: { records } })
  })

  it.each([1, 2, 3])('spares the session of the first write, seed %i', async (seed) => {
    const { act, run, leader, follower, story } = await openClass(3, seed, {}, false)
    await act('dropNext', follower)
    await act('put', leader)
    await run()
    expect(story()).toContain(`${leader}’s copy of x=1 for ${follower} is dropped.`)
  })

  it.each(['log', 'snapshot'])('spares a copy of what the server’s %s has', async (place) => {
    const { act, send, run, world, leader, follower, story } = await openClass(5, 1, {
      snapshotTail: 0,
    })
    const copy = () =>
      [...entries(world().inFlight)]
        .map(([, flying]) => flying)
        .find(({ to, message }) => to === follower && 'entries' in message && message.entries[0])
    await act('put', leader)
    while (copy() === undefined) await send({ type: 'step' })
    const { id } = copy() ?? expect.unreachable()
    await send({ type: 'duplicate', message: id }, { type: 'hold', message: id })
    await act('put', leader)
    await run()
    if (place === 'snapshot') await send({ type: 'snapshot', server: follower })
    await act('dropNext', follower)
    await send({ type: 'release', message: id })
    await act('put', leader)
    await run()
    expect(story()).toContain(`${leader}’s copy of x=4 for ${follower} is dropped.`)
  })

  it('can be cancelled', async () => {
    const { act, send, run, world, leader, follower, story } = await openClass()
    await act('dropNext', follower)
    await send(...activeFaults(world()).flatMap(({ requests }) => requests))
    await act('put', leader)
    await run()
    expect(story()).not.toContain('is dropped')
  })
})

it('an Add server that joint consensus refuses starts no server either', async () => {
  const { send, world } = await openClass(3)
  await send({ type: 'setRule', rule: 'oneChangeAtATime', isOn: false })
  const voters = serversOf(world()).slice(0, 2)
  await send({ type: 'changeVoters', server: null, how: 'joint', voters })
  await expect(send({ type: 'addServer', as: 'voter' })).rejects.toThrow('joint consensus')
  expect(serversOf(world())).toEqual(['S1', 'S2', 'S3'])
})

it('a refused Add server starts no server', async () => {
  const { send, run, world, story } = await openClass(3)
  const add: Request = { type: 'addServer', as: 'voter' }
  await expect(send(add, add)).rejects.toThrow('still under way')
  await run()
  expect(serversOf(world())).toEqual(['S1', 'S2', 'S3', 'S4'])
  expect(story()).toContain('refuses')
})
