import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { foresee } from '../../../playground/debug/moves/foresee'
import { fromMs, micros, serverId } from '../../../core/raft/index'
import { nextEvents, nextEvent, type NextEvent } from '../../../core/world/next-events'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { eventWords, foreseenWords, untilWords } from './next-words'

const [s1, s2] = [serverId('S1'), serverId('S2')]
const campaign: Request = { type: 'timeout', server: s1, timer: 'election' }

function setUp() {
  const cluster = openSimulatedCluster(plainHeader)
  let world: World | null = null
  cluster.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') world = event.world
  })
  const now = (): World => {
    if (world === null) throw new Error('a cluster tells its world at once')
    return world
  }
  const first = (isIt: (choice: NextEvent) => boolean): NextEvent => {
    const found = nextEvents(now()).find(isIt)
    if (found === undefined) throw new Error('it can happen')
    return found
  }
  return {
    cluster,
    now,
    first,
    words: () => nextEvents(now()).map((choice) => eventWords(choice, now())),
    async ask(...requests: readonly Request[]) {
      for (const request of requests) await cluster.request(request)
    },
    foreseen: async (choice: NextEvent) =>
      foreseenWords(choice, await foresee(now(), choice.request)),
  }
}

describe('an event that can come next', () => {
  it('is told in a few words', async () => {
    const { ask, words } = setUp()
    await ask(campaign, { type: 'crash', server: s2, fault: null })
    expect(words().toSorted()).toEqual([
      'RequestVote, S1 to S2, term 1',
      'RequestVote, S1 to S3, term 1',
      'S1 times out',
      'S2 has crashed: no timer, no inbox',
      'S3 times out',
    ])
  })

  it('is a command, an answer or a retry at a client', async () => {
    const { ask, cluster, words, first } = setUp()
    void cluster.request({ type: 'get', key: 'y', server: s1, mode: 'local', as: null })
    const { request } = first(({ kind }) => kind === 'message')
    expect(words()).toContain('get y, C1 to S1')
    expect(words()).toContain('C1 retries')
    await ask(request)
    expect(words()).toContain('answer, S1 to C1')
  })

  it('is a write that waits', async () => {
    const { ask, words } = setUp()
    await ask({ type: 'setDisk', disk: 'hand' }, campaign)
    expect(words()[0]).toBe('S1’s write completes')
  })

  it.each([
    { ms: -3, says: 'now' },
    { ms: 0, says: 'now' },
    { ms: 0.25, says: '+0.3' },
    { ms: 2, says: '+2' },
    { ms: 12.4, says: '+12' },
    { ms: 1500, says: '+1,500' },
  ])('comes in $ms ms: $says', ({ ms, says }) => {
    expect(untilWords(micros(fromMs(100) + ms * 1000), fromMs(100))).toBe(says)
  })
})

describe('what is foreseen', () => {
  it('of a vote says how many there would be, and nothing happens', async () => {
    const { ask, first, foreseen, now } = setUp()
    await ask(campaign)
    const before = now()
    const said = await foreseen(first(({ kind }) => kind === 'message'))
    expect(said).toMatch(
      /^If delivered: S2 moves to term 1 after a message from S1; S2 votes for S1 in term 1/,
    )
    expect(said).toMatch(/; that would be 2 of 3 votes\.$/)
    expect(now()).toBe(before)
  })

  it('of a timer is what it does', async () => {
    const { ask, first, foreseen, now, cluster } = setUp()
    await ask(campaign)
    for (let next = nextEvent(now()); next?.kind === 'message'; next = nextEvent(now()))
      await cluster.request(next.request)
    expect(await foreseen(first(({ timer }) => timer === 'election'))).toMatch(
      /^If its timer runs out: S\d times out/,
    )
    expect(await foreseen(first(({ timer }) => timer === 'heartbeat'))).toBe(
      'If its timer runs out: S1 sends heartbeats to S2, S3.',
    )
  })

  it('of a write is what waits for it', async () => {
    const { ask, first, foreseen } = setUp()
    await ask({ type: 'setDisk', disk: 'hand' }, campaign)
    expect(await foreseen(first(({ kind }) => kind === 'write'))).toBe(
      'If it completes: S1 sends RequestVote to S2, S3.',
    )
  })
})
