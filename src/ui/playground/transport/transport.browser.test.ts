import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../../core/lib/testing/patiently'
import { s1, s2 } from '../../../core/server/testing/servers'
import { newWorld } from '../../../core/world/new-world'
import { plainHeader } from '../../../core/world/testing/header'
import '../../parts/base.css'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import '../../parts/tokens.css'
import { Transport } from './Transport'
import { useShortcuts } from '../../actions/use-shortcuts'

let root: Root
let stores: Stores

/** The time bar alone, with the page's keyboard shortcuts. */
function Page() {
  useShortcuts()
  return createElement(Transport)
}

/** A run of three servers whose time is paused: S1 campaigns, wins and commits. */
async function open(width: number, height: number): Promise<void> {
  await page.viewport(width, height)
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
  stores = openStores(openSimulatedCluster(plainHeader), {})
  root.render(createElement(StoresContext, { value: stores }, createElement(Page)))
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
  await patiently(() => expect(pill()).toBe('paused'))
}

afterEach(async () => {
  root.unmount()
  document.body.replaceChildren()
  await stores.cluster.close()
})

const pill = () => document.querySelector('[data-testid=playback]')?.getAttribute('data-state')
const moment = () => stores.debugStore.getState().moment?.event ?? null

function button(name: string): HTMLElement {
  const found = [...document.querySelectorAll('button')].find(
    (each) => (each.getAttribute('aria-label') ?? each.textContent) === name,
  )
  if (found === undefined) throw new Error(`no button ${name}`)
  return found
}

describe('the bar on a wide screen', () => {
  beforeEach(() => open(1440, 900))

  it('Space plays after a click on a button, and presses a button that Tab reached', async () => {
    await stores.cluster.request({ type: 'crash', server: s2, fault: null })
    await userEvent.click(button('Previous step'))
    await patiently(() => expect(pill()).toBe('past'))
    const before = moment()
    await userEvent.keyboard('{Tab}{Shift>}{Tab}{/Shift} ')
    await patiently(() => expect(moment()).toBeLessThan(before ?? 0))
    expect(pill()).toBe('past')
    await stores.cluster.goTo(28)
    await userEvent.click(button('Previous step'))
    await stores.cluster.settled()
    await userEvent.keyboard(' ')
    await patiently(() => expect(pill()).toBe('replaying'))
  })
})

describe.each([
  [1280, 720],
  [390, 844],
  [844, 390],
])('the bar at %i×%i', (width, height) => {
  it('keeps its height and shows the whole sentence at every event', async () => {
    await open(width, height)
    const text = page.getByTestId('sentence').element()
    const heights = new Set<number>()
    for (let event = 0; event < 30; event++) {
      await stores.cluster.goTo(event)
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
      heights.add(page.getByRole('contentinfo').element().clientHeight)
      expect(text.clientHeight).toBeLessThanOrEqual((text.parentElement?.clientHeight ?? 0) + 1)
      expect(document.documentElement.scrollWidth).toBe(width)
    }
    expect(heights.size).toBe(1)
  })
})

it.each([
  { width: 390, height: 664, most: 120 },
  { width: 360, height: 640, most: 120 },
  { width: 844, height: 390, most: 72 },
])('has its buttons in one row at $width×$height', async ({ width, height, most }) => {
  await open(width, height)
  await stores.cluster.load(newWorld({ ...plainHeader, run: 'other' }))
  stores.viewStore.setState({ grain: 'message', selection: { type: 'link', a: s1, b: s2 } })
  await expect.element(page.getByRole('button', { name: 'only S1 and S2' })).toBeVisible()
  await expect.element(page.getByRole('button', { name: 'Back to my run' })).toBeVisible()
  const boxes = ['Previous step', 'Message', 'Back to my run'].map((name) =>
    button(name).getBoundingClientRect(),
  )
  expect(new Set(boxes.map(({ y, height: high }) => Math.round(y + high / 2))).size).toBe(1)
  expect(page.getByRole('contentinfo').element().clientHeight).toBeLessThanOrEqual(most)
  expect(document.documentElement.scrollWidth).toBe(width)
})
