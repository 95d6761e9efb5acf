import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import type { Page } from 'playwright'

import { median } from '../../src/bench/closed-loop'
import { table } from '../../src/bench/report'
import { builtSite, serveSite, withNewBrowser } from './browser'
import { atMost, repeat, type Result } from './runner'

/** Milliseconds after the navigation began. */
type Seen = Record<'servers' | 'leader' | 'app', number>

declare global {
  interface Window {
    seen?: Partial<Seen>
  }
}

/** What a round measures. The floor is a page of the same server that has five circles and nothing else. */
const labels = {
  floor: 'five circles, the floor',
  servers: 'five servers, new visitor',
  returning: 'five servers, returning visitor',
  app: 'the whole screen, returning visitor',
  leader: 'a leader at full speed, new visitor',
}

/** Milliseconds, by the keys of `labels`. */
type Round = Readonly<Record<string, number>>

/** Many, because chance decides how long an election takes. */
const visits = 15
/** The aim for drawing five servers. */
const maxFloors = 2.5
const floorsFirst = 5
const pictureAtMs = [100, 250, 500, 1000]

/**
 * Measures when five servers are drawn for a new and for a returning visitor, and when one of them leads at full speed.
 * Each visit has a new browser profile.
 */
export async function* start(): AsyncGenerator<Result> {
  const address = await serveSite()
  // The first round only warms the server up.
  const [, ...rounds] = await repeat(1 + visits, () => visitAll(address))
  yield* summary(rounds)
  const folder = join(await builtSite(), '..', 'bench-start')
  await withNewBrowser((page) => takePictures(page, address, folder))
  yield `Pictures after ${pictureAtMs.join(', ')} ms: ${folder}`
}

function* summary(rounds: readonly Round[]): Generator<Result> {
  const timesOf = (key: string) => rounds.map((round) => Math.round(round[key] ?? NaN))
  const ratioOf = (key: string) => median(timesOf(key)) / median(timesOf('floor'))
  yield* table([
    ['', 'times the floor', 'median ms', 'all visits'],
    ...Object.entries(labels).map(([key, label]) => [
      label,
      ratioOf(key).toFixed(1),
      String(median(timesOf(key))),
      timesOf(key).join(' '),
    ]),
  ])
  for (const key of ['servers', 'returning'] as const)
    yield atMost(labels[key], ratioOf(key), maxFloors, 'times the floor')
}

async function visitAll(address: string): Promise<Round> {
  return withNewBrowser(async (page) => {
    const floor = await openFloor(page, address)
    await page.goto(`${address}?speed=1`)
    const { servers, leader } = await untilSeen(page, 'leader')
    // A returning visitor has the service worker, and has left the first page.
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
    await openFloor(page, address)
    await page.evaluate(() => localStorage.setItem('raft-view/view', '{"hasStarted":true}'))
    await page.goto(address)
    const { servers: returning, app } = await untilSeen(page, 'app')
    return { floor, servers, returning, app, leader }
  })
}

/** Runs in the page: notes the end of the first frame that shows each thing. */
function watch(): void {
  if (window.seen !== undefined) return
  const seen: Partial<Seen> = {}
  window.seen = seen
  const note = (what: keyof Seen, isDrawn: boolean) => {
    if (!isDrawn || seen[what] !== undefined) return
    seen[what] = Infinity
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => (seen[what] = performance.now())
    port2.postMessage(null)
  }
  const look = () => {
    const drawn = [...document.querySelectorAll('[data-stage] [data-server], circle[data-server]')]
    const hasServers =
      drawn.filter((each) => each.checkVisibility({ visibilityProperty: true })).length === 5
    note('servers', hasServers)
    note('app', hasServers && document.querySelector('#first-frame') === null)
    note('leader', document.querySelector('button[data-role=leader]') !== null)
    requestAnimationFrame(look)
  }
  requestAnimationFrame(look)
}

async function untilSeen(page: Page, last: keyof Seen): Promise<Seen> {
  await page.waitForFunction((what) => Number.isFinite(window.seen?.[what]), last)
  return page.evaluate<Seen>('seen')
}

/**
 * Opens the floor several times. A visitor's browser is running already, while this one still starts its parts during
 * the first pages. Returns when the last one was drawn.
 */
async function openFloor(page: Page, address: string): Promise<number> {
  await page.addInitScript(watch)
  let drawn = Number.NaN
  for (let i = 0; i < floorsFirst; i++) {
    await page.goto(`${address}floor.html`)
    drawn = (await untilSeen(page, 'servers')).servers
  }
  return drawn
}

/** Writes what was on the screen at these times. */
async function takePictures(page: Page, address: string, folder: string): Promise<void> {
  await openFloor(page, address)
  const browser = await page.context().newCDPSession(page)
  const frames: { readonly at: number; readonly data: string }[] = []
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
