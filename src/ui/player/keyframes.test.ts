import { expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { bannerMs, byCues, byPace, type PlainCue } from './keyframes'

const point = { run: 0, event: 0 }
const request: PlainCue = { ...point, type: 'request' }
const timeout: PlainCue = { ...point, type: 'timeout', server: serverId('S1') }

it.each<[string, PlainCue, number, object]>([
  ['the first event', request, 0, { restMs: 600 }],
  ['the second event', request, 1, { restMs: 480 }],
  ['a late event', request, 30, { restMs: 120 }],
  ['a step of time', { ...point, type: 'step' }, 1, { restMs: 16 }],
  ['an election', timeout, 2, { restMs: 460, runsOut: 'S1' }],
])('paces %s', (_, cue, nth, wanted) => {
  const earlier = Array.from({ length: nth }, () => request)
  expect(byCues([...earlier, cue]).at(-1)).toMatchObject(wanted)
})

it('lets a timer run out within a pace only while there is time for that', () => {
  const runsOut = byPace([timeout, timeout, timeout, timeout], 3).map((each) => each.runsOut)
  expect([runsOut[0], runsOut[3]]).toEqual(['S1', undefined])
})

it('shows a banner for as long as it takes to read, within limits', () => {
  expect([10, 50, 100].map((length) => bannerMs('a'.repeat(length)))).toEqual([1400, 2000, 3000])
})
