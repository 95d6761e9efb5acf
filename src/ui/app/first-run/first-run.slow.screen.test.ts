import { fireEvent } from '@testing-library/dom'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { lastIndex, serverId } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import type { World } from '../../../core/world/world'
import { navigate } from '../../../playground/store/navigate'
import { drawn } from '../testing/clock'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, find } from '../testing/read-page'
import { openSlides, stepRow } from '../testing/slides'
import { isGreeted, showFirstFrame } from './first-frame'
import { firstFrameHtml } from './first-frame-html'

const caption = () => textOf(find('[data-panel=narration] p'))
const asked = ({ requests }: OpenedApp, type: Request['type']) =>
  requests.filter((request) => request.type === type)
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

const leadersOf = (app: OpenedApp) =>
  Object.keys(worldOf(app).servers).filter((id) => roleOf(app, id) === 'leader')

/** What the introduction must leave as it was. */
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

/** Lets one event happen in each frame, until the caption has this text. */
async function runUntilSaid(app: OpenedApp, text: string): Promise<void> {
  for (let events = 0; !caption().includes(text); events++) {
    expect(events, caption()).toBeLessThan(600)
    await app.cluster.request({ type: 'step' })
    await drawn()
  }
}

/** Opens the first page over the visitor's own cluster, and waits for the servers of the introduction. */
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

/** The parts of the introduction, each with what it must say. */
const parts: readonly ((app: OpenedApp) => Promise<void>)[] = [
  async (app) => {
    await app.press('Crash the leader')
    await sees(
      /S1 has crashed\. The server whose election timer ends first asks for votes: S\d in/u,
    )
    await waitFor(() => expect(roleOf(app, 'S1')).toBeUndefined())
  },
  async (app) => {
    await timeOut(app, 'S2')
    await sees('S2 asks for votes in term 2. It has 1 and needs 3')
    await waitFor(() => expect(speedOf(app)).toBe(0.01))
  },
  async (app) => {
    await runUntil(app, () => leadersOf(app).length === 1)
    await sees(`${leadersOf(app)[0]} leads term`)
    expect(stepRow()).toBe('')
    await runUntilSaid(app, 'A majority has stored x=1, so it is committed')
    // Another server may have timed out and taken over meanwhile.
    expect([stepRow(), speedOf(app)]).toEqual([`Cut ${leadersOf(app).join()} off`, 0.05])
  },
  async (app) => {
    const [rival] = leadersOf(app)
    const earlierPuts = asked(app, 'put').length
    await app.press(`Cut ${rival} off`)
    await sees(`${rival} is cut off`)
    await waitFor(() => expect(worldOf(app).links.cuts).not.toEqual([]))
    await runUntil(app, () => leadersOf(app).length === 2)
    const winner = leadersOf(app).find((id) => id !== rival)
    await sees(`and ${rival} does not know it.`)
    await runUntilSaid(app, `Each gets a write. Only ${winner} reaches a majority`)
    expect(asked(app, 'put').slice(earlierPuts)).toMatchObject([
      { value: '2', server: rival },
      { value: '3', server: winner },
    ])
  },
  async (app) => {
    const crashed = Object.values(worldOf(app).servers).find(({ status }) => status === 'down')
    await app.press(`Heal, and restart ${crashed?.id}`)
    await sees('The network is whole again')
    await runUntilSaid(app, 'entries in place of x=2')
    expect(stepRow()).toBe('Raft in 15 minutes | Open the sandbox')
  },
]

describe('the introduction', () => {
  it.each([1, 2, 4, 5])('leaves the visitor’s cluster as it was after %i parts', async (count) => {
    const { app, before } = await openWithLeader()
    for (const part of parts.slice(0, count)) await part(app)
    await app.press(count === parts.length ? 'Open the sandbox' : 'Skip the introduction')
    await arrivesAt('#/sandbox')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
    expect(speedOf(app)).toBe(0.05)
  })

  it('goes on when the visitor crashes a server on its stage, and keeps that to itself', async () => {
    const { app, before } = await openWithLeader()
    await app.press('Crash the leader')
    await sees('S1 has crashed')
    fireEvent.click(find('button[data-server=S3]'))
    await app.press('Crash: S3')
    await waitFor(() => expect(roleOf(app, 'S3')).toBeUndefined())
    await app.press('Skip the introduction')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
  })

  it('leads on to Raft in 15 minutes', async () => {
    const { app } = await openWithLeader()
    for (const part of parts) await part(app)
    await app.press('Raft in 15 minutes')
    await arrivesAt('#/learn/in-15-minutes')
    await sees('These five circles are servers')
  })

  it('goes on to its end if the first winner is replaced at once', async () => {
    vi.spyOn(crypto, 'getRandomValues').mockReturnValue(Uint32Array.of(16))
    const { app } = await openWithLeader()
    for (const part of parts) await part(app)
    // The first write is sent again to the next leader.
    expect(asked(app, 'put')).toMatchObject(['1', '1', '2', '3'].map((value) => ({ value })))
  })

  it('keeps the replaced entry marked while its last caption stands', async () => {
    const { app } = await openWithLeader()
    for (const part of parts) await part(app)
    expect(asked(app, 'put')).toHaveLength(3)
    await app.cluster.request({
      type: 'crash',
      server: serverId(leadersOf(app)[0] ?? ''),
      fault: null,
    })
    await sees('crashed')
    await drawn()
    expect(all('[data-mark=gone]').map(textOf).join()).toContain('x=2')
  })

  it('says nothing of its own servers while it goes back to the visitor’s', async () => {
    const { app } = await openWithLeader()
    for (const part of parts.slice(0, 2)) await part(app)
    vi.spyOn(app.cluster, 'backToOwn').mockReturnValue(new Promise(() => {}))
    await app.press('Skip the introduction')
    await waitFor(() => expect(caption()).toBe('The sandbox opens, with a cluster of your own.'))
    expect(all('[aria-current=step]')).toEqual([])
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
    await sees('S1 has crashed')
    await waitFor(() => expect(roleOf(app, 'S1')).toBeUndefined())
    for (const part of parts.slice(1)) await part(app)
    await app.press('Open the sandbox')
    await waitFor(() => expect(summaryOf(app)).toEqual(before))
  })

  it('also does so when it is left by the header', async () => {
    const { app, before } = await openWithLeader()
    await app.press('Crash the leader')
    await sees('S1 has crashed')
    await app.press('Check')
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
    ['Learn it step by step', '#/learn'],
    ['Open the sandbox', '#/sandbox'],
  ])('has nothing to crash before an election, and offers “%s”', async (way, address) => {
    const app = await openSlides('#/sandbox')
    navigate(app.viewStore, { page: 'intro' })
    await waitFor(() => expect(summaryOf(app).isOwn).toBe(false))
    await app.cluster.caughtUp()
    await drawn()
    await sees('Five servers elect')
    expect(controls('Crash the leader')[0]?.matches(':disabled')).toBe(true)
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
  it.each([
    ['', null, 'the first page'],
    ['#/debug', null, 'the servers'],
    ['#/learn', null, 'nothing'],
    ['?embed', null, 'nothing'],
    ['', { hasStarted: true }, 'the servers'],
    ['', { hasStarted: true, mode: 'learn' }, 'nothing'],
    ['#/sandbox', { hasStarted: true, mode: 'learn' }, 'the servers'],
  ])('“%s” with the stored view %j shows %s', (address, view, shown) => {
    if (view !== null) localStorage.setItem('raft-view/%2Fraft%2F/view', JSON.stringify(view))
    const frame = find('#first-frame', addToPage(html))
    const isShown = shown !== 'nothing'
    expect([showFirstFrame(at(address)), frame.hidden]).toEqual([isShown, !isShown])
    if (!isShown) return
    expect(textOf(frame).includes('Crash the leader')).toBe(shown === 'the first page')
    expect(textOf(frame).includes('Starting your cluster…')).toBe(shown === 'the servers')
  })

  it('the servers stand where the app will draw them, in the stored theme', async () => {
    const places = (inside: Element) => [
      ...all('[data-place]', inside).map(({ style }) =>
        [style.left, style.top, style.width].join(' '),
      ),
      ...all('[data-link] path', inside).map((path) => path.getAttribute('d')),
    ]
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
