// @ts-check
import { withNewBrowser } from './bench-start.mjs'

/**
 * Measures what a page costs while the user only looks at it: the processor time of all the browser's processes, and
 * the animation frames that the page asks for. For the running sandbox it also counts React's renders, and the frames
 * that the browser draws while messages fly.
 *
 * @typedef {import('../src/bench/report').Report} Report
 * @typedef {import('playwright').Page} Page
 * @typedef {{ raft?: import('../src/playground/api/window-raft').RaftApi }} WithRaft
 */
const settleMs = 4000
const watchedMs = 8000
const mostRenders = 150
/** At 1/20× there is one heartbeat a second: its timer, four messages and four replies. */
const eventsPerSecond = 9

/**
 * @param {string} address
 * @returns {Promise<Report>}
 */
export function idle(address) {
  return withNewBrowser(async (page) => {
    await page.addInitScript(countFrames)
    await page.addInitScript(countRenders)
    await page.goto(`${address}?greeting=off&speed=0.05`)
    const running = await watch(page, 'live')
    const renders = await rendersFinding(page)
    const motion = await motionFinding(page)
    await page.evaluate('raft.pause()')
    const paused = await watch(page, 'paused')
    await page.goto(`${address}#/learn/figure-8/4`)
    const lesson = await watch(page, 'paused')
    const findings = [
      findingOf('the sandbox at 1/20×', running, 18, true),
      renders,
      motion,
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
    measured: `${percent.toFixed(1)} % of a core, ${perSecond.toFixed(1)} animation frames/s asked for`,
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
 * Counts for each event, because a busy machine would send fewer heartbeats in a second.
 *
 * @param {Page} page
 */
async function rendersFinding(page) {
  const before = Number(await page.evaluate('(renderCount = 0), raft.state().events'))
  await page.waitForTimeout(watchedMs)
  const counted = await page.evaluate('[renderCount, raft.state().events]')
  await page.evaluate('renderCount = null')
  const [renders, after] = /** @type {[number, number]} */ (counted)
  const perSecond = (renders * eventsPerSecond) / (after - before)
  return {
    what: 'renders with only heartbeats',
    measured: `${perSecond.toFixed(0)} a second`,
    aim: `at most ${mostRenders}`,
    isMet: perSecond <= mostRenders,
  }
}

/**
 * The compositor moves the messages, so only a trace shows their frames.
 *
 * @param {Page} page
 */
async function motionFinding(page) {
  const browser = page.context().browser()
  if (browser === null) throw new Error('The browser has no session.')
  const categories = ['disabled-by-default-devtools.timeline.frame', 'blink.user_timing']
  await browser.startTracing(page, { categories })
  await page.evaluate(markFlights, watchedMs)
  /** @type {{ traceEvents: { name: string, ts: number }[] }} */
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString())
  let [frames, micros] = [0, 0]
  /** @type {{ since: number, frames: number } | null} */
  let flight = null
  for (const { name, ts } of traceEvents.toSorted((a, b) => a.ts - b.ts)) {
    if (name === 'flying') flight = { since: ts, frames: 0 }
    if (flight === null) continue
    if (name === 'DrawFrame') flight.frames++
    if (name !== 'landed') continue
    frames += flight.frames
    micros += ts - flight.since
    flight = null
  }
  const perSecond = (frames * 1e6) / micros
  return {
    what: 'frames drawn while messages fly',
    measured: `${perSecond.toFixed(1)} a second`,
    aim: '60, give or take three',
    isMet: perSecond >= 57,
  }
}

/**
 * Runs in the page: marks in the trace when the first message sets off, and when the last one has arrived.
 *
 * @param {number} forMs
 */
async function markFlights(forMs) {
  const list = document.querySelector('[aria-label="Messages in flight"]')
  if (list === null) throw new Error('The stage has no list of messages.')
  let wasFlying = false
  const observer = new MutationObserver(() => {
    const isFlying = list.childElementCount > 0
    if (isFlying !== wasFlying) performance.mark(isFlying ? 'flying' : 'landed')
    wasFlying = isFlying
  })
  observer.observe(list, { childList: true })
  await new Promise((resolve) => setTimeout(resolve, forMs))
  observer.disconnect()
}

/**
 * Runs in the page: while `renderCount` is a number, adds the function components that React renders to it. React
 * reports each commit to the hook of its developer tools.
 *
 * @typedef {{ tag: number, flags: number, child: Fiber | null, sibling: Fiber | null, alternate: Fiber | null }} Fiber
 */
function countRenders() {
  const counted = Object.assign(globalThis, { renderCount: /** @type {number | null} */ (null) })
  // React's numbers for a plain function, `forwardRef` and `memo`, and its flag for work that was done.
  const componentTags = [0, 11, 15]
  const performedWork = 1
  /** @type {(first: Fiber | null) => number} */
  const rendersFrom = (first) => {
    let renders = 0
    for (let fiber = first; fiber !== null; fiber = fiber.sibling) {
      if (componentTags.includes(fiber.tag) && (fiber.flags & performedWork) !== 0) renders++
      if (fiber.child !== fiber.alternate?.child) renders += rendersFrom(fiber.child)
    }
    return renders
  }
  const hook = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot(/** @type {number} */ _, /** @type {{ current: Fiber }} */ root) {
      if (counted.renderCount !== null) counted.renderCount += rendersFrom(root.current)
    },
  }
  Object.assign(globalThis, { __REACT_DEVTOOLS_GLOBAL_HOOK__: hook })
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
