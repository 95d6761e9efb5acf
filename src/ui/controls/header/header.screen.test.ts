import { createElement } from 'react'
import { describe, expect, it, onTestFinished } from 'vitest'

import { openApp } from '../../app/testing/open-app'
import { attributesOf, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { DialogContext } from '../../parts/Dialog'
import { useTheme } from '../../parts/use-theme'
import { Header } from './Header'

function ThemedHeader(props: { readonly isPlain: boolean }) {
  useTheme()
  return createElement(Header, props)
}

async function open(address: string, { isPlain = false, isPhone = false } = {}) {
  const dialogs: string[] = []
  const header = createElement(ThemedHeader, { isPlain })
  const only = createElement(DialogContext, { value: (name) => dialogs.push(name) }, header)
  const scenario = 'cluster S1 S2 S3\ntimeout S2\nsettle'
  const app = await openApp(address, { scenario, isPhone, only })
  await one('#menu fieldset')
  return { ...app, dialogs }
}

const tools = () => attributesOf('header button[title][aria-label]', 'aria-label')

describe('the header', () => {
  it('switches the mode, and opens Share and Help', async () => {
    const { press, dialogs } = await open('#/sandbox')
    await seesTexts('[aria-current=page]', ['Sandbox'])
    expect(textsOf('#menu nav')).toEqual([])
    await press('Debug')
    await seesTexts('[aria-current=page]', ['Debug'])
    expect(location.hash).toBe('#/debug')
    await press('Share')
    await press('Help')
    expect(dialogs).toEqual(['share', 'help'])
  })

  it('says who leads on a phone, and has the modes in its menu', async () => {
    await open('#/sandbox', { isPhone: true })
    await seesTexts('[data-testid=headline] > *', ['S2 leads term 1.', 'all 3 running'])
    await seesTexts('#menu nav button', ['Learn', 'Sandbox', 'Debug'])
    expect(tools()).toEqual(['Menu'])
    expect(textsOf('header > div')[0]).toBe('')
  })

  it('has only the name and the menu on a plain page', async () => {
    await open('#/learn', { isPlain: true })
    expect(textsOf('header > div')[0]).toBe('Raft playground')
    expect(tools()).toEqual(['Menu'])
    expect(textsOf('nav')).toEqual([])
    expect(textsOf('#menu > button')).toEqual([
      'Show what breaks without a rule…',
      'New cluster…',
      'Saved clusters…',
      'Share, save and open…',
      'Options and rules…',
      'HTTP console…',
      'Help and keys',
    ])
  })
})

describe('the menu', () => {
  it('opens each dialog, and presents', async () => {
    const { press, dialogs, viewStore } = await open('#/sandbox')
    const [present = '', ...others] = textsOf('#menu > button')
    const menu = await one('#menu')
    for (const item of others) await press(item, menu)
    expect(dialogs).toEqual(['rules', 'newCluster', 'clusters', 'share', 'options', 'http', 'help'])
    await press(present, menu)
    expect(viewStore.getState().route.isPresenting).toBe(true)
  })

  it('sets the theme, the announcements and the shortcuts', async () => {
    const { press, viewStore } = await open('#/sandbox')
    const { dataset } = document.documentElement
    onTestFinished(() => void delete dataset['theme'])
    const chosen = '#menu label:has(:checked)'
    await seesTexts(chosen, ['system', 'milestones', 'Single-key shortcuts'])
    for (const label of ['dark', 'everything', 'Single-key shortcuts']) await press(label)
    expect(viewStore.getState()).toMatchObject({ theme: 'dark', speech: 'all', hasKeys: false })
    await becomes(() => dataset['theme'], 'dark')
    await press('system')
    await becomes(() => dataset['theme'], undefined)
  })
})
