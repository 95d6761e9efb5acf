import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import type { CDPSession, Page } from 'playwright'

import { median } from '../../src/bench/closed-loop'
import { ensureChromium } from '../chromium.mjs'
import { fail } from '../install.mjs'
import { hostSite, withNewBrowser } from './browser'
import { atMost, rounded, runParts, type Result } from './runner'

/* `npm run bench:back -- NEW OLD` compares what a Back in a stored run with a partition costs in two built sites. */
const rounds = 3
const movesInRound = 12
/** Long enough for a move's animations to end. */
const settleMs = 450
/** A link carries its recording, so both sites show the same run. A demo may differ between them. */
const link = readFileSync('src/playground/testing/partition-demo.link.txt', 'utf8').trim()

const folders = process.argv.slice(2)
if (folders.length !== 2)
  fail('Name the folders of two built sites: the new one, then the old one.')
for (const folder of folders)
  if (!existsSync(join(folder, 'index.html'))) fail(`No site was built into ${folder}.`)
ensureChromium()
await runParts({ back })

async function back(): Promise<Result[]> {
  const sites = await Promise.all(
    folders.map(async (folder) => ({
      folder,
      address: await hostSite(folder),
      times: [] as number[],
    })),
  )
  // In turns, so that both meet the same load of the machine.
  for (let round = 0; round < rounds; round++)
    for (const { address, times } of sites)
      times.push(...(await withNewBrowser((page) => measureSite(page, address))))
  const [newMs = Number.NaN, oldMs = Number.NaN] = sites.map(({ times }) => median(times))
  return [
    ...sites.map(({ folder, times }) => `${folder}: ${rounded(median(times))} ms`),
    atMost('a Back', newMs / oldMs, 0.7, 'times the old one'),
  ]
}

async function measureSite(page: Page, address: string): Promise<readonly number[]> {
  await page.goto(`${address}?present${link.slice(link.indexOf('#'))}&by=substep`)
  await page.getByRole('button', { name: 'Next step', exact: true }).waitFor()
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  // The first walk only warms the code up.
  await walkBack(page, session)
  return walkBack(page, session)
}

/** Returns the main thread's processor time for each move, in milliseconds. */
async function walkBack(page: Page, session: CDPSession): Promise<readonly number[]> {
  await page.keyboard.press('End')
  await page.waitForTimeout(3 * settleMs)
  const times: number[] = []
  for (let move = 0; move < movesInRound; move++) {
    const before = await busyMs(session)
    await page.keyboard.press('ArrowLeft')
    await page.waitForTimeout(settleMs)
    times.push((await busyMs(session)) - before)
  }
  return times
}

async function busyMs(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics')
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
}
