// @ts-check
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

import { launchOptions } from './chromium.mjs'

/**
 * Measures when five servers are drawn for a new and for a returning visitor, when one of them leads at full speed, and
 * when a lesson's link shows its first sentence and picture.
 * Each visit has a new browser profile. The floor is a page of the same server that has five circles and nothing else.
 *
 * @typedef {import('../src/bench/report').Report} Report
 * @typedef {import('playwright').BrowserContext} BrowserContext
 * @typedef {import('playwright').Page} Page
 * @typedef {{ servers?: number, leader?: number, lesson?: number, picture?: number, app?: number }} Seen milliseconds after the navigation began
 */
/** Many, because chance decides how long an election takes. */
const visits = 15
const floorsFirst = 5
const pictureAtMs = [100, 250, 500, 1000]
const floorPage = `<!doctype html><title>Floor</title><svg>${'<circle data-server r="9" />'.repeat(5)}</svg>`

/**
 * @param {string} address
 * @param {string} dist the folder that is served there
 * @returns {Promise<Report>}
 */
export async function start(address, dist) {
  writeFileSync(join(dist, 'floor.html'), floorPage)
  // The first round only warms the server up.
  await visitAll(address)
  /** @type {Awaited<ReturnType<typeof visitAll>>[]} */
  const rounds = []
  while (rounds.length < visits) rounds.push(await visitAll(address))
  const folder = join(dist, '..', 'bench-start')
  await withNewBrowser((page) => takePictures(page, address, folder))
  const floor = middle(rounds.map((round) => round.floor))
  const results = rows.map(([key, what, maxRatio]) => {
    const all = rounds.map((round) => round[key])
    return { what, maxRatio, all, ratio: middle(all) / floor }
  })
  return {
    lines: [
      `Times the floor, and milliseconds after the navigation: median (and all) of ${visits} visits`,
      ...results.map(
        ({ what, all, ratio }) =>
          `  ${what.padEnd(38)}${ratio.toFixed(1).padStart(5)} ${inWords(all)}`,
      ),
      `Pictures after ${pictureAtMs.join(', ')} ms: ${folder}`,
    ],
    findings: results.flatMap(({ what, ratio, maxRatio }) => {
      if (maxRatio === null) return []
      const measured = `${ratio.toFixed(1)} times the floor`
      return { what, measured, aim: `at most ${maxRatio}`, isMet: ratio <= maxRatio }
    }),
  }
}

/**
 * A lesson's link in a classroom: 150 ms and 1.6 Mbit/s to a host that compresses, and a processor four times as slow.
 *
 * @param {string} dist
 * @returns {Promise<Report>}
 */
export async function slowLesson(dist) {
  writeFileSync(join(dist, 'floor.html'), floorPage)
  for (const file of readdirSync(dist, { recursive: true, encoding: 'utf8' }))
    if (/\.(html|js|css|json)$/.test(file))
      writeFileSync(join(dist, `${file}.gz`), gzipSync(readFileSync(join(dist, file))))
  const { default: sirv } = await import('sirv')
  const server = createServer(sirv(dist, { gzip: true, maxAge: 600 })).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  /** @type {(Required<Seen> & { floor: number })[]} */
  const rounds = []
  while (rounds.length < 3)
    rounds.push(await withNewBrowser((page) => visitSlowly(page, `http://127.0.0.1:${port}/`)))
  server.close()
  const floor = middle(rounds.map((round) => round.floor))
  const ratioOf = (/** @type {keyof Seen} */ key) =>
    middle(rounds.map((round) => round[key])) / floor
  const measured = `${ratioOf('picture').toFixed(1)} times the floor`
  return {
    lines: [
      `The floor: ${floor.toFixed(0)} ms. Milliseconds, median (and all):`,
      `  sentence and picture ${inWords(rounds.map((round) => round.picture))}`,
      `  the buttons work     ${inWords(rounds.map((round) => round.lesson))}`,
    ],
    findings: [
      { what: 'sentence and picture', measured, aim: 'at most 4', isMet: ratioOf('picture') <= 4 },
    ],
  }
}

/**
 * @param {Page} page
 * @param {string} address
 */
async function visitSlowly(page, address) {
  await openFloor(page, address)
  const browser = await page.context().newCDPSession(page)
  await browser.send('Network.enable')
  await browser.send('Network.clearBrowserCache')
  await browser.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  await browser.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: 200_000,
    uploadThroughput: 100_000,
  })
  await page.goto(`${address}floor.html`)
  const { servers: floor } = await untilSeen(page, 'servers')
  await page.goto(`${address}#/learn/figure-8/4`, { waitUntil: 'commit' })
  return { ...(await untilSeen(page, 'lesson')), floor }
}

/** What is measured, and its aim in floors. */
const rows = /** @type {const} */ ([
  ['floor', 'five circles, the floor', null],
  ['servers', 'five servers, new visitor', 2.5],
  ['returning', 'five servers, returning visitor', 2.5],
  ['app', 'the whole screen, returning visitor', null],
  ['lesson', 'a lesson’s first sentence and picture', null],
  ['leader', 'a leader at full speed, new visitor', null],
])

/** @param {string} address */
async function visitAll(address) {
  const { lesson } = await withNewBrowser(async (page) => {
    await openFloor(page, address)
    await page.goto(`${address}#/learn/figure-8`)
    return untilSeen(page, 'lesson')
  })
  return withNewBrowser(async (page) => {
    const floor = await openFloor(page, address)
    await page.goto(`${address}?speed=1`)
    const { servers, leader } = await untilSeen(page, 'leader')
    // A returning visitor has the service worker, and has left the introduction.
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
    await openFloor(page, address)
    await page.evaluate(() => localStorage.setItem('raft-view/view', '{"hasStarted":true}'))
    await page.goto(address)
    const { servers: returning, app } = await untilSeen(page, 'app')
    return { floor, servers, returning, app, lesson, leader }
  })
}

/** @param {readonly number[]} all */
function middle(all) {
  return all.toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? Number.NaN
}

/** @param {readonly number[]} all */
function inWords(all) {
  const each = all.map((ms) => ms.toFixed(0)).join(' ')
  return `${middle(all).toFixed(0).padStart(5)}  (${each})`
}

/**
 * Starts a browser that has never been anywhere.
 *
 * @template T
 * @param {(page: Page) => Promise<T>} act
 */
export async function withNewBrowser(act) {
  const { chromium } = await import('playwright')
  const profile = mkdtempSync(join(tmpdir(), 'raft-start-'))
  const viewport = { width: 1440, height: 900 }
  const context = await chromium.launchPersistentContext(profile, { ...launchOptions(), viewport })
  // Only there to catch hangs.
  context.setDefaultTimeout(300_000)
  try {
    return await act(context.pages()[0] ?? (await context.newPage()))
  } finally {
    await context.close()
    rmSync(profile, { recursive: true, force: true })
  }
}

/** Runs in the page: notes the end of the first frame that shows each thing. */
function watch() {
  if ('seen' in globalThis) return
  /** @type {Seen} */
  const seen = {}
  Object.assign(globalThis, { seen })
  const note = (/** @type {keyof Seen} */ what, /** @type {boolean} */ isDrawn) => {
    if (!isDrawn || seen[what] !== undefined) return
    seen[what] = Infinity
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => (seen[what] = performance.now())
    port2.postMessage(null)
  }
  const look = () => {
    const drawn = [...document.querySelectorAll('button[data-server], circle[data-server]')]
    const hasServers =
      drawn.filter((each) => each.checkVisibility({ visibilityProperty: true })).length === 5
    const hasApp = hasServers && document.querySelector('#first-frame, #lesson-frame') === null
    note('servers', hasServers)
    note('app', hasApp)
    note(
      'lesson',
      hasApp && Boolean(document.querySelector('[data-testid=lesson-text]')?.textContent),
    )
    note('picture', hasServers && document.querySelector('[data-sentence]:not(:empty)') !== null)
    note('leader', document.querySelector('button[data-role=leader]') !== null)
    requestAnimationFrame(look)
  }
  requestAnimationFrame(look)
}

/**
 * @template {keyof Seen} K
 * @param {Page} page
 * @param {K} last
 * @returns {Promise<Required<Seen>>}
 */
async function untilSeen(page, last) {
  const found = await page.waitForFunction((what) => {
    const { seen } = /** @type {{ seen?: Seen }} */ (/** @type {unknown} */ (globalThis))
    return Number.isFinite(seen?.[what]) && seen
  }, last)
  return /** @type {Promise<Required<Seen>>} */ (found.jsonValue())
}

/**
 * Opens the floor several times. A visitor's browser is running already, while this one still starts its parts during
 * the first pages. Returns when the last one was drawn.
 *
 * @param {Page} page
 * @param {string} address
 */
async function openFloor(page, address) {
  await page.addInitScript(watch)
  let drawn = Number.NaN
  for (let i = 0; i < floorsFirst; i++) {
    await page.goto(`${address}floor.html`)
    drawn = (await untilSeen(page, 'servers')).servers
  }
  return drawn
}

/**
 * Writes what was on the screen at these times.
 *
 * @param {Page} page
 * @param {string} address
 * @param {string} folder
 */
async function takePictures(page, address, folder) {
  await openFloor(page, address)
  const browser = await page.context().newCDPSession(page)
  /** @type {{ readonly at: number, readonly data: string }[]} */
  const frames = []
  browser.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    frames.push({ at: (metadata.timestamp ?? 0) * 1000, data })
    // The page may be closed by then.
    browser.send('Page.screencastFrameAck', { sessionId }).catch(() => {})
  })
  await browser.send('Page.startScreencast', { format: 'png' })
  const last = pictureAtMs.at(-1) ?? 0
  await page.goto(address)
  await page.waitForFunction((ms) => performance.now() > ms + 200, last)
  const started = await page.evaluate(() => performance.timeOrigin)
  mkdirSync(folder, { recursive: true })
  for (const ms of pictureAtMs) {
    const frame = frames.findLast(({ at }) => at <= started + ms)
    if (frame !== undefined) writeFileSync(join(folder, `${ms}.png`), frame.data, 'base64')
  }
}
