import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'

import { serverId } from '../../../../core/raft/index'
import { s1, s2, s3 } from '../../../../core/server/testing/servers'
import { plainHeader } from '../../../../core/world/testing/header'
import { serversOf } from '../../../../core/world/queries'
import { shownBranch } from '../../../../playground/store/debug-store'
import { openApp, waitFor, type OpenedApp } from '../../../../ui/app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  rowsOf,
  seesTexts,
  shownTexts,
} from '../../../../ui/app/testing/read-page'
import type { EventPlayer } from '../../../../ui/controls/time/player'
import { foldedPosition, foldsOf } from '../../../../ui/controls/time/timeline-view'
import { useStores } from '../../../../ui/parts/stores'
import { useFrameStore } from '../../../../ui/parts/use-frame-store'
import styles from './Timeline.module.css'
import { TimelineSlider } from './TimelineSlider'

/** The timeline over a simulated cluster, whose run can have every kind of mark. */
function Timeline() {
  const { cluster, clusterStore, debugStore } = useStores()
  const timeline = useFrameStore(debugStore, (state) => shownBranch(state).timeline)
  const past = useFrameStore(debugStore, (state) => state.moment?.event)
  const player: EventPlayer = {
    timeline,
    servers: useFrameStore(clusterStore, ({ world }) => serversOf(world)),
    event: past ?? timeline.last.event,
    earliest: 0,
    last: timeline.last.event,
    numberOf: Math.floor,
    description: '',
    move: () => {},
    whyNot: () => null,
    goToEvent: (event) => void cluster.goTo(event),
  }
  return createElement(TimelineSlider, { player })
}

const only = createElement(Timeline)
const labels = `.${styles.labels} span`
const paths = (name: string | undefined) => attributesOf(`path.${name}`, 'd')

describe('the timeline', () => {
  it('draws roles, terms, commits, cuts, crashes and restarts at their events', async () => {
    const { cluster } = await openApp('#/sandbox', { header: plainHeader, only })
    await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    for (let i = 0; i < 6; i++) await cluster.request({ type: 'step' })
    await cluster.request({ type: 'cut', from: s1, to: s2 })
    await cluster.request({ type: 'crash', server: s3, fault: null })
    await cluster.request({ type: 'restart', server: s3 })
    await cluster.request({ type: 'step' })
    await cluster.goTo(20)
    await becomes(() => paths(styles.restart), ['', '', 'M742.5 -5v10'])
    // A run of less than forty events has 22.5 pixels for each.
    expect(paths(styles.bar)).toEqual([
      'M157.5 -2h22.5v4h-22.5z',
      'M180 -5h202.5v10h-202.5z',
      'M382.5 -5h427.5v10h-427.5z',
      'M157.5 -2h90v4h-90z',
      'M247.5 -2h562.5v4h-562.5z',
      'M157.5 -2h157.5v4h-157.5z',
      'M315 -2h405v4h-405zM742.5 -2h67.5v4h-67.5z',
    ])
    expect(rowsOf(`.${styles.edge}`, 'data-shape', 'd')).toEqual([
      'candidate | M180 -5h202.5M180 5h202.5',
      'leader | M382.5 -5h427.5M382.5 5h427.5',
    ])
    expect(paths(styles.crash)).toEqual(['', '', 'M717 -3l6 6m0-6l-6 6'])
    expect(paths(styles.cut)).toEqual(['M607.5 6.5h202.5'])
    expect(rowsOf(`.${styles.chip}`, 'data-tint', 'transform')).toEqual(['1 | translate(382.5 -7)'])
    expect(attributesOf('svg[height] > g:not([data-axis])', 'transform').slice(0, 3)).toEqual([
      'translate(0 19.5)',
      'translate(0 32.5)',
      'translate(0 45.5)',
    ])
    await becomes(
      () => rowsOf(`.${styles.playhead}`, 'hidden', 'style'),
      ['- | height: 52px; transform: translateX(450px);'],
    )
  })

  it.each([
    { size: 7, named: ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7'] },
    { size: 8, named: [] },
  ])('names $named of $size servers', async ({ size, named }) => {
    const servers = Array.from({ length: size }, (_, i) => serverId(`S${i + 1}`))
    await openApp('#/sandbox', { header: { ...plainHeader, servers }, only })
    await becomes(() => all(labels).length, size)
    await seesTexts(`${labels}:not([hidden])`, named)
  })
})

describe('the timeline of an election and a commit', () => {
  let stores: OpenedApp
  const length = () => shownBranch(stores.debugStore.getState()).length
  const moment = () => stores.debugStore.getState().moment?.event ?? null
  const sliderNow = () => all('[aria-label=Timeline]')[0] ?? expect.fail('no slider')
  /**
   * The position of an event on the timeline, as a fraction of its width. Quiet stretches are shortened there.
   */
  function partOf(event: number | null): number {
    const folds = foldsOf(shownBranch(stores.debugStore.getState()).timeline)
    return foldedPosition(folds, event ?? Infinity) / foldedPosition(folds, length())
  }
  const disabled = () => attributesOf('button[aria-label]:disabled', 'aria-label')
  const playhead = () => all(`.${styles.playhead}`).map(({ style }) => style.transform)

  beforeEach(async () => {
    const size = { width: 1440, height: 900 }
    stores = await openApp('#/sandbox', { header: plainHeader, size, only })
    await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
    await becomes(() => sliderNow().getAttribute('aria-valuenow'), String(length()))
  })

  it('draws the numbers of terms above the marks of quiet stretches', async () => {
    await stores.cluster.request({ type: 'timeout', server: s2, timer: 'election' })
    for (let i = 0; i < 120; i++) await stores.cluster.request({ type: 'step' })
    await stores.cluster.request({ type: 'crash', server: s1, fault: null })
    await waitFor(() => {
      const drawn = [...sliderNow().querySelectorAll(`.${styles.break}, .${styles.chip}`)]
      expect(drawn.map((each) => each.textContent).join()).toMatch(/^,+1,2$/)
    })
  })

  it('comes nearer around the moment, and goes back to the whole run', async () => {
    await stores.cluster.goTo(20)
    expect(length()).toBeGreaterThan(40)
    await stores.press('Zoom in')
    /** The numbers of the axis with their positions. */
    const axis = () =>
      [...document.querySelectorAll('[aria-label=Timeline] text')].map(
        (text) => `${text.textContent} ${text.parentElement?.getAttribute('transform')}`,
      )
    await waitFor(() => expect(axis().some((text) => text.startsWith('20'))).toBe(true))
    const near = axis()
    await stores.press('Zoom out')
    await waitFor(() => expect(axis()).not.toEqual(near))
  })

  it('goes where it is dragged, and to the last event near the end', async () => {
    await seesTexts('[data-axis] text', ['0 (0 s)', '10 (0.01 s)', '20 (0.03 s)'])
    fireEvent.pointerDown(sliderNow(), { clientX: 450 })
    await becomes(moment, 26)
    fireEvent.pointerMove(sliderNow(), { clientX: 700 })
    await becomes(moment, 52)
    fireEvent.pointerUp(sliderNow(), { clientX: 600 })
    await becomes(() => [moment(), length(), ...playhead()], [41, 74, 'translateX(602px)'])
    fireEvent.pointerDown(sliderNow(), { clientX: 800, button: 2 })
    fireEvent.pointerUp(sliderNow(), { clientX: 800, button: 2 })
    await stores.cluster.settled()
    expect(moment()).toEqual(41)
    fireEvent.pointerDown(sliderNow(), { clientX: 600 })
    fireEvent.pointerMove(sliderNow(), { clientX: 897 })
    fireEvent.pointerUp(sliderNow(), { clientX: 897 })
    await becomes(moment, null)
  })

  it('names the event under a mouse, and a click near a mark goes to the mark', async () => {
    const hover = `.${styles.hover}`
    const leads = 17
    const clientX = partOf(leads) * 900 + 3
    await becomes(playhead, ['translateX(900px)'])
    fireEvent.pointerMove(sliderNow(), { clientX: 800, pointerType: 'mouse' })
    await seesTexts(hover, ['63, 0.25 s: only heartbeats'])
    expect(attributesOf(`${hover} span`, 'data-left')).toEqual(['true'])
    fireEvent.pointerMove(sliderNow(), { clientX, pointerType: 'mouse' })
    expect(await shownTexts(hover, 1)).toMatchInlineSnapshot(`
      [
        "17, 0.03 s: S1 leads term 1",
      ]
    `)
    fireEvent.pointerDown(sliderNow(), { clientX })
    fireEvent.pointerUp(sliderNow(), { clientX })
    await becomes(moment, leads)
    await seesTexts(hover, [])
  })

  it('zooms in no further than to forty events', async () => {
    await stores.press('Zoom in')
    await becomes(disabled, ['Zoom in'])
    await seesTexts('[data-axis] text', ['20 (0.03 s)'])
    await stores.press('Zoom out')
    await becomes(disabled, ['Zoom out'])
  })
})
