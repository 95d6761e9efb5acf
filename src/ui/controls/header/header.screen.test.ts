import { describe, expect, it, onTestFinished } from 'vitest'

import { openApp, sees } from '../../app/testing/open-app'
import { all, arrivesAt, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'

const marked = 'header [aria-current=page]'
const buttons = 'header > button:not([aria-label])'

describe('the header', () => {
  it.each([
    ['#/intro', [], []],
    ['#/sandbox', ['Sandbox'], ['Present', 'Share']],
    ['#/debug/branches', ['Sandbox'], ['Present', 'Share']],
    ['#/learn', ['Learn'], []],
    ['#/learn/figure-8', ['Learn'], ['Present']],
    ['#/learn/test-5', ['Learn'], ['Present']],
    ['#/edit', ['Learn'], []],
    ['#/lab', ['Lab'], []],
    ['#/learn/workshop', ['Lab'], []],
    ['#/workshop', ['Lab'], []],
    ['#/demos', ['Demos'], []],
    ['#/check', ['Lab'], []],
    ['#/trace', ['Lab'], []],
    ['#/trace/sample', ['Lab'], []],
  ])('on %s marks %j and offers %j', async (address, section, offered) => {
    await openApp(address)
    await one('main')
    expect(all('header')).toHaveLength(1)
    expect(textsOf('header nav a')).toEqual(['Learn', 'Demos', 'Sandbox', 'Lab'])
    expect([textsOf(marked), textsOf(buttons)]).toEqual([section, offered])
    // The verdict is about the user's cluster.
    await seesTexts(
      'header [data-testid=verdict-invariants]',
      section[0] === 'Sandbox' ? ['Safe so far'] : [],
    )
  })

  it('leads to each section', async () => {
    const { press } = await openApp('#/check')
    const header = await one('header')
    for (const [name, address] of [
      ['Learn', '#/learn'],
      ['Demos', '#/demos'],
      ['Sandbox', '#/sandbox'],
      ['Lab', '#/lab'],
    ] as const) {
      await press(name, header)
      await arrivesAt(address)
      await seesTexts(marked, [name])
    }
  })

  it.each(['#/sandbox', '#/learn/figure-8'])('is gone while %s is presented', async (address) => {
    const { press } = await openApp(address)
    await press('Present', await one('header'))
    await becomes(() => all('header').length, 0)
  })

  it('has its buttons in the menu on a phone', async () => {
    await openApp('#/sandbox', { isPhone: true })
    await one('#menu fieldset')
    expect(textsOf('header nav a')).toHaveLength(4)
    expect(textsOf(buttons)).toEqual([])
    expect(textsOf('#menu > button').slice(0, 2)).toEqual(['Present', 'Share, save and open…'])
  })
})

describe('the menu', () => {
  it('opens each dialog, and keeps the rare ones under “More”', async () => {
    const { press, viewStore } = await openApp('#/check')
    await one('#menu fieldset')
    expect(textsOf('#menu details :is(button, legend)')).toEqual([
      'Saved clusters…',
      'HTTP console…',
      'Screen reader announcements',
    ])
    const opened = []
    for (const item of textsOf('#menu button')) {
      await press(item, await one('#menu'))
      opened.push(viewStore.getState().dialog)
    }
    expect(opened.join(' ')).toBe('share newCluster settings rules commands help clusters http')
  })

  it('sets the theme, the announcements and the shortcuts', async () => {
    const { press, viewStore } = await openApp('#/check')
    const { dataset } = document.documentElement
    onTestFinished(() => {
      delete dataset['theme']
    })
    const chosen = '#menu label:has(:checked)'
    await seesTexts(chosen, ['system', 'some', 'Single-key shortcuts'])
    for (const label of ['dark', 'everything', 'Single-key shortcuts']) await press(label)
    expect(viewStore.getState()).toMatchObject({ theme: 'dark', speech: 'all', hasKeys: false })
    await becomes(() => dataset['theme'], 'dark')
    await press('system')
    await becomes(() => dataset['theme'], undefined)
  })
})

it('Ctrl K opens the search on a page without other keys', async () => {
  const { user } = await openApp('#/check')
  await sees('Check your own Raft')
  await user.keyboard('{Control>}k{/Control}')
  await one('[aria-label="Search actions"]')
})

it('the search presents the sandbox from a page that cannot be presented', async () => {
  const { user, press, viewStore } = await openApp('#/check')
  await sees('Check your own Raft')
  await user.keyboard('{Control>}k{/Control}')
  await press(/^Present/u, await one('[role=listbox]'))
  expect(viewStore.getState().route).toEqual({ page: 'sandbox', isPresenting: true })
})
