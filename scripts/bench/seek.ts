import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { median, quantile } from '../../src/bench/closed-loop'
import { inMs, table } from '../../src/bench/report'
import { createDice } from '../../src/core/lib/dice'
import { newWorld } from '../../src/core/world/new-world'
import { BranchTree } from '../../src/playground/debug/branches/branch-tree'
import type { SpillStore } from '../../src/runtime/adapters/spill-indexeddb'
import { openLongRun } from './long-run'
import { atMost, temporaryFolder, type Result } from './runner'

const lengthsMin = [1, 10, 60]
const seeks = 60
const mostMs = 100
/** The number of earlier events that are read together with a moment. */
const recent = 400

/**
 * Measures how long it takes to show any moment of a long run, and how much memory that needs. The run has five
 * servers, lasts an hour at 1×, and is stored as on the page, with older records spilled.
 */
export async function* seek(): AsyncGenerator<Result> {
  yield* measureRun('idle', 0)
  yield* measureRun('10 operations/s', 10)
}

async function* measureRun(name: string, perSecond: number): AsyncGenerator<Result> {
  const run = `bench-${perSecond}`
  const { header, second, read } = openLongRun(run, perSecond, createFileChunks())
  const tree = new BranchTree()
  tree.add({ id: run, name: run, header, first: newWorld(header), parent: null, read })
  const rows = [[name, 'events', 'checkpoints', 'seek: median', 'p95', 'heap']]
  let [seconds, medianMs] = [0, Number.NaN]
  for (const minutes of lengthsMin) {
    for (; seconds < minutes * 60; seconds++) {
      tree.addSteps(run, second())
      // Lets chunks be written.
      await Promise.resolve()
    }
    const times = await seekAround(tree, run)
    medianMs = median(times)
    globalThis.gc?.()
    rows.push([
      `${minutes} min`,
      tree.branch(run).length.toLocaleString('en'),
      String(tree.checkpoints(run)),
      inMs(medianMs),
      inMs(quantile(times, 0.95)),
      `${(process.memoryUsage().heapUsed / 1e6).toFixed(0)} MB`,
    ])
  }
  yield* table(rows)
  yield atMost(`seeking in an hour, ${name}, median`, medianMs, mostMs, 'ms')
}

/** Shows moments all over the run, in a random order. Returns the milliseconds for each. */
async function seekAround(tree: BranchTree, run: string): Promise<readonly number[]> {
  const { length } = tree.branch(run)
  const dice = createDice(length, 'seek')
  const times: number[] = []
  for (let i = 0; i < seeks; i++) {
    const event = dice.integer(1, length)
    const from = performance.now()
    await tree.worldAt(run, event)
    await tree.events(run, event - recent + 1, event)
    times.push(performance.now() - from)
  }
  return times
}

/** Stores chunks of recordings as files, so that they don't count when memory is measured. */
function createFileChunks(): SpillStore {
  const folder = temporaryFolder()
  const chunks: { readonly run: string; readonly first: number; readonly count: number }[] = []
  const fileOf = (run: string, first: number) => join(folder, `${run}-${first}.json`)

  return {
    write(run, first, records) {
      writeFileSync(fileOf(run, first), JSON.stringify(records))
      chunks.push({ run, first, count: records.length })
    },
    read(run, first, count) {
      const wanted = chunks.filter(
        (chunk) =>
          chunk.run === run && chunk.first < first + count && first < chunk.first + chunk.count,
      )
      const found = wanted.flatMap((chunk) => {
        const records: readonly unknown[] = JSON.parse(
          readFileSync(fileOf(run, chunk.first), 'utf8'),
        )
        const from = Math.max(0, first - chunk.first)
        return records.slice(from, first + count - chunk.first)
      })
      return Promise.resolve(found)
    },
    earliest: (run) => chunks.find((chunk) => chunk.run === run)?.first ?? null,
    close: () => rmSync(folder, { recursive: true, force: true }),
  }
}
