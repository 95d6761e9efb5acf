import { existsSync, readFileSync } from 'node:fs'

import type { CDPSession, Page } from 'playwright'

import { processesOf, serveSite, untilLeader, withNewBrowser } from './browser'
import { atMost, rounded, type Result } from './runner'

interface Load {
  readonly puts: number
  readonly bytes: number
  readonly keys: number
  readonly atOnce: number
}

interface Thread {
  readonly name: string
  readonly send: (
    method: 'HeapProfiler.collectGarbage' | 'Runtime.getHeapUsage',
  ) => Promise<unknown>
}

/**
 * Writes large values, and measures how much memory the tab uses with all its threads, at its peak and afterwards, and
 * how long a reload takes until there is a leader again.
 */
export async function* memory(): AsyncGenerator<Result> {
  const address = await serveSite()
  // A new browser each time, because a process keeps much of its memory.
  for (const keys of [10, 300])
    yield* await withNewBrowser((page) =>
      measure(page, address, { puts: 300, bytes: 60_000, keys, atOnce: 8 }),
    )
}

async function measure(page: Page, address: string, load: Load): Promise<Result[]> {
  await page.goto(`${address}?speed=1&greeting=off`, { waitUntil: 'commit' })
  const opened = performance.now()
  await untilLeader(page)
  const firstStartMs = performance.now() - opened
  const renderers = (await processesOf(page)).filter(({ type }) => type === 'renderer')
  const idle = residentMegabytes(renderers)
  // Chromium resets the peak that Linux keeps, so it is sampled.
  let peak = 0
  const sampler = setInterval(() => (peak = Math.max(peak, residentMegabytes(renderers) ?? 0)), 20)
  const failed = await page.evaluate(putLargeValues, load).finally(() => clearInterval(sampler))
  const heaps = await collect(page)
  const collected = residentMegabytes(renderers)
  const reloaded = performance.now()
  await page.reload({ waitUntil: 'commit' })
  await untilLeader(page)
  const reloadMs = performance.now() - reloaded
  const title = `${load.puts} puts of ${load.bytes / 1000} KB to ${load.keys} keys`
  const lines = [
    `${title}, ${load.atOnce} at once, 5 servers (${failed} failed):`,
    ...heaps,
    `  a leader after a reload: ${rounded(reloadMs)} ms, ${rounded(reloadMs / firstStartMs)} times the first start`,
  ]
  if (idle === null || collected === null) return lines
  return [
    ...lines,
    `  process: ${rounded(idle)} MB idle, ${rounded(peak)} MB at the peak, ${rounded(collected)} MB after a collection`,
    atMost(`peak of ${title}`, peak / idle, 4, 'times the idle tab'),
  ]
}

/** Returns how many puts failed. */
async function putLargeValues({ puts, bytes, keys, atOnce }: Load): Promise<number> {
  let next = 0
  let failed = 0
  async function putOneByOne(): Promise<void> {
    while (next < puts) {
      const n = next++
      await window.raft.put(`k${n % keys}`, `${n}:`.padEnd(bytes, 'raft')).catch(() => failed++)
    }
  }
  await Promise.all(Array.from({ length: atOnce }, putOneByOne))
  return failed
}

/** Collects garbage in every thread of the tab. Returns a line for each, with the memory that it still uses. */
async function collect(page: Page): Promise<readonly string[]> {
  const session = await page.context().newCDPSession(page)
  const main: Thread = { name: 'page', send: (method) => session.send(method) }
  const lines: string[] = []
  for (const { name, send } of [main, ...(await workers(session))]) {
    await send('HeapProfiler.collectGarbage')
    const { usedSize } = (await send('Runtime.getHeapUsage')) as { usedSize: number }
    lines.push(`  ${name.padEnd(16)} ${rounded(usedSize / 1e6)} MB`)
  }
  await session.detach()
  return lines
}

/** The workers of the page. Chromium reports the running ones before it answers. */
async function workers(session: CDPSession): Promise<readonly Thread[]> {
  const found: Thread[] = []
  const waiting = new Map<number, (result: unknown) => void>()
  session.on('Target.receivedMessageFromTarget', ({ message }) => {
    const { id, result } = JSON.parse(message)
    waiting.get(id)?.(result)
  })
  session.on('Target.attachedToTarget', ({ sessionId, targetInfo }) => {
    const send: Thread['send'] = (method) =>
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

/** The resident memory of the tab's process, which is the browser's largest renderer; null without `/proc`. */
function residentMegabytes(renderers: readonly { id: number }[]): number | null {
  const sizes = renderers
    .map(({ id }) => `/proc/${id}/status`)
    .filter(existsSync)
    .map((path) => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(path, 'utf8'))?.[1] ?? 0) / 1000)
  return sizes.length === 0 ? null : Math.max(...sizes)
}
