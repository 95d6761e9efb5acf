import { existsSync } from 'node:fs'
import { join } from 'node:path'

import type { CDPSession, Page } from 'playwright'

import { median } from '../../src/bench/closed-loop'
import { ensureChromium } from '../chromium.mjs'
import { fail } from '../install.mjs'
import { hostSite, untilLeader, withNewBrowser } from './browser'
import { fillLogs } from './frames'
import { atMost, rounded, runParts, type Result } from './runner'

/* `npm run bench:back -- NEW OLD` compares what a Back and an idle sandbox cost the main thread in two built sites. */
const rounds = 3
const movesInRound = 12
/** Long enough for a move's animations to end. */
const settleMs = 450
const idleSeconds = 5

/** The main thread's processor time for each move and each second, in milliseconds. */
interface Costs {
  readonly back: readonly number[]
  readonly idle: readonly number[]
}

const folders = process.argv.slice(2)
if (folders.length !== 2)
  fail('Name the folders of two built sites: the new one, then the old one.')
for (const folder of folders)
  if (!existsSync(join(folder, 'index.html'))) fail(`No site was built into ${folder}.`)
ensureChromium()
await runParts({
  'five short logs': () => compare('five short logs', async () => {}),
  'nine logs of 10,000': () => compare('nine logs of 10,000', fillLogs),
})

async function compare(name: string, prepare: (page: Page) => Promise<unknown>): Promise<Result[]> {
  const sites = await Promise.all(
    folders.map(async (folder) => ({ address: await hostSite(folder), costs: [] as Costs[] })),
  )
  // In turns, so that both meet the same load of the machine.
  for (let round = 0; round < rounds; round++)
    for (const { address, costs } of sites)
      await withNewBrowser(async (page) => {
        await page.goto(`${address}?greeting=off&speed=1#/sandbox`)
        await untilLeader(page)
        await prepare(page)
        costs.push(await measure(page))
      })
  return (['back', 'idle'] as const).flatMap((kind) => {
    const [newMs = Number.NaN, oldMs = Number.NaN] = sites.map(({ costs }) =>
      median(costs.flatMap((each) => each[kind])),
    )
    return [
      `${kind}: ${rounded(newMs)} ms, and ${rounded(oldMs)} ms in the old site`,
      atMost(`${kind} with ${name}`, newMs / oldMs, 1, 'times the old one'),
    ]
  })
}

async function measure(page: Page): Promise<Costs> {
  await addSteps(page)
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const idle = await watchIdle(page, session)
  // The first walk only warms the code up.
  await walkBack(page, session)
  return { idle, back: await walkBack(page, session) }
}

/** Adds more steps to the story than are walked back. */
function addSteps(page: Page): Promise<void> {
  return page.evaluate(async (writes) => {
    const { raft } = window
    await raft.setSpeed(1)
    for (let i = 0; i < writes; i++) {
      await raft.put('x', `${i}`)
      const follower = raft.state().servers.findLast(({ role }) => role === 'follower')?.id ?? 'S2'
      await raft.crash(follower)
      await raft.restart(follower)
      await raft.until(({ servers }) => servers.every(({ values }) => values['x'] === `${i}`), {
        timeoutMs: 120_000,
      })
    }
  }, movesInRound / 2)
}

/** Time runs at the usual speed, and the leader only sends heartbeats. */
async function watchIdle(page: Page, session: CDPSession): Promise<readonly number[]> {
  await page.evaluate(() => window.raft.setSpeed(0.05))
  // The story catches up first.
  await page.waitForTimeout(1000 * idleSeconds)
  const before = await busyMs(session)
  await page.waitForTimeout(1000 * idleSeconds)
  return [((await busyMs(session)) - before) / idleSeconds]
}

async function walkBack(page: Page, session: CDPSession): Promise<readonly number[]> {
  await page.evaluate(() => window.raft.backToPresent().then(() => window.raft.pause()))
  await page.waitForTimeout(3 * settleMs)
  const times: number[] = []
  for (let move = 0; move < movesInRound; move++) {
    const before = await busyMs(session)
    await page.keyboard.press('ArrowLeft')
    await page.waitForTimeout(settleMs)
    times.push((await busyMs(session)) - before)
  }
  if (await page.evaluate(() => window.raft.state().mode !== 'review'))
    throw new Error('The key did not lead into the past.')
  return times
}

async function busyMs(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics')
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
}
