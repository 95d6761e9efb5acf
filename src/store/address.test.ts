import { expect, it } from 'vitest'

import { placeIn } from './address'
import { ending } from './lesson-store'

it.each([
  ['#/intro', { view: { hasStarted: false } }],
  ['#/sandbox', { view: { mode: 'sandbox', hasStarted: true }, name: null }],
  ['#/debug', { view: { mode: 'debug', debugTab: 'next' } }],
  ['#/debug/branches/', { view: { mode: 'debug', debugTab: 'branches' }, name: null }],
  ['#/learn', { view: { mode: 'learn' }, name: null }],
  ['#/learn/figure-8', { name: 'figure-8', step: 1, isEditing: false }],
  ['#/learn/figure-8/0', { name: 'figure-8', step: 1 }],
  ['#/learn/figure-8/4/', { name: 'figure-8', step: 4 }],
  ['#/learn/figure-8/end', { name: 'figure-8', step: ending }],
  ['#/learn/figure-8/four', { view: { mode: 'learn' }, name: null }],
  ['#/edit/figure-8', { name: 'figure-8', isEditing: true }],
])('%s opens its place', (fragment, place) => {
  expect(placeIn(fragment)).toMatchObject(place)
})

it.each(['', '#', '#/lern', '#/debug/nothing', '#/run?v=1'])('“%s” names no place', (fragment) => {
  expect(placeIn(fragment)).toBeNull()
})
