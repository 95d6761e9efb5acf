import { readFileSync } from 'node:fs'
import { cpus, loadavg } from 'node:os'

import { measureCore } from '../src/bench/core-speed'
import { measureFate } from '../src/bench/fate-speed'
import { measureFuzzer } from '../src/bench/fuzzer-speed'
import { findingLine, type Report } from '../src/bench/report'
import { measureSeek } from '../src/bench/seek'
import { createFileChunks } from './file-chunks'

/**
 * `npm run bench:core`: measures the core, the fuzzer and seeking in Node, and prints the results with their goals. A
 * missed goal doesn't make it fail, but servers with different states do. To run only some parts, name them:
 * `npm run bench:core -- fate`.
 */
const parts: Readonly<Record<string, () => Report | Promise<Report>>> = {
  async commands() {
    const { bareLiferaft, liferaft } = await import('./peer/liferaft')
    return measureCore(liferaft, bareLiferaft)
  },
  fuzzer: () => measureFuzzer(() => process.cpuUsage().user / 1e6),
  fate: () =>
    measureFate(
      readFileSync('src/runtime/scenario/testing/stories/figure-8.raft', 'utf8'),
      () => process.cpuUsage().user / 1e6,
    ),
  seek: seekInFiles,
}

const wanted = process.argv.slice(2)
const unknown = wanted.filter((name) => !Object.hasOwn(parts, name))
if (unknown.length > 0) {
  console.error(
    `There is no part ${unknown.join(', ')}: name some of ${Object.keys(parts).join(', ')}.`,
  )
  process.exit(1)
}
console.log(`${cpus().length} cores (${cpus()[0]?.model}), Node ${process.versions.node}.`)
for (const [name, measure] of Object.entries(parts)) {
  if (wanted.length > 0 && !wanted.includes(name)) continue
  const { lines, findings } = await measure()
  console.log(['', `— ${name}`, ...lines, ...findings.map(findingLine)].join('\n'))
}
const load = loadavg().map((tasks) => tasks.toFixed(1))
console.log(`\nThe machine's load over the last minute, five, fifteen: ${load.join(', ')}`)

async function seekInFiles(): Promise<Report> {
  const spill = createFileChunks()
  try {
    const usedBytes = () => {
      globalThis.gc?.()
      return process.memoryUsage().heapUsed
    }
    return await measureSeek({ spill, usedBytes, breathe: () => Promise.resolve() })
  } finally {
    spill.close()
  }
}
