import { newCoverage } from '../../runtime/sim/coverage'
import { drawPlan } from '../../runtime/sim/draw-plan'
import { runPlan } from '../../runtime/sim/run-plan'
import { newWorld } from '../../core/world/new-world'
import type { RunHeader, WorldRecord } from '../../core/world/record'
import { recordedStep, type RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'

/**
 * A simulated run with load and faults that depend on the seed. Returns each event with the world before it.
 */
export function drawnRun(
  seed: number,
): readonly { readonly before: World; readonly step: RecordedStep }[] {
  const { header, records } = drawnRecords(seed)
  let world = newWorld(header)
  return records.map((record) => {
    const before = world
    const step = recordedStep(before, record)
    world = step.applied.world
    return { before, step }
  })
}

/** The same as a recording. */
export function drawnRecords(seed: number): {
  readonly header: RunHeader
  readonly records: readonly WorldRecord[]
} {
  const plan = drawPlan(seed)
  const { servers, spares, options, rules, links } = plan
  const first = { servers, spares, options, rules, links }
  const run = `seed-${seed}`
  const header: RunHeader = {
    format: 1,
    build: 'simulation',
    run,
    parent: null,
    seed,
    ...first,
    image: null,
  }
  return { header, records: runPlan(plan, newCoverage()).records }
}
