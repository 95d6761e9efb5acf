import { createRequire } from 'node:module'

import 'fake-indexeddb/auto'
import { configure } from '@testing-library/dom'
import { beforeEach, onTestFinished, vi } from 'vitest'
import type * as Zustand from 'zustand/vanilla'

import { createDice } from '../../../core/lib/dice'
import type * as Compress from '../../../runtime/adapters/compress'
import { caughtUp, drawn, holdClock, startClock } from './clock'
import { moduleStores } from './module-stores'

/*
 * Runs before each file of screen tests. It supplies what happy-dom lacks: a layout, popovers, databases and threads.
 * The work of the threads is real, but it is done in this thread.
 */

configure({
  // Only there to catch a hang. A shorter time helps while a test is being written.
  asyncUtilTimeout: Number(process.env['SCREEN_PATIENCE_MS'] ?? 60_000),
  // The default prints the whole page at each attempt, which takes most of a test's time.
  getElementError: (message) => new Error(message ?? ''),
  // Every wait and every action of the user goes through this.
  async asyncWrapper(act) {
    await caughtUp()
    const result: unknown = await act()
    await drawn()
    return result
  },
})

const require = createRequire(import.meta.filename)

// React keeps these globals when it loads. With its timer, it would hold back a part for 300 ms, but only in the test that
// is the first to load that part. With `console.timeStamp`, it would describe every render for a profiler.
const { setTimeout, clearTimeout } = globalThis
const { timeStamp } = console
Object.assign(globalThis, { setTimeout: setImmediate, clearTimeout: clearImmediate })
Object.assign(console, { timeStamp: undefined })
require('react-dom/profiling')
Object.assign(globalThis, { setTimeout, clearTimeout })
Object.assign(console, { timeStamp })

// Nothing is laid out, so every element has the size of a laptop's stage.
const box = { width: 900, height: 600 }
Object.defineProperties(HTMLElement.prototype, {
  clientWidth: { configurable: true, value: box.width },
  clientHeight: { configurable: true, value: box.height },
  offsetWidth: { configurable: true, value: box.width },
  offsetHeight: { configurable: true, value: box.height },
})

Element.prototype.getBoundingClientRect = () => new DOMRect(0, 0, box.width, box.height)

// So all controls are at one place, and the app would take two quick clicks for a double click. This user takes a second.
let clickedAt = 0
function stampLater(event: Event): void {
  Object.defineProperty(event, 'timeStamp', { configurable: true, value: (clickedAt += 1000) })
}
beforeEach(() => {
  const types = ['mousedown', 'click']
  for (const type of types) addEventListener(type, stampLater, { capture: true })
  return () => {
    for (const type of types) removeEventListener(type, stampLater, { capture: true })
  }
})

// Nothing is painted, so an animation stays at the last keyframe that it has reached when it starts.
HTMLElement.prototype.animate = function (frames, timing) {
  if (Array.isArray(frames) && typeof timing === 'object') {
    const part = -(timing.delay ?? 0) / Number(timing.duration)
    const reached = frames.findLast(({ offset }) => (offset ?? 0) <= part)
    this.style.transform = String(reached?.['transform'] ?? '')
  }
  return { cancel() {} } as Animation
}
Element.prototype.getAnimations = () => []

// happy-dom misreads ranges such as `(width < 37.5rem)`.
const matchPixels = matchMedia.bind(window)
globalThis.matchMedia = (query) =>
  matchPixels(
    query.replaceAll(/(width|height) (<|>=) ([\d.]+)rem/gu, (_, side, sign, rem) =>
      sign === '<' ? `max-${side}: ${16 * rem - 1}px` : `min-${side}: ${16 * rem}px`,
    ),
  )

// The items of a menu are always there to be pressed.
HTMLElement.prototype.showPopover = () => {}
HTMLElement.prototype.hidePopover = () => {}

// A browser fires `popstate` when a link or `location.replace` leads to another fragment. happy-dom doesn't.
const firePopState = () => dispatchEvent(new PopStateEvent('popstate'))
location.replace = (address) => {
  history.replaceState(null, '', new URL(address, location.href))
  firePopState()
}
document.onclick = ({ target }) => {
  if (target instanceof Element && target.closest('a[href^="#"]')) queueMicrotask(firePopState)
}

vi.stubGlobal('origin', location.origin)
vi.stubGlobal(
  'Worker',
  class {
    terminate(): void {}
  },
)

// The clock can't see that a message is on its way through a channel.
vi.mock('../../../runtime/adapters/yield-to-browser', () => ({
  yieldToBrowser: () => new Promise(setImmediate),
}))

vi.mock('../../../runtime/adapters/compress', async (importOriginal): Promise<typeof Compress> => {
  const { pack, packedPieces, unpack } = await importOriginal<typeof Compress>()
  return {
    packedPieces,
    pack: (bytes) => holdClock(pack(bytes)),
    unpack: (text, maxBytes) => holdClock(unpack(text, maxBytes)),
  }
})

vi.mock('comlink', async () => {
  const services = {
    ...(await import('../../../runtime/cluster/live/checker-service')).checkerService,
    ...(await import('../../../runtime/sim/timing/elections')),
  }
  const inNextTask =
    (service: unknown) =>
    async (...args: readonly unknown[]) => {
      await new Promise(setImmediate)
      return (service as (...args: readonly unknown[]) => unknown)(...args)
    }
  const remote = Object.fromEntries(
    Object.entries(services).map(([name, service]) => [name, inNextTask(service)]),
  )
  return { wrap: () => remote, proxy: (value: unknown) => value }
})

vi.mock('zustand/vanilla', async (importOriginal) => {
  const zustand = await importOriginal<typeof Zustand>()
  const create = <T>(initializer: Zustand.StateCreator<T>) => {
    const store = zustand.createStore(initializer)
    moduleStores.push(store)
    return store
  }
  return {
    ...zustand,
    createStore: <T>(initializer?: Zustand.StateCreator<T>) =>
      initializer === undefined ? create : create(initializer),
  }
})

/** The page draws the seeds of new clusters, questions and tests. Every test gets the same ones in every run. */
function seedRandomNumbers(): void {
  const [forMath, forCrypto] = [createDice(1, 'Math'), createDice(1, 'crypto')]
  Math.random = () => forMath.fraction()
  vi.spyOn(crypto, 'getRandomValues').mockImplementation((numbers) => {
    if (!(numbers instanceof Uint32Array)) throw new Error('Only 32-bit numbers are seeded.')
    numbers.set(numbers.map(() => forCrypto.integer(0, 2 ** 32 - 1)))
    return numbers
  })
}

beforeEach(() => {
  onTestFinished(startClock())
  seedRandomNumbers()
  for (const store of moduleStores) store.setState(store.getInitialState(), true)
  localStorage.clear()
  sessionStorage.clear()
  vi.stubGlobal('indexedDB', new IDBFactory())
})
