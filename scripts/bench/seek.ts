import { createBranchTree, type BranchTree } from '../../src/playground/debug/branches/branch-tree'
import { createDice } from '../../src/core/lib/dice'
import { newWorld } from '../../src/core/world/new-world'
import { median, quantile } from '../../src/bench/closed-loop'
import { openLongRun } from './long-run'
import { inMs, table } from '../../src/bench/report'
import { createFileChunks } from './file-chunks'
import { atMost, type Result } from './runner'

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
  const tree = createBranchTree()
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
