import * as fake from 'fake-indexeddb'
import { onTestFinished, vi } from 'vitest'

/** Gives one test in Node an empty browser: its storages, a history entry, and the events of a page. */
export function stubBrowser(): void {
  // The classes stay after the test, because its last write may still be on its way.
  const classes = Object.entries(fake).filter(([name]) => name.startsWith('IDB'))
  Object.assign(globalThis, Object.fromEntries(classes))
  const page = new EventTarget()
  const history = { state: {}, replaceState: (state: object) => void (history.state = state) }
  const globals = {
    indexedDB: new fake.IDBFactory(),
    localStorage: createStorage(),
    sessionStorage: createStorage(),
    document: Object.assign(new EventTarget(), { hidden: false }),
    location: {},
    history,
    addEventListener: page.addEventListener.bind(page),
    removeEventListener: page.removeEventListener.bind(page),
    dispatchEvent: page.dispatchEvent.bind(page),
  }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  onTestFinished(() => {
    vi.restoreAllMocks()
    vi.unstubAllGlobals()
  })
}

function createStorage(): Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> {
  const items = new Map<string, string>()
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
  }
}
