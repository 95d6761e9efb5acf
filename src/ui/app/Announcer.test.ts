import { expect, it } from 'vitest'

import type { RecordedStep } from '../../runtime/cluster/cluster'
import { logIndex, micros, serverId } from '../../core/raft/index'
import { emptyClusterState } from '../../playground/store/cluster-store'
import { quietly } from '../../core/world/applied'
import type { WorldRecord } from '../../core/world/record'
import { sampleWorld } from '../../core/world/testing/sample-world'
import { newsSince, tellOf } from './Announcer'

function happened(event: number, record: WorldRecord): RecordedStep {
  return { record, applied: quietly(sampleWorld()), event }
}

const crash: WorldRecord = {
  type: 'crash',
  server: serverId('S4'),
  incarnation: 1,
  lastN: 60,
  at: micros(0),
  failure: null,
  fault: null,
}
const freeze: WorldRecord = { type: 'freeze', server: serverId('S2'), at: micros(0) }
const state = { ...emptyClusterState, recent: [happened(7, freeze), happened(9, crash)] }

it('tells what happened since, in sentences', () => {
  expect(newsSince(state, 7, 'all')).toEqual(['S4 crashes: its memory is lost, its disk stays.'])
  expect(newsSince(state, 6, 'all')).toHaveLength(2)
})

it('tells nothing twice, and nothing to those who want nothing', () => {
  expect(newsSince(state, 9, 'all')).toEqual([])
  expect(newsSince(state, 0, 'off')).toEqual([])
})

it('puts what matters more than a commit last', () => {
  const committed = { type: 'committed', stored: 3, voters: 5 } as const
  const [fromIndex, toIndex] = [logIndex(4), logIndex(4)]
  const [server, at] = [serverId('S1'), micros(0)]
  const record: WorldRecord = {
    type: 'step',
    server,
    incarnation: 1,
    n: 1,
    at,
    now: at,
    inputs: [],
  }
  const decisions = [{ ...committed, fromIndex, toIndex }]
  const commit = { record, applied: { ...quietly(sampleWorld()), decisions }, event: 10 }
  const recent = [happened(9, crash), commit]
  expect(newsSince({ ...state, recent }, 8, 'all').map((text) => text.slice(0, 10))).toEqual([
    'S1 commits',
    'S4 crashes',
  ])
})

it('says the newest and how many more there were', () => {
  expect(tellOf(['One.'])).toBe('One.')
  expect(tellOf(['One.', 'Two.', 'Three.'])).toBe('Three. And 2 more.')
})
