import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { median, quantile } from '../../src/bench/closed-loop'
import { inMs, table } from '../../src/bench/report'
import { defaultClientOptions } from '../../src/core/client/client'
import { createDice } from '../../src/core/lib/dice'
import { allRules, defaultRaftOptions, serverId } from '../../src/core/raft/index'
import { defaultLinks } from '../../src/core/server/links'
import { clientId } from '../../src/core/server/messages'
import { newWorld } from '../../src/core/world/new-world'
import type { WorldRecord } from '../../src/core/world/record'
import { BranchTree } from '../../src/playground/debug/branches/branch-tree'
import type { RecordedStep } from '../../src/runtime/cluster/cluster'
import { createTape, type Spill } from '../../src/runtime/cluster/recorder/tape'
import { createSimulation, headerOf } from '../../src/runtime/sim/simulation'
import { temporaryFolder } from '../install.mjs'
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
  const { header, second, read } = openLongRun(run, perSecond)
  const tree = new BranchTree()
  tree.add({
    origin: 'disks',
    id: run,
    name: run,
    header,
    first: newWorld(header),
    parent: null,
    read,
  })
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

/** Simulates five servers at 1× with this many puts per second. */
function openLongRun(run: string, perSecond: number) {
  const client = clientId('C1.bench')
  const options = {
    seed: 1,
    servers: ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId),
    clients: perSecond === 0 ? [] : [client],
    options: defaultRaftOptions,
    rules: allRules,
    links: defaultLinks,
    clientOptions: defaultClientOptions,
    diskMinMs: 1,
    diskMaxMs: 5,
    isJudged: false,
  }
  const tape = createTape(0, spillToFiles())
  let heard: RecordedStep[] = []
  const simulation = createSimulation({
    ...options,
    watch({ record, applied }) {
      tape.push(record)
      heard.push({ record, applied, event: applied.world.count })
    },
  })
  let asked = 0

  function put(): void {
    const operation = { type: 'put', key: `key-${asked % 500}`, value: `value-${asked}` } as const
    asked++
    simulation.submit(client, operation, null, () => {})
  }

  return {
    header: { ...headerOf(options), run },
    /** Continues for one second of world time, and returns its events. */
    second() {
      heard = []
      for (let i = 0; i < perSecond; i++) simulation.later((i * 1000) / perSecond, put)
      simulation.run(1000)
      tape.trim(tape.last())
      return heard
    },
    read: tape.read,
  }
}

/** Stores older records as files, so that they don't count when memory is measured. */
function spillToFiles(): Spill {
  const folder = temporaryFolder()
  const chunks: { readonly first: number; readonly count: number }[] = []
  const fileOf = (first: number) => join(folder, `${first}.json`)
  return {
    write(first, records) {
      writeFileSync(fileOf(first), JSON.stringify(records))
      chunks.push({ first, count: records.length })
    },
    read: async (first, count) =>
      chunks
        .filter((chunk) => chunk.first < first + count && first < chunk.first + chunk.count)
        .flatMap((chunk) => {
          const records: WorldRecord[] = JSON.parse(readFileSync(fileOf(chunk.first), 'utf8'))
          return records.slice(Math.max(0, first - chunk.first), first + count - chunk.first)
        }),
    earliest: () => chunks[0]?.first ?? null,
  }
}
