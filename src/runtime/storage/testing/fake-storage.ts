import { onTestFinished, vi } from 'vitest'

import { unsavedWork } from '../work-writer'

/** The browser's storage, as a test controls it. */
export interface FakeStorage {
  /** The texts in local storage, by their keys. */
  readonly local: Map<string, string>
  /** The texts in the session storage of the tab that acts. */
  session: Map<string, string>
  /** A full storage refuses writes. A blocked one throws at every use. */
  condition: 'working' | 'full' | 'blocked'
  /** Fires the storage events of all changes since the last call. Until then, tabs don't know of each other's writes. */
  deliverEvents(): void
}

/** Replaces the storage and its events until the end of the test. `values` are put into local storage as JSON. */
export function stubStorage(values: Readonly<Record<string, unknown>> = {}): FakeStorage {
  const target = new EventTarget()
  const changedKeys: string[] = []
  const fake: FakeStorage = {
    local: new Map(Object.entries(values).map(([key, value]) => [key, JSON.stringify(value)])),
    session: new Map(),
    condition: 'working',
    deliverEvents() {
      for (const key of changedKeys.splice(0))
        target.dispatchEvent(Object.assign(new Event('storage'), { key }))
    },
  }
  const local = storageOver(
    fake,
    () => fake.local,
    (key) => changedKeys.push(key),
  )
  vi.stubGlobal('localStorage', local)
  vi.stubGlobal(
    'sessionStorage',
    storageOver(fake, () => fake.session),
  )
  vi.stubGlobal('addEventListener', target.addEventListener.bind(target))
  vi.stubGlobal('removeEventListener', target.removeEventListener.bind(target))
  vi.stubGlobal('dispatchEvent', target.dispatchEvent.bind(target))
  onTestFinished(() => {
    unsavedWork.setState([], true)
    vi.unstubAllGlobals()
  })
  return fake
}

function storageOver(
  fake: FakeStorage,
  currentItems: () => Map<string, string>,
  onChange?: (key: string) => void,
): Omit<Storage, 'clear'> {
  function items(): Map<string, string> {
    if (fake.condition === 'blocked') throw new DOMException('Access denied', 'SecurityError')
    return currentItems()
  }
  return {
    get length() {
      return items().size
    },
    key: (index: number) => [...items().keys()][index] ?? null,
    getItem: (key: string) => items().get(key) ?? null,
    setItem(key: string, text: string) {
      if (items().get(key) === text) return
      if (fake.condition === 'full') throw new DOMException('No room', 'QuotaExceededError')
      items().set(key, text)
      onChange?.(key)
    },
    removeItem(key: string) {
      if (items().delete(key)) onChange?.(key)
    },
  }
}
