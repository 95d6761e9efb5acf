// @ts-check
import { withNewBrowser } from './bench-start.mjs'

/**
 * Measures what a page costs while the user only looks at it: the processor time of all the browser's processes, and
 * the animation frames that the page asks for.
 *
 * @typedef {import('../src/bench/report').Report} Report
 * @typedef {import('playwright').Page} Page
 * @typedef {{ raft?: import('../src/playground/api/window-raft').RaftApi }} WithRaft
 */
const settleMs = 4000
const watchedMs = 8000

/**
 * @param {string} address
 * @returns {Promise<Report>}
 */
export function idle(address) {
  return withNewBrowser(async (page) => {
    await page.addInitScript(countFrames)
    await page.goto(`${address}?greeting=off&speed=0.05`)
    const running = await watch(page, 'live')
    await page.evaluate('raft.pause()')
    const paused = await watch(page, 'paused')
    await page.goto(`${address}#/learn/figure-8/4`)
    const lesson = await watch(page, 'paused')
    const findings = [
      findingOf('the sandbox at 1/20×', running, 18, true),
      findingOf('the paused sandbox', paused, 2, false),
      findingOf('a lesson that waits', lesson, 2, false),
    ]
    return { lines: [`5 servers, ${watchedMs / 1000} s each:`], findings }
  })
}

/**
 * @param {string} what
 * @param {{ percent: number, perSecond: number }} cost
 * @param {number} maxPercent
 * @param {boolean} isMoving
 */
function findingOf(what, { percent, perSecond }, maxPercent, isMoving) {
  return {
    what,
    measured: `${percent.toFixed(1)} % of a core, ${perSecond.toFixed(1)} frames/s`,
    aim: `under ${maxPercent} %${isMoving ? '' : ', no frame'}`,
    isMet: percent < maxPercent && (isMoving || perSecond === 0),
  }
}

/**
 * @param {Page} page
 * @param {'live' | 'paused'} mode
 */
async function watch(page, mode) {
  await page.waitForFunction(isReady, mode, { polling: 200 })
  await page.waitForTimeout(settleMs)
  const session = await page.context().browser()?.newBrowserCDPSession()
  if (session === undefined) throw new Error('The browser has no session.')
  const read = async () => ({
    frames: Number(await page.evaluate('frameCount')),
    processes: (await session.send('SystemInfo.getProcessInfo')).processInfo,
    seconds: performance.now() / 1000,
  })
  const before = await read()
  await page.waitForTimeout(watchedMs)
  const after = await read()
  await session.detach()
  const used = after.processes.reduce(
    (sum, { id, cpuTime }) =>
      sum + cpuTime - (before.processes.find((old) => old.id === id)?.cpuTime ?? 0),
    0,
  )
  const seconds = after.seconds - before.seconds
  return { percent: (100 * used) / seconds, perSecond: (after.frames - before.frames) / seconds }
}

/**
 * Runs in the page: whether it is in this mode, has a leader if it runs, and has loaded all its files.
 *
 * @param {'live' | 'paused'} mode
 */
function isReady(mode) {
  const state = /** @type {WithRaft} */ (/** @type {unknown} */ (globalThis)).raft?.state()
  if (state?.mode !== mode || navigator.serviceWorker.controller === null) return false
  return mode === 'paused' || state.servers.some(({ role }) => role === 'leader')
}

/** Runs in the page: counts the frames in which a callback of the page ran. */
function countFrames() {
  const counted = Object.assign(globalThis, { frameCount: 0 })
  const request = requestAnimationFrame
  let last = 0
  globalThis.requestAnimationFrame = (callback) =>
    request((time) => {
      if (time !== last) counted.frameCount++
      last = time
      callback(time)
    })
}
