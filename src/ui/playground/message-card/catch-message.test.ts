import { expect, it } from 'vitest'

import type { Cluster } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { queueOf } from '../../../runtime/cluster/paused'
import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openStores } from '../../parts/stores'
import { catchMessage, sendAndClose } from './catch-message'

it('takes back the arrival of a message, so that it can be dropped in the same branch', async () => {
  const simulated = openSimulatedCluster(plainHeader)
  const asked: string[] = []
  const request: Cluster['request'] = async (each) => {
    asked.push(each.type)
    // The simulator has no clock.
    return each.type === 'play' ? { type: 'accepted' } : simulated.request(each)
  }
  const stores = openStores({ ...simulated, request }, {})
  const { cluster, clusterStore, viewStore } = stores
  const inFlight = () => {
    const { world } = clusterStore.getState()
    return world === null ? [] : queueOf(world).map(({ id }) => id)
  }
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  const [id] = inFlight()
  if (id === undefined) throw new Error('S1 asks for votes.')
  await cluster.request({ type: 'deliver', message: id })
  expect(inFlight()).not.toContain(id)

  await catchMessage(stores, id)
  expect(inFlight()).toContain(id)
  expect(viewStore.getState().selection).toEqual({ type: 'message', id })

  asked.length = 0
  await sendAndClose(stores, [{ type: 'drop', message: id }])
  expect(asked).toEqual(['drop', 'play'])
  expect(inFlight()).not.toContain(id)
  expect(cluster.state().branches.map(({ name }) => name)).toEqual(['main'])
})
