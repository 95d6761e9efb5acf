import type { Page } from 'playwright'

import { browserOf, processesOf } from './browser'
import { atLeast, atMost, rounded, type Result } from './runner'

type Mode = 'live' | 'paused' | 'review'

const settleMs = 4000
const watchedMs = 8000
/** At 1/20× there is one heartbeat a second: its timer, four messages and four replies. */
const eventsPerSecond = 9

/**
 * Measures what a page costs while the user only looks at it: the processor time of all the browser's processes, and
 * the animation frames that the page asks for. For the running sandbox it also counts React's renders, and the frames
 * that the browser draws while messages fly.
 */
export async function idle(page: Page, address: string): Promise<Result[]> {
  await page.addInitScript(countFrames)
  await page.addInitScript(countRenders)
  await page.goto(`${address}?greeting=off&speed=0.05`)
  const running = await watch(page, 'the sandbox at 1/20×', 'live')
  const renders = atMost('only heartbeats', await rendersPerSecond(page), 150, 'renders/s')
  const motion = atLeast('while messages fly', await drawnPerSecond(page), 57, 'frames/s drawn')
  await page.evaluate('raft.pause()')
  const paused = await watch(page, 'the paused sandbox', 'paused')
  await page.goto(`${address}#/learn/figure-8/4`)
  const lesson = await watch(page, 'a lesson that waits', 'review')
  return [
    `5 servers, ${watchedMs / 1000} s each:`,
    ...running,
    renders,
    motion,
    ...paused,
    ...lesson,
  ]
}

async function watch(page: Page, what: string, mode: Mode): Promise<Result[]> {
  await page.waitForFunction(isReady, mode, { polling: 200 })
  await page.waitForTimeout(settleMs)
  const read = async () => ({
    frames: await page.evaluate<number>('frameCount'),
    processes: await processesOf(page),
    seconds: performance.now() / 1000,
  })
  const before = await read()
  await page.waitForTimeout(watchedMs)
  const after = await read()
  const used = after.processes.reduce(
    (sum, { id, cpuTime }) =>
      sum + cpuTime - (before.processes.find((old) => old.id === id)?.cpuTime ?? 0),
    0,
  )
  const seconds = after.seconds - before.seconds
  const [frames, unit] = [(after.frames - before.frames) / seconds, 'animation frames/s asked for']
  return [
    atMost(what, (100 * used) / seconds, mode === 'live' ? 18 : 2, '% of a core'),
    mode === 'live' ? `  ${rounded(frames)} ${unit}` : atMost(what, frames, 0, unit),
  ]
}

/** Counts for each event, because a busy machine would send fewer heartbeats in a second. */
async function rendersPerSecond(page: Page): Promise<number> {
  const before = await page.evaluate<number>('(renderCount = 0), raft.state().events')
  await page.waitForTimeout(watchedMs)
  const [count, after] = await page.evaluate<[number, number]>('[renderCount, raft.state().events]')
  await page.evaluate('renderCount = null')
  return (count * eventsPerSecond) / (after - before)
}

/** The compositor moves the messages, so only a trace shows their frames. */
async function drawnPerSecond(page: Page): Promise<number> {
  const browser = browserOf(page)
  const categories = ['disabled-by-default-devtools.timeline.frame', 'blink.user_timing']
  await browser.startTracing(page, { categories })
  await page.evaluate(markFlights, watchedMs)
  const json = (await browser.stopTracing()).toString()
  const { traceEvents } = JSON.parse(json) as { traceEvents: { name: string; ts: number }[] }
  let [frames, micros] = [0, 0]
  let flight: { since: number; frames: number } | null = null
  for (const { name, ts } of traceEvents.toSorted((a, b) => a.ts - b.ts)) {
    if (name === 'flying') flight = { since: ts, frames: 0 }
    if (flight === null) continue
    if (name === 'DrawFrame') flight.frames++
    if (name !== 'landed') continue
    frames += flight.frames
    micros += ts - flight.since
    flight = null
  }
  return (frames * 1e6) / micros
}

/** Runs in the page: marks in the trace when the first message sets off, and when the last one has arrived. */
async function markFlights(forMs: number): Promise<void> {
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

interface Fiber {
  readonly tag: number
  readonly flags: number
  readonly child: Fiber | null
  readonly sibling: Fiber | null
  readonly alternate: Fiber | null
}

/**
 * Runs in the page: while `renderCount` is a number, adds the function components that React renders to it. React
 * reports each commit to the hook of its developer tools.
 */
function countRenders(): void {
  const counted = Object.assign(globalThis, { renderCount: null as number | null })
  // React's numbers for a plain function, `forwardRef` and `memo`, and its flag for work that was done.
  const componentTags = [0, 11, 15]
  const performedWork = 1
  const rendersFrom = (first: Fiber | null): number => {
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
    onCommitFiberRoot(_: number, root: { current: Fiber }) {
      if (counted.renderCount !== null) counted.renderCount += rendersFrom(root.current)
    },
  }
  Object.assign(globalThis, { __REACT_DEVTOOLS_GLOBAL_HOOK__: hook })
}

/** Runs in the page: whether it is in this mode, has a leader if it runs, and has loaded all its files. */
function isReady(mode: Mode): boolean {
  const state = 'raft' in window ? window.raft.state() : null
  if (state?.mode !== mode || navigator.serviceWorker.controller === null) return false
  return mode !== 'live' || state.servers.some(({ role }) => role === 'leader')
}

/** Runs in the page: counts the frames in which a callback of the page ran. */
function countFrames(): void {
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
