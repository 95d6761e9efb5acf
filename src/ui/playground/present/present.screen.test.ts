import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { setPresenting } from '../../../playground/store/navigate'
import { controls, openApp, sees } from '../../app/testing/open-app'
import { all, becomes, one, seesTexts } from '../../app/testing/read-page'
import { DialogContext } from '../../parts/Dialog'
import { Present } from './Present'
import { useFullScreen } from './use-full-screen'

const scenario = 'cluster S1 S2 S3\ntimeout S1\nsettle'
const only = createElement(DialogContext, { value: () => {} }, createElement(Present))

describe('a run as a slide', () => {
  it('goes back and on by one event, and has only a way out while it is presented', async () => {
    const app = await openApp('#/sandbox', { scenario, only })
    setPresenting(app.viewStore, true)
    await app.cluster.goTo(4)
    await app.press('Next')
    await seesTexts('[data-next] + span', ['Event 6 of 16'])
    await sees('S1 becomes a candidate in term 1')
    await app.press('Back')
    await seesTexts('[data-next] + span', ['Event 4 of 16'])
    expect(controls(/^(Inspect|Menu)$/u)).toEqual([])
    await app.press('Stop presenting')
    expect(app.viewStore.getState().route.isPresenting).toBe(false)
  })

  it('has its details behind Inspect, which lead to the debugger', async () => {
    const app = await openApp('#/sandbox', { scenario, only })
    await seesTexts('h1, h1 + div', ['Raft playground', 'Safe so far'])
    expect(all('[aria-label=Inspector]')).toEqual([])
    await app.press('Inspect')
    await one('[data-inspecting=true] [aria-label=Timeline]')
    await app.press('Open in the debugger')
    expect(location.hash).toBe('#/debug')
    await app.press('Inspect')
    await seesTexts('[aria-label=Inspector]', [])
  })

  it('stops presenting when the browser leaves the full screen', async () => {
    function FullScreen() {
      useFullScreen(true)
      return 'slide'
    }
    const { viewStore } = await openApp('#/sandbox', { only: createElement(FullScreen) })
    setPresenting(viewStore, true)
    // happy-dom has no full screen.
    Object.assign(document, { fullscreenElement: null })
    await becomes(() => {
      document.dispatchEvent(new Event('fullscreenchange'))
      return viewStore.getState().route.isPresenting
    }, false)
  })
})
