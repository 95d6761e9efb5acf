import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Worker, parentPort, workerData } from 'node:worker_threads'

import { Option } from 'commander'

import { allRules } from '../../src/raft/index'
import type { Rules } from '../../src/raft/index'
import { addCoverage, newCoverage, unseen } from '../../src/sim/coverage'
import type { Coverage } from '../../src/sim/coverage'
import { drawPlan } from '../../src/sim/draw-plan'
import { findMutant, mutants } from '../../src/sim/mutants'
import { printPlan, printRecording } from '../../src/sim/print-run'
import { runPlan } from '../../src/sim/run-plan'
import { runSeed } from '../../src/sim/run-seed'
import type { SeedRun } from '../../src/sim/run-seed'
import { shrink } from '../../src/sim/shrink'
import { headerOf } from '../../src/sim/simulation'
import type { Command } from './command'

/** A thread's result for one seed. */
interface SeedResult {
  readonly run: SeedRun
  readonly coverage: Coverage
}

interface Share {
  readonly from: number
  readonly to: number
  readonly every: number
  readonly change: Partial<Rules>
}

/**
 * Simulates a random run for each seed, with all checkers on. If one fails, it prints the seed, the plan, and the
 * smallest plan with the same failure, and writes a recording of that to a file. `--rule NAME` turns one of Raft's rules
 * off, to see which checker notices. `--mutants` does that for every rule.
 */
export const fuzz: Command<{ seeds: string; jobs: string; rule: string[]; mutants?: true }> = {
  name: 'fuzz',
  about: 'simulates clusters under random faults',
  options: [
    new Option('--seeds <range>', 'one seed, or the first and the last').default('1..1000'),
    new Option('--jobs <number>', 'how many threads run').default('2'),
    new Option('--rule <name...>', 'turn these rules off').default([], 'none'),
    new Option('--mutants', 'turn each rule off in turn, and say what finds it'),
  ],
  async run(values) {
    const seeds = /^(\d+)(?:\.\.(\d+))?$/.exec(values.seeds)
    const unknown = values.rule.filter((name) => !Object.hasOwn(allRules, name))
    const jobs = Number(values.jobs)
    if (unknown.length > 0) throw new Error(`There is no rule ${unknown.join(', ')}.`)
    if (seeds === null) throw new Error(`--seeds takes 7 or 1..1000, not ${values.seeds}.`)
    if (!Number.isInteger(jobs) || jobs < 1 || jobs > 256)
      throw new Error(`--jobs takes a number from 1 to 256, not ${values.jobs}.`)
    if (values.mutants) {
      printMutants()
      return 0
    }
    const change = Object.fromEntries(values.rule.map((name) => [name, false]))
    const from = Number(seeds[1])
    const failed = await fuzzAll({ from, to: Number(seeds[2] ?? from), every: jobs, change })
    if (failed !== null) printFailure(failed, change)
    return failed === null ? 0 : 1
  },
}

/**
 * Distributes the seeds over threads, and stops after the first failure. Returns the failure with the lowest
 * seed.
 */
async function fuzzAll(share: Share): Promise<SeedRun | null> {
  const began = performance.now()
  const coverage = newCoverage()
  let [runs, simulated, records] = [0, 0, 0]
  let failed: SeedRun | null = null
  let said = began
  const progress = () => {
    const seconds = (performance.now() - began) / 1000
    const hours = simulated / 3.6e9
    return `${runs} runs, ${(runs / seconds).toFixed(1)} runs/s, ${hours.toFixed(2)} simulated hours, ${Math.round(simulated / 1e6 / seconds)} simulated s/s, ${records} records`
  }
  await Promise.all(
    Array.from({ length: share.every }, (_, i) => {
      const workerData: Share = { ...share, from: share.from + i }
      const worker = new Worker(import.meta.filename, { workerData })
      worker.on('message', (told: SeedResult) => {
        runs++
        simulated += told.run.at
        records += told.run.records
        addCoverage(coverage, told.coverage)
        if (told.run.finding !== null && (failed === null || told.run.seed < failed.seed))
          failed = told.run
        if (failed !== null) void worker.terminate()
        if (performance.now() - said < 10_000) return
        said = performance.now()
        console.log(progress())
      })
      return new Promise<void>((resolve, reject) => {
        worker.on('error', reject)
        worker.on('exit', () => resolve())
      })
    }),
  )
  console.log(`${progress()}\n\nSeen:\n${table(coverage)}`)
  const never = unseen(coverage)
  if (never.length > 0) console.log(`\nNever seen: ${never.join(', ')}`)
  return failed
}

/** Each thread runs every n-th seed, where n is the number of threads. */
export function fuzzShare(): void {
  const { from, to, every, change }: Share = workerData
  for (let seed = from; seed <= to; seed += every) {
    const coverage = newCoverage()
    const told: SeedResult = { run: runSeed(seed, coverage, change), coverage }
    parentPort?.postMessage(told)
    if (told.run.finding !== null) return
  }
}

function table(coverage: Coverage): string {
  const cells = [...coverage].map(
    ([sight, times]) => `${sight.padEnd(26)}${String(times).padStart(9)}`,
  )
  const rows = Math.ceil(cells.length / 3)
  const row = (i: number) => [cells[i], cells[i + rows], cells[i + 2 * rows]].filter(Boolean)
  return Array.from({ length: rows }, (_, i) => `  ${row(i).join('   ')}`).join('\n')
}

function printFailure({ seed, finding }: SeedRun, change: Partial<Rules>): void {
  const plan = drawPlan(seed, change)
  console.log(`\nSeed ${seed} fails: ${finding?.what}: ${finding?.detail}\n`)
  console.log(printPlan(plan).join('\n'))
  const small = shrink(plan)
  const header = headerOf(small.plan)
  console.log(
    `\nThe smallest plan found in ${small.runs} runs that fails alike, with ${small.run.records.length} records instead of ${runPlan(plan, newCoverage()).records.length}:`,
    `${small.run.finding?.what}: ${small.run.finding?.detail}\n`,
  )
  console.log(printPlan(small.plan).join('\n'))
  console.log(
    `\nWhat happened there last:\n${printRecording(header, small.run.records, 60).join('\n')}`,
  )
  const folder = join('node_modules', '.cache', 'fuzz')
  mkdirSync(folder, { recursive: true })
  const file = join(folder, `seed-${seed}.json`)
  writeFileSync(file, JSON.stringify({ plan: small.plan, header, records: small.run.records }))
  console.log(`\nIts plan and its recording are in ${file}.`)
}

/**
 * Prints for each rule which seed and which invariant reveal that it is off. The rules in `stories` need an
 * order of events that is too rare for random runs.
 */
function printMutants(): void {
  for (const mutant of mutants) {
    const found = findMutant(mutant)
    const by = found === null ? 'not found' : `seed ${found.seed}: ${found.finding.what}`
    console.log(`${mutant.rule.padEnd(30)} ${by}`)
  }
  console.log(`All others are found by a story each: src/sim/testing/mutant-stories.ts.`)
}
