import type { Page } from 'playwright'

import type { Report } from '../../src/bench/report'
import { builtSite, serveSite, withNewBrowser } from './browser'
import { frames, framesUnderLoad, scrolling } from './frames'
import { idle } from './idle'
import { memory } from './memory'
import { runParts, type Part, type Result } from './runner'
import { start } from './start'
import { trace } from './trace'
import { measureVisits } from './visits'

/* `npm run bench -- [PART…]` measures the built site in a real browser. */
const parts = {
  start,
  lesson: async () => measureVisits([await builtSite()], ['lesson']),
  commits3: inBrowser((page, address) => commits(page, address, 3)),
  commits5: inBrowser((page, address) => commits(page, address, 5)),
  frames: inBrowser(frames),
  framesUnderLoad: inBrowser(framesUnderLoad),
  scrolling: inBrowser(scrolling),
  idle: inBrowser(idle),
  trace: inBrowser(trace),
  memory,
  size: async () => measureVisits([await builtSite()]),
}
await runParts(parts, process.argv.slice(2))

function inBrowser(measure: (page: Page, address: string) => Promise<Result[]>): Part {
  return async () => {
    const address = await serveSite()
    return withNewBrowser((page) => measure(page, address))
  }
}

/** Measures commits on the page at `?bench`. */
async function commits(page: Page, address: string, servers: number): Promise<Result[]> {
  await page.goto(`${address}?bench`)
  await page.waitForFunction(() => 'bench' in window)
  const { lines, findings } = await page.evaluate<Report>(`bench.commits(${servers})`)
  return [...lines, ...findings]
}
