import { readFileSync } from 'node:fs'

import type { Page, Response } from 'playwright'

import { hostSite, withNewBrowser } from './browser'
import { atMost, required, type Result } from './runner'

const storedLink = readFileSync('src/playground/testing/partition-demo.link.txt', 'utf8')
const runLink = storedLink.slice(storedLink.indexOf('#')).trim()
const pastRun = ['[data-testid=playback][data-state=past]', 'button[data-server]']

const demo = ['[data-link-title]', '[data-testid=sentence]', 'button[data-server]']
const lesson = ['[data-testid=lesson-text]:not(:empty)', 'button[data-server]']
const shortLesson = '#/learn/in-15-minutes'

interface VisitPlan {
  readonly hash: string
  /** The user can act once the app has drawn all that this selects. */
  readonly ready: readonly string[]
  /** Whether Back and Next are enough, which the stills' pager has before the app. */
  readonly isTurning?: true
  readonly budgetKb: number
}

const visits = {
  'Next in a demo': { hash: '#/demo/figure-8', ready: demo, isTurning: true, budgetKb: 100 },
  'Next in a lesson': { hash: '#/learn/figure-8', ready: lesson, isTurning: true, budgetKb: 100 },
  'Next in the 15 minutes': { hash: shortLesson, ready: lesson, isTurning: true, budgetKb: 100 },
  'first page': { hash: '', ready: ['button[data-status=up]'], budgetKb: 325 },
  demo: { hash: '#/demo/election', ready: demo, budgetKb: 510 },
  lesson: { hash: '#/learn/figure-8/4', ready: lesson, budgetKb: 460 },
  // The small parts of the screen load while the servers start, and on a busy machine all of them arrive first.
  sandbox: { hash: '#/sandbox', ready: ['.react-flow [data-status=up]'], budgetKb: 610 },
  'shared run': { hash: runLink, ready: pastRun, budgetKb: 465 },
} satisfies Readonly<Record<string, VisitPlan>>
type Visit = keyof typeof visits

/** A classroom's line: 150 ms, and 1.6 Mbit/s in bytes a second. */
const line = { offline: false, latency: 150, downloadThroughput: 200e3, uploadThroughput: 100e3 }

/**
 * Makes first visits to built sites over a classroom's line, and counts what arrives until the user can act.
 * Fonts are left out, because text doesn't wait for them. The budgets are for the first site.
 */
export async function* measureVisits(
  folders: readonly string[],
  names = Object.keys(visits) as readonly Visit[],
): AsyncGenerator<Result> {
  const sites = await Promise.all(folders.map(hostSite))
  for (const name of names)
    for (const [i, site] of sites.entries()) {
      const { kb, seconds } = await withNewBrowser((page) => visit(page, site, name))
      const result = Number.isNaN(seconds) ? 'no such page' : `${kb} kB, ${seconds.toFixed(1)} s`
      yield `${name} in ${folders[i]}: ${result}`
      if (i === 0) yield required(atMost(name, kb, visits[name].budgetKb, 'kB'))
    }
}

/** Both figures are NaN if the site doesn't know the address. */
async function visit(
  page: Page,
  site: string,
  name: Visit,
): Promise<{ readonly kb: number; readonly seconds: number }> {
  // A visitor's browser is running already, while this one still starts its parts during the first page.
  await page.goto(`${site}icon.svg`)
  const browser = await page.context().newCDPSession(page)
  await browser.send('Network.enable')
  await browser.send('Network.emulateNetworkConditions', line)
  await page.addInitScript<VisitPlan>(watch, visits[name])
  const responses: Response[] = []
  page.on('response', (response) => responses.push(response))
  await page.goto(`${site}${visits[name].hash}`, { waitUntil: 'commit' })
  await page.waitForFunction(() => 'readyMs' in window, null, { polling: 200 })
  const [began, priorFrameMs, ms] = await page.evaluate<[number, number, number]>(
    '[performance.timeOrigin, priorFrameMs, readyMs]',
  )
  const arrived = responses.filter((response) => {
    const { startTime, responseEnd } = response.request().timing()
    const isInTime = responseEnd >= 0 && startTime + responseEnd <= began + ms
    // The finished picture asks for more files. On a busy machine they arrive while it is being drawn.
    const isAwaited = startTime <= began + priorFrameMs
    return isAwaited && isInTime && !response.url().endsWith('.woff2')
  })
  // Five servers start from one download.
  const sizes = new Map(arrived.map((file) => [file.url(), file.headers()['content-length']]))
  const bytes = [...sizes.values()].reduce((sum, size) => sum + Number(size ?? 0), 0)
  return { kb: Number.isNaN(ms) ? NaN : Math.round(bytes / 1000), seconds: ms / 1000 }
}

/**
 * Runs in the page: sets `window.readyMs` in the first frame in which the user can act.
 * `window.priorFrameMs` is the time of the frame before.
 */
function watch({ ready, isTurning }: VisitPlan): void {
  // A service worker's downloads would bypass the slow line.
  Reflect.deleteProperty(Navigator.prototype, 'serviceWorker')
  const isDrawn = (part: string) => document.querySelector(`#root > :not(#first-frame) ${part}`)
  function look(priorFrameMs: number): void {
    const now = performance.now()
    const end = (readyMs: number) => Object.assign(window, { priorFrameMs, readyMs })
    const canTurn = isTurning === true && document.querySelector('#still [data-next]') !== null
    if (canTurn || ready.every(isDrawn)) end(now)
    else if (document.body?.textContent.includes('This address opens nothing')) end(NaN)
    else requestAnimationFrame(() => look(now))
  }
  look(0)
}
