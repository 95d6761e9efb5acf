import { expect, it } from 'vitest'

import { faultsOf } from './nemesis'

it.each([
  ['start start stop stop start start', ['start until stop 0-3', 'start, never stopped 4-9']],
  ['kill kill start start start', ['kill until start 0-3', 'start 4-4']],
  [
    'start-partition pause stop-partition resume',
    ['start-partition until stop-partition 0-2', 'pause until resume 1-3'],
  ],
  ['bump bump bump bump', ['bump 0-1', 'bump 2-3']],
])('the rows %s are the faults %j', (rows, expected) => {
  const faults = faultsOf(
    rows.split(' ').map((f, at) => ({ f, at })),
    9,
  )
  expect(faults.map(({ label, start, end }) => `${label} ${start}-${end}`)).toEqual(expected)
})
