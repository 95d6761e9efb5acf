import { createElement } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import failover from '../../../course/lessons/04-failover.raft?raw'
import { waitFor, type OpenedApp } from '../../app/testing/open-app'
import { openPicture } from '../../picture/testing/pictures'
import { SpaceTime } from './SpaceTime'
import { causalityOf, causesOf, effectsOf } from '../../picture/space-time/causality'
import { spaceTimeOf } from '../../picture/space-time/space-time'

let stores: OpenedApp
/** What the line above the diagram has said since the view was opened. */
let summaries: Set<string>

/** The example with a failover: the leader crashes, another server is elected, and the first one returns. */
beforeEach(async () => {
  summaries = new Set()
  const observer = new MutationObserver(() => summaries.add(summary()))
  observer.observe(document.body, { childList: true, characterData: true, subtree: true })
  stores = await openPicture(failover, createElement(SpaceTime))
  await waitFor(() => expect(points().length).toBeGreaterThan(5))
  observer.disconnect()
})

function all<E extends Element>(selector: string): readonly E[] {
  return [...document.querySelectorAll<E>(selector)]
}

const points = () => all<SVGElement>('svg [role=option]')
const summary = () => all('section p')[0]?.textContent ?? ''
const eventOf = (point: SVGElement | undefined) => Number(point?.dataset['event'])
const nameOf = (element: Element) => element.getAttribute('aria-label') ?? ''
const named = (words: string) => points().find((point) => nameOf(point).includes(words))
const selection = () => stores.viewStore.getState().selection

function button(name: string): HTMLButtonElement {
  const found = all<HTMLButtonElement>('button').find(
    (each) => nameOf(each) === name || each.textContent === name,
  )
  if (found === undefined) throw new Error(`no ${name}`)
  return found
}

/** Clicks at a position, on whatever element is there. */
function clickAt(x: number, y: number, type = 'click'): void {
  const [svg] = all<SVGElement>('section svg')
  svg?.dispatchEvent(new MouseEvent(type, { bubbles: true, clientX: x, clientY: y }))
}

/** The middle of an event's disc, whose path starts at its left edge. */
function middleOf(point: Element | undefined): readonly [number, number] {
  const [left = NaN, y = NaN, radius = NaN] =
    (point?.getAttribute('d') ?? '').match(/[\d.]+/gu)?.map(Number) ?? []
  return [left + radius, y]
}

function press(key: string): void {
  document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
}

async function stepsNow() {
  const { clusterStore, cluster } = stores
  const count = clusterStore.getState().world?.count ?? 0
  return cluster.events(1, count)
}

describe('the space-time view', () => {
  it('says nothing about the events until it has read them', () => {
    expect([...summaries]).toEqual(['', expect.stringMatching(/^Events \d+ to \d+/u)])
  })

  it('has a lane for each server, and names every point by what happened', () => {
    const texts = all('svg text').map(({ textContent }) => textContent)
    expect(texts).toEqual(expect.arrayContaining(['S1', 'S2', 'S3']))
    expect(texts.some((text) => text.startsWith('leads term'))).toBe(true)
    expect(named('crashes: its memory is lost')?.dataset['kind']).toBe('crash')
    for (const point of points()) expect(nameOf(point)).toMatch(/^Events? \d+/)
    expect(all('section svg *').length).toBeLessThan(400)
  })

  it('selects the event that is clicked, everywhere, and marks its causes and effects', async () => {
    const point = named('leads term') ?? named('is leader')
    const event = eventOf(point)
    clickAt(...middleOf(point))
    await waitFor(() => expect(selection()).toEqual({ type: 'event', event }))
    await waitFor(() => expect(summary()).toMatch(/^\d+ before, \d+ after, \d+ concurrent$/))
    const causality = causalityOf(await stepsNow())
    const past = causesOf(causality, event)
    const future = effectsOf(causality, event)
    for (const each of points()) {
      const its = eventOf(each)
      const standing = past.has(its) ? 'past' : future.has(its) ? 'future' : 'far'
      expect(each.dataset['standing']).toBe(its === event ? 'picked' : standing)
    }
    const [before, after, concurrent] = ['past', 'future', 'far'].map(
      (standing) => all(`[role=option][data-standing=${standing}]`).length,
    )
    expect(before).not.toBe(after)
    expect(summary()).toBe(`${before} before, ${after} after, ${concurrent} concurrent`)
    clickAt(2, 2)
    await waitFor(() => expect(selection()).toBeNull())
  })

  it('selects a message by its line, and lights one that was selected elsewhere', async () => {
    const model = spaceTimeOf(await stepsNow(), {
      filter: 'withoutHeartbeats',
      expanded: new Set(),
    })
    const there = (event: number | null) =>
      event === null ? undefined : points().find((point) => eventOf(point) === event)
    const lines = model.lines.filter(
      ({ sent, received }) => there(sent) !== undefined && there(received) !== undefined,
    )
    const [line] = lines
    if (line === undefined) throw new Error('a message is in view')
    stores.viewStore.setState({ selection: { type: 'message', id: line.id } })
    await waitFor(() => expect(all('[data-tone=picked]').length).toBe(1))
    expect(there(line.sent)?.dataset['standing']).toBe('picked')
    expect(there(line.received)?.dataset['standing']).toBe('picked')

    stores.viewStore.setState({ selection: null })
    await waitFor(() => expect(all('[data-tone=picked]').length).toBe(0))
    const places = points().map(middleOf)
    const free = lines
      .map(({ id, sent, received }) => {
        const [[x, y], [toX, toY]] = [middleOf(there(sent)), middleOf(there(received))]
        return { id, x: (x + toX) / 2, y: (y + toY) / 2 }
      })
      .filter(({ x, y }) => places.every(([px, py]) => Math.hypot(px - x, py - y) > 14))
    const picked = new Set<string>()
    for (const { x, y } of free) {
      clickAt(x, y)
      await waitFor(() => expect(selection()?.type).toBe('message'))
      const now = selection()
      if (now?.type === 'message') picked.add(now.id)
    }
    expect(picked.size).toBeGreaterThan(1)
    expect([...picked].every((id) => model.lines.some((each) => each.id === id))).toBe(true)
  })

  it('is one tab stop, in the order of events; Enter selects, and Enter again goes there', async () => {
    const stops = points().filter((point) => point.getAttribute('tabindex') === '0')
    expect(stops).toHaveLength(1)
    stops[0]?.focus()
    press('Home')
    expect(document.activeElement).toBe(points()[0])
    press('ArrowRight')
    press('ArrowRight')
    press('ArrowLeft')
    expect(document.activeElement).toBe(points()[1])
    const event = eventOf(points()[1])
    press('Enter')
    await waitFor(() => expect(selection()).toEqual({ type: 'event', event }))
    await waitFor(() => expect(document.activeElement?.getAttribute('aria-selected')).toBe('true'))
    press('Enter')
    await waitFor(() => expect(stores.debugStore.getState().moment?.event).toBe(event))
  })

  it('shows fewer events, then earlier ones, and hides heartbeats until they are asked for', async () => {
    const calm = points().length
    button('Heartbeats').click()
    await waitFor(() => expect(button('Heartbeats').getAttribute('aria-pressed')).toBe('true'))
    await waitFor(() => expect(points().length).toBeGreaterThanOrEqual(calm))
    for (let i = 0; i < 4; i++) await stores.press('Zoom in')
    await waitFor(() => expect(points()).toHaveLength(16))
    const first = eventOf(points()[0])
    button('Earlier events').click()
    await waitFor(() => expect(eventOf(points()[0])).toBeLessThan(first))
  })

  it('goes on with the run, and stays in place once an event is selected', async () => {
    const last = () => eventOf(points().at(-1))
    const before = last()
    const server = Object.values(stores.clusterStore.getState().world?.servers ?? {})[0]?.id
    if (server === undefined) throw new Error('there are servers')
    const campaign = { type: 'timeout', server, timer: 'election' } as const
    await stores.cluster.request(campaign)
    await waitFor(() => expect(last()).toBeGreaterThan(before))

    for (let i = 0; i < 3; i++) await stores.press('Zoom in')
    await waitFor(() => expect(points().length).toBeLessThanOrEqual(24))
    clickAt(...middleOf(points().at(-3)))
    await waitFor(() => expect(selection()?.type).toBe('event'))
    const still = points().map(eventOf)
    expect(button('Later events').disabled).toBe(true)
    await stores.cluster.request(campaign)
    await waitFor(() => expect(button('Later events').disabled).toBe(false))
    expect(points().map(eventOf)).toEqual(still)
    button('Later events').click()
    await waitFor(() => expect(last()).toBeGreaterThan(still.at(-1) ?? 0))
  })

  it('opens on what happened last, however long all was quiet since, and leads back to it', async () => {
    const last = eventOf(points().at(-1))
    // More than the diagram reads at a time.
    for (let i = 0; i < 700; i++) await stores.cluster.request({ type: 'step' })
    await waitFor(() => expect(summary()).toMatch(/then only heartbeats$/))
    expect(points().length).toBeGreaterThan(5)
    expect(eventOf(points().at(-1)) - last).toBeLessThan(50)
    const campaign = { type: 'timeout', server: s1, timer: 'election' } as const
    await stores.cluster.request(campaign)
    await waitFor(() => expect(eventOf(points().at(-1)) - last).toBeGreaterThan(600))
    for (let i = 0; i < 4; i++) button('Earlier events').click()
    await waitFor(() => expect(eventOf(points()[0])).toBeLessThanOrEqual(last))
  })
})
