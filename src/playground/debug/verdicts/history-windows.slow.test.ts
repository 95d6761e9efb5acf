import { expect, it } from 'vitest'

import type { RuleName } from '../../../core/raft/rule-table'
import { newWorld } from '../../../core/world/new-world'
import { recordedStep } from '../../../core/world/recorded-step'
import { newWindow, operationsOf } from '../../../linearizability/client-windows'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import { newCoverage } from '../../../runtime/sim/coverage'
import { drawPlan } from '../../../runtime/sim/draw-plan'
import { runPlan } from '../../../runtime/sim/run-plan'
import { headerOf } from '../../../runtime/sim/simulation'
import { addStep, resultOf, unchecked } from './history-windows'

/** For each size of the windows, whether they find a wrong answer in a fuzzed run. */
function findsWrongAnswer(seed: number, ruleOff: RuleName | null, sizes: readonly number[]) {
  const plan = drawPlan(seed, ruleOff === null ? {} : { [ruleOff]: false })
  const first = newWorld(headerOf(plan))
  let world = first
  const steps = runPlan(plan, newCoverage()).records.map((record) => {
    const step = recordedStep(world, record)
    world = step.applied.world
    return step
  })
  return sizes.map((size) => {
    const all = { cursor: first.count, windows: [unchecked(newWindow(first))] }
    for (const step of steps) addStep(all, step, size)
    for (const part of all.windows)
      if (part.content !== null) part.result = findWrongAnswers(operationsOf(part.content))
    return resultOf(all).wrong.length > 0
  })
}

const seeds = Array.from({ length: 6 }, (_, i) => i + 1)

it.each(seeds.flatMap((seed) => [[seed, null] as const, [seed, 'confirmReads'] as const]))(
  'small windows accuse fuzzed run %i only if a single window does (rule off: %s)',
  (seed, rule) => {
    const [whole, ...small] = findsWrongAnswer(seed, rule, [Infinity, 2, 10])
    expect(small.filter((isWrong) => isWrong && whole === false)).toEqual([])
  },
)
