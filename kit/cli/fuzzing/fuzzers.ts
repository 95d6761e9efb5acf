import type { Rules } from '../../../src/core/raft/index'
import { drawWorld } from '../../../src/runtime/sim/clockless/draw-world'
import { recordingOf } from '../../../src/runtime/sim/clockless/recording'
import { runClockless } from '../../../src/runtime/sim/clockless/run'
import { escalate, shrinkClockless } from '../../../src/runtime/sim/clockless/shrink'
import { newCoverage, type Coverage } from '../../../src/runtime/sim/coverage'
import { drawPlan } from '../../../src/runtime/sim/draw-plan'
import type { Found } from '../../../src/runtime/sim/oracles'
import { printPlan } from '../../../src/runtime/sim/print-run'
import { runPlan } from '../../../src/runtime/sim/run-plan'
import { shrink } from '../../../src/runtime/sim/shrink'
import { headerOf } from '../../../src/runtime/sim/simulation'
import type { RunHeader, WorldRecord } from '../../../src/core/world/record'

export const fuzzerNames = ['timed', 'clockless'] as const
export type FuzzerName = (typeof fuzzerNames)[number]

interface Fuzzer {
  /** `change` switches rules off. `steps` counts the steps of servers. */
  run(
    seed: number,
    change: Partial<Rules>,
  ): { finding: Found | null; steps: number; coverage: Coverage | null }
  /** The smallest form of a failing seed. `plan` describes it in lines. */
  shrink(
    seed: number,
    change: Partial<Rules>,
  ): {
    finding: Found | null
    header: RunHeader
    records: readonly WorldRecord[]
    plan: readonly string[]
  }
}

export const fuzzers: Readonly<Record<FuzzerName, Fuzzer>> = {
  timed: {
    run(seed, change) {
      const coverage = newCoverage()
      const { finding, records } = runPlan(drawPlan(seed, change), coverage)
      return { finding, steps: records.filter(({ type }) => type === 'step').length, coverage }
    },
    shrink(seed, change) {
      const { plan, run } = shrink(drawPlan(seed, change))
      return { ...run, header: headerOf(plan), plan: printPlan(plan) }
    },
  },
  clockless: {
    run(seed, change) {
      const { finding, steps } = runClockless(drawWorld(seed, change), { seed })
      return { finding, steps, coverage: null }
    },
    shrink(seed, change) {
      const run = shrinkClockless(escalate(runClockless(drawWorld(seed, change), { seed })))
      const { finding, first, moves } = run
      const plan = [`${moves.length} moves of ${Object.keys(first.servers).join(' ')}`]
      return { finding, header: first.header, records: recordingOf(run), plan }
    },
  },
}
