import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'
import { at } from '../../../core/lib/persistent-list'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../../core/lib/testing/patiently'
import { shownBranch } from '../../../playground/store/debug-store'
import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import '../../parts/base.css'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import { foldsOf, foldedPosition } from '../../controls/time/timeline-view'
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
  stores.viewStore.setState({ hasTimeDetails: true })
  await patiently(() => expect(slider()).not.toBeNull())
  await patiently(() => expect(pill()).toBe('paused'))
}

afterEach(async () => {
  root.unmount()
  document.body.replaceChildren()
  await stores.cluster.close()
})

const slider = () => document.querySelector<HTMLElement>('[aria-label=Timeline]')
const pill = () => document.querySelector('[data-testid=playback]')?.getAttribute('data-state')
const length = () => shownBranch(stores.debugStore.getState()).length
const moment = () => stores.debugStore.getState().moment?.event ?? null
/**
 * The position of an event on the timeline, as a fraction of its width. Quiet stretches are shortened there.
 */
function partOf(event: number | null): number {
  const folds = foldsOf(shownBranch(stores.debugStore.getState()).timeline)
  return foldedPosition(folds, event ?? Infinity) / foldedPosition(folds, length())
}
const shown = () => stores.clusterStore.getState().world?.count
const said = () => slider()?.getAttribute('aria-valuetext')

function button(name: string): HTMLElement {
  const found = [...document.querySelectorAll('button')].find(
    (each) => (each.getAttribute('aria-label') ?? each.textContent) === name,
  )
  if (found === undefined) throw new Error(`no button ${name}`)
  return found
}

function sliderNow(): HTMLElement {
  const found = slider()
  if (found === null) throw new Error('no slider')
  return found
}

/** Drags from one fraction of the width to another with a real pointer. */
async function drag(from: number, to: number): Promise<void> {
  const { clientWidth } = sliderNow()
  await userEvent.dragAndDrop(sliderNow(), sliderNow(), {
    sourcePosition: { x: from * clientWidth, y: 6 },
    targetPosition: { x: to * clientWidth - 1, y: 6 },
  })
}

describe('the timeline on a wide screen', () => {
  beforeEach(() => open(1440, 900))

  it('goes where the pointer is let go, and back to the present at the end', async () => {
    await drag(0.2, 0.5)
    await patiently(() => expect(pill()).toBe('past'))
    await patiently(() => expect(partOf(moment())).toBeCloseTo(0.5, 1))
    expect(shown()).toBe(moment())
    await patiently(() => expect(said()).toContain(`Event ${moment()}: `))
    await drag(0.5, 1)
    await patiently(() => expect(pill()).toBe('paused'))
    expect(shown()).toBe(length())
  })

  it('a press near a mark means its event', async () => {
    const { timeline } = shownBranch(stores.debugStore.getState())
    const leads = at(timeline.marks, timeline.marks.size - 1)?.event ?? 0
    const x = partOf(leads) * sliderNow().clientWidth
    await userEvent.hover(sliderNow(), { position: { x: x + 3, y: 6 } })
    await patiently(() => expect(sliderNow().textContent).toContain('S1 leads term 1'))
    await userEvent.click(sliderNow(), { position: { x: x + 3, y: 6 } })
    await patiently(() => expect(moment()).toBe(leads))
    await patiently(() => expect(said()).toMatch(/S1 .*term 1/))
  })

  it('Space plays after a click on a button, and presses a button that Tab reached', async () => {
    await userEvent.click(button('Previous event'))
    await patiently(() => expect(pill()).toBe('past'))
    const before = moment()
    await userEvent.keyboard('{Shift>}{Tab}{/Shift}{Tab} ')
    await patiently(() => expect(moment()).toBeLessThan(before ?? 0))
    expect(pill()).toBe('past')
    await stores.cluster.goTo(4)
    await userEvent.click(button('Previous event'))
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
    button('More time controls').click()
    await patiently(() => expect(slider()).toBeNull())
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
