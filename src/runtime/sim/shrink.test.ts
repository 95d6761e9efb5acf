import { expect, it } from 'vitest'

import { newWorld } from '../../core/world/new-world'
import { refold } from '../../core/world/refold'
import { newCoverage } from './coverage'
import { drawPlan } from './draw-plan'
import { printPlan } from './print-run'
import { runPlan } from './run-plan'
import { shrink } from './shrink'
import { headerOf } from './simulation'

/** A plan that fails because a rule is off. */
const failing = drawPlan(33, { voteOnlyForUpToDateLog: false })

it('cuts a failing plan down to one that fails alike, the same each time', () => {
  const whole = runPlan(failing, newCoverage())
  const [small, again] = [shrink(failing, 60), shrink(failing, 60)]
  expect(whole.finding).toMatchObject({ what: 'Leader Completeness' })
  expect(small.run.finding).toMatchObject({ what: 'Leader Completeness' })
  expect(small.plan.actions.length).toBeLessThan(failing.actions.length / 4)
  expect(small.run.records.length).toBeLessThan(whole.records.length)
  expect(printPlan(again.plan)).toEqual(printPlan(small.plan))
})

it('prints a plan and keeps it whole: read back, it is the same run', () => {
  const read: typeof failing = JSON.parse(JSON.stringify(failing))
  const [run, other] = [failing, read].map((plan) => runPlan(plan, newCoverage()))
  expect(other?.digest).toBe(run?.digest)
  expect(refold(newWorld(headerOf(read)), other?.records ?? [])).toBe(run?.digest)
})

it('leaves a plan that does not fail as it is', () => {
  const sound = drawPlan(3)
  expect(shrink(sound, 10).plan).toEqual(sound)
})
