import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

import { chromium, type Browser, type Page } from 'playwright'
import sirv from 'sirv'
import { build, preview } from 'vite'

import type { RaftApi } from '../../src/playground/api/window-raft'
import { ensureChromium, launchOptions } from '../chromium.mjs'
import { root, temporaryFolder } from '../install.mjs'
import { listen } from '../tour/host.mjs'

declare global {
  interface Window {
    readonly raft: RaftApi
  }
}

const dist = join(root, 'node_modules', '.cache', 'bench')
const floorPage = `<!doctype html><title>Floor</title><svg>${'<circle data-server r="9" />'.repeat(5)}</svg>`
let building: Promise<string> | undefined

/** Builds the site once, and returns its folder. `floor.html` in it has five circles and nothing else. */
export function builtSite(): Promise<string> {
  building ??= (async () => {
    ensureChromium()
    const version = await withNewBrowser(async (page) => browserOf(page).version())
    console.log(`Chromium ${version}, headless.`)
    await build({ root, logLevel: 'error', build: { outDir: dist, emptyOutDir: true } })
    writeFileSync(join(dist, 'floor.html'), floorPage)
    return dist
  })()
  return building
}

/** Serves the site as `npm start` does, until the process ends. Returns its address. */
export async function serveSite(): Promise<string> {
  const { httpServer, resolvedUrls } = await preview({
    root,
    logLevel: 'warn',
    build: { outDir: await builtSite() },
    preview: { host: '127.0.0.1', port: 0, open: false },
  })
  httpServer.unref()
  return resolvedUrls?.local[0] ?? ''
}

/** Serves a built site as a static host does: compressed beforehand, and for the browser to keep. Returns its address. */
export async function hostSite(folder: string): Promise<string> {
  const copy = temporaryFolder()
  cpSync(folder, copy, { recursive: true, filter: (file) => !file.endsWith('.map') })
  for (const file of readdirSync(copy, { recursive: true, encoding: 'utf8' }))
    if (/\.(html|js|css|json)$/.test(file))
      writeFileSync(join(copy, `${file}.gz`), gzipSync(readFileSync(join(copy, file))))
  const server = createServer(sirv(copy, { gzip: true, maxAge: 600 }))
  return `http://127.0.0.1:${await listen(server.unref())}/`
}

/** Starts a browser that has never been anywhere. Its temporary profile is on disk, or IndexedDB would stay in memory. */
export async function withNewBrowser<T>(act: (page: Page) => Promise<T>): Promise<T> {
  const viewport = { width: 1440, height: 900 }
  const context = await chromium.launchPersistentContext('', { ...launchOptions(), viewport })
  // Only there to catch hangs.
  context.setDefaultTimeout(300_000)
  try {
    return await act(context.pages()[0] ?? (await context.newPage()))
  } finally {
    await context.close()
  }
}

export function browserOf(page: Page): Browser {
  const browser = page.context().browser()
  if (browser === null) throw new Error('The page has no browser.')
  return browser
}

/** The browser's processes, with their processor time in seconds. */
export async function processesOf(
  page: Page,
): Promise<readonly { id: number; type: string; cpuTime: number }[]> {
  const session = await browserOf(page).newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  await session.detach()
  return processInfo
}

export async function untilLeader(page: Page): Promise<void> {
  await page.waitForFunction(() => 'raft' in window)
  await page.evaluate(async () => {
    await window.raft.until(({ servers }) => servers.some(({ role }) => role === 'leader'), {
      timeoutMs: 600_000,
    })
  })
}
