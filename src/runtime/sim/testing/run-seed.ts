import type { Micros, Rules } from '../../../core/raft/index'
import type { Coverage } from '../coverage'
import { drawPlan } from '../draw-plan'
import { runPlan } from '../run-plan'
import type { RunFailure } from '../simulation'

/** The result of a seed. */
export interface SeedRun {
  readonly seed: number
  /** The first failure, or null. */
  readonly finding: RunFailure | null
  /** The digest of the last world. The same seed always gives the same digest. */
  readonly digest: number
  readonly records: number
  /** How long the run was, in world time. */
  readonly at: Micros
}

/** Draws the plan of a seed, and runs it. */
export function runSeed(seed: number, coverage: Coverage, change: Partial<Rules> = {}): SeedRun {
  const { finding, digest, records, at } = runPlan(drawPlan(seed, change), coverage)
  return { seed, finding, digest, records: records.length, at }
}
