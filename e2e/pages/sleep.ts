import { expect, type Page } from '@playwright/test'

/**
 * Suspends the page and its workers, as closing a laptop does: their processes stop while real time goes on.
 * (Freezing a tab through DevTools leaves its workers running.)
 */
export async function sleep(page: Page, seconds: number): Promise<void> {
  if (process.platform === 'win32') return blockThreads(page, seconds)
  const browser = page.context().browser()
  if (browser === null) throw new Error('Only a browser that the test did not launch by itself.')
  const devtools = await browser.newBrowserCDPSession()
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo')
  await devtools.detach()
  const renderers = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id)
  const stoppedAt = performance.now()
  const send = (signal: NodeJS.Signals) => renderers.forEach((id) => process.kill(id, signal))
  send('SIGSTOP')
  try {
    const passed = () => performance.now() - stoppedAt
    await expect.poll(passed).toBeGreaterThan(seconds * 1000)
  } finally {
    send('SIGCONT')
  }
}

/** Windows has no SIGSTOP. A thread that is busy misses its timers and messages just the same. */
async function blockThreads(page: Page, seconds: number): Promise<void> {
  const block = `while (Date.now() < ${Date.now() + seconds * 1000});`
  // A worker may end meanwhile.
  const workers = Promise.allSettled(page.workers().map((worker) => worker.evaluate(block)))
  await Promise.all([workers, page.evaluate(block)])
}
