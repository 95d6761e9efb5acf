import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { storageKeys } from '../../../runtime/storage/keys'
import { openStored } from '../../../runtime/storage/stored'
import { openApp, sees } from '../../app/testing/open-app'
import { all, attributesOf, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { DialogContext } from '../../parts/Dialog'
import { Pane } from './Pane'
import { Screen } from './Screen'

function open(address: string, width: number, height: number) {
  const only = createElement(DialogContext, { value: () => {} }, createElement(Screen))
  return openApp(address, { header: plainHeader, size: { width, height }, only })
}

const landmarks = {
  headline: '[data-testid=headline]',
  views: '[aria-label=View]',
  command: '#command-line',
  logs: '[role=grid]',
  breakpoints: '#stop-when',
  chaos: '[aria-label=Chaos]',
  events: '#feed-title',
  ring: '.react-flow',
}

/** The landmarks in each part of the screen, such as `main: headline ring`. */
function layout(): readonly string[] {
  return all('main, aside').map((part) => {
    const inside = Object.entries(landmarks).filter(([, selector]) => part.querySelector(selector))
    return `${part.getAttribute('aria-label') ?? 'main'}: ${inside.map(([name]) => name).join(' ')}`
  })
}

const tabs = '[role=tablist][aria-label=Panels] button'

describe('the screen', () => {
  it('has three columns when it is wide, and shows the chosen view', async () => {
    const app = await open('#/debug', 1440, 900)
    await sees('Breakpoints')
    await becomes(layout, [
      'Controls: breakpoints',
      'main: headline views command ring',
      'Details: logs events',
    ])
    await seesTexts('#debug-panel :is(h2, h3)', ['Breakpoints', 'Next events'])
    await seesTexts('[aria-label=View] button', ['Ring', 'Space-time', 'History'])
    expect(attributesOf('[data-pane]', 'data-pane')).toEqual(['controls', 'details', 'logs'])
    await app.cluster.goTo(1)
    await app.cluster.fork()
    await app.press('Compare')
    await one('[aria-label="First branch"]')
    await becomes(layout, ['Controls: breakpoints', 'main: headline views', 'Details: events'])
    await seesTexts('[aria-label=View] [aria-pressed=true]', ['Compare'])
    expect(attributesOf('[data-pane]', 'data-pane')).toEqual(['controls', 'narrowDetails'])
    await app.press('Branches')
    await seesTexts('#debug-panel :is(h2, h3)', ['Branches 2 branches'])
    expect(location.hash).toEqual('#/debug/branches')
  })

  it('has the logs below the ring on a tablet', async () => {
    await open('#/sandbox', 900, 760)
    await becomes(layout, ['main: headline views logs ring', 'Panels: command chaos'])
    expect(textsOf(tabs)).toEqual(['Control', 'Events', 'Inspect'])
  })

  it('moves the logs and the command line into the panel of a phone in landscape', async () => {
    await open('#/debug', 844, 390)
    await sees('Breakpoints')
    await becomes(layout, ['main: headline views ring', 'Panels: command breakpoints'])
    expect(textsOf(tabs)).toEqual(['Debug', 'Logs', 'Events', 'Inspect'])
  })

  it('shows one panel on a phone, and opens Inspect for a selection', async () => {
    const app = await open('#/sandbox', 390, 844)
    await becomes(layout, ['main: ring', 'Panels: views command chaos'])
    app.viewStore.setState({ selection: { type: 'server', server: s1 } })
    await seesTexts(`${tabs}[aria-selected=true]`, ['Inspect'])
    await one('[aria-label="Close, show all events"]')
    await app.press('Logs')
    await becomes(() => layout()[1], 'Panels: logs')
    app.viewStore.setState({ selection: { type: 'event', event: 1 } })
    expect(app.viewStore.getState().phoneTab).toBe('logs')
    await app.press('Events')
    await becomes(() => layout()[1], 'Panels: events')
  })
})

describe('a pane', () => {
  /** The harness makes every element 900 by 600 pixels. */
  async function openPane(edge: 'left' | 'right' | 'top') {
    const props = { name: 'logs', title: 'Logs', edge, children: 'entries' } as const
    const only = createElement(Pane, props)
    const app = await openApp('#/sandbox', { only })
    const splitter = await one('[role=separator]:not([aria-valuenow="0"])')
    const pane = await one('[data-pane]')
    return { ...app, splitter, state: () => [pane.textContent, pane.style.flexBasis] }
  }

  it.each([
    { edge: 'left', key: 'ArrowRight', size: '924px', share: '63' },
    { edge: 'right', key: 'ArrowRight', size: '876px', share: '63' },
    { edge: 'top', key: 'ArrowUp', size: '576px', share: '67' },
  ] as const)('at the $edge gets $size by $key', async ({ edge, key, size, share }) => {
    const { splitter, state } = await openPane(edge)
    expect(splitter.getAttribute('aria-valuenow')).toBe(share)
    fireEvent.keyDown(splitter, { key })
    await becomes(state, ['entries', size])
    fireEvent.doubleClick(splitter)
    await becomes(state, ['entries', ''])
  })

  it('follows a drag down to its least size, then folds, and is stored', async () => {
    const { splitter, state, press } = await openPane('right')
    fireEvent.pointerDown(splitter, { clientX: 100 })
    fireEvent.pointerMove(splitter, { clientX: 300 })
    await becomes(state, ['entries', '700px'])
    fireEvent.pointerMove(splitter, { clientX: 860 })
    await becomes(state, ['entries', '280px'])
    fireEvent.pointerMove(splitter, { clientX: 861 })
    fireEvent.pointerUp(splitter)
    await becomes(state, ['Logs', ''])
    expect(openStored(storageKeys.panes).read('logs')).toEqual({ size: 280, isFolded: true })
    await press('Logs')
    await becomes(state, ['entries', '280px'])
  })

  it('folds by a click on its grip or by Enter, and unfolds by the key that grows it', async () => {
    const { splitter, state } = await openPane('left')
    fireEvent.pointerDown(await one('i'), { clientX: 100 })
    fireEvent.pointerMove(splitter, { clientX: 104 })
    fireEvent.pointerUp(splitter)
    await becomes(state, ['Logs', ''])
    fireEvent.keyDown(splitter, { key: 'ArrowRight' })
    await becomes(state, ['entries', ''])
    fireEvent.keyDown(splitter, { key: 'Enter' })
    await becomes(state, ['Logs', ''])
  })
})
