import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import { sceneOf, type Scene } from '../scene/scene'
import { worldRing } from '../stage/world/world-ring'
import { createFrameLoop } from './frame-loop'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** A stage with one part that is drawn every 100 ms, in a browser with a frame every 10 ms. */
function openStage(perMille: number) {
  const world = { ...sampleWorld(), perMille }
  const store = createStore<Scene>((_, get) => ({
    ...sceneOf(world, []),
    isPast: false,
    now: () => (get().isPast ? 0 : performance.now() * (get().world?.perMille ?? 0)),
  }))
  const seen = { frames: 0, draws: 0 }
  let observe: (changes: readonly { isIntersecting: boolean }[]) => void = vi.fn()
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => {
    seen.frames++
    return setTimeout(callback, 10)
  })
  vi.stubGlobal('IntersectionObserver', function (callback: typeof observe) {
    observe = callback
    return { observe() {}, disconnect() {} }
  })
  const loop = createFrameLoop(worldRing(store, { select() {}, toggle() {} }))
  loop.add(() => seen.draws++, 100)
  const stop = loop.start({} as Element)
  onTestFinished(stop)
  const setInView = (isIntersecting: boolean) => observe([{ isIntersecting }])
  setInView(true)
  /** The frames and draws since the last call, after one more second. */
  function second(): typeof seen {
    vi.advanceTimersByTime(1050)
    const counts = { ...seen }
    Object.assign(seen, { frames: 0, draws: 0 })
    return counts
  }
  seen.draws = 0
  return { world, store, stop, setInView, second }
}

const nothing = { frames: 0, draws: 0 }

it('requests only the frames that it draws while time runs, and none after it is paused', () => {
  const { second, stop } = openStage(50)
  expect(second()).toEqual({ frames: 10, draws: 10 })
  stop()
  expect(second()).toEqual(nothing)
})

it('sleeps while time is paused, and wakes for a new world and for play', () => {
  const { world, store, second } = openStage(0)
  expect(second()).toEqual(nothing)
  store.setState({ world: { ...world } })
  expect(second()).toEqual({ frames: 1, draws: 1 })
  expect(second()).toEqual(nothing)
  store.setState({ world: { ...world, perMille: 50 } })
  expect(second().draws).toBeGreaterThanOrEqual(10)
})

it('sleeps in a past moment at which time was running', () => {
  const { world, store, second } = openStage(50)
  store.setState({ world: { ...world }, isPast: true })
  expect(second()).toEqual({ frames: 1, draws: 1 })
})

it('draws nothing out of view, and catches up when it is back', () => {
  const { world, store, setInView, second } = openStage(50)
  setInView(false)
  expect(second()).toEqual(nothing)
  store.setState({ world: { ...world, perMille: 0 } })
  expect(second()).toEqual(nothing)
  setInView(true)
  expect(second()).toEqual({ frames: 1, draws: 1 })
})
