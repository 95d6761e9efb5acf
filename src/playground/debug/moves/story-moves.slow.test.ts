import { beforeEach, describe, expect, it, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Branch, Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { inDetail, storyOf } from '../../story/story'
import { paceOf } from './step-pace'

let debug: Debugger

function branch(): Branch {
  const found = debug.state().branches.find(({ id }) => id === debug.state().shown)
  if (found === undefined) throw new Error('no branch is shown')
  return found
}

const story = () => storyOf(branch().timeline)
const shown = () => debug.state().moment?.event ?? branch().length
const shownTitle = () => inDetail(story()).findLast(({ event }) => event <= shown())?.title
const client = { client: 'A', serial: 1 }

async function steps(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await debug.request({ type: 'step' })
}

/** S1 is elected, S2 crashes and restarts, and heartbeats follow each of these. */
beforeEach(async () => {
  debug = openDebugger(openSimulatedCluster(plainHeader))
  await debug.request({ type: 'timeout', server: s1, timer: 'election' })
  await steps(30)
  await debug.request({ type: 'crash', server: s2, fault: null })
  await steps(10)
  await debug.request({ type: 'restart', server: s2 })
  await steps(20)
})

it('visits every step of the story, forwards and backwards, without making a branch', async () => {
  const events = story().map(({ event }) => event)
  expect(events.length).toBeGreaterThanOrEqual(3)
  await debug.move('start')
  for (const event of events) {
    await debug.move('nextStep')
    expect(shown()).toBe(event)
  }
  for (const event of [0, ...events.slice(0, -1)].toReversed()) {
    await debug.move('previousStep')
    expect(shown()).toBe(event)
  }
  expect(debug.state().branches).toHaveLength(1)
})

it('goes back from a single event to the step before it', async () => {
  await debug.move('previousStep')
  expect(shown()).toBe(story().at(-1)?.event)
})

describe('after the last step', () => {
  it('runs on until the story has a new one', async () => {
    await debug.request({ type: 'crash', server: s1, fault: null })
    const before = story().length
    await debug.move('nextStep')
    expect(story()).toHaveLength(before + 1)
    expect(story().at(-1)?.kind).toBe('election')
    expect(debug.state()).toMatchObject({ moment: null, ranOn: { hasStep: true } })
  })

  describe.each([
    {
      name: 'a write',
      request: { type: 'put', key: 'y', value: '2', server: s1, mode: null, as: client },
      // This client has no session.
      substeps: 3,
    },
    {
      name: 'an election',
      request: { type: 'crash', server: s1, fault: null },
      substeps: 4,
    },
    {
      name: 'a change of members',
      request: { type: 'removeServer', server: s2 },
      substeps: 3,
    },
  ] as const)('in $name', ({ request, substeps }) => {
    it('runs on in detail to each substep once, and Back stops at the same events', async () => {
      await debug.request(request)
      const stops = []
      while (stops.length < substeps) {
        await debug.move('nextSubstep')
        stops.push({ event: shown(), title: shownTitle() })
      }
      expect(stops.map(({ title }) => title)).toMatchSnapshot()
      for (const stop of stops.slice(0, -1).toReversed()) {
        await debug.move('previousSubstep')
        expect({ event: shown(), title: shownTitle() }).toEqual(stop)
      }
      expect(debug.state().branches).toHaveLength(1)
    })

    it('looks ahead for only two rounds of heartbeats after the last substep', async () => {
      await debug.request(request)
      for (let presses = 0; presses < substeps; presses++) await debug.move('nextSubstep')
      expect(branch().timeline.forecast?.records.length).toBeLessThan(30)
    })

    it.each(['move', 'playNextStep'] as const)(
      'lets the servers go no further than the end of a substep’s write, with %s',
      async (method) => {
        await debug.request(request)
        for (let presses = 0; presses < substeps; presses++) {
          await debug[method]('nextSubstep')
          const later = await debug.events(shown() + 1, Infinity)
          for (const { record } of later)
            if (record.type !== 'hash')
              expect(record).toMatchObject({ inputs: [{ type: 'stored' }] })
          expect(debug.state()).toMatchObject({
            pausedAt: later.length === 0 ? null : shown(),
            playingTo: null,
          })
        }
      },
    )
  })

  it('does not run on when Next only returns to a substep', async () => {
    await debug.request({ type: 'put', key: 'y', value: '2', server: s1, mode: null, as: client })
    const { length } = branch()
    await debug.move('previousSubstep')
    await debug.move('nextSubstep')
    expect(branch()).toHaveLength(length)
  })

  it('tells a leader’s end with the votes, and does not tell the timeout again', async () => {
    await debug.request({ type: 'setOptions', options: { sticky: false } })
    await debug.request({ type: 'timeout', server: s2, timer: 'election' })
    const told: string[] = []
    while (told.length < 5 && !told.at(-1)?.includes('majority')) {
      await debug.move('nextSubstep')
      told.push(inDetail(story()).findLast(({ event }) => event <= shown())?.sentence ?? '')
    }
    expect(told).toMatchInlineSnapshot(`
      [
        "S1 and S3 vote for S2, because they have given no other vote in this term and their logs are not newer. S1 steps down, because the candidate’s term is newer.",
        "S2 has 2 of 3 votes. That is a majority, so it leads term 2. S1 has stepped down.",
      ]
    `)
    expect(told.join(' ')).not.toContain('times out')
  })

  describe('in a repair, whose substeps are known only with its step,', () => {
    beforeEach(async () => {
      const put = { type: 'put', key: 'y', value: '2', server: s1, mode: null } as const
      await debug.request({ type: 'crash', server: s2, fault: null })
      await debug.request({ ...put, as: { client: 'A', serial: 1 } })
      await steps(20)
      await debug.request({ type: 'restart', server: s2 })
    })

    it('shows each of them in order', async () => {
      const titles = []
      for (let presses = 0; presses < 3; presses++) {
        await debug.move('nextSubstep')
        titles.push(shownTitle())
      }
      expect(titles).toHaveLength(3)
      expect(titles).toMatchInlineSnapshot(`
        [
          "S2 refuses S1’s message",
          "S1 goes back in its log",
          "S2 catches up",
        ]
      `)
      expect(debug.state().branches).toHaveLength(1)
    })

    it('does not look beyond their step while a breakpoint is on', async () => {
      debug.setBreakpoints([
        { id: 1, breakpoint: { type: 'overwritten', server: null }, isOn: true },
      ])
      await debug.move('nextSubstep')
      const foreseenEnd = branch().timeline.forecast?.world.count
      await debug.move('nextStep')
      // The follower's disk write is a part of the same request.
      expect(foreseenEnd).toBe((story().at(-1)?.event ?? 0) + 1)
    })

    it('takes a request at a substep in the same run, and forgets the rest', async () => {
      const { live } = debug.state()
      await debug.move('nextSubstep')
      await debug.request({ type: 'crash', server: s1, fault: null })
      expect(debug.state()).toMatchObject({ moment: null, branches: [{ id: live }] })
      expect((await debug.worldAt(shown(), live)).header.run).toBe(plainHeader.run)
      expect(story().slice(-2)).toMatchObject([
        { title: 'S2 restarts' },
        { title: 'The leader S1 crashes' },
      ])
      expect(inDetail(story()).at(-2)?.title).toMatchInlineSnapshot(`"S2 refuses S1’s message"`)
    })
  })

  /** S1 and S2 have an entry that the new leader will replace. */
  async function healPartition(seed: number) {
    const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
    debug = openDebugger(openSimulatedCluster({ ...plainHeader, servers, seed }))
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await steps(60)
    await debug.request({ type: 'partition', groups: [[s1, s2], servers.slice(2)] })
    await debug.request({ type: 'put', key: 'y', value: '2', server: s1, mode: null, as: client })
    await steps(300)
    await debug.request({ type: 'heal', from: null, to: null })
  }

  it('shows the replacement that hits a breakpoint, not the answer to it', async () => {
    await healPartition(1)
    debug.setBreakpoints([{ id: 1, breakpoint: { type: 'overwritten', server: null }, isOn: true }])
    for (let left = 8; left > 0 && debug.state().stop === null; left--)
      await debug.move('nextSubstep')
    expect(shownTitle()).toMatch(/replaces y=2/u)
  })

  it.each([1, 2, 3, 4, 5, 6])(
    'tells the repair of two logs as Back will, seed %i',
    async (seed) => {
      await healPartition(seed)
      const told: string[] = []
      for (let presses = 0; presses < 8; presses++) {
        await debug.move('nextSubstep')
        told.push(inDetail(story()).findLast(({ event }) => event <= shown())?.sentence ?? '')
      }
      expect(told).toMatchSnapshot()
      expect(inDetail(story()).map(({ sentence }) => sentence)).toEqual(
        expect.arrayContaining(told),
      )
    },
  )

  it('stops in detail when the followers learn of a commit', async () => {
    const put = { type: 'put', key: 'y', value: '2', server: null, mode: null, as: null } as const
    // The command is answered only as time goes on.
    debug.request(put).catch(() => {})
    await expect.poll(() => story().at(-1)?.title).toContain('y=2')
    const isLearned = () => shownTitle() === 'The followers learn of the commit'
    for (let presses = 0; presses < 10 && !isLearned(); presses++) await debug.move('nextSubstep')
    expect(isLearned()).toBe(true)
    expect(story().at(-1)?.event).toBe(shown())
  })

  it('tells a commit at its own moment, also if the reply comes before the followers learn of it', async () => {
    const put = { type: 'put', key: 'y', value: '2', server: null, mode: null, as: null } as const
    const answer = vi.fn()
    void debug.request(put).then(answer)
    for (let left = 500; left > 0 && answer.mock.calls.length === 0; left--) await steps(1)
    const named = inDetail(story())
      .slice(-2)
      .map(({ title }) => title)
    expect(named).toHaveLength(2)
    expect(named).toMatchInlineSnapshot(`
      [
        "A majority has y=2",
        "The client has its reply",
      ]
    `)
  })

  it('gives up after four election timeouts of heartbeats', async () => {
    const before = debug.worldNow()
    await debug.move('nextStep')
    expect(debug.state().ranOn).toEqual({ event: shown(), hasStep: false })
    expect((debug.worldNow() - before) / 300_000).toBeCloseTo(4, 0)
  })

  it('goes back in detail to the last substep, after Next has found no other', async () => {
    await debug.move('nextSubstep')
    await debug.move('previousSubstep')
    expect(shown()).toBe(inDetail(story()).at(-1)?.event)
  })

  it('goes back to the last step, after Next has found no other', async () => {
    await debug.move('nextStep')
    await debug.move('previousStep')
    expect(shown()).toBe(story().at(-1)?.event)
  })

  it('stops where a write waits, and tells its retry from its old entry', async () => {
    const put = { type: 'put', key: 'y', server: null, mode: null, as: null } as const
    void debug.request({ ...put, value: '1' })
    await steps(200)
    await debug.request({ type: 'partition', groups: [[s1], [s2, serverId('S3')]] })
    debug.request({ ...put, value: '2' }).catch(() => {})
    await expect.poll(() => story().at(-1)?.title).toContain('y=2')
    const told = []
    while (told.length < 8) {
      await debug.move('nextStep')
      told.push(story().at(-1)?.sentence)
    }
    expect(told[0]).toMatchInlineSnapshot(
      `"y=2 is in the logs of 1 of 3 servers. That is no majority, so the client waits."`,
    )
    expect(told).toMatchInlineSnapshot(`
      [
        "y=2 is in the logs of 1 of 3 servers. That is no majority, so the client waits.",
        "S3 times out and asks for votes in term 2.",
        "S3 times out, asks for votes and wins term 2 with 2 of 3 votes. S1 does not know, and still acts as leader.",
        "The retry’s entry for y=2 is in the logs of 1 of 3 servers. It is committed once S3 knows that a majority has it on disk.",
        "The client has sent y=2 again. S3 stores y=2 on 2 of 3 servers, so it is committed.",
        "The client has sent y=2 again. S3 stores y=2 on 2 of 3 servers, so it is committed.",
        "The client has sent y=2 again. S3 stores y=2 on 2 of 3 servers, so it is committed.",
        "The client has sent y=2 again. S3 stores y=2 on 2 of 3 servers, so it is committed.",
      ]
    `)
  })

  it('stays there in a branch whose servers don’t run', async () => {
    const { live } = debug.state()
    const last = story().at(-1)?.event ?? 0
    await debug.goTo(20)
    await debug.fork()
    await debug.goTo(last, live)
    await debug.move('nextStep')
    expect(debug.state().moment).toMatchObject({ branch: live, event: last })
    expect(debug.state().branches).toHaveLength(2)
  })
})

describe('playing a step', () => {
  /** Resolves once a time between two events is shown. */
  const inFlight = () =>
    new Promise<void>((resolve) => {
      debug.watch(({ moment }) => {
        if (moment !== null && debug.worldNow() > moment.world.at) resolve()
      })
    })

  beforeEach(() => debug.move('start'))

  it('shows the time between its events, and stops on the step', async () => {
    await Promise.all([inFlight(), debug.playNextStep()])
    expect(shown()).toBe(story()[0]?.event)
    expect(debug.worldNow()).toBe(debug.state().moment?.world.at)
    expect(debug.state().playingTo).toBeNull()
  })

  it('counts a second press as one more step', async () => {
    void debug.playNextStep()
    await inFlight()
    await debug.playNextStep()
    expect(shown()).toBe(story()[1]?.event)
  })

  it('gives way to the user who goes elsewhere', async () => {
    const played = debug.playNextStep()
    await inFlight()
    await debug.goTo(60)
    await played
    expect(shown()).toBe(60)
  })
})

it.each([
  [0, { event: 1, at: 0 }],
  [250, { event: 1, at: 100_000 }],
  [750, { event: 3, at: 207_500 }],
  [1000, null],
])('gives a timeout no more time than a flight: after %i ms', (ms, place) => {
  const times = [0, 200_000, 200_000, 215_000].map((at, i) => ({ event: i + 1, at }))
  expect(paceOf(times, 0.03)(ms)).toEqual(place)
})

it.each([
  { flights: 2, speed: 0.05, ms: 600 },
  { flights: 2, speed: 0.01, ms: 3000 },
  { flights: 100, speed: 0.05, ms: 1500 },
])('plays $flights flights at the speed $speed in $ms ms', ({ flights, speed, ms }) => {
  const times = Array.from({ length: flights + 1 }, (_, event) => ({ event, at: event * 15_000 }))
  const pace = paceOf(times, speed)
  expect([pace(ms - 1)?.event, pace(ms + 1)]).toEqual([flights - 1, null])
})
