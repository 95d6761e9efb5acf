import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { nextEvents } from '../../../core/world/next-events'
import { select } from '../../../playground/store/selection-store'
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
    expect(textsOf('[role=tab]')).toEqual(['Story', 'Debug'])
  })

  it.each([
    ['#/debug', ['Debug', 'Next events']],
    ['#/debug/breakpoints', ['Debug', 'Breakpoints']],
    ['#/debug/branches', ['Debug', 'Branches']],
    ['#/debug/scenario', ['Scenario']],
    ['#/debug/commands', ['Commands']],
    ['#/debug/chaos', ['Chaos']],
  ])('opens %s with %s in front, and the story beside it', async (address, tabs) => {
    const app = await openApp(address, { scenario, only })
    await seesTexts(frontTab, tabs)
    await becomes(() => parts().startsWith('ring tools logs story'), true)
    await app.press('Story')
    await becomes(parts, 'ring tools logs story')
    expect(location.hash).toBe('#/sandbox')
  })

  it('has the next events and the selection in one column, which Debug opens and closes', async () => {
    const app = await openApp('#/sandbox', { scenario, only })
    const debug = await one('#tab-next')
    await app.user.click(debug)
    select(app.viewStore, { type: 'server', server: s1 })
    await becomes(parts, 'ring tools logs story selection next')
    const { world } = app.clusterStore.getState()
    await seesTexts('[data-testid=shown-state]', [
      `Event ${world?.count} commitIndex S1 0 S2 0 S3 0`,
    ])
    // A tab with the focus would take the arrow keys.
    expect(document.activeElement).toBe(document.body)
    await app.user.click(debug)
    await seesTexts('[aria-label=Debugger]', [])
  })

  it('keeps a selection while another panel is in front, in a narrow window', async () => {
    const app = await openApp('#/debug', { scenario, only, size: { width: 900, height: 760 } })
    await becomes(parts, 'ring tools logs story next')
    select(app.viewStore, { type: 'server', server: s1 })
    await becomes(parts, 'ring tools logs story selection')
    await seesTexts(frontTab, ['S1'])
    await app.press('Breakpoints')
    await becomes(parts, 'ring tools logs story breakpoints')
    await app.press('S1', await one('[role=tablist]'))
    await becomes(parts, 'ring tools logs story selection')
    await app.press('Clear the selection')
    await becomes(parts, 'ring tools logs story breakpoints')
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
    await becomes(parts, 'tools logs story selection')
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
