// Before all components, as on the site.
import '../../parts/tokens.css'
import '../../parts/base.css'

import { createElement, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, onTestFinished } from 'vitest'
import { cdp, page, type Locator } from 'vitest/browser'

import { patiently } from '../../../core/lib/testing/patiently'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import type { Cluster } from '../../../runtime/cluster/cluster'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Stores } from '../../parts/stores'
import { App } from '../App'
import { loadFonts } from '../load-fonts'
import type { Places } from '../places/open-places'
import { ShownRun } from '../places/ShownRun'
import { listenersOf } from './listeners'
import { simulatedPlaces, withShownStores } from './simulated-places'

export type Size = readonly [width: number, height: number]

loadFonts()
await Promise.all([...document.fonts].map((face) => face.load()))

/** Draws a page as `drawPage` does, over a simulated cluster. Its reader prefers less motion, so no step takes any time. */
export async function openPage(address: string, size: Size, root?: ReactNode): Promise<void> {
  const features = [{ name: 'prefers-reduced-motion', value: 'reduce' }]
  await cdp().send('Emulation.setEmulatedMedia', { features })
  onTestFinished(async () => {
    await cdp().send('Emulation.setEmulatedMedia', { features: [] })
  })
  await drawPage(address, size, openSimulatedCluster(sampleHeader), root)
}

/** For browser tests: draws the app, or another `root`, at an address and in the site's fonts, until the test ends. */
export async function drawPage(
  address: string,
  size: Size,
  cluster: Cluster,
  root: ReactNode = createElement(App),
  openBeside?: () => Cluster,
): Promise<Stores & { readonly places: Places }> {
  await resize(size)
  const { href } = location
  history.replaceState(null, '', address)
  const isPresenting = new URLSearchParams(location.search).has('present')
  const route = { page: 'sandbox', isPresenting } as const
  const places = simulatedPlaces(cluster, { view: { route }, isFrame: true, openBeside })
  const removeListeners = listenersOf(places.start)
  const element = document.body.appendChild(document.createElement('div'))
  element.id = 'root'
  const drawn = createRoot(element)
  drawn.render(createElement(ShownRun, { places }, root))
  onTestFinished(async () => {
    drawn.unmount()
    element.remove()
    removeListeners()
    history.replaceState(null, '', href)
    localStorage.clear()
    await places.close()
  })
  return withShownStores(places, { places })
}

export async function resize(size: Size): Promise<void> {
  await page.viewport(...size)
  await patiently(() => expect([innerWidth, innerHeight]).toEqual(size))
}

/** Opens another address in the same page. */
export function goTo(address: string): void {
  location.replace(address)
}

export function button(name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true })
}

/** The first element that matches a selector. It must be there already. */
export function first(selector: string): HTMLElement {
  return document.querySelector(selector) ?? expect.unreachable(`Nothing matches ${selector}.`)
}

/** Waits until the first element that matches a selector has this text. */
export async function shows(selector: string, text: string | RegExp): Promise<void> {
  await patiently(() => expect(first(selector).textContent).toMatch(text))
}

/** Waits until at least this share of each part is in view. A string is a selector. */
export async function inView(
  share: number,
  ...parts: readonly (string | Locator)[]
): Promise<void> {
  for (const part of parts)
    await patiently(async () => {
      const seen = await shareInView(typeof part === 'string' ? first(part) : part.element())
      expect(seen, typeof part === 'string' ? part : part.selector).toBeGreaterThanOrEqual(share)
    })
}

function shareInView(element: Element): Promise<number> {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver(
      ([entry]) => {
        observer.disconnect()
        resolve(entry?.intersectionRatio ?? 0)
      },
      // The test's page is a frame, which the runner scales.
      { root: document },
    )
    observer.observe(element)
  })
}

/** Expects that the page fits into the window, so that only its panels scroll. */
export function expectNoScroll(): void {
  const { clientWidth, clientHeight, scrollWidth, scrollHeight } = document.documentElement
  expect([scrollWidth, scrollHeight]).toEqual([clientWidth, clientHeight])
}
