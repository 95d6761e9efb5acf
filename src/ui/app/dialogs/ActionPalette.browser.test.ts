import { Fragment, createElement, useState } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../../core/lib/testing/patiently'
import { s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import '../../parts/base.css'
import { ActionPalette } from './ActionPalette'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import '../../parts/tokens.css'

let root: Root
let stores: Stores

/** A page that only has a button and the palette. */
function Page() {
  const [isOpen, setOpen] = useState(false)
  const list = createElement(ActionPalette, { isOpen, onClose: () => setOpen(false) })
  const button = createElement('button', { type: 'button', onClick: () => setOpen(true) }, 'Do…')
  return createElement(Fragment, null, button, list)
}

beforeEach(async () => {
  stores = openStores(openSimulatedCluster(plainHeader), {})
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
  root.render(createElement(StoresContext, { value: stores }, createElement(Page)))
  const button = await patiently(() => {
    const found = document.querySelector<HTMLElement>('button')
    if (found === null) throw new Error('no button')
    return found
  })
  button.focus()
  button.click()
  await patiently(() => expect(document.activeElement).toBe(field()))
})

afterEach(async () => {
  root.unmount()
  await stores.cluster.close()
  document.body.replaceChildren()
})

function field(): HTMLInputElement {
  const found = document.querySelector('[role=combobox]')
  if (!(found instanceof HTMLInputElement)) throw new Error('no field')
  return found
}

function write(text: string): void {
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field(), text)
  field().dispatchEvent(new Event('input', { bubbles: true }))
}

function press(key: string): void {
  field().dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
}

const options = () => [...document.querySelectorAll<HTMLElement>('[role=option] span')]
const found = () => options().map(({ textContent }) => textContent)
const active = () =>
  document.getElementById(field().getAttribute('aria-activedescendant') ?? '')?.textContent

describe('the palette of actions', () => {
  it('does what is found, and gives the focus back', async () => {
    write('crash s2')
    await patiently(() => expect(found()).toEqual(['Crash S2']))
    press('Enter')
    expect(document.querySelector('dialog[open]')).toBeNull()
    await patiently(() =>
      expect(stores.clusterStore.getState().world?.servers[s2]?.status).toBe('down'),
    )
    expect(document.activeElement?.textContent).toBe('Do…')
  })

  it('is moved through by arrows, round its ends', async () => {
    write('s3')
    await patiently(() => expect(found().length).toBeGreaterThan(3))
    expect(active()).toBe(found()[0])
    press('ArrowDown')
    await patiently(() => expect(active()).toBe(found()[1]))
    press('ArrowUp')
    await patiently(() => expect(active()).toBe(found()[0]))
    press('ArrowUp')
    await patiently(() => expect(active()).toBe(found().at(-1)))
  })

  it('opens dialogs, changes what is shown, and says where nothing is found', async () => {
    write('no such thing')
    await patiently(() => expect(document.body.textContent).toContain('No match'))
    press('Enter')
    write('options')
    await patiently(() => expect(found()).toEqual(['Settings: presets, options and timing…']))
    options()[0]?.click()
    expect(stores.viewStore.getState().dialog).toBe('settings')
  })
})
