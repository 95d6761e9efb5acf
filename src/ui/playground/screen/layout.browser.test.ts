import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { page, userEvent } from 'vitest/browser'

import { patiently } from '../../../core/lib/testing/patiently'
import { serverId } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { navigate, setPresenting } from '../../../playground/store/navigate'
import { select } from '../../../playground/store/selection-store'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { showPanel } from '../../actions/page-actions'
import { App } from '../../app/App'
import '../../parts/base.css'
import { StoresContext, openStores, type Stores } from '../../parts/stores'
import '../../parts/tokens.css'

/** The app with five servers, whose time is paused. */
async function open(name: 'intro' | 'sandbox', width: number, height: number): Promise<Stores> {
  await page.viewport(width, height)
  await patiently(() => expect([innerWidth, innerHeight]).toEqual([width, height]))
  const element = document.body.appendChild(document.createElement('div'))
  const root = createRoot(element)
  const route = { page: name, isPresenting: false }
  const stores = openStores(openSimulatedCluster(sampleHeader), { route })
  root.render(createElement(StoresContext, { value: stores }, createElement(App)))
  onTestFinished(async () => {
    root.unmount()
    element.remove()
    await stores.cluster.close()
  })
  await patiently(() => expect(all('button[data-server][data-role]')).toHaveLength(5))
  return stores
}

/** Adds more steps to the story than its pane has room for. */
async function crashOften({ cluster }: Stores): Promise<void> {
  for (let i = 0; i < 7; i++) {
    await cluster.request({ type: 'crash', server: s1, fault: null })
    await cluster.request({ type: 'restart', server: s1 })
  }
  await patiently(() => expect(all(storyRows).length).toBeGreaterThan(12))
}

const storyRows = 'ol[aria-label=Story] > li'
const servers = 'button[data-server]'
const logRows = '[role=grid] tbody th'

function all(selector: string): readonly Element[] {
  return [...document.querySelectorAll(selector)]
}

/** Whether an element can be seen near its upper edge, and near its lower one. */
function edgesInView(element: Element): readonly boolean[] {
  const { left, top, bottom } = element.getBoundingClientRect()
  return [top + 2, bottom - 2].map((y) => element.contains(document.elementFromPoint(left + 12, y)))
}

function wholeInView(selector: string): number {
  return all(selector).filter((element) => edgesInView(element).every(Boolean)).length
}

/** How many servers a finger can reach in their middle. */
function serversInView(): number {
  return all(servers).filter((disc) => {
    const { x, y, width, height } = disc.getBoundingClientRect()
    return disc.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  }).length
}

function boxOf(element: Element | undefined): readonly number[] {
  const { x, y, width, height } = element?.getBoundingClientRect() ?? new DOMRect()
  return [x, y, width, height]
}

function stageBox(): readonly number[] {
  return boxOf(all('[data-stage]')[0])
}

it('a rule’s run shows its logs, and its verdict the mistake', async () => {
  const { viewStore } = await open('sandbox', 1280, 720)
  navigate(viewStore, { page: 'link', kind: 'rule', link: '#/run?rule=commitOnlyOwnTerm' })
  await patiently(() => expect(all('[aria-label=Branches] li')).toHaveLength(3))
  expect(wholeInView(logRows)).toBe(5)
  select(viewStore, { type: 'server', server: serverId('S5') })
  await patiently(() => expect(all('[aria-label=Causes] [data-mistake=true]')).toHaveLength(1))
  expect(wholeInView('[aria-label=Causes] [data-mistake=true] b')).toBe(0)
  await page.getByRole('button', { name: '1 safety rule broken' }).click()
  await patiently(() => expect(wholeInView('[aria-label=Causes] [data-mistake=true] b')).toBe(1))
})

describe('a phone', () => {
  it.each(['intro', 'sandbox'] as const)('gives the ring two fifths of the %s', async (name) => {
    await open(name, 390, 844)
    expect(stageBox()[3]).toBeGreaterThanOrEqual(0.4 * 844)
  })

  it.each([
    [360, 640],
    [390, 664],
    [390, 720],
    [844, 390],
  ])('has the ring, the table and the tools in view, at %i×%i', async (width, height) => {
    await open('sandbox', width, height)
    await patiently(() => expect(wholeInView('#command-line, [aria-label=Tools]')).toBe(2))
    await patiently(() => expect(wholeInView(logRows)).toBe(5))
    expect(serversInView()).toBe(5)
  })

  it('shows a rule’s run first, and the mistake at a tap on its verdict', async () => {
    const { viewStore } = await open('sandbox', 390, 844)
    navigate(viewStore, {
      page: 'link',
      kind: 'rule',
      link: '#/run?rule=commitOnlyOwnTerm&title=Mine',
    })
    const verdict = page.getByRole('button', { name: '1 safety rule broken' })
    await patiently(() => expect(verdict.elements()).toHaveLength(1))
    await patiently(() => expect([serversInView(), wholeInView(logRows)]).toEqual([5, 5]))
    await patiently(() => expect(wholeInView('[data-link-title]')).toBe(1))
    await verdict.click()
    await patiently(() => expect(wholeInView('[aria-label=Causes] [data-mistake=true] b')).toBe(1))
  })

  // Text of twice the size makes a window of 1280×800 this small.
  it('on its side leaves room for a command beside Step', async () => {
    const { viewStore } = await open('sandbox', 640, 400)
    showPanel(viewStore, 'next')
    await patiently(() => expect(all('[role=tabpanel][data-tab=next]')).toHaveLength(1))
    expect(all('#command-line')[0]?.clientWidth).toBeGreaterThan(120)
  })

  it('on its side shows all three lines of a long sentence', async () => {
    const { cluster } = await open('sandbox', 844, 390)
    await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    await cluster.runUntil({ type: 'predicate', text: 'leaders == 1' })
    const append = { type: 'append', key: 'welcome_message', value: 'good_morning' } as const
    const onReply = vi.fn()
    void cluster.request({ ...append, server: s1, mode: null, as: null }).then(onReply)
    while (onReply.mock.calls.length === 0) await cluster.request({ type: 'step' })
    await document.fonts.ready
    const sentence = all('[data-testid=sentence]')[0] ?? expect.unreachable()
    await patiently(() => expect(sentence.textContent).toContain('The reply'))
    const lineHeight = Number.parseFloat(getComputedStyle(sentence).lineHeight)
    expect(Math.round(sentence.clientHeight / lineHeight)).toBe(3)
    expect(edgesInView(sentence)).toEqual([true, true])
  })

  it('lets the keyboard reach a sentence only while it scrolls', async () => {
    const { cluster } = await open('sandbox', 844, 390)
    await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    await cluster.runUntil({ type: 'predicate', text: 'leaders == 1' })
    const box = all('[data-testid=sentence]')[0]?.parentElement ?? expect.unreachable()
    await patiently(() => expect(box.textContent).toContain('wins term 1'))
    expect(box.tabIndex).toBe(-1)

    box.style.width = '100px'
    await patiently(() => expect(box.tabIndex).toBe(0))
    expect(box.scrollHeight).toBeGreaterThan(box.clientHeight)

    box.style.width = ''
    await patiently(() => expect(box.tabIndex).toBe(-1))
  })

  it.each([
    [390, 844],
    [844, 390],
  ])('opens the pane over the ring, and moves nothing else, at %i×%i', async (width, height) => {
    const { viewStore } = await open('sandbox', width, height)
    await patiently(() => expect(wholeInView(logRows)).toBe(5))
    await document.fonts.ready
    const boxes = () => all('[data-table], [aria-label=Tools]').map(boxOf)
    const first = boxes()
    select(viewStore, { type: 'server', server: s2 })
    viewStore.setState(({ selection }) => ({ selectionWithoutMenu: selection }))
    await page.getByRole('button', { name: 'Details' }).click()
    await patiently(() => expect(wholeInView('[aria-label=Inspector] h2')).toBe(1))
    expect([serversInView(), wholeInView(logRows)]).toEqual([0, 5])
    expect(boxes()).toEqual(first)

    await page.getByRole('button', { name: 'Hide details' }).click()
    await patiently(() => expect(serversInView()).toBe(5))
  })

  it('shows five rows of the story in the pane', async () => {
    const stores = await open('sandbox', 390, 844)
    await page.getByRole('button', { name: 'Details' }).click()
    await crashOften(stores)
    await patiently(() => expect(wholeInView(storyRows)).toBeGreaterThanOrEqual(5))
  })

  it('keeps the table while a message is chosen under Step', async () => {
    const { cluster, viewStore } = await open('sandbox', 390, 844)
    await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    showPanel(viewStore, 'next')
    await page
      .getByRole('list', { name: 'Next events' })
      .getByRole('button', { name: /to S3/u })
      .click()
    await patiently(() => expect(all('[data-dock] > *')).toHaveLength(1))
    expect(wholeInView(logRows)).toBe(5)
  })

  it('opens the pane for an address that names it, and closes it for another view', async () => {
    const { viewStore } = await open('sandbox', 390, 844)
    navigate(viewStore, { page: 'debug', tab: 'breakpoints', link: null })
    await patiently(() => expect(wholeInView('[role=tab][aria-selected=true]')).toBe(1))
    viewStore.setState({ stage: 'history' })
    await patiently(() => expect(all('[role=tab]')).toEqual([]))
  })

  it.each([
    [390, 844],
    [844, 390],
  ])('has the menu of a server below the ring, at %i×%i', async (width, height) => {
    await open('sandbox', width, height)
    await page.getByRole('button', { name: /^S2,/u }).first().click()
    await page.getByRole('button', { name: 'More: S2' }).click()
    const [, top = 0, , stageHeight = 0] = stageBox()
    const menu = all('[aria-label=Selection]')[0]?.getBoundingClientRect()
    expect(menu?.top).toBeGreaterThanOrEqual(top + stageHeight)
    expect(menu?.bottom).toBe(height)
  })
})

describe('the layout of the screen', () => {
  it.each([
    [1440, 900],
    [1100, 700],
    [1024, 768],
    [768, 1024],
    [640, 900],
    [844, 390],
    [390, 844],
  ])('has the ring where the first page has it, at %i×%i', async (width, height) => {
    const { viewStore } = await open('intro', width, height)
    const first = stageBox()
    navigate(viewStore, { page: 'sandbox' })
    await patiently(() => expect(all('#command-line, #play, [role=grid]')).toHaveLength(3))
    const moved = stageBox().map((value, i) => Math.abs(value - (first[i] ?? 0)))
    expect(Math.max(...moved)).toBeLessThan(1)
  })

  it('keeps the tools inside their card in the narrowest column', async () => {
    await open('sandbox', 1100, 700)
    await patiently(() => expect(all('#command-line')).toHaveLength(1))
    const tools = page.getByRole('group', { name: 'Tools' }).element()
    await document.fonts.ready
    expect(tools.scrollWidth).toBe(tools.clientWidth)
  })

  it.each([
    [1280, 720],
    [768, 1024],
  ])('moves nothing for a tab or a selection, at %i×%i', async (width, height) => {
    const { viewStore } = await open('sandbox', width, height)
    await patiently(() => expect(wholeInView(logRows)).toBe(5))
    await document.fonts.ready
    const boxes = () => all('main > :not([data-dock], .vh)').map(boxOf)
    const first = boxes()
    for (const tab of ['next', 'server', 'breakpoints', 'branches', 'scenario', 'chaos'] as const) {
      showPanel(viewStore, tab)
      await patiently(() => expect(all(`[role=tabpanel][data-tab=${tab}]`)).toHaveLength(1))
      expect(boxes()).toEqual(first)
    }
    select(viewStore, { type: 'server', server: s2 })
    await patiently(() => expect(all('[aria-label=Inspector] h2')[0]?.textContent).toBe('S2'))
    expect(boxes()).toEqual(first)
    expect(wholeInView(logRows)).toBe(5)
  })

  it('gives the table 840×300 pixels at 1280×720', async () => {
    await open('sandbox', 1280, 720)
    await patiently(() => expect(all('[data-table] > *')).not.toEqual([]))
    const [, , width, height] = boxOf(all('[data-table] > *')[0])
    expect(width).toBeGreaterThanOrEqual(840)
    expect(height).toBeGreaterThanOrEqual(300)
  })

  it.each([
    [1280, 720],
    [1440, 900],
    [390, 844],
  ])('begins a long story with a whole row, at %i×%i', async (width, height) => {
    const stores = await open('sandbox', width, height)
    showPanel(stores.viewStore, 'story')
    await crashOften(stores)
    await patiently(() => expect(wholeInView(`${storyRows}:last-child`)).toBe(1))
    const topRow = all(storyRows).find((row) => edgesInView(row).includes(true))
    expect(topRow && edgesInView(topRow)).toEqual([true, true])
  })

  it.each(['ring', 'space', 'history', 'compare'] as const)(
    'has room for every tab beside the view %s, at 1280×720',
    async (stage) => {
      const { viewStore } = await open('sandbox', 1280, 720)
      viewStore.setState({ stage })
      await page.getByRole('tab', { name: 'Step' }).click()
      await patiently(() => expect(all(`[data-view=${stage}] [role=tablist]`)).toHaveLength(1))
      await document.fonts.ready
      for (const tabs of all('[role=tablist]')) expect(tabs.scrollWidth).toBe(tabs.clientWidth)
    },
  )

  it('shows all five logs on a phone on its side, also in Present', async () => {
    // The full screen would be larger than the phone's, for the next test too.
    const fullScreen = vi.spyOn(Element.prototype, 'requestFullscreen').mockResolvedValue()
    onTestFinished(() => fullScreen.mockRestore())
    const { viewStore } = await open('sandbox', 844, 390)
    await patiently(() => expect(wholeInView(logRows)).toBe(5))
    setPresenting(viewStore, true)
    await patiently(() => expect(all('[aria-label="Stop presenting"]')).toHaveLength(1))
    await patiently(() => expect(wholeInView(logRows)).toBe(5))
  })
})

it('a cause stays under the pointer when it is clicked', async () => {
  const { cluster, viewStore } = await open('sandbox', 1280, 500)
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await cluster.runUntil({ type: 'predicate', text: 'leaders == 1' })
  await cluster.request({ type: 'crash', server: s1, fault: null })
  await cluster.runUntil({ type: 'predicate', text: 'leaders == 1' })
  select(viewStore, { type: 'event', event: cluster.state().stop?.event ?? 0 })
  const last = '[aria-label=Causes] > li:last-child'
  await patiently(() => expect(all(last)).toHaveLength(1))
  // Otherwise the click itself would scroll to a cause that is out of view.
  all(last)[0]?.scrollIntoView({ block: 'center' })
  const top = all(last)[0]?.getBoundingClientRect().top
  await userEvent.click(all(`${last} button`)[0] ?? expect.unreachable())
  await patiently(() => expect(all(`${last}[aria-current]`)).toHaveLength(1))
  await patiently(() => expect(all('[aria-label=Inspector]')[0]?.textContent).toMatch(/Shown now/u))
  expect(all('[aria-label=Inspector]')[0]?.scrollTop).toBeGreaterThan(0)
  expect(all(last)[0]?.getBoundingClientRect().top).toBe(top)
})
