import { expect, it } from 'vitest'

import { axisOf, partOf, placeAt } from './StepSlider'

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
