import { expect, it } from 'vitest'

import type { StoryStep } from '../../../playground/story/story-step'
import { axisOf, partOf, placeAt } from './StepSlider'
import { viewOfAxis } from './story-axis'
import { xOf } from './timeline-view'

it.each([
  { why: 'a short story is whole', steps: 7, current: 6, before: 0, first: 0, count: 7 },
  { why: 'a long one shows its end', steps: 900, current: 899, before: 0, first: 861, count: 39 },
  { why: 'it stays while stepping', steps: 900, current: 870, before: 861, first: 861, count: 39 },
  { why: 'it moves on at its edge', steps: 900, current: 861, before: 861, first: 842, count: 39 },
  { why: 'the start is at the left', steps: 900, current: -1, before: 861, first: 0, count: 39 },
])('$why', ({ steps, current, before, first, count }) => {
  expect(axisOf(steps, current, 1040, before)).toEqual({ first, count })
})

it('finds the step that is drawn at a position, and the ends beyond them', () => {
  const axis = { first: 10, count: 3 }
  expect([10, 11, 12].map((place) => partOf(axis, place))).toEqual([0.25, 0.5, 0.75])
  expect([-1, 0.2, 0.6, 0.8, 2].map((part) => placeAt(axis, part))).toEqual([9, 10, 11, 12, 13])
})

it('puts the events of a lane below the dots of their steps', () => {
  const steps = [20, 30, 5000].map((event) => ({ event }) as StoryStep)
  const run = { first: { event: 0, at: 0 }, last: { event: 6000, at: 0 } }
  const view = viewOfAxis({ first: 0, count: 3 }, steps, run)
  expect([0, 20, 25, 5000, 6000].map((event) => xOf(view, 400, event))).toEqual([
    0, 100, 150, 300, 400,
  ])
})
