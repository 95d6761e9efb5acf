import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, expect, it } from 'vitest'
import { page } from 'vitest/browser'
import { patiently } from '../../../core/lib/testing/patiently'
import { defaultLinks } from '../../../core/server/links'
import { newWorld } from '../../../core/world/new-world'
import { sampleHeader, sampleWorld } from '../../../core/world/testing/sample-world'
import type { World } from '../../../core/world/world'
import { continueWorld } from '../../../runtime/cluster/testing/continue-world'
import { App } from '../App'
import '../../parts/base.css'
import { StoresContext, openStores } from '../../parts/stores'
import '../../parts/tokens.css'

let root: Root

async function render(world: World): Promise<void> {
  const element = document.createElement('div')
  document.body.append(element)
  root = createRoot(element)
  const stores = openStores(await continueWorld(world), {
    route: { page: 'intro', isPresenting: false },
  })
  root.render(createElement(StoresContext, { value: stores }, createElement(App)))
}

afterEach(() => {
  root.unmount()
  document.body.replaceChildren()
})

const boxesOf = (selector: string) =>
  [...document.querySelectorAll(selector)].map((each) => each.getBoundingClientRect())

/** Where the heading's text ends, which may be beyond its box. */
function endOfHeading(): number {
  const text = document.createRange()
  text.selectNodeContents(document.querySelector('h1') ?? document.body)
  return text.getBoundingClientRect().right
}

const screens = [
  { screen: 'a phone', width: 390, height: 844 },
  { screen: 'a phone held sideways', width: 844, height: 390 },
  { screen: 'a laptop at 200 % zoom', width: 720, height: 450 },
  { screen: 'a small laptop at 200 % zoom', width: 640, height: 360 },
  { screen: 'a large screen', width: 1920, height: 1080 },
]
const label = 'Crash the leader'

it.each(screens)('on $screen the first page shows the whole ring and its button', async (each) => {
  const { width, height } = each
  await page.viewport(width, height)
  await patiently(() => expect([innerWidth, innerHeight]).toEqual([width, height]))
  await render(newWorld({ ...sampleHeader, links: defaultLinks }))
  await patiently(() => expect(boxesOf('button[data-server]')).toHaveLength(5))
  const discs = () => boxesOf('button[data-server]')
  await patiently(() => expect(Math.min(...discs().map((disc) => disc.width))).toBeGreaterThan(44))
  const buttons = () =>
    [...document.querySelectorAll('main button')].filter(({ textContent }) => textContent === label)
  await patiently(() => expect(buttons()).toHaveLength(1))
  const boxes = [...discs(), ...buttons().map((button) => button.getBoundingClientRect())]
  expect(boxes).toHaveLength(6)
  expect(endOfHeading()).toBeLessThan(width)
  for (const [i, box] of boxes.entries()) {
    expect(Math.min(box.left, box.top, width - box.right, height - box.bottom)).toBeGreaterThan(0)
    for (const other of boxes.slice(i + 1)) {
      const isApart =
        box.right < other.left ||
        other.right < box.left ||
        box.bottom < other.top ||
        other.bottom < box.top
      expect(isApart).toBe(true)
    }
  }
})

it.each(screens)(
  'on $screen each label is nearest to its own server',
  async ({ width, height }) => {
    await page.viewport(width, height)
    await patiently(() => expect([innerWidth, innerHeight]).toEqual([width, height]))
    await render(sampleWorld())
    const servers = ['S1', 'S2', 'S3', 'S4', 'S5']
    const gap = (label: string, server: string) => {
      const [box] = boxesOf(`[data-label=${label}]`)
      const [disc] = boxesOf(`button[data-server=${server}]`)
      if (box === undefined || disc === undefined) throw new Error('not drawn yet')
      const [x, y] = [disc.x + disc.width / 2, disc.y + disc.height / 2]
      const across = Math.max(0, box.left - x, x - box.right)
      return Math.hypot(across, Math.max(0, box.top - y, y - box.bottom))
    }
    const nearestTo = (label: string) =>
      servers.toSorted((a, b) => gap(label, a) - gap(label, b))[0]
    await patiently(() => expect(servers.map(nearestTo)).toEqual(servers))
  },
)
