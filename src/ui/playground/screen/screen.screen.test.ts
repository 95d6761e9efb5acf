import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { nextEvents } from '../../../core/world/next-events'
import { select } from '../../../playground/store/selection-store'
import { drawn } from '../../app/testing/clock'
import { openApp, sees } from '../../app/testing/open-app'
import { all, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { Screen } from './Screen'

const scenario = 'cluster S1 S2 S3\ntimeout S1'
const only = createElement(Screen)

const landmarks = {
  ring: '.react-flow',
  tools: '[aria-label=Tools]',
  logs: '[role=grid]',
  story: '[role=tabpanel] [aria-label=Story]',
  selection: '[aria-label=Inspector]',
  next: '#next-title',
  breakpoints: '#stop-when',
  compare: '[aria-label=Compare]',
}

/** The parts that are on the screen, in one line. */
function parts(): string {
  const shown = Object.entries(landmarks).filter(([, selector]) => all(selector).length > 0)
  return shown.map(([name]) => name).join(' ')
}

const tabs = ['Story', 'Step', 'Server', 'Breakpoints', 'Branches', 'Scenario']
const frontTab = '[role=tab][aria-selected=true]'

describe('the screen', () => {
  it.each([
    [1440, 900],
    [900, 760],
    [844, 390],
    [390, 844],
  ])('has the ring, the tools, the logs and the story at %i×%i', async (width, height) => {
    await openApp('#/sandbox', { scenario, only, size: { width, height } })
    await becomes(parts, 'ring tools logs story')
    expect(textsOf(frontTab)).toEqual(['Story'])
    expect(textsOf('[role=tab]')).toEqual(tabs)
  })

  it.each([
    ['#/debug', 'Step'],
    ['#/debug/next', 'Step'],
    ['#/debug/server', 'Server'],
    ['#/debug/breakpoints', 'Breakpoints'],
    ['#/debug/branches', 'Branches'],
    ['#/debug/scenario', 'Scenario'],
    ['#/debug/commands', 'Commands'],
    ['#/debug/chaos', 'Chaos'],
  ])('opens %s with %s in front, and without the story', async (address, tab) => {
    const app = await openApp(address, { scenario, only })
    await seesTexts(frontTab, [tab])
    await becomes(() => parts().startsWith('ring tools logs'), true)
    expect(textsOf('[role=tab]')).toEqual([...new Set([...tabs, tab])])
    expect(all(landmarks.story)).toEqual([])
    await app.press('Story')
    await becomes(parts, 'ring tools logs story')
    expect(location.hash).toBe('#/sandbox')
  })

  it.each([
    ['the first server', 'cluster S1 S2 S3', 'S1'],
    ['the leader', 'cluster S1 S2 S3\ntimeout S2\nsettle', 'S2'],
  ])('shows %s under Server while no server is selected', async (_, run, server) => {
    await openApp('#/debug/server', { scenario: run, only })
    await seesTexts(`${landmarks.selection} h2`, [server])
  })

  it('stays with the leader that is crashed under Server', async () => {
    const scenario = 'cluster S1 S2 S3\ntimeout S2\nsettle'
    const app = await openApp('#/debug/server', { scenario })
    await app.press('Crash S2', await one('[aria-label=Inspector]'))
    await sees('Restart S2', await one('[aria-label=Inspector]'))
  })

  it('shows a selected server under Server, and keeps it while another tab is in front', async () => {
    const app = await openApp('#/debug', { scenario, only })
    await becomes(parts, 'ring tools logs next')
    select(app.viewStore, { type: 'server', server: s2 })
    await becomes(parts, 'ring tools logs selection')
    await seesTexts(frontTab, ['Server'])
    expect(textsOf('[role=tab]')).toEqual(tabs)
    await app.user.click(await one('#tab-breakpoints'))
    await becomes(parts, 'ring tools logs breakpoints')
    // A tab with the focus would take the arrow keys.
    expect(document.activeElement).toBe(document.body)
    await app.press('Server', await one('[role=tablist]'))
    await seesTexts(`${landmarks.selection} h2`, ['S2'])
  })

  it('opens Why beside the story, and keeps Step in front while the user steps', async () => {
    const app = await openApp('#/debug', { scenario: `${scenario}\nsettle`, only })
    const event = app.clusterStore.getState().world?.count ?? 0
    select(app.viewStore, { type: 'event', event })
    await becomes(parts, 'ring tools logs story selection')
    await app.press('Step', await one('[role=tablist]'))
    await becomes(parts, 'ring tools logs next')
    const selected = app.viewStore.getState().selection
    await app.cluster.goTo(6)
    await becomes(() => app.viewStore.getState().selection === selected, false)
    await drawn()
    expect(textsOf(frontTab)).toEqual(['Step'])
  })

  it('shows a message on its card alone, and in a panel where there is no ring', async () => {
    const app = await openApp('#/sandbox', { scenario, only })
    await becomes(parts, 'ring tools logs story')
    const { world } = app.clusterStore.getState()
    const flying = world && nextEvents(world).find((next) => next.flying !== null)?.flying
    if (flying == null) throw new Error('no message is in flight')
    select(app.viewStore, { type: 'message', id: flying.id })
    await one('[aria-label="Selected message"]')
    expect(parts()).toBe('ring tools logs story')
    await app.press('Hold', await one('[aria-label="Selected message"]'))
    expect(app.requests).toEqual([{ type: 'hold', message: flying.id }])
    await app.press('View: Ring')
    await app.press('History')
    await becomes(parts, 'tools logs selection')
    await sees('S1 to S', await one(landmarks.selection))
    expect(textsOf(landmarks.selection).join()).not.toContain(flying.id)
  })

  it('offers Compare once there are two branches, and leaves the logs to it', async () => {
    const app = await openApp('#/sandbox', { only })
    await app.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    await app.press('View: Ring')
    await seesTexts('[role=menu] [aria-disabled=true]', ['Compare'])
    await app.cluster.goTo(1)
    await app.cluster.fork()
    await seesTexts('[role=menu] [aria-disabled=true]', [])
    await app.press('Compare')
    await one(landmarks.compare)
    expect(all('main > * > [aria-label=Logs]')).toEqual([])
  })
})
