import { afterEach, expect, it } from 'vitest'

import { defaultSettings } from '../../../runtime/cluster/reload/settings'
import { openRealCluster } from '../../../runtime/cluster/testing/real-cluster'
import { serverId } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { apply } from '../../../core/world/apply'
import { worldHash } from '../../../core/world/hash'
import { newWorld } from '../../../core/world/new-world'
import { pausedIfForked } from '../../../core/world/recorded-step'
import { plainOptions } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import type { DebugState, Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { jumpingCluster, type JumpingCluster } from '../../testing/jumping-cluster'
import type { Breakpoint } from '../../../runtime/recording/breakpoint'

let cluster: JumpingCluster
let debug: Debugger
/** The world as it really is, even if the page doesn't know it. */
let happening: World
let opened = 0

function open(perMille: number): void {
  opened++
  const live = openRealCluster({
    settings: { ...defaultSettings, servers: 3, options: plainOptions },
    storage: opened % 2 === 0 ? 'indexedDb' : 'memory',
    perMille,
  })
  live.subscribe((event) => {
    if (event.type === 'world' || event.type === 'records') happening = event.world
  })
  cluster = jumpingCluster(live)
  debug = openDebugger(cluster)
}
afterEach(() => debug.close())

/** Resolves once the real world fulfils the condition. */
function happen(isReached: (world: World) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = () => (isReached(happening) ? resolve() : requestAnimationFrame(check))
    check()
  })
}

function reach(isReached: (state: DebugState) => boolean): Promise<DebugState> {
  return new Promise((resolve) => {
    const stop = debug.watch((state) => {
      if (!isReached(state)) return
      resolve(state)
      queueMicrotask(() => stop())
    })
  })
}

const leaders = ({ servers }: World) =>
  Object.values(servers).filter(({ server }) => server?.raft.role.type === 'leader')
const isShown = ({ stop, moment }: DebugState) => stop !== null && moment?.event === stop.event

it.each<Breakpoint>([
  { type: 'role', server: null, role: 'leader' },
  { type: 'predicate', text: 'any(S.role == leader)' },
  { type: 'commit', server: null, index: 1 },
])('stops at what happened while the page was behind: $type', async (breakpoint) => {
  open(1000)
  debug.setBreakpoints([{ id: 1, breakpoint, isOn: true }])
  cluster.fallBehind()
  await happen((world) => (leaders(world)[0]?.server?.raft.commitIndex ?? 0) >= 1)
  const { count } = happening
  await happen((world) => world.count > count + 200)
  cluster.jump()
  const { moment, stop, unread } = await reach(isShown)
  expect(unread).toBe(0)
  expect(moment?.world.count).toBeLessThanOrEqual(count)
  await happen(({ perMille }) => perMille === 0)
  // The condition becomes true at this event, not before.
  const [step] = await debug.events(stop?.event ?? 0, stop?.event ?? 0)
  await debug.goTo((stop?.event ?? 0) - 1)
  const before = debug.state().moment?.world
  if (step === undefined || before === undefined) throw new Error('both are kept')
  const holds = (world: World) =>
    breakpoint.type === 'commit'
      ? Object.values(world.servers).some(({ server }) => (server?.raft.commitIndex ?? 0) >= 1)
      : leaders(world).length > 0
  expect([holds(before), holds(step.applied.world)]).toEqual([false, true])
})

it.each(['own', 'fork'])('a request at a hit goes on in the same branch: %s', async (which) => {
  open(0)
  await debug.verify()
  if (which === 'fork') await debug.fork()
  const names = debug.state().branches.map(({ name }) => name)
  const breakpoint: Breakpoint = { type: 'role', server: null, role: 'leader' }
  debug.setBreakpoints([{ id: 1, breakpoint, isOn: true }])
  await debug.request({ type: 'setSpeed', speed: 1 })
  await debug.request({ type: 'play' })
  for (let hits = 0; hits < 2; hits++) {
    const { moment, pausedAt } = await reach(isShown)
    const [leader] = moment === null ? [] : leaders(moment.world)
    if (moment === null || leader === undefined) throw new Error('a leader is shown')
    expect(pausedAt).toBe(moment.event)
    await expect(debug.request({ type: 'restart', server: serverId('S9') })).rejects.toThrow('S9')
    expect(debug.state()).toMatchObject({ moment, pausedAt })

    await debug.request({ type: 'crash', server: leader.id, fault: null })

    const { branches, live, own, ...state } = debug.state()
    expect(state).toMatchObject({ moment: null, pausedAt: null })
    expect(branches.map(({ name }) => name)).toEqual(names)
    expect(live === own).toBe(which === 'own')
    const later = await debug.events(moment.event + 1, Infinity)
    expect(later.every(({ applied }) => applied.world.at === moment.world.at)).toBe(true)
    await debug.request({ type: 'restart', server: leader.id })
    await debug.request({ type: 'play' })
  }
  await reach(isShown)
  const { header, records, stood } = await debug.recording(happening.count)
  const end = records.reduce(
    (world, record) => apply(pausedIfForked(world, stood), record).world,
    newWorld(header),
  )
  expect(worldHash(end)).toBe(worldHash(await debug.worldAt(end.count, debug.state().live)))
  expect((await debug.verify()).divergence).toBeNull()
})

/** Two servers lead the same term, since one vote is enough. */
async function breakElection(): Promise<void> {
  await cluster.request({ type: 'setRule', rule: 'majorityElects', isOn: false })
  for (const server of [s1, s2])
    await cluster.request({ type: 'timeout', server, timer: 'election' })
}

it.each([0, 1000])(
  'an invariant that breaks while the page is behind pauses time, and that moment is shown: %i',
  async (perMille) => {
    open(0)
    cluster.fallBehind()
    await breakElection()
    const { count } = happening
    if (perMille > 0) await cluster.request({ type: 'setSpeed', speed: perMille / 1000 })
    await happen((world) => world.count >= count + (perMille > 0 ? 100 : 0))
    cluster.jump()
    const { stop, moment } = await reach(isShown)
    expect(stop?.sentence).toBe('Election Safety is violated')
    if (moment === null) throw new Error('it is shown')
    expect(moment.event).toBeLessThanOrEqual(count)
    expect(leaders(moment.world)).toHaveLength(2)
    await debug.goTo(moment.event - 1)
    expect(leaders(debug.state().moment?.world ?? moment.world)).toHaveLength(1)
    await happen((world) => world.perMille === 0)
  },
)

it('an invariant that breaks while time is paused is told at once', async () => {
  open(0)
  await breakElection()
  const { stop } = await reach((state) => state.stop !== null)
  expect(stop?.sentence).toBe('Election Safety is violated')
})
