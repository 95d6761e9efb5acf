import { Worker, parentPort, workerData } from 'node:worker_threads'

import type { Rules } from '../../../src/core/raft/index'
import { addCoverage, newCoverage, type Coverage } from '../../../src/runtime/sim/coverage'
import type { Found } from '../../../src/runtime/sim/oracles'
import { startProgress } from '../output'
import { fuzzers, type FuzzerName } from './fuzzers'

/** Both ends are included. */
export interface Seeds {
  readonly from: number
  readonly to: number
}

interface Task extends Seeds {
  readonly fuzzers: readonly FuzzerName[]
  readonly change: Partial<Rules>
}

export interface FailedSeed extends Found {
  readonly fuzzer: FuzzerName
  readonly seed: number
}

interface SeedResult {
  readonly seed: number
  readonly steps: number
  readonly coverage: Coverage | null
  readonly failed: FailedSeed | null
}

export interface Totals {
  runs: number
  steps: number
  seconds: number
  cpuSeconds: number
}

/** Runs seeds until one fails. The result is the lowest failing seed, however many threads run. */
export async function search(
  task: Task,
  jobs: number,
): Promise<{ totals: Totals; coverage: Coverage; failed: FailedSeed | null }> {
  const [began, cpuBefore] = [performance.now(), process.cpuUsage()]
  const showProgress = startProgress()
  const totals: Totals = { runs: 0, steps: 0, seconds: 0, cpuSeconds: 0 }
  const coverage = newCoverage()
  let failed: FailedSeed | null = null

  /** Returns whether the seeds after this one still matter. */
  function collect(result: SeedResult): boolean {
    const { user, system } = process.cpuUsage(cpuBefore)
    totals.runs++
    totals.steps += result.steps
    totals.seconds = Math.round(performance.now() - began) / 1000
    totals.cpuSeconds = (user + system) / 1e6
    if (result.coverage !== null) addCoverage(coverage, result.coverage)
    showProgress(`Seed ${result.seed} of ${task.to}: ${summaryOf(totals)}`)
    if (result.seed >= (failed?.seed ?? Infinity)) return false
    failed = result.failed ?? failed
    return true
  }

  const threads = Math.min(jobs, task.to - task.from + 1)
  if (threads === 1) runSeeds(task, 1, collect)
  else
    await Promise.all(
      Array.from({ length: threads }, (_, i) =>
        inThread({ ...task, from: task.from + i }, threads, collect),
      ),
    )
  return { totals, coverage, failed }
}

export function summaryOf({ runs, steps, seconds, cpuSeconds }: Totals): string {
  return `${runs} ${runs === 1 ? 'run' : 'runs'}, ${steps} steps in ${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} s of CPU)`
}

function runSeeds(task: Task, stride: number, report: (result: SeedResult) => void): void {
  for (let seed = task.from; seed <= task.to; seed += stride)
    for (const fuzzer of task.fuzzers) {
      const { finding, steps, coverage } = fuzzers[fuzzer].run(seed, task.change)
      const failed = finding && { fuzzer, seed, what: finding.what, detail: finding.detail }
      report({ seed, steps, coverage, failed })
      if (failed !== null) return
    }
}

/** The command line is one bundled file, whose `main.ts` calls `fuzzShare` in a thread. */
function inThread(
  task: Task,
  stride: number,
  collect: (result: SeedResult) => boolean,
): Promise<unknown> {
  const worker = new Worker(import.meta.filename, { workerData: { task, stride } })
  worker.on('message', (result: SeedResult) => {
    if (!collect(result)) void worker.terminate()
  })
  return new Promise((resolve, reject) => worker.on('error', reject).on('exit', resolve))
}

/** Runs this thread's share of the seeds. */
export function fuzzShare(): void {
  runSeeds(workerData.task, workerData.stride, (result) => parentPort?.postMessage(result))
}
