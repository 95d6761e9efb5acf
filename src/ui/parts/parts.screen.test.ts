import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { expect, it, onTestFinished, vi } from 'vitest'

import { serverId } from '../../core/raft/index'
import { spokenStore } from '../../playground/store/spoken-store'
import { openApp, waitFor } from '../app/testing/open-app'
import { attributesOf, becomes, one, rowsOf, seesTexts, textsOf } from '../app/testing/read-page'
import { CopyLink } from './CopyLink'
import { Dial } from './Dial'
import { lazy, Region } from './Region'
import { Problem } from './Problem'
import { Tabs } from './Tabs'
import { useRequest } from './use-request'

it('a region that can’t be drawn says so and can be tried again, while the rest stays', async () => {
  // React reports the error on the console, too.
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  let isBroken = true
  function Log() {
    if (isBroken) throw new Error('no such entry')
    return 'three entries'
  }
  const region = { key: 'log', name: 'The log', children: createElement(Log) }
  const only = [createElement('p', { key: 'rest' }, 'the rest'), createElement(Region, region)]
  await openApp('#/sandbox', { only })
  const element = document.body
  await waitFor(() => expect(element.textContent).toContain('The log could not be shown.'))
  expect(element.textContent).toContain('no such entry')
  expect(element.textContent).toContain('the rest')

  isBroken = false
  const buttons = [...element.querySelectorAll('button')]
  expect(buttons.map(({ textContent }) => textContent)).toEqual(['Try again', 'Reload'])
  buttons[0]?.click()
  await waitFor(() => expect(element.textContent).toBe('the restthree entries'))
})

it('a part that could not be loaded is loaded again by Try again', async () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => logged.mockRestore())
  let isOnline = false
  const Part = lazy(async () => {
    if (!isOnline) throw new Error('offline')
    return () => 'three entries'
  })
  const region = { name: 'The log', isSmall: true, children: createElement(Part) }
  const only = createElement(Region, region)
  const { press } = await openApp('#/sandbox', { only })
  await seesTexts('[role=alert]', ['The log could not be loaded. Try again'])
  expect(attributesOf('p', 'title')).toEqual([
    'The network may be down, or the site has a new version.',
  ])
  const onLine = vi.spyOn(navigator, 'onLine', 'get').mockReturnValue(false)
  onTestFinished(() => onLine.mockRestore())
  await press('Try again')
  await waitFor(() =>
    expect(attributesOf('p', 'title')[0]).toMatch(/^You are offline, and this part/u),
  )
  isOnline = true
  await press('Try again')
  await seesTexts('body', ['three entries'])
})

it('a part that failed to load in the background is loaded again when it is needed', async () => {
  let isOnline = false
  const Part = lazy(async () => {
    if (!isOnline) throw new Error('offline')
    return () => 'three entries'
  })
  await Part.preload()
  isOnline = true
  const region = { name: 'The log', children: createElement(Part) }
  await openApp('#/sandbox', { only: createElement(Region, region) })
  await seesTexts('body', ['three entries'])
})

it('a dial commits a new number on Enter, on blur and when its slider is released', async () => {
  const onCommit = vi.fn<(value: number) => void>()
  const only = createElement(Dial, { label: 'Delay', value: 5, max: 90, unit: 'ms', onCommit })
  const { user } = await openApp('#/sandbox', { only })
  const field = await one('[type=number]')
  for (const keys of ['7{Enter}', '5{Enter}', '{Enter}', '8{Tab}']) {
    await user.clear(field)
    await user.keyboard(keys)
  }
  const slider = await one('[type=range]')
  fireEvent.change(slider, { target: { value: '40' } })
  await waitFor(() => expect(field).toHaveProperty('value', '40'))
  expect(onCommit.mock.calls).toEqual([[7], [8]])
  fireEvent.pointerUp(slider)
  expect(onCommit.mock.calls).toEqual([[7], [8], [40]])
  expect(rowsOf('[type=range]', 'aria-label', 'min', 'max', 'step')).toEqual([
    'Delay, slider | 0 | 90 | 1',
  ])
  await waitFor(() => expect(field).toHaveProperty('value', '5'))
})

it('a dial keeps a number that was not taken, until its field is left', async () => {
  const onCommit = vi.fn<(value: number) => void>()
  const only = createElement(Dial, { label: 'Delay', value: 5, max: 90, unit: 'ms', onCommit })
  const { user } = await openApp('#/sandbox', { only })
  const field = await one('[type=number]')
  await user.clear(field)
  await user.keyboard('700{Enter}{Backspace}{Enter}')
  expect(field).toHaveProperty('value', '70')
  await user.keyboard('{Tab}')
  await waitFor(() => expect(field).toHaveProperty('value', '5'))
  expect(onCommit.mock.calls).toEqual([[700], [70]])
})

it('tabs are one tab stop, and the arrow keys go round them', async () => {
  const onChoose = vi.fn<(id: string) => void>()
  const tabs = ['a', 'b', 'c'].map((id) => ({ id, words: id }))
  const props = { name: 'tab', label: 'Tabs', className: '', tabs, chosen: 'a', onChoose }
  const { user } = await openApp('#/sandbox', { only: createElement(Tabs, props) })
  const first = await one('#tab-a')
  expect(rowsOf('[role=tab]', 'aria-selected', 'tabindex')).toEqual([
    'true | 0',
    'false | -1',
    'false | -1',
  ])
  first.focus()
  await user.keyboard('{ArrowRight}{ArrowDown}{ArrowLeft}')
  expect(onChoose.mock.calls).toEqual([['b'], ['c']])
  expect(document.activeElement?.id).toBe('tab-c')
})

it('a link that may not be copied goes into the address bar', async () => {
  function Share() {
    const { run, problem } = useRequest()
    const copy = createElement(CopyLink, { link: '#/shared', className: '', attempt: run })
    return createElement('div', null, copy, createElement(Problem, { text: problem }))
  }
  const { press } = await openApp('#/sandbox', { only: createElement(Share) })
  const write = vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new Error('no'))
  onTestFinished(() => write.mockRestore())
  await press('Copy link')
  await seesTexts('button, p', [
    'Copy link',
    'The browser blocked copying. The link is in the address bar now.',
  ])
  expect(location.hash).toBe('#/shared')
  await press('Copy link')
  await seesTexts('button, p', ['Link copied'])
  await becomes(() => spokenStore.getState().text, 'Link copied')
})

it('a refused request becomes a notice, or stands beside its control', async () => {
  function Restart({ report }: { readonly report: 'inline' | 'notice' }) {
    const { send, problem, isBusy } = useRequest(report)
    const onClick = () => send({ type: 'restart', server: serverId('S9') })
    return createElement('button', { onClick, disabled: isBusy }, problem ?? report)
  }
  const only = (['inline', 'notice'] as const).map((report) =>
    createElement(Restart, { key: report, report }),
  )
  const { press, clusterStore } = await openApp('#/sandbox', { only })
  await press('inline')
  await press('notice')
  await seesTexts('button:not(:disabled)', [
    'There is no server S9: this cluster has S1 to S5.',
    'notice',
  ])
  expect(clusterStore.getState().notices.map(({ text }) => text)).toEqual(
    textsOf('button').slice(0, 1),
  )
})
