import { createElement } from 'react'
import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { page } from 'vitest/browser'

import { patiently } from '../../../core/lib/testing/patiently'
import { setPresenting } from '../../../playground/store/navigate'
import { select } from '../../../playground/store/selection-store'
import { continueWorld } from '../../../runtime/cluster/testing/continue-world'
import type { Request } from '../../../core/world/request'
import { sampleMessages } from '../../../core/world/testing/sample-messages'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { App } from '../../app/App'
import '../../parts/base.css'
import '../../parts/tokens.css'
import { StoresContext, openStores, type Stores } from '../../parts/stores'

let root: Root
let stores: Stores
const asked: Request[] = []

beforeEach(async () => {
  await page.viewport(1280, 720)
  const cluster = await continueWorld(sampleWorld())
  const request = (each: Request) => {
    asked.push(each)
    return cluster.request(each)
  }
  root = createRoot(document.body.appendChild(document.createElement('div')))
  stores = openStores({ ...cluster, request }, {})
  root.render(createElement(StoresContext, { value: stores }, createElement(App)))
})

afterEach(() => {
  root.unmount()
  document.body.replaceChildren()
  asked.length = 0
})

function find(selector: string): HTMLElement {
  const element = document.querySelector<HTMLElement>(selector)
  if (element === null) throw new Error(`There is no ${selector}.`)
  return element
}

/** Clicks where the AppendEntries to S5 was a moment ago. */
function clickBehindMessage(): void {
  const message = find('[aria-label^="AppendEntries, S1 to S5"]').getBoundingClientRect()
  const at = { clientX: message.right + 8, clientY: message.top - 16, bubbles: true, detail: 1 }
  const ground = find('[aria-label=Servers]')
  for (const type of ['pointerdown', 'pointerup', 'click'])
    ground.dispatchEvent(new PointerEvent(type, at))
}

it('a click behind a moving message pauses and opens its card, and Drop plays on', async () => {
  const errors: string[] = []
  const keep = ({ message }: ErrorEvent) => errors.push(message)
  addEventListener('error', keep)
  onTestFinished(() => removeEventListener('error', keep))
  // The card's code is loaded after the stage.
  await patiently(() => {
    if (asked.length === 0) clickBehindMessage()
    expect(asked).toEqual([{ type: 'pause' }])
  })
  const card = () => find('[aria-label="Selected message"]')
  await patiently(() => expect(card().textContent).toContain('Match: S5 has term 2 at index 8'))
  expect(card().textContent).toMatch(/Progress: [\d.]+ of [\d.]+ ms/u)
  // The card takes the place of the message's panel, so the story stays in front.
  expect(find('[role=tabpanel]').dataset['tab']).toBe('story')
  await patiently(() => expect(document.body.textContent.match(/prevLogTerm/g)).toHaveLength(1))

  find('[aria-label="Drop this message"]').click()
  const drop = { type: 'drop', message: sampleMessages()[0]?.id }
  await patiently(() => expect(asked.slice(1)).toEqual([drop, { type: 'play' }]))
  expect(errors).toEqual([])
})

const views = [
  { width: 1280, height: 720, font: 14, presented: 17 },
  { width: 768, height: 1024, font: 14, presented: 14 },
  { width: 844, height: 390, font: 14, presented: 14 },
  { width: 390, height: 844, font: 14, presented: 14 },
].flatMap(({ presented, ...view }) => [
  { ...view, isPresenting: false },
  { ...view, isPresenting: true, font: presented },
])

it.each(views)(
  'the card is in view and covers nothing at $width × $height (Present: $isPresenting)',
  async ({ width, height, font, isPresenting }) => {
    await page.viewport(width, height)
    setPresenting(stores.viewStore, isPresenting)
    select(stores.viewStore, { type: 'message', id: sampleMessages()[0]!.id })
    await patiently(() => {
      const card = find('[aria-label="Selected message"]')
      expect(parseFloat(getComputedStyle(card).fontSize)).toBeGreaterThanOrEqual(font)
      const box = find('[data-dock]').getBoundingClientRect()
      expect(Math.min(box.x, box.y, width - box.right, height - box.bottom)).toBeGreaterThan(-1)
      expect(box.height).toBeGreaterThan(200)
      const others = '[data-stage], [aria-label=Tools], [role=grid] th, [role=tab], #tab-panel > *'
      const covered = [...document.querySelectorAll(others)].filter((other) => {
        const { left, top, right, bottom } = other.getBoundingClientRect()
        const across = Math.min(right, box.right) - Math.max(left, box.left)
        const down = Math.min(bottom, box.bottom) - Math.max(top, box.top)
        return across > 1 && down > 1
      })
      expect(covered).toEqual([])
    })
  },
)
