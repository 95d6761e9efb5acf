import type { Rules } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import type { AppliedRecord } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { drawPlan } from '../draw-plan'
import { headerOf } from '../simulation'
import { simulatedSteps } from './simulated-steps'

export interface ToldStep extends AppliedRecord {
  readonly before: World
}

/** Every record of a seed's run, with the world before it. */
export function* toldRun(seed: number, change: Partial<Rules> = {}): Generator<ToldStep> {
  let before = newWorld(headerOf(drawPlan(seed, change)))
  for (const { record, applied } of simulatedSteps(seed, Infinity, change)) {
    yield { record, applied, before }
    before = applied.world
  }
}
