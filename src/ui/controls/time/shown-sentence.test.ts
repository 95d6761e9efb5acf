import { beforeEach, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openStores, type Stores } from '../../parts/stores'
import { latestSentence, pastSentence } from './shown-sentence'

let stores: Stores

beforeEach(async () => {
  stores = openStores(openSimulatedCluster(plainHeader), {})
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
})

function caption(): string {
  const { debugStore, clusterStore } = stores
  return (pastSentence(debugStore.getState()) ?? latestSentence(clusterStore.getState())).text
}

async function captions(to: 'next' | 'previous', steps: number): Promise<string[]> {
  const said = [caption()]
  for (let i = 0; i < steps; i++) {
    await stores.cluster.move(to)
    said.push(caption())
  }
  return said
}

it('says what each step did, the same forwards and backwards', async () => {
  const forwards = await captions('next', 120)
  expect(await captions('previous', 120)).toEqual(forwards.toReversed())
  expect(forwards).toContain('S1 sends heartbeats to S2, S3 as the leader (§5.2).')
  expect(forwards.filter((text) => /^Time |hash/.test(text))).toEqual([])
})

it('steps over messages to a crashed server in both directions', async () => {
  await stores.cluster.request({ type: 'crash', server: s3, fault: null })
  const forwards = await captions('next', 40)
  expect(forwards.filter((text) => text.includes('its receiver has crashed'))).toEqual([])
  expect(await captions('previous', 40)).toEqual(forwards.toReversed())
})

it('names the event of an older sentence while time runs', async () => {
  await stores.cluster.request({ type: 'crash', server: s2, fault: null })
  const state = stores.clusterStore.getState()
  const world = state.world && { ...state.world, perMille: 50, count: 153 }
  const { text, event } = latestSentence({ ...state, world })
  expect(event).toBeLessThan(153)
  expect(text).toBe(`At event ${event}: S2 crashes: its memory is lost, its disk stays.`)
})
