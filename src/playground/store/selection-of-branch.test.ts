import { beforeEach, describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { serverId } from '../../core/raft/index'
import { newWorld } from '../../core/world/new-world'
import { plainHeader } from '../../core/world/testing/header'
import { createClusterStore } from './cluster-store'
import { createDebugStore } from './debug-store'
import { dropForeignSelection } from './selection-of-branch'
import { createViewStore, select, type Selection, type ViewStore } from './selection-store'

const [s1, s5] = [serverId('S1'), serverId('S5')]
const server = (id: typeof s1): Selection => ({ type: 'server', server: id })
const event = (number: number): Selection => ({ type: 'event', event: number })

let debug: Debugger
let view: ViewStore

beforeEach(async () => {
  debug = openDebugger(openSimulatedCluster(plainHeader))
  view = createViewStore({})
  dropForeignSelection(view, createDebugStore(debug), createClusterStore(debug))
  await debug.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 12; i++) await debug.move('next')
})

/** Begins a run of three servers that shares no events with the one before, as a scenario does. */
const beginAnother = () =>
  debug.load(newWorld({ ...plainHeader, run: 'other', servers: plainHeader.servers.slice(0, 3) }))

describe('what is selected', () => {
  it.each<{ selection: Selection; isKept: boolean; why: string }>([
    { selection: event(12), isKept: false, why: 'its event 12 is another one, or none' },
    { selection: { type: 'link', a: s1, b: s5 }, isKept: false, why: 'it may have no such link' },
    { selection: server(s5), isKept: false, why: 'it has no such server' },
    { selection: server(s1), isKept: true, why: 'it has one of that name' },
  ])('in another run, $selection.type: $why', async ({ selection, isKept }) => {
    select(view, selection)
    await beginAnother()
    expect(view.getState().selection).toEqual(isKept ? selection : null)
  })

  it('stays in a fork as far as both have it in common', async () => {
    await debug.goTo(10)
    select(view, event(10))
    await debug.fork()
    expect(view.getState().selection).toEqual(event(10))
    for (let i = 0; i < 4; i++) await debug.move('next')
    select(view, event(12))
    await debug.backToOwn()
    expect(view.getState().selection).toBeNull()
  })

  it.each([
    { selected: 10, isKept: true },
    { selected: 11, isKept: false },
  ])('after a rewind to event 10, event $selected', async ({ selected, isKept }) => {
    select(view, event(selected))
    await debug.pauseAt(10)
    await debug.request({ type: 'crash', server: s1, fault: null })
    expect(view.getState().selection).toEqual(isKept ? event(selected) : null)
  })
})
