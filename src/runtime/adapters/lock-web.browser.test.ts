import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'

import { acquireServerLock, tryTabLock } from './lock-web'
import type { Hold } from './testing/holder.worker'

const fresh = (): string => `lock-${crypto.randomUUID()}`

/** Browsers provide Web Locks only on secure pages, and not if the page may not store anything. */
const pages = [
  { page: 'a secure page', hasWebLocks: true, navigator: () => navigator },
  { page: 'a page over plain http', hasWebLocks: false, navigator: () => ({}) },
]

describe.each(pages)('on $page', ({ hasWebLocks, navigator: stub }) => {
  beforeEach(() => void vi.stubGlobal('navigator', stub()))
  afterEach(() => void vi.unstubAllGlobals())

  it("a server's lock is waited for until it is released", async () => {
    const name = fresh()
    const order: string[] = []
    const release = await acquireServerLock(name)
    const second = acquireServerLock(name).then((releaseSecond) => {
      order.push('second holds')
      releaseSecond()
    })
    const other = await acquireServerLock(fresh())
    other()
    order.push('first releases')
    release()
    await second
    expect(order).toEqual(['first releases', 'second holds'])
  })

  it('a lock is handed over when the thread that held it is killed', async () => {
    const name = fresh()
    const worker = new Worker(new URL('./testing/holder.worker.ts', import.meta.url), {
      type: 'module',
    })
    const held = new Promise((resolve) => (worker.onmessage = resolve))
    worker.postMessage({ name, hasWebLocks } satisfies Hold)
    await held
    expect(await tryTabLock(name)).toBeNull()
    worker.terminate()
    const release = await acquireServerLock(name)
    release()
  })

  it("a tab's lock is held by one of all that ask, until it is released", async () => {
    const name = fresh()
    const answers = await Promise.all([tryTabLock(name), tryTabLock(name), tryTabLock(name)])
    const held = answers.filter((release) => release !== null)
    expect(held).toHaveLength(1)
    for (const release of held) release()
    const next = await acquireServerLock(name)
    next()
  })
})

it("a tab's lock is awaited while the tab that held it closes", async () => {
  const name = fresh()
  const release = await acquireServerLock(name)
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(new AbortController().signal)
  onTestFinished(() => timeout.mockRestore())
  const next = tryTabLock(name)
  // The browser answers in order, so the first attempt has failed by now.
  await navigator.locks.query()
  release()
  expect(await next).toEqual(expect.any(Function))
})

it('where neither locks nor databases are allowed, every lock is held at once', async () => {
  const denied = () => {
    throw new DOMException('denied', 'SecurityError')
  }
  vi.stubGlobal('navigator', { locks: { request: async () => denied() } })
  vi.stubGlobal('indexedDB', { deleteDatabase: denied })
  const name = fresh()
  expect(await acquireServerLock(name)).toEqual(expect.any(Function))
  expect(await tryTabLock(name)).toEqual(expect.any(Function))
  vi.unstubAllGlobals()
})
