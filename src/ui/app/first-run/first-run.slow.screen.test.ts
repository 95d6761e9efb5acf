import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { lastIndex, serverId } from '../../../core/raft/index'
import { leaderOf, logOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { navigate } from '../../../playground/store/navigate'
import { debugPage, lessonPage, parseRoute, type Page } from '../../../route'
import { Loading } from '../App'
import { drawn } from '../testing/clock'
import { controls, openApp, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, find } from '../testing/read-page'
import { openSlides } from '../testing/slides'
import { isGreeted, showFirstFrame } from './first-frame'
import { firstFrameHtml } from './first-frame-html'

const speedOf = (app: OpenedApp) =>
  app.requests.findLast((request) => request.type === 'setSpeed')?.speed

/** Lets the paused servers run event by event, until the condition holds. */
async function runUntil(app: OpenedApp, isThere: () => boolean): Promise<void> {
  for (let events = 0; !isThere(); events++) {
    expect(events).toBeLessThan(2000)
    await app.cluster.request({ type: 'step' })
    await app.cluster.caughtUp()
  }
}

function roleOf(app: OpenedApp, id: string) {
  return app.clusterStore.getState().world?.servers[serverId(id)]?.server?.raft.role.type
}

const worldOf = ({ clusterStore }: OpenedApp) => clusterStore.getState().world as World

/** What the first page must leave as it was. */
function summaryOf(app: OpenedApp) {
  const { servers, clients, links } = worldOf(app)
  const { live, own } = app.cluster.state()
  return {
    isOwn: live === own,
    servers: Object.values(servers).map((slot) => [slot.status, lastIndex(logOf(slot))]),
    waiting: Object.values(clients).flatMap(({ pending }) => pending),
    cuts: links.cuts,
  }
}

const timeOut = (app: OpenedApp, id: string) =>
  app.cluster.request({ type: 'timeout', server: serverId(id), timer: 'election' })

async function elect(app: OpenedApp, id: string): Promise<void> {
  await timeOut(app, id)
  await runUntil(app, () => roleOf(app, id) === 'leader')
}

/** Opens the first page over the visitor's own cluster, and waits for the new servers. */
async function openWithLeader() {
  const app = await openSlides('#/sandbox')
  await app.cluster.request({ type: 'crash', server: serverId('S5'), fault: null })
  await elect(app, 'S4')
  const before = summaryOf(app)
  navigate(app.viewStore, { page: 'intro' })
  await waitFor(() => expect(summaryOf(app).isOwn).toBe(false))
  await elect(app, 'S1')
  await sees('Five servers keep one log. S1 leads. Crash it.')
  return { app, before }
}

const darkButton = () => find('main .ink')
const isWaiting = () => darkButton().getAttribute('aria-disabled') === 'true'

async function crashLeader(app: OpenedApp): Promise<void> {
  await app.press('Crash the leader')
  await sees('The leader has crashed. The others will replace it…')
}

async function replaceLeader(app: OpenedApp): Promise<void> {
  await timeOut(app, 'S2')
  expect([textOf(darkButton()), isWaiting()]).toEqual(['Crash the leader', true])
  const leader = () => leaderOf(worldOf(app))
  await runUntil(app, () => leader() !== null)
  await sees(`The others elected ${leader()}. It is the new leader.`)
  await waitFor(() => expect(textOf(darkButton())).toBe('Raft in 15 minutes'))
}

describe('the first page', () => {
  it('tells of the crash and the new leader, and the focused button leads on to Raft in 15 minutes', async () => {
    const { app, before } = await openWithLeader()
    darkButton().focus()
    await crashLeader(app)
    await replaceLeader(app)
    await waitFor(() => expect(textOf(find('[data-announcer]'))).toMatch(/elected S\d/u))
    expect([document.activeElement, isWaiting()]).toEqual([darkButton(), false])
    expect([location.hash, ...controls('Raft in 15 minutes')]).toEqual(['#/intro', darkButton()])
    await app.press('Raft in 15 minutes')
    await arrivesAt('#/learn/in-15-minutes')
    await waitFor(() => find('[data-testid=lesson-text]:not(:empty)'))
    navigate(app.viewStore, { page: 'sandbox' })
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
  })

  it.each([
    ['before the crash', []],
    ['without a leader', [crashLeader]],
    ['with a new leader', [crashLeader, replaceLeader]],
  ])('leaves the visitor’s cluster as it was when it is left %s', async (_, parts) => {
    const { app, before } = await openWithLeader()
    for (const part of parts) await part(app)
    await app.press('Open the sandbox')
    await arrivesAt('#/sandbox')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
    expect(speedOf(app)).toBe(0.05)
  })

  it.each<[string, Request]>([
    ['check quorum', { type: 'setOptions', options: { checkQuorum: true } }],
    ['a crashed server', { type: 'crash', server: serverId('S5'), fault: null }],
  ])('works at the bare address over a cluster with %s', async (_, change) => {
    const app = await openSlides('', { view: { route: { page: 'intro', isPresenting: false } } })
    await elect(app, 'S4')
    await app.cluster.request(change)
    await sees('S4 leads. Crash it.')
    const before = summaryOf(app)
    expect(before.isOwn).toBe(true)
    await app.press('Crash the leader')
    await waitFor(() => expect(summaryOf(app).isOwn).toBe(false))
    await timeOut(app, 'S1')
    await runUntil(app, () => ['leader', undefined].includes(roleOf(app, 'S1')))
    await sees('The leader has crashed')
    await waitFor(() => expect(roleOf(app, 'S1')).toBeUndefined())
    await replaceLeader(app)
    await app.press('Open the sandbox')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
  })

  it('stays for a visitor who comes back while it still returns to the own cluster', async () => {
    const { app } = await openWithLeader()
    let finish = (): void => {}
    const returning = vi.spyOn(app.cluster, 'backToOwn')
    returning.mockReturnValueOnce(new Promise((resolve) => (finish = resolve)))
    await app.press('Open the sandbox')
    await waitFor(() => expect(returning).toHaveBeenCalled())
    navigate(app.viewStore, { page: 'intro' })
    await sees('Crash the leader')
    finish()
    await drawn()
    expect(app.viewStore.getState().route.page).toBe('intro')
  })

  it('leaves the visitor’s cluster as it was when it is left by the header', async () => {
    const { app, before } = await openWithLeader()
    await app.press('Crash the leader')
    await sees('The leader has crashed')
    await app.press('Lab')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
  })

  it.each(['', '?greeting=off', '?speed=0'])(
    'leaves a script that opens %s#/intro with its own cluster',
    async (query) => {
      const { cluster, requests } = await openSlides(`${query}#/intro`, { header: plainHeader })
      await cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
      await cluster.runUntil({ type: 'role', server: serverId('S1'), role: 'leader' })
      await sees('Your cluster keeps one log. S1 leads. Crash it.')
      expect(cluster.state().branches).toHaveLength(1)
      expect(requests).not.toContainEqual({ type: 'play' })
    },
  )

  it.each([
    ['Raft in 15 minutes', '#/learn/in-15-minutes'],
    ['Open the sandbox', '#/sandbox'],
  ])('has nothing to crash before an election, and offers “%s”', async (way, address) => {
    const app = await openSlides('#/sandbox')
    navigate(app.viewStore, { page: 'intro' })
    await waitFor(() => expect(summaryOf(app).isOwn).toBe(false))
    await app.cluster.caughtUp()
    await drawn()
    await sees('Five servers elect')
    expect(isWaiting()).toBe(true)
    await app.press(way)
    await arrivesAt(address)
  })
})

function addToPage(html: string): HTMLElement {
  const element = document.body.appendChild(document.createElement('div'))
  element.innerHTML = html
  onTestFinished(() => element.remove())
  return element
}

describe('before the app has arrived', () => {
  const at = (address: string) => new URL(address, 'https://example.org/raft/')

  it.each([
    ['', true],
    ['#top', true],
    ['?greeting=on', true],
    ['?greeting=off', false],
    ['#/sandbox', false],
    ['?embed', false],
    ['?present', false],
  ])('a new visitor to “%s” is greeted: %s', (address, isIt) => {
    expect(isGreeted(at(address))).toBe(isIt)
  })

  const html = firstFrameHtml()
  const brokenLink = '#/run?d=abc'
  const places = (inside: Element) => [
    ...all('[data-place]', inside).map(({ style }) =>
      [style.left, style.top, style.width].join(' '),
    ),
    ...all('[data-link] path', inside).map((path) => path.getAttribute('d')),
  ]

  it.each([
    ['', null, 'Five servers elect a leader…'],
    ['#/debug', null, 'Starting your cluster…'],
    ['#/learn', null, null],
    ['?embed', null, null],
    ['', { hasStarted: true }, 'Starting your cluster…'],
    ['', { hasStarted: true, mode: 'learn' }, null],
    ['#/sandbox', { hasStarted: true, mode: 'learn' }, 'Starting your cluster…'],
    [brokenLink, null, 'Opening the run…'],
    [`?present${brokenLink}`, { hasStarted: true, mode: 'learn' }, 'Opening the run…'],
    [`?embed${brokenLink}`, null, null],
  ])('“%s” with the stored view %j shows “%s”', (address, view, heading) => {
    if (view !== null) localStorage.setItem('raft-view/%2Fraft%2F/view', JSON.stringify(view))
    const frame = find('#first-frame', addToPage(html))
    const isShown = heading !== null
    expect([showFirstFrame(at(address)), frame.hidden]).toEqual([isShown, !isShown])
    if (!isShown) return
    expect(all('h1', frame).map(textOf)).toEqual([heading])
    expect(all('[data-server]', frame)).toHaveLength(5)
    // They would have no places.
    expect(all('[data-label]', frame)).toEqual([])
  })

  it('the text about JavaScript covers the frame only if the app fails to load', () => {
    const advice = find('.not-started', addToPage(`${html}<p class="not-started"></p>`))
    showFirstFrame(at(brokenLink))
    expect(advice.style.visibility).toBe('hidden')
    dispatchEvent(new Event('unhandledrejection'))
    expect(advice.style.visibility).toBe('')
  })

  it('the app goes on with the same picture while it opens a link', async () => {
    const page = addToPage(html)
    showFirstFrame(at(brokenLink))
    const early = [textOf(find('main')), ...places(page)]
    page.remove()
    let answer: (response: Response) => void = () => {}
    vi.spyOn(globalThis, 'fetch').mockReturnValue(new Promise((resolve) => (answer = resolve)))
    await openSlides('#/run?file=./run.raft')
    await waitFor(() => expect(fetch).toHaveBeenCalled())
    await waitFor(() => expect([textOf(find('main')), ...places(document.body)]).toEqual(early))
    answer(new Response('', { status: 404 }))
    await sees('This link could not be opened.')
  })

  it('the servers stand where the app will draw them, in the stored theme', async () => {
    localStorage.setItem('raft-view/view', JSON.stringify({ theme: 'dark' }))
    onTestFinished(() => document.documentElement.removeAttribute('data-theme'))
    const page = addToPage(html)
    showFirstFrame(at(''))
    expect(document.documentElement.dataset['theme']).toBe('dark')
    const early = places(page)
    page.remove()
    await openSlides('#/intro')
    await waitFor(() => expect(all('[data-place]')).toHaveLength(5))
    await waitFor(() => expect(places(document.body)).toEqual(early))
  })
})

const scenarioLink = '#/scenario?text=cluster%20S1'

it.each<[string, Page, string]>([
  ['a link', parseRoute(scenarioLink) as Page, 'Opening the run…'],
  ['its run', debugPage('next', scenarioLink), 'Opening the run…'],
  ['its lesson', lessonPage(scenarioLink), 'Opening the run…'],
  ['a lesson of the course', lessonPage('in-15-minutes'), 'Loading…'],
])('while the code of %s loads, the page says so', async (_, page, text) => {
  await openApp('#/sandbox', { only: createElement(Loading, { page }) })
  await sees(text)
})
