import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { leaderOf } from '../../../core/world/queries'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { followShownRun } from '../../../playground/api/shown-run'
import type { RaftApi } from '../../../playground/api/window-raft'
import { navigate } from '../../../playground/store/navigate'
import { debugPage, lessonPage, parseRoute, type Page } from '../../../route'
import { Loading } from '../App'
import { drawn } from '../testing/clock'
import { controls, openApp, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, find, one } from '../testing/read-page'
import { openSlides } from '../testing/slides'
import { follow, reload, visit } from '../testing/visits'
import { isGreeted, showFirstFrame } from './first-frame'
import { firstFrameHtml } from './first-frame-html'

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
function sandboxOf({ places }: OpenedApp) {
  const { cluster, clusterStore } = places.sandbox
  const { live, own, branches } = cluster.state()
  const hash = worldHash(clusterStore.getState().world as World)
  return { live, own, hash, branches: branches.map(({ id, length }) => ({ id, length })) }
}

const isSandboxShown = (app: OpenedApp) => app.cluster === app.places.sandbox.cluster
const downIn = (app: OpenedApp) =>
  Object.values(worldOf(app).servers).flatMap(({ id, status }) => (status === 'down' ? [id] : []))

const timeOut = (app: OpenedApp, id: string) =>
  app.cluster.request({ type: 'timeout', server: serverId(id), timer: 'election' })

async function elect(app: OpenedApp, id: string): Promise<void> {
  await timeOut(app, id)
  await runUntil(app, () => roleOf(app, id) === 'leader')
}

/** Goes to the first page from a sandbox in which S4 leads and S5 is down. On the first page, S1 leads. */
async function openWithLeader() {
  const app = await openSlides('#/sandbox')
  await app.cluster.request({ type: 'crash', server: serverId('S5'), fault: null })
  await elect(app, 'S4')
  const before = sandboxOf(app)
  navigate(app.viewStore, { page: 'intro' })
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
    expect([isSandboxShown(app), sandboxOf(app)]).toEqual([true, before])
  })

  it.each([
    ['before the crash', []],
    ['without a leader', [crashLeader]],
    ['with a new leader', [crashLeader, replaceLeader]],
  ])('leaves the visitor’s cluster as it was when it is left %s', async (_, parts) => {
    const { app, before } = await openWithLeader()
    for (const part of parts) await part(app)
    expect([location.hash, sandboxOf(app)]).toEqual(['#/intro', before])
    await app.press('Open the sandbox')
    await arrivesAt('#/sandbox')
    expect([isSandboxShown(app), sandboxOf(app)]).toEqual([true, before])
  })

  it('leaves the visitor’s cluster as it was when it is left by the header', async () => {
    const { app, before } = await openWithLeader()
    await crashLeader(app)
    await app.press('Learn')
    await arrivesAt('#/learn')
    expect([isSandboxShown(app), sandboxOf(app)]).toEqual([true, before])
  })

  it('has five servers of its own at the bare address, whatever the sandbox has', async () => {
    const view = { route: { page: 'intro', isPresenting: false } } as const
    const app = await openSlides('', { view, header: plainHeader })
    const before = sandboxOf(app)
    await elect(app, 'S4')
    await sees('Five servers keep one log. S4 leads. Crash it.')
    await crashLeader(app)
    expect([downIn(app), location.hash, sandboxOf(app)]).toEqual([['S4'], '', before])
  })

  it('begins anew for a visitor who comes back', async () => {
    const { app } = await openWithLeader()
    await crashLeader(app)
    await replaceLeader(app)
    await app.press('Open the sandbox')
    await arrivesAt('#/sandbox')
    navigate(app.viewStore, { page: 'intro' })
    await elect(app, 'S3')
    await sees('S3 leads. Crash it.')
    expect([downIn(app), textOf(darkButton())]).toEqual([[], 'Crash the leader'])
  })

  it('goes on leading to the lesson if the new leader is lost', async () => {
    const { app } = await openWithLeader()
    await crashLeader(app)
    await replaceLeader(app)
    const server = leaderOf(worldOf(app)) ?? expect.fail('no leader')
    await app.cluster.request({ type: 'crash', server, fault: null })
    await sees('The others will replace it…')
    expect([textOf(darkButton()), isWaiting()]).toEqual(['Raft in 15 minutes', false])
  })

  it.each(['New cluster…', 'Settings…', 'HTTP console…'])(
    'opens “%s” over the sandbox',
    async (item) => {
      const { app } = await openWithLeader()
      await app.press(item)
      await arrivesAt('#/sandbox')
      await waitFor(() => find('dialog[open]'))
      expect(isSandboxShown(app)).toBe(true)
    },
  )

  it('carries out an action of the search in the sandbox, and offers none on its own servers', async () => {
    const { app } = await openWithLeader()
    app.viewStore.setState({ dialog: 'commands' })
    await one('dialog[open] [role=option]')
    expect(controls(/^Crash S\d/u, find('dialog[open]'))).toEqual([])
    const { length } = sandboxOf(app).branches[0] ?? expect.fail('no branch')
    await app.press(/^Next step/u, find('dialog[open]'))
    await arrivesAt('#/sandbox')
    await waitFor(() => expect(sandboxOf(app).branches[0]?.length).toBeGreaterThan(length))
  })

  it.each([
    ['Raft in 15 minutes', '#/learn/in-15-minutes'],
    ['Open the sandbox', '#/sandbox'],
  ])('has nothing to crash before an election, and offers “%s”', async (way, address) => {
    const app = await openSlides('#/sandbox')
    navigate(app.viewStore, { page: 'intro' })
    await app.cluster.caughtUp()
    await drawn()
    await sees('Five servers elect')
    expect(isWaiting()).toBe(true)
    await app.press(way)
    await arrivesAt(address)
  })
})

describe('a script on the first page', () => {
  it.each<[string, (raft: RaftApi) => unknown]>([
    ['ready', (raft) => raft.ready()],
    ['state', (raft) => raft.state()],
    ['until', (raft) => raft.until(() => true)],
    ['debug.state', (raft) => raft.debug.state()],
  ])(
    'opens the sandbox with %s(), so it reads the servers that it will act on',
    async (_, call) => {
      const { app } = await openWithLeader()
      const { raft } = followShownRun(app.places)
      expect(isSandboxShown(app)).toBe(false)
      await call(raft)
      expect(isSandboxShown(app)).toBe(true)
      expect(raft.state().servers.find(({ role }) => role === 'leader')?.id).toBe('S4')
      await arrivesAt('#/sandbox')
    },
  )

  it('acts on the sandbox, in the order of its calls', async () => {
    const { app } = await openWithLeader()
    const { raft } = followShownRun(app.places)
    await Promise.all([raft.crash('S2'), raft.restart('S2'), raft.crash('S3')])
    expect([isSandboxShown(app), downIn(app)]).toEqual([true, ['S3', 'S5']])
  })

  it('waits until the time of a suspended sandbox runs again', async () => {
    const { app } = await openWithLeader()
    let resume = (): void => {}
    const resuming = new Promise<void>((resolve) => (resume = resolve))
    vi.spyOn(app.places.sandbox.cluster, 'unsuspend').mockReturnValue(resuming)
    const { raft } = followShownRun(app.places)
    const crashed = raft.crash('S2')
    await drawn()
    expect(downIn(app)).toEqual(['S5'])
    resume()
    await crashed
    expect(downIn(app)).toEqual(['S2', 'S5'])
  })

  it('gets the sandbox for a request by HTTP', async () => {
    const { app } = await openWithLeader()
    const asked = await followShownRun(app.places).call(async ({ cluster }) => cluster)
    expect(asked).toBe(app.places.sandbox.cluster)
    await arrivesAt('#/sandbox')
  })

  it('waits until the sandbox is as the last visit left it', async () => {
    const first = await visit()
    await first.cluster.request({ type: 'crash', server: serverId('S2'), fault: null })
    await follow(first, '#/intro')
    const app = await reload(first)
    const { servers } = await followShownRun(app.places).raft.until(() => true)
    expect(servers.map(({ isUp }) => isUp)).toEqual([true, false, true])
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
