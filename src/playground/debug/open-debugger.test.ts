import { beforeEach, describe, expect, it } from 'vitest'

import type { Cluster } from '../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../core/lib/testing/patiently'
import { serverId } from '../../core/raft/index'
import { apply } from '../../core/world/apply'
import { hashText, worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { handedOn } from '../testing/handed-on'
import type { Debugger } from './debugger'
import { openDebugger } from './open-debugger'

const [s1, s2] = ['S1', 'S2'].map((id) => serverId(id)) as [
  ReturnType<typeof serverId>,
  ReturnType<typeof serverId>,
]
const timeout: Request = { type: 'timeout', server: s1, timer: 'election' }
const step: Request = { type: 'step' }

let cluster: Cluster
let debug: Debugger
let present: World

beforeEach(() => {
  cluster = openSimulatedCluster(plainHeader)
  debug = openDebugger(cluster)
  debug.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') present = event.world
  })
})

function shown(): World {
  return debug.state().moment?.world ?? present
}

function hashes(): string {
  return hashText(worldHash(shown()))
}

async function steps(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await debug.move('next')
}

describe('moving through time', () => {
  it('goes 50 events on, 50 back and 50 on again, by the same hashes', async () => {
    await debug.request(timeout)
    const on = [hashes()]
    for (let i = 0; i < 50; i++) {
      await debug.move('next')
      on.push(hashes())
    }
    const back = [hashes()]
    for (let i = 0; i < 50; i++) {
      await debug.move('previous')
      back.push(hashes())
    }
    expect(back).toEqual(on.toReversed())
    const again = [hashes()]
    for (let i = 0; i < 50; i++) {
      await debug.move('next')
      again.push(hashes())
    }
    expect(again).toEqual(on)
    expect(debug.state().moment).toBeNull()
    expect(debug.state().branches).toHaveLength(1)
  })

  it('a key that is held down goes as far as one that is pressed as often', async () => {
    await debug.request(timeout)
    await Promise.all(Array.from({ length: 30 }, () => debug.move('next')))
    const end = hashes()
    await Promise.all(Array.from({ length: 30 }, () => debug.move('previous')))
    for (let i = 0; i < 30; i++) await debug.move('next')
    expect(hashes()).toBe(end)
    expect(debug.state().branches).toHaveLength(1)
  })

  it('shows the past, and leaves the servers where they are', async () => {
    await debug.request(timeout)
    await steps(10)
    const end = debug.state().branches[0]?.length ?? 0
    await debug.goTo(0)
    expect(debug.state().moment).toMatchObject({ event: 0, isEnd: false })
    expect(shown().count).toBe(0)
    expect((await cluster.verify()).divergence).toBeNull()
    expect(debug.state().branches[0]?.length).toBeGreaterThanOrEqual(end)
    await debug.backToPresent()
    expect(debug.state().moment).toBeNull()
  })

  it('who went somewhere later is shown, however long the other takes', async () => {
    await debug.request(timeout)
    await steps(40)
    await Promise.all([debug.goTo(3), debug.goTo(30), debug.goTo(7)])
    expect(debug.state().moment?.event).toBe(7)
  })
})

describe('an event that is taken as the present', () => {
  const crash: Request = { type: 'crash', server: s2, fault: null }
  const names = () => debug.state().branches.map(({ name }) => name)

  beforeEach(async () => {
    await debug.request(timeout)
    await steps(30)
  })

  it('is continued in the same branch, which keeps its past and its forks', async () => {
    await debug.goTo(10)
    await debug.fork()
    await debug.backToOwn()
    await debug.goTo(15)
    const before = hashes()
    await debug.pauseAt(20)
    await debug.request(crash)
    const { branches, live, own, moment } = debug.state()
    expect([names(), own, moment]).toEqual([['main', 'fork 1'], live, null])
    expect(branches[1]?.parent).toEqual({ branch: live, event: 10 })
    expect(branches[0]?.length).toBeLessThan(30)
    await steps(10)
    const end = hashes()
    const { header, records } = await debug.recording(Infinity)
    const folded = records.reduce((world, record) => apply(world, record).world, newWorld(header))
    expect(hashText(worldHash(folded))).toBe(end)
    await debug.goTo(15)
    expect(hashes()).toBe(before)
  })

  it('does not pass the branch’s former id on to a run that is opened', async () => {
    const former = debug.state().live
    await debug.pauseAt(20)
    await debug.request(crash)
    const { branch } = await debug.open(handedOn(await debug.recording(Infinity), 0))
    expect([former, debug.state().live]).not.toContain(branch)
  })

  it('is continued by a step', async () => {
    await debug.pauseAt(20)
    await debug.move('next')
    expect([names(), debug.state().moment]).toEqual([['main'], null])
    expect(present.count).toBeLessThan(30)
  })

  it('does not keep an earlier moment from forking', async () => {
    await debug.pauseAt(20)
    await debug.goTo(15)
    await debug.request(crash)
    expect(names()).toEqual(['main', 'fork 1'])
  })

  it('forks if another branch begins after it', async () => {
    await debug.goTo(25)
    await debug.fork()
    await debug.backToOwn()
    await debug.pauseAt(20)
    await debug.request(crash)
    expect(names()).toEqual(['main', 'fork 1', 'fork 2'])
  })
})

describe('acting in the past', () => {
  it('does what was done already by walking on', async () => {
    await debug.request(timeout)
    const after = hashes()
    await debug.move('previous')
    await debug.request(timeout)
    expect(debug.state().branches).toHaveLength(1)
    expect(hashes()).toBe(after)
  })

  it('does something else in a branch of its own, and finds both again', async () => {
    await debug.request(timeout)
    const first = hashes()
    const event = debug.state().branches[0]?.length ?? 0
    await debug.move('previous')
    const left = debug.state().moment?.event
    await debug.request({ type: 'timeout', server: s2, timer: 'election' })
    const { branches, live, shown: shownBranch } = debug.state()
    expect(branches.map(({ name, parent }) => [name, parent?.event ?? null])).toEqual([
      ['main', null],
      ['fork 1', left],
    ])
    expect(live).toBe(branches[1]?.id)
    expect(shownBranch).toBe(live)
    const second = hashes()
    expect(second).not.toBe(first)

    await debug.goTo(event, branches[0]?.id)
    expect(hashes()).toBe(first)
    await debug.move('previous')
    // Both branches know the last event that they share.
    await debug.request({ type: 'timeout', server: s2, timer: 'election' })
    expect(debug.state().branches).toHaveLength(2)
    expect(hashes()).toBe(second)
  })

  it('goes on from a fork with the same events as without it', async () => {
    await debug.request(timeout)
    await steps(20)
    const end = hashes()
    const { length = 0 } = debug.state().branches[0] ?? {}
    await debug.goTo(Math.floor(length / 2))
    while (debug.state().moment !== null && !isRestNow()) await debug.move('next')
    const missing = (await debug.events((debug.state().moment?.event ?? 0) + 1, length)).length
    expect(missing).toBeGreaterThan(5)
    await debug.fork()
    for (let i = 0; i < 60 && hashes() !== end; i++) await debug.request(step)
    expect(hashes()).toBe(end)
  })

  it('a branch of a branch has all events from the first on', async () => {
    await debug.request(timeout)
    await steps(12)
    await debug.goTo(12)
    await debug.fork()
    await steps(3)
    await debug.goTo(14)
    await debug.fork()
    await steps(3)
    const { live, branches } = debug.state()
    const { length = 0 } = branches.find(({ id }) => id === live) ?? {}
    const events = await debug.events(1, length)
    expect(events.map(({ event }) => event)).toEqual(Array.from({ length }, (_, i) => i + 1))
    const { header, records } = await debug.recording(length)
    expect(header.parent).toBeNull()
    expect(records).toHaveLength(length)
  })
})

describe('the own cluster', () => {
  it('goes on where it was left, as the same branch, and what took its place stays', async () => {
    await debug.request(timeout)
    await steps(12)
    const left = hashes()
    const { length: event = 0 } = debug.state().branches[0] ?? {}
    await debug.goTo(5)
    await debug.fork()
    await steps(4)
    const fork = hashes()
    const { own, live, branches } = debug.state()
    expect([own, live]).toEqual([branches[0]?.id, branches[1]?.id])

    await debug.backToOwn()
    expect(debug.state()).toMatchObject({ own, live: own, shown: own, moment: null })
    expect(hashes()).toBe(left)
    await steps(6)
    const after = hashes()
    expect((await cluster.verify()).divergence).toBeNull()
    expect(debug.state().branches.map(({ name }) => name)).toEqual(['main', 'fork 1'])

    // The user can go to any of its events, and it is shared as a single run.
    await debug.goTo(event)
    expect(hashes()).toBe(left)
    const { length = 0 } = debug.state().branches[0] ?? {}
    const { header, records } = await debug.recording(length, own)
    let world = newWorld(header)
    for (const record of records) world = apply(world, record).world
    expect(hashText(worldHash(world))).toBe(after)
    await debug.goTo(Infinity, live)
    expect(hashes()).toBe(fork)
  })

  it('may be left again, from before and after it was gone back to', async () => {
    await debug.request(timeout)
    await steps(5)
    await debug.fork()
    await debug.backToOwn()
    await steps(5)
    const { own, branches } = debug.state()
    const { length = 0 } = branches[0] ?? {}
    const end = hashes()
    await debug.goTo(length - 1)
    await debug.fork()
    const late = debug.state().branches.at(-1)
    expect(late).toMatchObject({ name: 'fork 2', parent: { branch: own, event: length - 1 } })
    expect(await debug.events(1, length - 1)).toHaveLength(length - 1)
    await debug.backToOwn()
    expect(hashes()).toBe(end)
  })
})

describe('a run from elsewhere', () => {
  it('opens beside those that are there, at the same moment, with the same hash', async () => {
    await debug.request(timeout)
    await steps(15)
    await debug.goTo(17)
    const hash = hashes()
    const { live, branches } = debug.state()
    const { header, records } = await debug.recording(branches[0]?.length ?? 0)
    const other = openDebugger(openSimulatedCluster({ ...plainHeader, run: 'other' }))
    const copy: typeof records = JSON.parse(JSON.stringify(records))
    await other.open({
      header,
      records: copy,
      stood: [],
      name: null,
      beside: null,
      moment: 17,
      hash: Number.parseInt(hash, 16),
      selection: null,
      stage: 'ring',
      breakpoints: [],
    })
    const { moment, branches: known } = other.state()
    expect(known.map(({ name, divergence }) => [name, divergence])).toEqual([
      ['main', null],
      ['opened 1', null],
    ])
    expect(moment?.branch).toBe(live)
    expect(moment === null ? '' : hashText(worldHash(moment.world))).toBe(hash)
    await other.fork()
    await other.request(step)
    expect((await other.verify()).divergence).toBeNull()
    expect(other.state().branches.map(({ name }) => name)).toEqual(['main', 'opened 1', 'fork 1'])
  })
})

describe('stopping', () => {
  it('finds what happened before it was ready to look', async () => {
    const breakpoint = { type: 'message', message: null, from: s1, to: null } as const
    debug.setBreakpoints([{ id: 1, breakpoint, isOn: true }])
    // Sent at once, while the code for breakpoints is still loading.
    const asked = cluster.request(timeout)
    await patiently(() => expect(debug.state().stop?.sentence).toContain('S1'))
    await asked
  })

  it('runs until somebody leads', async () => {
    await debug.runUntil({ type: 'role', server: null, role: 'leader' })
    const { stop } = debug.state()
    expect(stop?.sentence).toMatch(/^S\d becomes leader/)
    const leaders = Object.values(shown().servers).filter(
      ({ server }) => server?.raft.role.type === 'leader',
    )
    expect(leaders).toHaveLength(1)
    // From the past it is found again, and no event is added.
    const { length } = debug.state().branches[0] ?? {}
    await debug.goTo(0)
    await debug.runUntil({ type: 'role', server: null, role: 'leader' })
    expect(debug.state().branches[0]?.length).toBe(length)
    expect(debug.state().stop?.event).toBe(stop?.event)
  })

  it('runs back to the hit before the one that is shown, although events follow that', async () => {
    const breakpoint = { type: 'role', server: null, role: 'candidate' } as const
    await debug.request(timeout)
    const first = shown().count
    debug.setBreakpoints([{ id: 1, breakpoint, isOn: true }])
    await debug.request({ ...timeout, server: serverId('S2') })
    await patiently(() => expect(debug.state().stop?.event).toBeLessThan(shown().count))
    await debug.runBackUntil(breakpoint)
    expect(debug.state().stop?.sentence).toMatch(/^S1 /u)
    expect(shown().count).toBeLessThanOrEqual(first)
  })

  it('runs back to the event of a stop if that hits another breakpoint too', async () => {
    const breakpoint = { type: 'role', server: null, role: 'candidate' } as const
    debug.setBreakpoints([{ id: 1, breakpoint, isOn: true }])
    await debug.request(timeout)
    await patiently(() => expect(debug.state().stop?.event).toBeLessThan(shown().count))
    await debug.runBackUntil({ ...breakpoint, server: s1 })
    expect(debug.state().stop?.sentence).toBe('S1 becomes candidate')
  })
})

/** Whether moving event by event stops here. */
function isRestNow(): boolean {
  const world = debug.state().moment?.world
  return Object.values(world?.servers ?? {}).every(
    ({ server }) => server === null || server.writing === null,
  )
}
