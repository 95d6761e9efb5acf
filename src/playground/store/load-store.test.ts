import { afterEach, beforeEach, expect, it, vi } from 'vitest'

import { s1 } from '../../core/server/testing/servers'
import { plainHeader } from '../../core/world/testing/header'
import type { Cluster } from '../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { loadOf } from './load-store'

let debug: Debugger

/** A simulated cluster that says that its time runs. */
function running(cluster: Cluster): Cluster {
  return {
    ...cluster,
    subscribe: (listener) =>
      cluster.subscribe((event) =>
        listener('world' in event ? { ...event, world: { ...event.world, perMille: 50 } } : event),
      ),
  }
}

beforeEach(async () => {
  debug = openDebugger(running(openSimulatedCluster(plainHeader)))
  loadOf(debug)
  await debug.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await debug.request({ type: 'step' })
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
})

afterEach(() => {
  vi.useRealTimers()
})

const sent = () => loadOf(debug).store.getState().counts.asked
const lengths = () => debug.state().branches.map(({ length }) => length)

it('goes on in the live run while the past is shown, and makes no branch', async () => {
  await loadOf(debug).setRate(2)
  await debug.goTo(20)
  const [before = 0] = lengths()
  await vi.advanceTimersByTimeAsync(2000)
  await debug.settled()
  expect(sent()).toBe(4)
  expect(lengths()).toHaveLength(1)
  expect(lengths()[0]).toBeGreaterThan(before)
  expect(debug.state().moment?.event).toBe(20)
})

it('sends the rest of a burst to the live run while the past is shown', async () => {
  await loadOf(debug).burst(40)
  expect(sent()).toBe(32)
  await debug.goTo(20)
  while (sent() < 40) await debug.requestLive({ type: 'step' })
  await debug.settled()
  expect(lengths()).toHaveLength(1)
  expect(debug.state().moment?.event).toBe(20)
})

it('drops the rest of a burst when it is turned off', async () => {
  await loadOf(debug).burst(40)
  await loadOf(debug).setRate(0)
  while (loadOf(debug).store.getState().counts.done === 0) await debug.request({ type: 'step' })
  expect(sent()).toBe(32)
})

it('ends when another run becomes the live one, and tells so', async () => {
  const onLeft = vi.fn<() => void>()
  await loadOf(debug).setRate(10, onLeft)
  await debug.goTo(20)
  await debug.fork()
  await vi.advanceTimersByTimeAsync(2000)
  expect(loadOf(debug).store.getState().rate).toBe(0)
  expect(sent()).toBe(0)
  expect(onLeft).toHaveBeenCalledOnce()
})

it('begins a branch if it is started in the past', async () => {
  await debug.goTo(20)
  await loadOf(debug).setRate(2)
  await vi.advanceTimersByTimeAsync(1000)
  expect(debug.state().branches[1]?.base).toBe(20)
  expect(sent()).toBe(2)
})

it('does not count a put as done that was never sent for want of a session', async () => {
  const load = loadOf({ ...debug, requestLive: async () => ({ type: 'noSession' }) })
  await load.burst(1)
  expect(load.store.getState().counts).toEqual({ asked: 1, done: 0, unknown: 0, refused: 1 })
})
