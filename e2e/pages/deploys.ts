import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { expect, type CDPSession, type Page } from '@playwright/test'

const dist = fileURLToPath(new URL('../../dist', import.meta.url))

/** The built site as one deploy. All its files in `assets/` have names that no other version has. */
export interface Version {
  readonly name: string
  readonly folder: string
  /** The paths of the files in `assets/`. */
  readonly assets: readonly string[]
}

export function writeVersion(name: string, parent: string): Version {
  const folder = join(parent, name)
  const built = readdirSync(join(dist, 'assets')).filter((file) => !file.endsWith('.map'))
  const anyAsset = new RegExp(built.map((file) => file.replaceAll('.', '\\.')).join('|'), 'g')
  const rename = (text: string) => text.replace(anyAsset, (file) => `${name}-${file}`)
  const assets = built.map((file) => `assets/${file}`)
  mkdirSync(join(folder, 'assets'), { recursive: true })
  for (const path of [...assets, 'index.html', 'service-worker.js', 'icon.svg']) {
    // Latin-1 leaves every byte as it is, also in fonts.
    const text = rename(readFileSync(join(dist, path), 'latin1'))
      .replace(/^const version = "\w+"$/m, `const version = "${name}"`)
      .replace('<html ', (tag) => (path === 'index.html' ? `${tag}data-version="${name}" ` : tag))
    writeFileSync(join(folder, rename(path)), text, 'latin1')
  }
  return { name, folder, assets: assets.map(rename) }
}

export function shownVersion(page: Page): Promise<string | null> {
  return page.locator('html').getAttribute('data-version')
}

/** The versions of which the service worker has a copy, oldest first. */
export function keptVersions(page: Page): Promise<string[]> {
  return page.evaluate(async () => (await caches.keys()).map((name) => name.replace(/^.* /, '')))
}

/** Makes the browser look for the service worker of this version, and waits until it has taken over. */
export async function untilActive(page: Page, version: Version): Promise<void> {
  // The browser would look for a new one by itself, but only some seconds after a page has loaded.
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready
    await registration.update()
  })
  await untilTakenOver(page, version)
}

/** Only waits, so the page must look for the new worker by itself. */
export async function untilTakenOver(page: Page, { name }: Version): Promise<void> {
  await expect.poll(() => keptVersions(page)).toContain(name)
  await expect.poll(() => unloadedFiles(page)).toEqual([])
  const devTools = await page.context().newCDPSession(page)
  await stopReplacedWorkers(devTools)
  const isActive = () =>
    page.evaluate(async () => {
      const { installing, waiting, active } = await navigator.serviceWorker.ready
      return installing === null && waiting === null && active?.state === 'activated'
    })
  await expect.poll(isActive).toBe(true)
  await devTools.detach()
}

/** The files that the page is still going to load. Stopping a worker would cut their requests off. */
function unloadedFiles(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const later = document.querySelector('meta[name=later]')?.getAttribute('content')
    const isLoaded = (file: string) =>
      performance.getEntriesByName(new URL(file, location.href).href).length > 0
    return later?.split(' ').filter((file) => !isLoaded(file)) ?? []
  })
}

/**
 * A new worker takes over once the old one is idle. Chromium stops the old one for that, but a request of the page may
 * start it again. For a visitor it is then idle after 30 seconds. With Playwright attached it never is, so this stops it.
 */
async function stopReplacedWorkers(devTools: CDPSession): Promise<void> {
  const workers = new Map<string, { readonly status: string; readonly runningStatus: string }>()
  devTools.on('ServiceWorker.workerVersionUpdated', ({ versions }) => {
    for (const version of versions) workers.set(version.versionId, version)
    const isOneWaiting = [...workers.values()].some(({ status }) => status === 'installed')
    for (const [versionId, { status, runningStatus }] of workers)
      if (isOneWaiting && status === 'activated' && runningStatus === 'running')
        // It fails if the worker has stopped by itself meanwhile.
        devTools.send('ServiceWorker.stopWorker', { versionId }).catch(() => {})
  })
  await devTools.send('ServiceWorker.enable')
}

/** The files of a version that the page cannot load, apart from those of the editors. */
export function missingAssets(page: Page, { assets }: Version): Promise<string[]> {
  return page.evaluate(async (paths) => {
    const editors = document.querySelector('meta[name=later-editors]')?.getAttribute('content')
    const responses = await Promise.all(paths.map((path) => fetch(path)))
    return paths.filter((path, i) => responses[i]?.ok !== true && !editors?.includes(path))
  }, assets)
}

/** Waits until the page has told the service worker its version. From then on it also watches for a new one. */
export async function untilRegistered(page: Page): Promise<void> {
  const locks = () =>
    page.evaluate(async () => (await navigator.locks.query()).held?.map(({ name }) => name).join())
  await expect.poll(locks).toContain(`assets/${await shownVersion(page)}-start-`)
}
