import type { Locator, Page } from 'playwright'

import { median, quantile } from '../../src/bench/closed-loop'
import { untilLeader } from './browser'
import { atLeast, atMost, rounded, type Result } from './runner'

/*
 * Measures how smooth the screen is: frames per second while the cluster runs, while it is busy, and while the
 * user scrolls through long logs. Uses software rendering at 1440×900.
 */

interface Frames {
  readonly perSecond: number
  readonly longestMs: number
  readonly late: number
}

const watchedMs = 10_000
const operationsPerSecond = 650
const scrolledMs = 8000
const logLength = 10_000
const pressedKeys = 120
/** Each key moves on from where the last one led. */
const keys = ['ArrowLeft', 'ArrowDown', 'PageUp', 'ArrowRight', 'ArrowUp', 'PageDown']

/** Five servers at 1/20×, as on the first screen. */
export async function frames(page: Page, address: string): Promise<Result[]> {
  await openCluster(page, `${address}?speed=0.05`)
  await countFrames(page, 1000)
  const idle = await countFrames(page, watchedMs)
  const [loaded] = await Promise.all([countFrames(page, watchedMs), putEvenly(page, 2, 10)])
  return [
    `5 servers at 1/20×, ${watchedMs / 1000} s each:`,
    `  by themselves     ${inWords(idle)}`,
    `  a put each 0.5 s  ${inWords(loaded)}`,
    atLeast('5 servers at 1/20×', Math.min(idle.perSecond, loaded.perSecond), 59, 'frames/s'),
  ]
}

/** Five servers at 1×, with the usual delays of their links, while the page sends commands at a steady rate. */
export async function framesUnderLoad(page: Page, address: string): Promise<Result[]> {
  await openCluster(page, `${address}?speed=1`)
  const session = await page.context().newCDPSession(page)
  // Counts processor time, so that other programs don't make the thread look busy.
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  await putEvenly(page, operationsPerSecond, 500, 3000)
  const from = performance.now()
  const before = await session.send('Performance.getMetrics')
  const [counted, answered] = await Promise.all([
    countFrames(page, watchedMs),
    putEvenly(page, operationsPerSecond, 500),
  ])
  const after = await session.send('Performance.getMetrics')
  const seconds = (performance.now() - from) / 1000
  function percentOf(metric: string): number {
    const [first = NaN, last = NaN] = [before, after].map(
      ({ metrics }) => metrics.find(({ name }) => name === metric)?.value,
    )
    return rounded((100 * (last - first)) / seconds)
  }
  return [
    `5 servers at 1×, for ${watchedMs / 1000} s: ${inWords(counted)}`,
    `  scripts ${percentOf('ScriptDuration')} %, styles ${percentOf('RecalcStyleDuration')} %, layout ${percentOf('LayoutDuration')} %, the rest paint`,
    // On a machine that is busy with other programs, the load may not be reached. Then the results mean nothing.
    atLeast('the load', answered / (watchedMs / 1000), 0.9 * operationsPerSecond, 'operations/s'),
    atMost('main thread under this load', percentOf('TaskDuration'), 50, '% busy'),
  ]
}

/** Sends puts at a steady rate, whether or not earlier ones are answered. Returns how many were answered. */
function putEvenly(
  page: Page,
  perSecond: number,
  keyCount: number,
  forMs = watchedMs,
): Promise<number> {
  return page.evaluate(
    async (load) => {
      const from = performance.now()
      let [asked, answered] = [0, 0]
      const timer = setInterval(() => {
        for (; asked < ((performance.now() - from) * load.perSecond) / 1000; asked++)
          window.raft.put(`key-${asked % load.keyCount}`, `value-${asked}`).then(
            () => answered++,
            () => {},
          )
      }, 10)
      await new Promise((resolve) => setTimeout(resolve, load.forMs))
      clearInterval(timer)
      return answered
    },
    { perSecond, keyCount, forMs },
  )
}

/** Nine servers with logs of 10,000 entries run at 1/20× while the log grid scrolls. */
export async function scrolling(page: Page, address: string): Promise<Result[]> {
  await openCluster(page, `${address}?speed=1`)
  const filledMs = await fillLogs(page)
  const scrolled = await countWhileScrolling(page)
  const paints = await keysToPaint(page)
  return [
    `9 servers, ${logLength} entries each (put in ${rounded(filledMs / 1000)} s), at 1/20×:`,
    `  wheel over the logs  ${inWords(scrolled)}`,
    `  key to paint         median ${rounded(median(paints))} ms of ${paints.length}`,
    atLeast('scrolling 9 logs of 10,000 entries', scrolled.perSecond, 50, 'frames/s'),
    atMost('key to paint in these logs, p95', quantile(paints, 0.95), 100, 'ms'),
  ]
}

/** Resolves when a server leads, and the page shows the sandbox. */
async function openCluster(page: Page, address: string): Promise<void> {
  await page.goto(`${address}&greeting=off`)
  await untilLeader(page)
  await logs(page).waitFor()
}

/** Starts nine servers, and fills their logs. Returns how long it took, in milliseconds. */
export function fillLogs(page: Page): Promise<number> {
  return page.evaluate(async (length) => {
    const { raft } = window
    const noDelay = { lossPercent: 0, duplicatePercent: 0, delayMinMs: 0, delayMaxMs: 0 }
    const paper = { ...noDelay, delayMinMs: 10, delayMaxMs: 20 }
    await raft.request({ type: 'newCluster', servers: 9 })
    await raft.until(({ servers }) => servers.length === 9 && servers.every(({ isUp }) => isUp))
    // A snapshot would leave nothing to scroll through.
    await raft.setOptions({ snapshotThreshold: 0, snapshotThresholdBytes: 0 })
    await raft.link({ type: 'servers' }, noDelay)
    await raft.link({ type: 'clients' }, noDelay)
    const started = performance.now()
    let asked = 0
    const askOn = async () => {
      while (asked < length) {
        asked++
        await raft.put(`key-${asked % 500}`, `value-${asked}`)
      }
    }
    await Promise.all(Array.from({ length: 64 }, askOn))
    const filledMs = performance.now() - started
    await raft.link({ type: 'servers' }, paper)
    await raft.link({ type: 'clients' }, paper)
    await raft.until(({ servers }) => servers.every(({ commitIndex }) => commitIndex > length), {
      timeoutMs: 120_000,
    })
    await raft.setSpeed(0.05)
    return filledMs
  }, logLength)
}

async function countWhileScrolling(page: Page): Promise<Frames> {
  const box = await logs(page).boundingBox()
  if (box === null) throw new Error('The logs are not on the screen.')
  await page.mouse.move(Math.min(1200, box.x + 600), box.y + box.height / 2)
  let isCounted = false
  const counting = countFrames(page, scrolledMs).finally(() => {
    isCounted = true
  })
  for (let i = 0; !isCounted; i++) {
    const isBackwards = Math.floor(i / 150) % 2 === 0
    await page.mouse.wheel(isBackwards ? -120 : 120, 0)
  }
  return counting
}

/**
 * Presses one key after another, each after the frame for the last one was shown. Returns the milliseconds from each key
 * to the end of the first frame that shows where it led.
 */
async function keysToPaint(page: Page): Promise<readonly number[]> {
  await logs(page).focus()
  const paints = await logs(page).evaluateHandle((element) => {
    const all: number[] = []
    const place = () => element.getAttribute('aria-activedescendant')
    const onKey = (event: KeyboardEvent) => {
      const before = place()
      const onFrame = () => {
        if (place() === before) return requestAnimationFrame(onFrame)
        const { port1, port2 } = new MessageChannel()
        port1.onmessage = () => all.push(performance.now() - event.timeStamp)
        return port2.postMessage(null)
      }
      requestAnimationFrame(onFrame)
    }
    addEventListener('keydown', onKey, { capture: true })
    return all
  })
  for (let pressed = 1; pressed <= pressedKeys; pressed++) {
    await page.keyboard.press(keys[(pressed - 1) % keys.length] ?? 'ArrowLeft')
    await page.waitForFunction(([all, count]) => all.length >= count, [paints, pressed] as const)
  }
  return paints.jsonValue()
}

function logs(page: Page): Locator {
  return page.getByRole('grid', { name: /^Logs of all servers/ })
}

function countFrames(page: Page, forMs: number): Promise<Frames> {
  return page.evaluate(async (ms) => {
    const first = await new Promise(requestAnimationFrame)
    const gaps: number[] = []
    let last = first
    while (last - first < ms) {
      const now = await new Promise(requestAnimationFrame)
      gaps.push(now - last)
      last = now
    }
    const late = gaps.filter((gap) => gap > 25).length
    return { perSecond: (gaps.length * 1000) / (last - first), longestMs: Math.max(...gaps), late }
  }, forMs)
}

function inWords({ perSecond, longestMs, late }: Frames): string {
  return `${perSecond.toFixed(1)} frames/s, ${late} came late, the longest after ${longestMs.toFixed(0)} ms`
}
