import { createElement, Fragment, type ReactNode } from 'react'
import { describe, expect, it, vi } from 'vitest'

import { worldHash } from '../../../core/world/hash'
import type { World } from '../../../core/world/world'
import { encodeRunFile } from '../../../runtime/recording/run-file'
import { firstCommits } from '../../../playground/testing/shared-runs'
import { finish } from '../../../runtime/recording/shared-run'
import { storyOfRun } from '../../../playground/sharing/lesson/run-lesson'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { openLink as readLink } from '../../../playground/sharing/read-run-link'
import { openFile } from '../../../playground/sharing/share-run'
import { parseRoute, type LinkPage as Link } from '../../../route'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import { editScenario, scenarioStore } from '../../../playground/store/scenario-store'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { CompareView } from '../../playground/compare/CompareView'
import { LinkTitle } from '../../playground/sharing/LinkTitle'
import {
  scenarioShown,
  sharedFrom,
  shownNow,
  type SharedMoment,
} from '../../playground/sharing/shared-from'
import { replaceGlobal, savedBy } from '../testing/browser-outputs'
import { openApp, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import {
  all,
  arrivesAt,
  becomes,
  find,
  noticesOf,
  one,
  seesTexts,
  textsOf,
} from '../testing/read-page'
import { shortLesson } from '../testing/slides'
import { LinkPage } from './LinkPage'
import { OpenRun } from './OpenRun'
import { ShareDialog } from './ShareDialog'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

const election = 'cluster S1 S2 S3\ntimeout S2\nsettle'
const selection = { type: 'server', server: 'S2' } as const

/** The parts of the app that share and open runs, without its panels. */
function Sharing() {
  const { viewStore } = useStores()
  const opened = useFrameStore(viewStore, ({ route }) =>
    route.page === 'link' && route.kind === 'opened' ? route : null,
  )
  const isOpen = useFrameStore(viewStore, ({ dialog }) => dialog === 'share')
  const onClose = () => viewStore.setState({ dialog: null })
  return createElement(
    Fragment,
    null,
    createElement(OpenRun),
    opened && createElement(LinkPage, { link: opened }),
    createElement(ShareDialog, { isOpen, onClose }),
  )
}

async function openSharing(address = '#/sandbox', scenario = election): Promise<OpenedApp> {
  const app = await openApp(address, {
    scenario,
    header: emptyHeader,
    only: createElement(Sharing),
  })
  await app.cluster.caughtUp()
  return app
}

function openLink(link: string, beside: ReactNode = null): Promise<OpenedApp> {
  return openApp(link, {
    header: emptyHeader,
    only: createElement(
      Fragment,
      null,
      createElement(LinkPage, { link: parseRoute(link) as Link }),
      createElement(LinkTitle),
      beside,
    ),
  })
}

async function share(app: OpenedApp): Promise<void> {
  app.viewStore.setState({ dialog: 'share' })
  await sees('Save as a file')
}

const linkField = () => waitFor(() => find('input[readonly]') as HTMLInputElement)
const worldOf = (app: OpenedApp) => (shownNow(app) as SharedMoment).world
const choices = () =>
  all('fieldset label').map(
    (label) => `${(find('input', label) as HTMLInputElement).checked ? '●' : '○'} ${textOf(label)}`,
  )

async function sharedRun() {
  const opened = await readLink(new URL((await linkField()).value).hash)
  if (opened === null || opened.type === 'refused') throw new Error('The link has no run.')
  expect(opened.complaints).toEqual([])
  return opened.run
}

function drag(type: string, ...files: File[]): Event {
  const dataTransfer = { types: files.length === 0 ? ['text/plain'] : ['Files'], files }
  const event = Object.assign(new Event(type, { bubbles: true, cancelable: true }), {
    dataTransfer,
    relatedTarget: null,
  })
  document.body.dispatchEvent(event)
  return event
}

describe('the link of a run', () => {
  it('has only the chosen steps, if they can be told without the earlier ones', async () => {
    const faults = 'crash S2\nrestart S2\nsettle\ncrash S3\n'
    const app = await openSharing('#/sandbox', `${election}\n${faults}`)
    await share(app)
    await app.user.click(find('input', all('fieldset label').at(-1)))
    const [from, to] = all('fieldset select')
    await app.user.selectOptions(from ?? expect.fail('there is a first field'), '1')
    await app.user.selectOptions(to ?? expect.fail('there is a second field'), '2')
    await sees('The link opens steps 2 to 3')
    await sees('Earlier steps come along')
    await expect
      .poll(async () => finish(storyOfRun(await sharedRun())).story.map(({ title }) => title))
      .toEqual(['The leader S2 crashes', 'S2 restarts'])
  })

  it('opens the same moment and selection for its reader, with the sender’s words', async () => {
    const sender = await openSharing()
    sender.viewStore.setState({ selection: selection as never, stage: 'space' })
    const sent = worldOf(sender)
    await share(sender)
    await sees('The link opens this run as you see it, paused after step 1.')
    const { value: bare } = await linkField()
    await sees(`${bare.length} characters. Nothing is sent to a server`)
    await sender.user.type(find('[aria-label="Title for the reader"]'), 'Hi')
    await sender.user.type(find('[aria-label="Note for the reader"]'), 'S2')
    await sender.press('Copy link')
    await sees('Link copied')
    const link = await navigator.clipboard.readText()
    expect(link).toBe(`${bare}&title=Hi&note=S2`)
    const { hash } = new URL(link)
    expect(link).toBe(`${location.origin}/${hash}`)
    expect((find('textarea') as HTMLTextAreaElement).value).toContain(
      `/?embed&amp;start=first&amp;look=sandbox${hash.replaceAll('&', '&amp;')}"`,
    )
    sender.close()

    const reader = await openLink(hash)
    await waitFor(() =>
      expect(reader.viewStore.getState().route).toMatchObject({
        page: 'debug',
        tab: 'story',
        link: hash,
      }),
    )
    expect(worldHash(worldOf(reader))).toBe(worldHash(sent))
    expect(reader.viewStore.getState()).toMatchObject({ selection, stage: 'space', compared: null })
    expect(noticesOf(reader)).toEqual([])
    await sees('Hi S2')
    navigate(reader.viewStore, { page: 'sandbox' })
    await waitFor(() => expect(textOf()).not.toContain('Hi S2'))
  })

  it('keeps its title and note when its reader shares it again', async () => {
    const sender = await openSharing()
    await share(sender)
    const words = '&title=Week+5&note=Who+wins%3F'
    const hash = new URL((await linkField()).value).hash + words
    sender.close()

    const reader = await openLink(hash, createElement(Sharing))
    await sees('Week 5 Who wins?')
    await share(reader)
    const { value } = await linkField()
    expect(value.slice(-words.length)).toBe(words)
    expect(find('[aria-label="Title for the reader"]')).toHaveProperty('value', 'Week 5')
    expect(find('[aria-label="Note for the reader"]')).toHaveProperty('value', 'Who wins?')
  })

  it('keeps a typed title when the dialog is closed and opened again', async () => {
    const app = await openSharing()
    await share(app)
    await app.user.type(await one('[aria-label="Title for the reader"]'), 'Week 6')
    await app.press('Close')
    await share(app)
    expect(await one('[aria-label="Title for the reader"]')).toHaveProperty('value', 'Week 6')
  })

  it('keeps a typed title after a reload, apart from those of a link and of another cluster', async () => {
    const title = () => one('[aria-label="Title for the reader"]')
    const own = await openSharing()
    await share(own)
    const { hash } = new URL((await linkField()).value)
    await own.user.type(await title(), 'Mine')
    own.close()

    const reader = await openLink(`${hash}&title=Theirs`, createElement(Sharing))
    await sees('Theirs')
    await share(reader)
    await reader.user.type(await title(), ', again')
    expect(await title()).toHaveProperty('value', 'Theirs, again')
    reader.close()

    const other = await openSharing('?cluster=other#/sandbox')
    await share(other)
    expect(await title()).toHaveProperty('value', '')
    other.close()

    await share(await openSharing())
    expect(await title()).toHaveProperty('value', 'Mine')
  })

  it('keeps the panel that is in front, and Present', async () => {
    const sender = await openSharing('#/debug/branches')
    setPresenting(sender.viewStore, true)
    await share(sender)
    const { search, hash } = new URL((await linkField()).value)
    expect(search).toBe('?present')
    sender.close()
    const reader = await openLink(hash)
    await waitFor(() =>
      expect(reader.viewStore.getState().route).toMatchObject({ tab: 'branches' }),
    )
  })

  it('has the whole run and opens at a moment of the past, unless it is chosen to end there', async () => {
    const app = await openSharing()
    const { count } = worldOf(app)
    await app.cluster.goTo(8)
    await share(app)
    await sees('The link opens this run as you see it, paused before its first step.')
    expect(choices()).toEqual([
      '● The whole run, 1 step',
      '○ Up to this moment, without 1 later step',
    ])
    const whole = await sharedRun()
    expect([whole.moment, whole.records.length]).toEqual([8, count])
    await app.press(/^Up to this moment/u)
    const part = await sharedRun()
    expect([part.moment, part.records.length]).toEqual([8, 8])
  })

  it('has both branches that are compared, in their order', async () => {
    const app = await openSharing()
    const parent = app.cluster.state().live
    await app.cluster.goTo(8)
    await app.cluster.fork()
    await app.cluster.request({ type: 'crash', server: 'S1' as never, fault: null })
    await app.cluster.caughtUp()
    const fork = app.cluster.state().live
    app.cluster.rename(parent, 'calm')
    app.cluster.rename(fork, 'rough')
    app.viewStore.setState({
      stage: 'compare',
      compared: { a: fork, b: parent },
      selection: selection as never,
    })
    await share(app)
    expect(choices()).toEqual(['● Both branches, rough and calm, side by side', '○ Only rough'])
    const both = new URL((await linkField()).value).hash
    await app.press('Only rough')
    const alone = new URL((await linkField()).value).hash
    app.close()

    const reader = await openLink(both)
    await waitFor(() => expect(reader.viewStore.getState().route.page).toBe('debug'))
    expect(shownNow(reader)).toMatchObject({
      name: 'rough',
      compared: { names: ['rough', 'calm'] },
    })
    expect(reader.viewStore.getState().selection).toEqual(selection)
    await seesTexts('[data-link-title]', ['A shared run: rough'])
    const calm = reader.cluster.state().branches.find(({ name }) => name === 'calm')
    await reader.cluster.goTo(10, calm?.id)
    await seesTexts('[data-link-title]', ['A shared run: calm'])
    reader.close()

    const other = await openLink(alone)
    await waitFor(() => expect(other.viewStore.getState().route.page).toBe('debug'))
    expect([shownNow(other)?.name, other.viewStore.getState().stage]).toEqual(['rough', 'ring'])
    // The reader passes the run on under the name that it came with.
    expect((await sharedFrom(other, shownNow(other) as SharedMoment, 'branch')).name).toBe('rough')
  })

  it.each([
    { name: 'fork 7', isNamed: true, shared: 'fork 7' },
    { name: 'main 2', isNamed: false, shared: null },
  ])('has the name “$name” only if the user has given it', async ({ shared, ...label }) => {
    const app = await openSharing()
    app.cluster.label(app.cluster.state().live, label)
    const { name } = await sharedFrom(app, shownNow(app) as SharedMoment, 'branch')
    expect(name).toBe(shared)
  })

  it('keeps the numbered names of compared branches, and shows each at its end', async () => {
    const sender = await openApp('#/sandbox', {
      scenario: `${election}\nwait 200`,
      header: emptyHeader,
      only: createElement(Fragment, null, createElement(Sharing), createElement(CompareView)),
    })
    await sender.cluster.goTo(8)
    await sender.cluster.fork()
    await sender.cluster.request({ type: 'crash', server: 'S1' as never, fault: null })
    await sender.cluster.caughtUp()
    sender.viewStore.setState({ stage: 'compare', compared: null })
    await sender.press('Show each at its end')
    expect(shownNow(sender)?.compared?.names).toEqual(['fork 1', 'run 1'])
    await share(sender)
    const { hash } = new URL((await linkField()).value)
    const file = await savedBy(() => sender.press('Download run'))
    expect(await openFile(file, () => {})).toMatchObject({ run: { beside: { showsEnds: true } } })
    sender.close()

    const reader = await openLink(hash, createElement(CompareView))
    await sees('Show both at the same time')
    expect(shownNow(reader)?.compared?.names).toEqual(['fork 1', 'run 1'])
  })

  it('is the address of the step in a lesson', async () => {
    const app = await openSharing('#/learn/one-server/log')
    app.viewStore.setState({ dialog: 'share' })
    await app.press('Copy link')
    await sees('Link copied')
    expect(await navigator.clipboard.readText()).toBe(`${location.origin}/#/learn/one-server/log`)
    expect(await scenarioShown(app, shownNow(app) as SharedMoment)).toMatch(
      /^#\/scenario\?length=\d+&text=title\+%22One\+server.*&step=log$/u,
    )
  })
})

it('makes a lesson of the run, and keeps what was typed in the editor as a draft', async () => {
  const app = await openSharing()
  editScenario('cluster S1 # mine')
  await share(app)
  await app.press('Make it a lesson')
  await arrivesAt('#/edit')
  const { text, drafts } = scenarioStore.getState()
  expect(text).toMatch(/^event \d+\nsay "S2 [^]*^recording /mu)
  expect(drafts.map((draft) => draft.text)).toContain('cluster S1 # mine')
})

it('a lesson gets the title and the note that were typed for the link', async () => {
  const app = await openSharing()
  await share(app)
  await app.user.type(await one('[aria-label="Title for the reader"]'), 'Week "5"')
  await app.user.type(await one('[aria-label="Note for the reader"]'), 'Who wins?')
  await app.press('Make it a lesson')
  await arrivesAt('#/edit')
  const lines = scenarioStore.getState().text.split('\n')
  expect(lines).toEqual(
    expect.arrayContaining(['title "Week “5”"', 'about "Who wins?"', 'say "Who wins?"']),
  )
})

describe('a file', () => {
  it('is saved in each format, and the run and the picture open again with the title and the note', async () => {
    const app = await openSharing()
    const sent = worldOf(app)
    await share(app)
    await app.user.type(await one('[aria-label="Title for the reader"]'), 'Week 5')
    await app.user.type(await one('[aria-label="Note for the reader"]'), 'Who & why?')
    const run = await savedBy(() => app.press('Download run'))
    expect(run.name).toMatch(/^[\w-]+\.raftrun\.json$/u)
    await sees(`${run.name}, `)
    const log = await savedBy(() => app.press('ShiViz log'))
    const test = await savedBy(() => app.press('Playwright test'))
    await sees('A test that does the same.')
    const picture = await savedBy(() => app.press('Download as SVG'))
    await sees('It contains the run: drop it on this page to open it.')
    expect([log, test, picture].map(({ name }) => name.replace(/^[\w-]+/u, ''))).toEqual([
      '.shiviz.log',
      '.spec.ts',
      '.svg',
    ])
    expect(await log.text()).toContain('S2 leads term 1 with 2 of 3 votes')
    expect(await test.text()).toContain('raft-playground')
    app.close()

    for (const file of [run, picture]) {
      const reader = await openSharing('#/sandbox', 'cluster S1')
      await share(reader)
      await reader.user.upload(find('input[type=file]'), file)
      await waitFor(() => expect(worldHash(worldOf(reader))).toBe(worldHash(sent)))
      await arrivesAt(/^#\/run\?opened=[^&]+&title=Week\+5&note=Who\+%26\+why%3F$/u)
      expect(noticesOf(reader)).toEqual([])
      reader.close()
    }
  })

  it('is invited only while it is dragged over the page', async () => {
    await openSharing()
    const file = new File([election], 'a.raft')
    await waitFor(() => expect(drag('dragover', file).defaultPrevented).toBe(true))
    await sees('Drop a run')
    expect(drag('dragover').defaultPrevented).toBe(false)
    expect(drag('drop').defaultPrevented).toBe(false)
    drag('dragleave', file)
    await waitFor(() => expect(textOf()).toBe(''))
  })

  async function drop(name: string, text: string): Promise<OpenedApp> {
    const app = await openSharing('#/sandbox', 'cluster S1')
    await waitFor(() => expect(drag('drop', new File([text], name)).defaultPrevented).toBe(true))
    return app
  }

  it('with a scenario opens in the editor', async () => {
    await drop('mine.raft', election)
    await arrivesAt('#/debug/scenario')
    expect(scenarioStore.getState()).toMatchObject({ name: 'mine', text: election })
  })

  it.each([
    [
      'a link',
      'mail.txt',
      `https://example.org/${scenarioLink(election)}`,
      /^#\/scenario\?length=\d+&text=cluster/u,
    ],
    ['a trace', 'out.log', '{"ev":"start","node":"n1"}', /^#\/trace/u],
    ['a history', 'history.edn', '[0 :invoke :read nil]', /^#\/trace/u],
    ['code', 'raft.mjs', 'export const a = 1', /^#\/learn\/workshop/u],
  ])('with %s leads to its page', async (_, name, text, address) => {
    await drop(name, text)
    await arrivesAt(address)
  })

  it('together with others is not opened, and a notice says so', async () => {
    const app = await openSharing()
    const files = ['n1', 'n2'].map((node) => new File([`{"ev":"start","node":"${node}"}`], node))
    await waitFor(() => expect(drag('drop', ...files).defaultPrevented).toBe(true))
    expect(noticesOf(app)).toEqual([expect.stringContaining('drop one file at a time')])
    expect(location.hash).toBe('#/sandbox')
  })

  it('that is refused leaves the page and its dialog as they are', async () => {
    const app = await openSharing()
    await share(app)
    await app.user.upload(find('input[type=file]'), new File(['{"kind":'], 'cut.raftrun.json'))
    await waitFor(() => expect(noticesOf(app)).toHaveLength(1))
    expect(noticesOf(app)).toMatchInlineSnapshot(`
      [
        "This file is not a recorded run, because it is not JSON.",
      ]
    `)
    expect([location.hash, app.viewStore.getState().dialog]).toEqual(['#/sandbox', 'share'])
  })
})

describe('a link', () => {
  const serversOf = ({ servers }: World) => Object.keys(servers)

  it('to a scenario runs it beside its text', async () => {
    const link = scenarioLink(election)
    const app = await openLink(link)
    await waitFor(() =>
      expect(app.viewStore.getState().route).toMatchObject({
        page: 'debug',
        tab: 'scenario',
        link,
      }),
    )
    expect(scenarioStore.getState()).toMatchObject({ name: 'linked', text: election })
    await waitFor(() => expect(scenarioRunStore.getState().run?.status).toBe('done'))
    await app.cluster.caughtUp()
    expect(serversOf(worldOf(app))).toEqual(['S1', 'S2', 'S3'])
    expect(await scenarioShown(app, shownNow(app) as SharedMoment)).toBe(link)
    await app.cluster.goTo(8)
    expect(await scenarioShown(app, shownNow(app) as SharedMoment)).toBeNull()
  })

  it('to a scenario with sentences is a lesson', async () => {
    const name = scenarioLink(shortLesson)
    const app = await openLink(`${name}&step=asks`)
    await waitFor(() =>
      expect(app.viewStore.getState().route).toMatchObject({ page: 'lesson', name, step: 'asks' }),
    )
  })

  it('to a scenario with an error says where it is', async () => {
    const app = await openLink(scenarioLink('cluster S1\n  zzzzzz S1'))
    await waitFor(() =>
      expect(app.viewStore.getState().route).toMatchObject({ page: 'debug', tab: 'scenario' }),
    )
    expect(noticesOf(app)).toMatchInlineSnapshot(`
      [
        "The scenario of this link has an error in line 2, column 3: Expected one of cluster, spare, opt, …, not \`zzzzzz\`.",
      ]
    `)
  })

  it('to a file of this site opens that file', async () => {
    const fetch = vi.fn<(url: URL) => Promise<Response>>(async () => new Response(election))
    replaceGlobal('fetch', fetch)
    await openLink('#/run?file=runs/mine.raft')
    await arrivesAt('#/debug/scenario')
    expect(String(fetch.mock.calls[0]?.[0])).toBe(`${location.origin}/runs/mine.raft`)
    expect(scenarioStore.getState()).toMatchObject({ name: 'mine', text: election })
  })

  it.each([
    ['', 'Week 5 Who wins?'],
    ['&title=Mine', 'Mine'],
  ])('to a run’s file on this site, followed by “%s”, shows “%s”', async (fields, shown) => {
    const file = encodeRunFile({ ...firstCommits(), title: 'Week 5', note: 'Who wins?' })
    replaceGlobal('fetch', async () => new Response(file))
    await openLink(`#/run?file=week.raftrun.json${fields}`)
    await seesTexts('[data-link-title]', [shown])
  })

  it('to a lesson that is cut off says so', async () => {
    await openLink(scenarioLink(shortLesson).slice(0, -20))
    await sees('This link is cut off')
  })

  it('without a length says that it may be cut off, if its last line has an error', async () => {
    const app = await openLink('#/scenario?text=cluster+S1%0Asay+%22One+ser')
    await becomes(() => noticesOf(app), [expect.stringContaining('it may be cut off')])
  })

  const missing = 'could not be loaded from this site. If you have the file, drop it here.'
  it.each([
    ['#/run?rule=none', 'This link names no rule. “Rules” in “Settings” lists all of them.'],
    [
      '#/run?file=https://example.org/a.raft',
      'A link can only open a file on this site. Download the file and drop it here.',
    ],
    ['#/run?file=gone.raft', `gone.raft ${missing}`],
    ['#/run?file=page.raft', `page.raft ${missing}`],
  ])('%s says why it can’t be opened', async (link, problem) => {
    replaceGlobal('fetch', async ({ pathname }: URL) =>
      pathname === '/page.raft'
        ? new Response('<p>', { headers: { 'content-type': 'text/html' } })
        : new Response('', { status: 404 }),
    )
    const app = await openLink(link)
    await sees('This link could not be opened.')
    expect(textsOf('[role=alert]')).toEqual([problem])
    await app.press('Open the sandbox')
    await arrivesAt('#/sandbox')
  })
})
