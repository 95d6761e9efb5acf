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
import { DialogContext } from '../../parts/Dialog'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import { foldsOf, foldedPosition } from '../../controls/time/timeline-view'
import '../../parts/tokens.css'
import { Transport } from './Transport'
import { useShortcuts } from '../../actions/use-shortcuts'

let root: Root
let stores: Stores

/** The time bar alone, with the page's keyboard shortcuts. */
function Page() {
  return createElement(DialogContext, { value: noDialog }, createElement(WithKeys))
}

function WithKeys() {
  useShortcuts()
  return createElement(Transport)
}

function noDialog(): void {}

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
  await patiently(() => expect(slider()).not.toBeNull())
  await patiently(() => expect(pill()).toBe('Paused'))
}

afterEach(async () => {
  root.unmount()
  document.body.replaceChildren()
  await stores.cluster.close()
})

const slider = () => document.querySelector<HTMLElement>('[role=slider]')
const pill = () => document.querySelector('[data-testid=playback]')?.textContent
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
    await patiently(() => expect(pill()).toBe('Review'))
    await patiently(() => expect(partOf(moment())).toBeCloseTo(0.5, 1))
    expect(shown()).toBe(moment())
    await patiently(() => expect(said()).toContain(`Event ${moment()} of ${length()}: `))
    await drag(0.5, 1)
    await patiently(() => expect(pill()).toBe('Paused'))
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
    await patiently(() => expect(said()).toContain('S1 leads term 1'))
  })

  it('Space plays after a click on a button, and presses a button that Tab reached', async () => {
    await userEvent.click(button('Previous event'))
    await patiently(() => expect(pill()).toBe('Review'))
    const before = moment()
    await userEvent.keyboard('{Shift>}{Tab}{/Shift} ')
    await patiently(() => expect(moment()).toBeLessThan(before ?? 0))
    expect(pill()).toBe('Review')
    await stores.cluster.goTo(4)
    await userEvent.click(button('Previous event'))
    await stores.cluster.settled()
    await userEvent.keyboard(' ')
    await patiently(() => expect(pill()).toBe('Replaying'))
  })
})

describe('the strip of a phone', () => {
  beforeEach(() => open(390, 844))

  it('is a slider too', async () => {
    await drag(0.1, 0.5)
    await patiently(() => expect(pill()).toBe('Review'))
    expect(moment()).toBeGreaterThan(1)
    expect(moment()).toBeLessThan(length())
  })

  it('keeps what it has no room for one press away', async () => {
    await stores.cluster.goTo(12)
    await patiently(() => expect(pill()).toBe('Review'))
    button('More time controls').click()
    await page.getByRole('button', { name: 'Previous milestone' }).click()
    await patiently(() => expect(moment()).toBeLessThan(12))
    await userEvent.keyboard('{Escape}')
  })
})
