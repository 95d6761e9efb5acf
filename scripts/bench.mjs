// @ts-check
import { mkdtempSync, rmSync } from 'node:fs'
import { cpus, loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'

import { frames, framesUnderLoad, scrolling } from './bench-frames.mjs'
import { idle } from './bench-idle.mjs'
import { memory } from './bench-memory.mjs'
import { slowLesson, start } from './bench-start.mjs'
import { trace } from './bench-trace.mjs'
import { ensureChromium, launchOptions } from './chromium.mjs'
import { install, root, run } from './install.mjs'

/**
 * `npm run bench`: measures the built site in a real browser, and prints the results with their goals.
 *
 * A missed goal doesn't make it fail; the exit code is 0 unless something could not be measured. Builds the
 * site into a folder of its own. Uses a new browser profile on disk, since Playwright's default contexts keep
 * IndexedDB in memory. To run only some parts, name them: `npm run bench -- commits start`.
 *
 * @typedef {import('../src/bench/report').Report} Report
 * @typedef {import('../src/bench/report').Measurement} Measurement
 * @typedef {import('playwright').BrowserContext} BrowserContext
 */
const dist = join(root, 'node_modules', '.cache', 'bench')

/** @type {Readonly<Record<string, (context: BrowserContext, address: string) => Promise<Report>>>} */
const parts = {
  start: (_, address) => start(address, dist),
  lesson: () => slowLesson(dist),
  commits3: (context, address) => commits(context, address, 3),
  commits5: (context, address) => commits(context, address, 5),
  frames,
  framesUnderLoad,
  scrolling,
  idle: (_, address) => idle(address),
  trace,
  memory: (_, address) => memory(address),
  size,
}

const asked = process.argv.slice(2)
const unknown = asked.filter((word) => !Object.keys(parts).some((name) => name.startsWith(word)))
if (unknown.length > 0) {
  console.error(
    `There is no part ${unknown.join(', ')}: name some of ${Object.keys(parts).join(', ')}.`,
  )
  process.exitCode = 1
} else {
  install()
  process.env['CHROMIUM_PATH'] = ensureChromium()
  await measure(asked)
}

/** @param {readonly string[]} wanted names of parts, or their beginnings; none for all */
async function measure(wanted) {
  const { build, preview } = await import('vite')
  const { chromium } = await import('playwright')
  await build({ root, logLevel: 'error', build: { outDir: dist, emptyOutDir: true } })
  const server = await preview({
    root,
    logLevel: 'warn',
    build: { outDir: dist },
    preview: { host: '127.0.0.1', port: 0, open: false },
  })
  const address = server.resolvedUrls?.local[0] ?? ''
  const profile = mkdtempSync(join(tmpdir(), 'raft-bench-'))
  const context = await chromium.launchPersistentContext(profile, {
    ...withExactMemory(launchOptions()),
    viewport: { width: 1440, height: 900 },
  })
  try {
    console.log(`${cpus().length} cores (${cpus()[0]?.model}), ${browserOf(context)}, headless.`)
    await measureParts(context, address, wanted)
    console.log(`\nThe machine's load over the last minute, five, fifteen: ${load()}`)
  } finally {
    await context.close()
    await server.close()
    rmSync(profile, { recursive: true, force: true })
  }
}

/**
 * @param {BrowserContext} context
 * @param {string} address
 * @param {readonly string[]} wanted
 */
async function measureParts(context, address, wanted) {
  /** @type {Measurement[]} */
  const all = []
  for (const [name, part] of Object.entries(parts)) {
    if (wanted.length > 0 && !wanted.some((word) => name.startsWith(word))) continue
    console.log(`\n— ${name}`)
    try {
      const { lines, findings } = await part(context, address)
      console.log([...lines, ...findings.map(findingLine)].join('\n'))
      all.push(...findings)
    } catch (error) {
      console.log(`This could not be measured: ${String(error)}`)
      process.exitCode = 1
    }
  }
  const missed = all.filter(({ isMet }) => !isMet)
  console.log(`\n${all.length - missed.length} of ${all.length} aims met`)
  for (const finding of missed) console.log(findingLine(finding))
}

/**
 * If the load is higher than the number of cores, other programs were running too, and the results are worse
 * than they should be.
 */
function load() {
  return loadavg()
    .map((tasks) => tasks.toFixed(1))
    .join(', ')
}

/** @param {Measurement} finding */
function findingLine({ what, measured, aim, isMet }) {
  return `${isMet ? '✓' : '✗'} ${what}: ${measured} (aim: ${aim})`
}

/**
 * Measures commits on the page at `?bench`.
 *
 * @param {BrowserContext} context
 * @param {string} address
 * @param {number} servers
 * @returns {Promise<Report>}
 */
async function commits(context, address, servers) {
  const page = await context.newPage()
  try {
    await page.goto(`${address}?bench`)
    const bench = await page.waitForFunction(() => /** @type {any} */ (globalThis).bench)
    return await bench.evaluate(({ commits: measured }, count) => measured(count), servers)
  } finally {
    await page.close()
  }
}

/** @returns {Promise<Report>} */
async function size() {
  const isSmall = run('..', 'scripts/size.mjs', [dist]) === 0
  const aim = 'each page within its budget'
  const measured = isSmall ? 'within the budgets' : 'above a budget'
  return { lines: [], findings: [{ what: 'scripts of the pages', measured, aim, isMet: isSmall }] }
}

/**
 * Makes the page report its heap size exactly and without garbage.
 *
 * @param {ReturnType<typeof launchOptions>} options
 */
function withExactMemory(options) {
  const exact = ['--enable-precise-memory-info', '--js-flags=--expose-gc']
  return { ...options, args: [...(options.args ?? []), ...exact] }
}

/** @param {BrowserContext} context */
function browserOf(context) {
  return `Chromium ${context.browser()?.version() ?? ''}`.trim()
}
