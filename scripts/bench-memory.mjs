// @ts-check
import { existsSync, readFileSync } from 'node:fs'

import { withNewBrowser } from './bench-start.mjs'

/**
 * Writes large values, and measures how much memory the tab uses with all its threads, at its peak and afterwards, and how long a
 * reload takes until there is a leader again.
 *
 * @typedef {import('../src/bench/report').Report} Report
 * @typedef {import('playwright').BrowserContext} BrowserContext
 * @typedef {import('playwright').CDPSession} CDPSession
 * @typedef {import('playwright').Page} Page
 * @typedef {import('../src/playground/api/window-raft').RaftApi} RaftApi
 * @typedef {{ raft: RaftApi }} WithRaft
 */
const loads = [
  { puts: 300, bytes: 60_000, keys: 10, atOnce: 8 },
  { puts: 300, bytes: 60_000, keys: 300, atOnce: 8 },
]
const maxPeakRatio = 4

/**
 * @param {string} address
 * @returns {Promise<Report>}
 */
export async function memory(address) {
  const reports = []
  for (const load of loads) {
    // A new browser each time, because a process keeps much of its memory.
    const report = await withNewBrowser(async (page) => {
      await page.goto(`${address}?speed=1&greeting=off`, { waitUntil: 'commit' })
      return measure(page.context(), page, load)
    })
    reports.push(report)
  }
  return {
    lines: reports.flatMap(({ lines }) => lines),
    findings: reports.flatMap(({ findings }) => findings),
  }
}

/**
 * @param {BrowserContext} context
 * @param {Page} page
 * @param {(typeof loads)[number]} load
 * @returns {Promise<Report>}
 */
async function measure(context, page, load) {
  const from = performance.now()
  await leader(page)
  const firstStart = performance.now() - from
  const renderers = await rendererIds(context)
  const idle = residentMegabytes(renderers)
  // Chromium resets the peak that Linux keeps, so it is sampled.
  let peak = 0
  const sampler = setInterval(() => (peak = Math.max(peak, residentMegabytes(renderers) ?? 0)), 20)
  const failed = await page.evaluate(putLargeValues, load).finally(() => clearInterval(sampler))
  const heaps = await collect(context, page)
  const collected = residentMegabytes(renderers)
  const reloaded = await reload(page)
  const title = `${load.puts} puts of ${load.bytes / 1000} KB to ${load.keys} keys`
  const lines = [
    `${title}, ${load.atOnce} at once, 5 servers (${failed} failed):`,
    ...heaps.map(({ name, megabytes }) => `  ${name.padEnd(16)} ${inMegabytes(megabytes)}`),
    `  a leader after a reload: ${inSeconds(reloaded)}, ${(reloaded / firstStart).toFixed(1)} times the first start`,
  ]
  if (idle === null || collected === null) return { lines, findings: [] }
  lines.push(`  process: ${inMegabytes(idle)} idle, ${inMegabytes(collected)} after a collection`)
  const measured = `${inMegabytes(peak)}, ${(peak / idle).toFixed(1)} times the idle tab`
  const aim = `at most ${maxPeakRatio} times`
  return {
    lines,
    findings: [{ what: `peak of ${title}`, measured, aim, isMet: peak <= maxPeakRatio * idle }],
  }
}

/**
 * Returns how many puts failed.
 *
 * @param {(typeof loads)[number]} load
 */
async function putLargeValues({ puts, bytes, keys, atOnce }) {
  const { raft } = /** @type {WithRaft} */ (/** @type {unknown} */ (globalThis))
  let next = 0
  let failed = 0
  async function putOneByOne() {
    while (next < puts) {
      const n = next++
      await raft.put(`k${n % keys}`, `${n}:`.padEnd(bytes, 'raft')).catch(() => failed++)
    }
  }
  await Promise.all(Array.from({ length: atOnce }, putOneByOne))
  return failed
}

/** @param {Page} page */
async function leader(page) {
  await page.waitForFunction(() => 'raft' in globalThis, null, { timeout: 0 })
  await page.evaluate(() => {
    const { raft } = /** @type {WithRaft} */ (/** @type {unknown} */ (globalThis))
    const hasLeader = () => raft.state().servers.some(({ role }) => role === 'leader')
    return raft.until(hasLeader, { timeoutMs: 600_000 })
  })
}

/**
 * The milliseconds from the reload until the page shows a leader.
 *
 * @param {Page} page
 */
async function reload(page) {
  const from = performance.now()
  await page.reload({ waitUntil: 'commit' })
  await leader(page)
  return performance.now() - from
}

/**
 * Collects garbage in every thread of the tab, and returns the memory that is still used.
 *
 * @param {BrowserContext} context
 * @param {Page} page
 * @returns {Promise<{ readonly name: string, readonly megabytes: number }[]>}
 */
async function collect(context, page) {
  const session = await context.newCDPSession(page)
  try {
    const used = [{ name: 'page', megabytes: await collectOn((method) => session.send(method)) }]
    for (const { name, send } of await workers(session))
      used.push({ name, megabytes: await collectOn(send) })
    return used
  } finally {
    await session.detach()
  }
}

/**
 * @param {(method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage') => Promise<any>} send
 * @returns {Promise<number>} megabytes
 */
async function collectOn(send) {
  await send('HeapProfiler.collectGarbage')
  const { usedSize } = await send('Runtime.getHeapUsage')
  return usedSize / 1e6
}

/**
 * The workers of the page. Chromium reports the running ones before it answers.
 *
 * @param {CDPSession} session
 */
async function workers(session) {
  /** @type {{ name: string, send: (method: string) => Promise<any> }[]} */
  const found = []
  /** @type {Map<number, (result: any) => void>} */
  const waiting = new Map()
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message)
    waiting.get(id)?.(result)
  })
  session.on('Target.attachedToTarget', ({ sessionId, targetInfo }) => {
    const send = (/** @type {string} */ method) =>
      new Promise((resolve) => {
        const id = waiting.size + 1
        waiting.set(id, resolve)
        const message = JSON.stringify({ id, method })
        session.send('Target.sendMessageToTarget', { sessionId, message }).catch(resolve)
      })
    found.push({ name: targetInfo.title || targetInfo.type, send })
  })
  await session.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: false,
    flatten: false,
  })
  return found
}

/** @param {BrowserContext} context */
async function rendererIds(context) {
  const session = await context.browser()?.newBrowserCDPSession()
  const { processInfo } = (await session?.send('SystemInfo.getProcessInfo')) ?? { processInfo: [] }
  await session?.detach()
  return processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id)
}

/**
 * The resident memory of the tab's process, which is the browser's largest renderer; null without `/proc`.
 *
 * @param {readonly number[]} renderers
 * @returns {number | null} megabytes
 */
function residentMegabytes(renderers) {
  const sizes = renderers
    .map((id) => `/proc/${id}/status`)
    .filter(existsSync)
    .map((path) => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(path, 'utf8'))?.[1] ?? 0) / 1000)
  return sizes.length === 0 ? null : Math.max(...sizes)
}

/** @param {number} megabytes */
function inMegabytes(megabytes) {
  return `${megabytes.toFixed(0)} MB`
}

/** @param {number} ms */
function inSeconds(ms) {
  return `${(ms / 1000).toFixed(1)} s`
}
