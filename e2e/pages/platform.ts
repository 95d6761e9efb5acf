import { fileURLToPath } from 'node:url'

import { expect, type Locator, type Page } from '@playwright/test'

import { startHost, type Host } from '../../scripts/tour/host.mjs'
import { test as base } from './test'

/** With a real host of its own: Playwright's routes don't reach a service worker. */
export const test = base.extend<{ readonly host: Host }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern: it depends on no fixture.
  host: async ({}, provide) => {
    const host = await startHost(fileURLToPath(new URL('../../dist', import.meta.url)))
    await provide(host)
    host.close()
  },
})

export function serverInFrame(page: Page): Locator {
  return page.locator('iframe').first().contentFrame().locator('[data-server]').first()
}

export function visibleServers(page: Page): Locator {
  return page.locator('[data-stage] [data-server]:visible')
}

/** Waits until the service worker has all files of a tool that the page has opened. */
export async function untilKept(page: Page, tool: 'lab' | 'editors'): Promise<void> {
  const list = await page.locator(`meta[name=later-${tool}]`).getAttribute('content')
  const isKept = () =>
    page.evaluate(
      async (files) => (await Promise.all(files.map((file) => caches.match(file)))).every(Boolean),
      (list ?? '').split(' '),
    )
  await expect.poll(isKept).toBe(true)
}

/** Reloads as Shift does: past the cache and the service worker. */
export async function hardReload(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  await Promise.all([
    page.waitForEvent('load'),
    devtools.send('Page.reload', { ignoreCache: true }),
  ])
}

/** Takes a Web Lock. Returns a function that releases it. */
export async function holdLock(page: Page, name: string): Promise<() => Promise<void>> {
  const held = await page.evaluateHandle(
    (lock) =>
      new Promise<() => void>((resolve) => {
        void navigator.locks.request(lock, () => new Promise<void>((release) => resolve(release)))
      }),
    name,
  )
  return () => held.evaluate((release) => release())
}

/** Keeps a transaction open, so that nobody else can read the database. Returns a function that ends it. */
export async function holdDatabase(page: Page, name: string): Promise<() => Promise<void>> {
  const held = await page.evaluateHandle(async (database) => {
    const request = indexedDB.open(database)
    await new Promise((resolve) => (request.onsuccess = resolve))
    const store = request.result.transaction('segments', 'readwrite').objectStore('segments')
    const keepBusy = (): unknown => (store.count().onsuccess = keepBusy)
    keepBusy()
    return store.transaction
  }, name)
  return () => held.evaluate((transaction) => transaction.abort())
}
