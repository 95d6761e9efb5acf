import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { expect, it, onTestFinished, vi } from 'vitest'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { setPresenting } from '../../../playground/store/navigate'
import { embedOptions } from '../../app/embed/embed-options'
import { Embed } from '../../app/embed/open-embed'
import { drawn } from '../../app/testing/clock'
import { sees, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, becomes, find, one } from '../../app/testing/read-page'
import { openSlides, says, shortLesson } from '../../app/testing/slides'
import { readingMs } from '../../player/keyframes'

const sentence = () => find('[data-testid=sentence], [data-sentence]').textContent

/** Presses the buttons that turn no step, and checks that the page stays as it is. */
async function pressOtherButtons(app: OpenedApp): Promise<void> {
  const place = () => {
    const { shown, moment, playingTo } = app.debugStore.getState()
    const { route, stage } = app.viewStore.getState()
    const { notices } = app.clusterStore.getState()
    return [sentence(), shown, moment?.event, playingTo, route, stage, notices]
  }
  const before = place()
  const target = document.activeElement ?? document.body
  for (const key of ['b', '.', 'Escape', 'Escape']) fireEvent.keyDown(target, { key })
  fireEvent.keyDown(target, { key: 'и', code: 'KeyB' })
  const reloads = [false, true].map((shiftKey) =>
    fireEvent.keyDown(target, { key: 'F5', shiftKey }),
  )
  await app.cluster.settled()
  await drawn()
  expect(place()).toEqual(before)
  const { isPresenting } = app.viewStore.getState().route
  expect(reloads).toEqual([!isPresenting, !isPresenting])
}

async function turns({ user }: OpenedApp, key: string): Promise<void> {
  const before = sentence()
  await user.keyboard(key)
  await waitFor(() => expect(sentence()).not.toBe(before))
  await becomes(() => all('[data-sentence][aria-busy=true]'), [])
}

function presents({ viewStore }: OpenedApp, isPresenting: boolean): Promise<void> {
  return becomes(() => viewStore.getState().route.isPresenting, isPresenting)
}

/** happy-dom has no full screen. */
function fakeFullScreen() {
  const show = (fullscreenElement: Element | null) => {
    Object.assign(document, { fullscreenElement })
    document.dispatchEvent(new Event('fullscreenchange'))
  }
  const requestFullscreen = vi.fn(async () => show(document.documentElement))
  Object.assign(document.documentElement, { requestFullscreen })
  Object.assign(document, { fullscreenEnabled: true })
  onTestFinished(() => {
    Object.assign(document.documentElement, { requestFullscreen: undefined })
    Object.assign(document, { fullscreenEnabled: undefined })
    show(null)
  })
  return { show, requestFullscreen }
}

it.each([
  ['a demo', '#/demo/partition'],
  ['its whole run', '#/demo/partition?panel=story'],
])('a clicker turns %s, and changes nothing else, with and without Present', async (_, address) => {
  const app = await openSlides(address)
  await one('[data-testid=sentence]')
  await presents(app, true)
  // A first key takes a talk's run to the question that is already shown.
  await app.user.keyboard('{Shift}')
  await app.cluster.settled()
  await pressOtherButtons(app)
  for (const key of ['{PageDown}', '{ArrowDown}', '{Enter}', ' ']) await turns(app, key)
  await pressOtherButtons(app)
  await app.user.keyboard('p')
  await presents(app, false)
  // The grid of the logs has keys of its own for pages.
  ;(await one('[role=grid]')).focus()
  await turns(app, '{PageDown}')
  await turns(app, '{PageUp}')
  await pressOtherButtons(app)
  expect(app.requests).toEqual([])
})

it('Enter turns a demo’s slide after What if… was clicked and left', async () => {
  const app = await openSlides('#/demo/write')
  await app.press('What if…')
  await app.press('Crash')
  await one('[role=menu]')
  await app.user.keyboard('{Escape}')
  await app.press('Back to the demo')
  await says(/^S1 leads/u)
  await turns(app, '{Enter}')
  await says(/^Client A asks/u)
})

it('a clicker goes on to the next slide if What if… was opened and nothing was chosen', async () => {
  const app = await openSlides('#/demo/write')
  await app.press('What if…')
  await says(/^Your turn/u)
  await app.user.keyboard('{PageDown}')
  await says(/^Client A asks/u)
})

it('Enter turns a step of a demo’s whole run after a menu was clicked and closed', async () => {
  const app = await openSlides('#/demo/write?panel=story')
  await app.press('Crash')
  await one('[role=menu]')
  await app.user.keyboard('{Escape}')
  await turns(app, '{Enter}')
})

it('a clicker stops at the closing slide of a lesson', async () => {
  const app = await openSlides(scenarioLink(shortLesson))
  await says('All three wait.')
  await pressOtherButtons(app)
  await app.user.keyboard('{End}')
  await says(/S3 is down/u)
  await app.user.keyboard('{PageDown}{PageDown}')
  await says(/^The end/u)
  await app.user.keyboard('{PageDown}{ArrowRight}{Enter} ')
  expect(app.viewStore.getState().route.page).toBe('lesson')
  await app.user.keyboard('{PageUp}')
  await says(/S3 is down/u)
})

it('a clicker changes nothing but the step in a frame', async () => {
  const link = scenarioLink(shortLesson)
  const only = createElement(Embed, embedOptions(new URL(link, location.origin)))
  const app = await openSlides(link, { only })
  await says('All three wait.')
  await pressOtherButtons(app)
  await turns(app, '{PageDown}')
})

it.each(['#/trace/sample', '#/learn/test-5/1'])(
  'Present goes on in %s when Esc ends the full screen, F5 fills it again, and P stops it',
  async (address) => {
    const { show, requestFullscreen } = fakeFullScreen()
    const { user, viewStore } = await openSlides(address)
    await one('[data-testid=sentence], [data-sentence]')
    setPresenting(viewStore, true)
    await becomes(() => requestFullscreen.mock.calls.length, 1)
    show(null)
    await user.keyboard('{Escape}{F5}')
    expect([viewStore.getState().route.isPresenting, requestFullscreen.mock.calls.length]).toEqual([
      true,
      2,
    ])
    show(null)
    await user.keyboard('p')
    expect(viewStore.getState().route.isPresenting).toBe(false)
  },
)

it('a frame gives ↓ back to its article after Esc, and F5 fills the screen again', async () => {
  const { show, requestFullscreen } = fakeFullScreen()
  const link = scenarioLink(shortLesson)
  const only = createElement(Embed, embedOptions(new URL(link, location.origin)))
  const { user } = await openSlides(link, { only })
  await says('All three wait.')
  await user.keyboard('p')
  await sees('Stop presenting')
  show(null)
  await drawn()
  const scrolls = fireEvent.keyDown(document.body, { key: 'ArrowDown' })
  expect(scrolls).toBe(true)
  await user.keyboard('{F5}')
  expect(requestFullscreen).toHaveBeenCalledTimes(2)
})

it('K plays a demo', async () => {
  const app = await openSlides('#/demo/partition')
  await says(/^S1 leads/u)
  await app.user.keyboard('k')
  await vi.advanceTimersByTimeAsync(readingMs(sentence()))
  await says(/^(?!S1 leads, and all)/u)
})

it('a dialog that was open before Present of Check stays usable in it', async () => {
  const app = await openSlides('#/trace/sample')
  await one('[data-testid=sentence], [data-sentence]')
  await app.user.keyboard('?')
  await app.press('Close')
  setPresenting(app.viewStore, true)
  await one('[inert]')
  await app.user.keyboard('?')
  expect((await one('dialog[open]')).closest('[inert]')).toBeNull()
})
