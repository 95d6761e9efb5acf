import { Profiler, createElement, type ComponentType } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { logIndex } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import type { Selection } from '../../../playground/store/selection-store'
import { drawn } from '../../app/testing/clock'
import { openApp, sees } from '../../app/testing/open-app'
import { Header } from '../../controls/header/Header'
import { inSandbox } from '../../picture/testing/pictures'
import { Rows } from './Rows'
import { useSteadyWorld } from '../inspector/use-steady-world'
import { Tools } from '../sandbox/Tools'
import { Panels } from './Panels'

const scenario = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=1 @S1\nsettle\nheartbeat S1\nsettle'
/** More than the longest time for which a part puts off its drawing. */
const restMs = 2000

const header = () => createElement(Header, { hasCluster: true, canPresent: true })
const rows = () => inSandbox(createElement(Rows))
const panels = () => createElement(Panels, { className: undefined, hasTitle: true })

/** Stands for the panels of a server and a link, apart from their timers and counts of messages. */
function SteadyPanel() {
  return `S2 is ${useSteadyWorld()?.servers[s2]?.status}`
}

/** Lets the clock of the test run until every part has drawn what it will. */
async function rested(): Promise<void> {
  await vi.advanceTimersByTimeAsync(restMs)
  await drawn()
}

interface Case {
  readonly name: string
  readonly Part: ComponentType
  readonly text: string
  readonly address?: string
  readonly selection?: Selection
}

const entry: Selection = { type: 'entry', server: s2, index: logIndex(1) }
const cases: readonly Case[] = [
  { name: 'the header', Part: header, text: 'Safe so far' },
  { name: 'the tools', Part: Tools, text: 'Partition' },
  { name: 'the rows', Part: rows, text: 'x=1' },
  { name: 'the story', Part: panels, text: 'S1 wins' },
  {
    name: 'the breakpoints',
    Part: panels,
    text: 'Time pauses when',
    address: '#/debug/breakpoints',
  },
  { name: 'the commands', Part: panels, text: 'put x=1', address: '#/debug/commands' },
  { name: 'the panel of an entry', Part: panels, text: 'Show S2', selection: entry },
  { name: 'the world of a panel', Part: SteadyPanel, text: 'S2 is up' },
]

describe('a heartbeat', () => {
  it.each(cases)('does not render $name', async ({ Part, text, address, selection = null }) => {
    let renders = 0
    const part = createElement(Part)
    const only = createElement(Profiler, { id: 'part', onRender: () => renders++ }, part)
    const app = await openApp(address ?? '#/sandbox', { scenario, only, view: { selection } })
    const shownEvent = () => app.clusterStore.getState().world?.count ?? 0
    await sees(text)
    await rested()
    const before = { renders, event: shownEvent() }
    expect(before.renders).toBeGreaterThan(0)
    await app.cluster.request({ type: 'timeout', server: s1, timer: 'heartbeat' })
    for (let i = 0; i < 4; i++) await app.cluster.request({ type: 'step' })
    await rested()
    expect(shownEvent()).toBeGreaterThanOrEqual(before.event + 5)
    expect(renders).toBe(before.renders)
  })
})
