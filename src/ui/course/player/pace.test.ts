import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import { bannerMs, restBefore, type MotionClock } from './pace'

const server = serverId('S1')
const crash: Request = { type: 'crash', server, fault: null }

it.each<[string, Request, number, readonly (number | string)[]]>([
  ['the first event', crash, 0, []],
  ['the second event', crash, 1, [480]],
  ['a late event', crash, 30, [120]],
  ['a step of time', { type: 'step' }, 1, [16]],
  ['an election', { type: 'timeout', server, timer: 'election' }, 2, [460, 'S1']],
  ['a heartbeat', { type: 'timeout', server, timer: 'heartbeat' }, 0, []],
])('paces %s', async (_, request, nth, wanted) => {
  const waits: (number | string)[] = []
  const wait = async (what: number | string) => void waits.push(what)
  await restBefore(request, nth, { rest: wait, runOut: wait } as unknown as MotionClock)
  expect(waits).toEqual(wanted)
})

it('shows a banner for as long as it takes to read, within limits', () => {
  expect([10, 50, 100].map((length) => bannerMs('a'.repeat(length)))).toEqual([1400, 2000, 3000])
})
