import { expect, it, vi } from 'vitest'

import { patiently } from '../../../core/lib/testing/patiently'
import { newWorld } from '../../../core/world/new-world'
import { drawnRecords } from '../../../playground/testing/drawn-run'
import { playedCluster } from '../../../playground/testing/played-cluster'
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

it('plays on with one press where a violation has stopped time', async () => {
  const { header, records } = drawnRecords(15)
  const running = { type: 'speed', perMille: 1000, at: newWorld(header).at } as const
  const played = playedCluster(header, [running, ...records])
  const request = vi.spyOn(played, 'request')
  const stores = openStores(played, {})
  const playback = startPlayback(stores)
  played.tell(10)
  played.judge([{ invariant: 'Election Safety', detail: '', event: 7 }])
  await patiently(() => expect(stores.debugStore.getState().moment?.event).toBe(7))
  playback.getState().send({ type: 'toggle' })
  await patiently(() => expect(request).toHaveBeenLastCalledWith({ type: 'play' }))
  expect(stores.cluster.state()).toMatchObject({ moment: null, branches: [{}] })
})

it('pauses a replay at that violation, and does not play on', async () => {
  const { header, records } = drawnRecords(15)
  const running = { type: 'speed', perMille: 1000, at: newWorld(header).at } as const
  const played = playedCluster(header, [running, ...records])
  const stores = openStores(played, {})
  const playback = startPlayback(stores)
  played.tell(10)
  played.judge([{ invariant: 'Election Safety', detail: '', event: 7 }])
  await patiently(() => expect(stores.debugStore.getState().moment?.event).toBe(7))
  await stores.cluster.goTo(3)
  playback.getState().send({ type: 'toggle' })
  await stores.cluster.goTo(7)
  playback.getState().send({ type: 'toggle' })
  expect(playback.getState().isReplaying).toBe(false)
  expect(stores.cluster.state()).toMatchObject({ stop: { event: 7 }, work: null })
})
