import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { serverId } from '../../core/raft/index'
import { emptyClusterState, windowsStore } from '../../playground/store/cluster-store'
import { popOut } from './pop-out'

const s1 = serverId('S1')
const store = createStore(() => emptyClusterState)

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('location', new URL('http://localhost/'))
  vi.stubGlobal('open', () => null)
  store.setState(emptyClusterState)
  popOut([s1], store)
})

afterEach(() => {
  windowsStore.setState({ servers: [] })
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

it('withdraws the warning when the window opens late', () => {
  vi.runAllTimers()
  expect(store.getState().notices[0]?.text).toContain('No window has opened for S1.')
  windowsStore.setState({ servers: [s1] })
  expect(store.getState().notices).toEqual([])
})

it('does not warn about a window that opened and was closed', () => {
  windowsStore.setState({ servers: [s1] })
  windowsStore.setState({ servers: [] })
  vi.runAllTimers()
  expect(store.getState().notices).toEqual([])
})
