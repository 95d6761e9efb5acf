import { expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { plainHeader } from '../../../core/world/testing/header'
import { openStores } from '../../parts/stores'
import { startPlayback } from './use-playback'

it('shows a speed that chaos or a script sets while time is paused', async () => {
  const paused = openSimulatedCluster(plainHeader)
  const stores = openStores({ ...paused, request: async () => ({ type: 'accepted' }) }, {})
  const playback = startPlayback(stores)
  const { state } = playback.getState()
  await stores.cluster.request({ type: 'setSpeed', speed: 0.2 })
  expect(playback.getState()).toMatchObject({ state, perMille: 200 })
})
