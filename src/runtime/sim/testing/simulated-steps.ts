import type { Rules, ServerId } from '../../../core/raft/index'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { drawPlan } from '../draw-plan'
import { perform, type ActionContext } from '../perform'
import { createSimulation } from '../simulation'

/** The run of a seed, including its faults, as recorded steps. */
export function simulatedSteps(
  seed: number,
  most = Infinity,
  change: Partial<Rules> = {},
): readonly RecordedStep[] {
  const plan = drawPlan(seed, change)
  const steps: RecordedStep[] = []
  const simulation = createSimulation({
    ...plan,
    isJudged: false,
    watch: ({ record, applied }) => steps.push({ record, applied, event: applied.world.count }),
  })
  const retired = new Set<ServerId>()
  const context: ActionContext = {
    simulation,
    retired,
    isOver: () => false,
    onSettled: () => undefined,
  }
  let nowMs = 0
  for (const { atMs, action } of plan.actions) {
    if (steps.length >= most) break
    simulation.run(atMs - nowMs)
    nowMs = atMs
    perform(context, action)
  }
  return steps.slice(0, most)
}
