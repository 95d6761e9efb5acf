import { existsSync } from 'node:fs'
import { join } from 'node:path'

import type { Page } from 'playwright'

import { median } from '../../src/bench/closed-loop'
import { ensureChromium } from '../chromium.mjs'
import { fail } from '../install.mjs'
import { hostSite, untilLeader, withNewBrowser } from './browser'
import { rounded, runParts, type Result } from './runner'

/* `npm run bench:waits -- [FOLDER…]` measures what a user of the sandbox waits for in these built sites, by default `dist`. */
const rounds = 3
/** A part is drawn if nothing was added to the page for this long. */
const quietMs = 1500

/** Milliseconds, by what was waited for. */
type Waits = Record<string, number>

const folders = process.argv.length > 2 ? process.argv.slice(2) : ['dist']
for (const folder of folders)
  if (!existsSync(join(folder, 'index.html'))) fail(`No site was built into ${folder}.`)
ensureChromium()
await runParts({
  'first openings': () => compare(openParts),
  'a link for 1,000 commands': () => compare((page) => shareLink(page, 1000)),
  'a link for 10,000 commands': () => compare((page) => shareLink(page, 10_000)),
})

async function compare(measure: (page: Page) => Promise<Waits>): Promise<Result[]> {
  const sites = await Promise.all(
    folders.map(async (folder) => ({
      folder,
      address: await hostSite(folder),
      all: [] as Waits[],
    })),
  )
  // In turns, so that all meet the same load of the machine.
  for (let round = 0; round < rounds; round++)
    for (const { address, all } of sites)
      await withNewBrowser(async (page) => {
        await page.goto(`${address}?greeting=off&speed=1#/debug`)
        await untilLeader(page)
        all.push(await measure(page))
      })
  return Object.keys(sites[0]?.all[0] ?? {}).flatMap((name) =>
    sites.map(
      ({ folder, all }) =>
        `${name} in ${folder}: ${rounded(median(all.map((each) => each[name] ?? NaN)))} ms`,
    ),
  )
}

async function openParts(page: Page): Promise<Waits> {
  await page.evaluate(async () => {
    await window.raft.put('x', '1')
    await window.raft.pause()
  })
  // The rest of the site loads in the background.
  await page.waitForTimeout(5000)
  const waits: Waits = {}
  for (const name of ['Breakpoints', 'Branches', 'Scenario'])
    waits[name] = await untilDrawn(page, () => page.getByRole('tab', { name }).click())
  for (const name of ['Space-time', 'History']) {
    await page.getByRole('button', { name: /^View: /u }).click()
    waits[name] = await untilDrawn(page, () => page.getByRole('menuitemradio', { name }).click())
  }
  waits['search'] = await untilDrawn(page, () => page.keyboard.press('Control+k'))
  return waits
}

/** The time from a click or a key until the last element is added to the page. */
async function untilDrawn(page: Page, act: () => Promise<void>): Promise<number> {
  const times = await page.evaluateHandle(() => {
    const seen = { input: NaN, drawn: NaN }
    for (const type of ['click', 'keydown'])
      addEventListener(type, ({ timeStamp }) => (seen.input = timeStamp), { capture: true })
    new MutationObserver((changes) => {
      const added = changes.flatMap(({ addedNodes }) => [...addedNodes])
      if (added.some((node) => node instanceof Element)) seen.drawn = performance.now()
    }).observe(document.body, { childList: true, subtree: true })
    return seen
  })
  await act()
  await page.waitForFunction(([seen, ms]) => performance.now() - seen.drawn > ms, [
    times,
    quietMs,
  ] as const)
  return times.evaluate(({ input, drawn }) => drawn - input)
}

async function shareLink(page: Page, commands: number): Promise<Waits> {
  await page.evaluate(async (count) => {
    // Fewer at once would make more events than a link holds.
    const atOnce = 200
    for (let done = 0; done < count; done += atOnce)
      await Promise.all(
        Array.from({ length: atOnce }, (_, i) => window.raft.put(`k${i}`, `${done + i}`)),
      )
    await window.raft.pause()
  }, commands)
  // The checks of the run end first.
  await page.waitForTimeout(5000)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const clicked = performance.now()
  await page.waitForFunction(
    () => document.querySelector('dialog[open] input[readonly]') !== null,
    null,
    { timeout: 60_000 },
  )
  return { 'the link': performance.now() - clicked }
}
