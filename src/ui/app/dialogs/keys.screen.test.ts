import { fireEvent } from '@testing-library/dom'
import { Fragment, createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { select } from '../../../playground/store/selection-store'
import { usePlayback } from '../../actions/playback/use-playback'
import { useShortcuts, type StepKeys } from '../../actions/use-shortcuts'
import { CommandBar } from '../../controls/command-bar/CommandBar'
import { Overlays } from '../Overlays'
import { drawn } from '../testing/clock'
import { openApp, screen, sees, textOf, waitFor } from '../testing/open-app'
import { becomes, find } from '../testing/read-page'

const ledByS1 = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput c1.a x=1 @S1\nsettle'

interface PageProps {
  readonly steps: StepKeys | undefined
}

/** The keys and the dialogs, without the rest of the page. */
function Page({ steps }: PageProps) {
  return createElement(
    Fragment,
    null,
    createElement(Keys, { steps }),
    createElement(Overlays, { isPresenting: false }),
  )
}

function Keys({ steps }: PageProps) {
  // The sandbox shows its playback, so its keys never wait for the state machine.
  usePlayback()
  useShortcuts(steps)
  return createElement('input', { id: 'command-line', 'aria-label': 'Command' })
}

async function openKeys(scenario = ledByS1, steps?: StepKeys) {
  const app = await openApp('#/sandbox', { scenario, only: createElement(Page, { steps }) })
  await screen.findByLabelText('Command')
  const notices = () => app.clusterStore.getState().notices.map(({ text }) => text)
  const status = (name: string) =>
    app.clusterStore.getState().world?.servers[serverId(name)]?.status
  const search = async (text: string) => {
    await app.user.keyboard('{Control>}k{/Control}')
    const field = await screen.findByLabelText('Search actions')
    field.focus()
    fireEvent.change(field, { target: { value: text } })
  }
  return { ...app, keys: app.user.keyboard, notices, status, search }
}

const found = () => [...document.querySelectorAll('[role=option]')].map((one) => textOf(one))
const active = () => textOf(document.querySelector('[aria-selected=true]') ?? undefined)

describe('keys', () => {
  it('a digit selects a server, C crashes and restarts it, and Esc clears the selection', async () => {
    const { keys, status, viewStore } = await openKeys()
    await keys('2c')
    await becomes(() => status('S2'), 'down')
    await keys('c')
    await becomes(() => status('S2'), 'up')
    await keys('{Escape}')
    expect(viewStore.getState().selection).toBeNull()
  })

  it('M moves the selected server to the other side', async () => {
    const { keys, clusterStore } = await openKeys('cluster S1 S2 S3\npart S1|S2,S3')
    await keys('2m')
    await becomes(
      () => clusterStore.getState().world?.links.cuts.toSorted(),
      ['S1>S3', 'S2>S3', 'S3>S1', 'S3>S2'],
    )
  })

  it('a key that doesn’t apply says why, once, until the next key', async () => {
    const { keys, notices, requests } = await openKeys(`${ledByS1}\nfreeze S2`)
    await keys('t')
    expect(notices()).toEqual(['Select a server first.'])
    await keys('2tt')
    expect(notices()).toEqual(['S2 is frozen.'])
    expect(requests).toEqual([])
    await keys('3t')
    expect(notices()).toEqual([])
    expect(requests).toEqual([{ type: 'timeout', server: 'S3', timer: 'election' }])
  })

  it.each(['Escape', 'PageDown', 'PageUp'])(
    '%s is left to the browser while it has nothing to do',
    async (key) => {
      const { notices } = await openKeys()
      const isLeftToBrowser = fireEvent.keyDown(document.body, { key })
      expect(isLeftToBrowser).toBe(true)
      expect(notices()).toEqual([])
    },
  )

  it('a held X cuts a link once, and a held ] goes on', async () => {
    const { requests, viewStore, notices } = await openKeys()
    select(viewStore, { type: 'link', a: serverId('S1'), b: serverId('S2') })
    fireEvent.keyDown(document.body, { key: 'x' })
    fireEvent.keyDown(document.body, { key: 'x', repeat: true })
    await becomes(() => requests.map(({ type }) => type), ['cut', 'cut'])
    for (let i = 0; i < 9; i++) fireEvent.keyDown(document.body, { key: ']', repeat: true })
    expect(notices()).toEqual([])
    fireEvent.keyDown(document.body, { key: ']' })
    expect(notices()).toEqual(['This is the highest speed.'])
    fireEvent.keyDown(document.body, { key: '[' })
    fireEvent.keyDown(document.body, { key: ']' })
    expect(notices()).toEqual([])
  })

  it('move through the run, fork, and go to the next branch', async () => {
    const { keys, debugStore, clusterStore } = await openKeys()
    const shown = () => clusterStore.getState().world?.count ?? 0
    const last = shown()
    const moves = async (key: string, direction: 'back' | 'on') => {
      const before = shown()
      await keys(key)
      await becomes(() => Math.sign(shown() - before), direction === 'back' ? -1 : 1)
    }
    await moves('{Shift>}{ArrowLeft}{/Shift}', 'back')
    await moves('{Home}', 'back')
    await moves('{Shift>}{ArrowRight}{/Shift}', 'on')
    await moves('{ArrowRight}', 'on')
    await keys('{End}')
    await becomes(shown, last)
    await moves('{ArrowLeft}', 'back')
    const first = debugStore.getState().shown
    await keys('f')
    await waitFor(() => expect(debugStore.getState().shown).not.toBe(first))
    // The fork is the last branch, so the next one is the first.
    await keys('b')
    await becomes(() => debugStore.getState().shown, debugStore.getState().branches[0]?.id)
  })

  it('V switches the view, and P starts and stops Present', async () => {
    const { keys, viewStore } = await openKeys()
    const view = () => [viewStore.getState().stage, viewStore.getState().route.isPresenting]
    await keys('vp')
    expect(view()).toEqual(['space', true])
    await keys('vp')
    expect(view()).toEqual(['ring', false])
  })

  it('Esc in Present clears the selection, and never stops presenting', async () => {
    const { keys, viewStore } = await openKeys()
    const view = () => [viewStore.getState().selection, viewStore.getState().route.isPresenting]
    await keys('p2{Escape}')
    expect(view()).toEqual([null, true])
    await keys('{Escape}')
    expect(view()).toEqual([null, true])
  })

  it('/ leads into the command line, where keys are text until Esc', async () => {
    const { keys, viewStore } = await openKeys()
    const field = screen.getByLabelText<HTMLInputElement>('Command')
    await keys('/2')
    expect([field.value, viewStore.getState().selection]).toEqual(['2', null])
    await keys('{Escape}')
    expect(document.activeElement).not.toBe(field)
  })

  it('can be switched off', async () => {
    const { keys, viewStore } = await openKeys()
    viewStore.setState({ hasKeys: false })
    await keys('2')
    expect(viewStore.getState().selection).toBeNull()
  })

  it('step through a lesson instead of the run', async () => {
    const pressed: string[] = []
    const { keys, requests } = await openKeys(ledByS1, {
      move: (to) => pressed.push(to),
      toggleMotion: () => pressed.push('motion'),
    })
    await keys(' {ArrowRight}{PageDown}{ArrowLeft}{PageUp}k{Home}{End}')
    fireEvent.keyDown(document.body, { key: 'ArrowRight', repeat: true })
    expect(pressed.join(' ')).toBe(
      'nextStep nextStep nextStep previousStep previousStep motion start end',
    )
    expect(requests).toEqual([])
  })

  it('? opens the help, which lists them', async () => {
    const { keys, press, viewStore } = await openKeys()
    await keys('?')
    await sees('Space play or pause; in a lesson or a demo, the next step')
    await sees('[ slower ] faster')
    await sees('C crash or restart the selected server')
    await sees('Ctrl K search for any action or page')
    await press('Show the first page again')
    expect(viewStore.getState().route.page).toBe('intro')
  })
})

describe('other keyboards', () => {
  it.each([
    ['Russian', { key: '2' }, { key: 'с', code: 'KeyC' }],
    ['Greek', { key: '2' }, { key: 'ψ', code: 'KeyC' }],
    ['French', { key: 'é', code: 'Digit2' }, { key: 'c', code: 'KeyC' }],
    ['Dvorak', { key: '2' }, { key: 'c', code: 'KeyI' }],
  ])('%s: 2 and C crash S2', async (_, ...presses) => {
    const { status } = await openKeys()
    for (const press of presses) fireEvent.keyDown(document.body, press)
    await becomes(() => status('S2'), 'down')
  })

  it.each(['K', 'л'])('Ctrl K opens the search if the key says %s', async (key) => {
    const { viewStore } = await openKeys()
    fireEvent.keyDown(document.body, { key, code: 'KeyK', ctrlKey: true })
    expect(viewStore.getState().dialog).toBe('commands')
  })

  it('] works with AltGr', async () => {
    const { notices } = await openKeys()
    const withAltGr = { key: ']', code: 'Minus', ctrlKey: true, altKey: true }
    for (let i = 0; i < 10; i++) fireEvent.keyDown(document.body, withAltGr)
    expect(notices()).toEqual(['This is the highest speed.'])
  })
})

describe.each([{ isComposing: true }, { keyCode: 229 }])('an input method, with %j', (flag) => {
  it('keeps its arrows and its Esc in the command line', async () => {
    const only = [CommandBar, Keys].map((part, key) =>
      createElement(part, { key, steps: undefined }),
    )
    const { user } = await openApp('#/sandbox', { only })
    const field = screen.getByLabelText<HTMLInputElement>(/^Command, for example/u)
    await user.type(field, 'put x=ni')
    for (const key of ['ArrowDown', 'ArrowUp', 'Escape']) fireEvent.keyDown(field, { key, ...flag })
    await drawn()
    expect([field.value, document.activeElement]).toEqual(['put x=ni', field])
  })

  it('keeps its Enter and its Esc in a dialog', async () => {
    const { search, viewStore } = await openKeys()
    await search('Theme: dark')
    const field = screen.getByLabelText('Search actions')
    const cancels = (press: KeyboardEventInit) =>
      fireEvent.keyDown(field, press) &&
      fireEvent(find('dialog[open]'), new Event('cancel', { cancelable: true }))
    fireEvent.keyDown(field, { key: 'Enter', ...flag })
    expect(viewStore.getState().theme).toBe('auto')
    expect([cancels({ key: 'Escape', ...flag }), cancels({ key: 'Escape' })]).toEqual([false, true])
  })
})

describe('the search', () => {
  it('does the chosen action and closes', async () => {
    const { keys, search, clusterStore } = await openKeys()
    await search('cut –')
    await becomes(found, ['Cut S1 – S2', 'Cut S1 – S3', 'Cut S2 – S3'])
    await keys('{ArrowUp}')
    expect(active()).toBe('Cut S2 – S3')
    await keys('{ArrowDown}{ArrowDown}{Enter}')
    await becomes(() => clusterStore.getState().world?.links.cuts, ['S1>S3', 'S3>S1'])
    expect(document.querySelector('dialog[open]')).toBeNull()
  })

  it('shows an action’s key, and says if nothing matches', async () => {
    const { search } = await openKeys()
    await search('previous event')
    await becomes(found, ['Previous event Shift ←'])
    await search('no such thing')
    await sees('No match')
  })

  it.each([
    ['Theme: light', { theme: 'light' }],
    ['Theme: dark', { theme: 'dark' }],
    ['View: space-time', { stage: 'space' }],
    ['View: history', { stage: 'history' }],
    ['View: compare branches', { stage: 'compare' }],
    ['Learn: all lessons', { route: { page: 'lessons' } }],
    ['Debug: branches', { route: { page: 'debug', tab: 'branches' } }],
    ['Debug: scenario', { route: { page: 'debug', tab: 'scenario' } }],
    ['Lesson: Adding a server', { route: { page: 'lesson' } }],
    ['Select S3', { selection: { type: 'server', server: 'S3' } }],
  ])('%s', async (name, view) => {
    const { search, press, viewStore } = await openKeys('cluster S1 S2 S3')
    await search(name)
    await press(name)
    expect(viewStore.getState()).toMatchObject(view)
  })

  it('leads back to the present', async () => {
    const { search, press, cluster, debugStore } = await openKeys()
    await cluster.move('start')
    await search('back')
    await press(/^Live: back to the present/u)
    await becomes(() => debugStore.getState().moment, null)
  })
})
