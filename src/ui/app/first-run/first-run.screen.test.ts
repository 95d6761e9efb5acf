import { describe, expect, it, onTestFinished } from 'vitest'

import { serverId } from '../../../core/raft/index'
import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import { lessonPage } from '../../../route'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, find } from '../testing/read-page'
import { openSlides, stepRow } from '../testing/slides'
import { isGreeted, showFirstFrame } from './first-frame'
import { firstFrameHtml } from './first-frame-html'
import { showLessonFrame } from './lesson-frame'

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

/** Whether every client has its answer, and every server knows what is committed. */
function isQuiet({ clusterStore }: OpenedApp): boolean {
  const { servers, clients } = clusterStore.getState().world as World
  const commits = new Set(Object.values(servers).map(({ server }) => server?.raft.commitIndex))
  return commits.size === 1 && Object.values(clients).every(({ pending }) => pending.length === 0)
}

const timeOut = (app: OpenedApp, id: string) =>
  app.cluster.request({ type: 'timeout', server: serverId(id), timer: 'election' })

/** A scenario would be another run than the visitor's own, which ends the introduction. */
async function openWithLeader(): Promise<OpenedApp> {
  const app = await openSlides('#/intro')
  await timeOut(app, 'S1')
  await runUntil(app, () => roleOf(app, 'S1') === 'leader')
  return app
}

describe('the introduction', () => {
  it('tells of a crash, an election, two leaders and their reunion', async () => {
    const app = await openWithLeader()
    await sees('Five servers keep one log. S1 leads. Crash it.')
    expect(textOf(find('h1 ~ p'))).toMatchInlineSnapshot(
      `"Real Raft: five Web Workers, each with its own database."`,
    )
    await waitFor(() => expect(asked(app, 'cas')).toHaveLength(1))
    await runUntil(app, () => asked(app, 'cas').length === 2 && isQuiet(app))
    expect(asked(app, 'cas')).toMatchObject([{ key: 'x' }, { key: 'y' }])

    await app.press('Crash the leader')
    await sees(
      /S1 has crashed\. The server whose election timer ends first asks for votes: S\d in/u,
    )
    expect(asked(app, 'crash')).toMatchObject([{ server: 'S1' }])
    await waitFor(() => expect([stepRow(), speedOf(app)]).toEqual(['1 of 3', 0.125]))
    await timeOut(app, 'S2')
    await sees('S2 asks for votes in term 2. It has 1 and needs 3')
    await waitFor(() => expect(speedOf(app)).toBe(0.04))
    await runUntil(app, () => roleOf(app, 'S2') === 'leader')
    await sees(/S2 leads term 2 after \d+ ms\. No committed entry was lost\./u)
    await waitFor(() =>
      expect([stepRow(), speedOf(app)]).toEqual(['Cut S2 off | Restart S1 | 1 of 3', 0.05]),
    )
    await app.press('Restart S1')
    await waitFor(() => expect(stepRow()).toBe('Cut S2 off | 1 of 3'))

    await app.press('Cut S2 off')
    await sees('S2 still leads, but its heartbeats reach no majority.')
    expect(asked(app, 'partition')).toMatchObject([
      {
        groups: [
          ['S2', 'S1'],
          ['S3', 'S4', 'S5'],
        ],
      },
    ])
    expect(stepRow()).toBe('2 of 3')
    await timeOut(app, 'S5')
    await runUntil(app, () => roleOf(app, 'S5') === 'leader')
    await sees('does not know it')
    expect(caption()).toMatchInlineSnapshot(
      `"S5 leads term 3, and S2 does not know it. Both take writes, but only S5 reaches a majority: S2 got z=9 and can’t commit it, so client B waits."`,
    )
    expect(asked(app, 'put')).toMatchObject([{ key: 'z', server: 'S2', as: { client: 'B' } }])
    expect(stepRow()).toBe('Heal the network | 2 of 3')

    await app.press('Heal the network')
    await sees('The network is whole again.')
    expect(caption()).toMatchInlineSnapshot(
      `"The network is whole again. S2 is about to hear of term 3."`,
    )
    await runUntil(app, () => roleOf(app, 'S2') === 'follower')
    await sees('S2 heard of')
    expect(caption()).toMatchInlineSnapshot(
      `"S2 heard of term 3 and follows S5. It never committed z=9, and now takes S5’s log. No client was told that z was saved."`,
    )
    expect(stepRow()).toBe('Learn it step by step | Open the sandbox | 3 of 3')
    await app.press('Learn it step by step')
    await arrivesAt('#/learn')
  })

  it('can be skipped, which brings the usual speed back', async () => {
    const app = await openWithLeader()
    await app.press('Crash the leader')
    await app.press('Skip the introduction')
    expect(app.viewStore.getState().route.page).toBe('sandbox')
    await waitFor(() => expect(speedOf(app)).toBe(0.05))
  })

  it('repairs a cluster that a visitor comes back with', async () => {
    const app = await openSlides('#/intro', { scenario: 'cluster S1 S2 S3\ncrash S3' })
    await app.press('Repair the cluster first')
    await waitFor(() =>
      expect(app.requests).toMatchObject([
        { type: 'heal' },
        { type: 'restart', server: 'S3' },
        { type: 'play' },
      ]),
    )
  })

  it.each([
    ['Learn it step by step', 'lessons'],
    ['Open the sandbox', 'sandbox'],
  ])('has nothing to crash before an election, and offers “%s”', async (way, page) => {
    const app = await openSlides('#/intro', { scenario: 'cluster S1' })
    await sees('One server elect')
    await sees('Real Raft: one Web Worker, each')
    expect(controls('Crash the leader')[0]?.matches(':disabled')).toBe(true)
    await app.press(way)
    expect(app.viewStore.getState().route.page).toBe(page)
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

  const texts = {
    votes: {
      title: 'Votes',
      steps: [
        { text: 'One.', labels: [1] },
        { text: 'Two.', labels: ['two', 2] },
      ],
    },
  }
  it.each([
    ['votes', null, ['Votes One.']],
    ['votes', 'two', ['Votes Two.']],
    ['votes', 3, []],
    ['other', null, []],
  ])(
    'the lesson %s at step %s shows %j, until the app draws a sentence',
    async (name, step, words) => {
      const root = find('#root', addToPage('<div id="root"></div>'))
      onTestFinished(() => void dispatchEvent(new Event('popstate')))
      showLessonFrame(texts, lessonPage(name, step) as never)
      expect(all('#lesson-frame').map((frame) => textOf(frame))).toEqual(words)
      root.innerHTML = '<p data-sentence><b>One.</b></p>'
      await waitFor(() => expect(all('#lesson-frame')).toEqual([]))
    },
  )
})
