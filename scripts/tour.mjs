// @ts-check
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

import { fail, root } from './install.mjs'
import { browsers } from './tour/browsers.mjs'
import { startHost } from './tour/host.mjs'
import { describePage, openLink, steps } from './tour/steps.mjs'
import { withTimeout } from './tour/wait.mjs'

/**
 * `npm run tour [-- BROWSER… --site FOLDER]`: visits the built site in real Chromium, Firefox and WebKit. A missing
 * browser is skipped, unless `CI` is set.
 *
 * @typedef {import('./tour/steps.mjs').Visit} Visit
 */
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { site: { type: 'string' } },
})
const site = values.site ?? join(root, 'dist')
const unknown = names.find((name) => !browsers.some((browser) => browser.name === name))
if (unknown !== undefined)
  fail(`There is no browser ${unknown}: name chromium, firefox or webkit.`, 2)
if (!existsSync(join(site, 'index.html')))
  fail(`No site is in ${site}: run \`npm run build\` first.`, 2)

const counts = { passed: 0, failed: 0, skipped: 0 }
/** With the link from another browser. */
const stepCount = Object.keys(steps).length + 1
const homes = mkdtempSync(join(tmpdir(), 'raft-tour-'))
/** @type {{ name: string, visit: Visit, link: import('./tour/steps.mjs').Link }[]} */
const finished = []
// The browsers are ended on `exit`.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))

for (const browser of browsers)
  if (names.length === 0 || names.includes(browser.name)) await tour(browser)
await exchangeLinks()
rmSync(homes, { recursive: true, force: true, maxRetries: 10 })
console.log(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`)
process.exit(counts.failed === 0 ? 0 : 1)

/** @param {import('./tour/browsers.mjs').Browser} browser */
async function tour({ name, needs, find, launch }) {
  const path = find()
  if (path === null) {
    console.log(`${name} is missing. It needs ${needs}. See docs/internals/testing.md.`)
    counts[process.env['CI'] ? 'failed' : 'skipped'] += stepCount
    return
  }
  const tab = await withTimeout(launch(path, mkdtempSync(join(homes, name))), 180).catch(String)
  if (typeof tab === 'string') {
    console.log(`✗ ${name} does not start: ${tab}`)
    counts.failed += stepCount
    return
  }
  console.log(`${name} ${tab.version}`)
  /** @type {Visit} */
  const visit = {
    tab,
    host: await startHost(site),
    share: (link) => finished.push({ name, visit, link }),
  }
  for (const [i, [title, step]] of Object.entries(steps).entries()) {
    if (await check(`${name} ${title}`, visit, step)) continue
    counts.skipped += stepCount - i - 1
    return close(visit)
  }
}

/** Each browser opens the link of the one before it, and the first that of the last. */
async function exchangeLinks() {
  for (const [i, { name, visit }] of finished.entries()) {
    const from = finished.at(i - 1)
    if (from === undefined || from.name === name) counts.skipped++
    else
      await check(`${name} opens a link from ${from.name}`, visit, () => openLink(visit, from.link))
    await close(visit)
  }
}

/**
 * @param {string} title
 * @param {Visit} visit
 * @param {(visit: Visit) => Promise<void>} step
 */
async function check(title, visit, step) {
  const from = performance.now()
  try {
    await withTimeout(step(visit), 300)
    console.log(`✓ ${title} (${((performance.now() - from) / 1000).toFixed(1)} s)`)
    counts.passed++
    return true
  } catch (error) {
    console.log(`✗ ${title}\n${String(error)}`)
    console.log(await withTimeout(describePage(visit.tab), 10).catch(String))
    counts.failed++
    return false
  }
}

/** @param {Visit} visit */
async function close({ tab, host }) {
  await withTimeout(tab.close(), 30).catch(() => null)
  host.close()
}
