import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { shownBranch } from '../../../playground/store/debug-store'
import { useShortcuts } from '../../actions/use-shortcuts'
import { controls, openApp, sees, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, seesTexts } from '../../app/testing/read-page'
import { foldedPosition, foldsOf } from '../../controls/time/timeline-view'
import styles from '../../controls/time/Timeline.module.css'
import { DialogContext } from '../../parts/Dialog'
import { Transport } from './Transport'

let stores: OpenedApp

/** The time bar alone, with the page's keyboard shortcuts. */
function TimeBar() {
  useShortcuts()
  return createElement(Transport)
}

/** A run of three servers whose time is paused: S1 campaigns, wins and commits. */
async function open(width: number, height: number): Promise<void> {
  const only = createElement(DialogContext, { value: () => {} }, createElement(TimeBar))
  stores = await openApp('#/sandbox', { header: plainHeader, size: { width, height }, only })
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
  await becomes(() => slider()?.getAttribute('aria-valuenow'), String(length()))
  await becomes(pill, 'Paused')
}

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

function sliderNow(): HTMLElement {
  const found = slider()
  if (found === null) throw new Error('no slider')
  return found
}

const disabled = () => attributesOf('button[aria-label]:disabled', 'aria-label')
const playhead = () => all(`.${styles.playhead}`).map(({ style }) => style.transform)

describe('the timeline on a wide screen', () => {
  beforeEach(() => open(1440, 900))

  it('tells where the run is, and what happened there', async () => {
    const n = length().toLocaleString('en')
    await waitFor(() => expect(said()).toMatch(new RegExp(`^Event ${n} of ${n}: .+\\.$`)))
    expect(slider()?.getAttribute('aria-valuemax')).toBe(String(length()))
  })

  it('moves by keys while it has the focus', async () => {
    sliderNow().focus()
    await stores.user.keyboard('{Home}')
    await waitFor(() => expect(moment()).toBe(0))
    await stores.user.keyboard('{Shift>}{ArrowRight}{/Shift}')
    await waitFor(() => expect(said()).toContain('S1 becomes a candidate in term 1'))
    const candidate = moment()
    await stores.user.keyboard('{ArrowRight}')
    await waitFor(() => expect(moment()).toBeGreaterThan(candidate ?? Infinity))
    const after = moment()
    await stores.user.keyboard('{ArrowRight}')
    await waitFor(() => expect(moment()).toBeGreaterThan(after ?? Infinity))
    await stores.user.keyboard('{ArrowLeft}')
    await waitFor(() => expect(moment()).toBe(after))
    await stores.user.keyboard('{PageUp}')
    await waitFor(() => expect(partOf(moment()) - partOf(after)).toBeCloseTo(0.1, 1))
    expect(moment()).toBeGreaterThan((after ?? Infinity) + 2)
    await stores.user.keyboard('{End}')
    await waitFor(() => expect(moment()).toBeNull())
  })

  it('its sentence selects its event, and the selected event follows the time', async () => {
    const selected = () => {
      const { selection } = stores.viewStore.getState()
      return selection?.type === 'event' ? selection.event : null
    }
    await stores.cluster.goTo(12)
    await waitFor(() => expect(said()).toContain('Event 12 of'))
    await stores.press(said()?.replace(/^Event 12 of \d+: /, '') ?? '')
    const first = selected()
    expect(first).not.toBeNull()
    await stores.press('Next event')
    await waitFor(() => expect(selected()).toBeGreaterThan(first ?? Infinity))
    stores.viewStore.setState({ selection: { type: 'server', server: s1 } })
    await stores.press('Previous event')
    await waitFor(() => expect(moment()).toBe(12))
    expect(stores.viewStore.getState().selection).toEqual({ type: 'server', server: s1 })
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

  it('a number that is written is gone to', async () => {
    await stores.user.keyboard('g')
    await waitFor(() => expect(document.activeElement?.id).toBe('go-to-event'))
    await stores.user.keyboard('5{Enter}')
    await waitFor(() => expect(moment()).toBe(5))
    await sees(`of ${length()}`)
  })

  it('plays the recording on to its end', async () => {
    const seen: number[] = []
    await stores.cluster.goTo(length() - 12)
    const stop = stores.cluster.watch(({ moment: at }) => {
      if (at !== null) seen.push(at.event)
    })
    await waitFor(() => expect(pill()).toBe('Review'))
    await stores.press('Replay')
    await waitFor(() => expect(pill()).toBe('Replaying'))
    await waitFor(() => expect(pill()).toBe('Paused'))
    stop()
    expect(moment()).toBeNull()
    expect(seen).toEqual(seen.toSorted((a, b) => a - b))
    expect(new Set(seen).size).toBeGreaterThan(2)
  })

  it('a replay stops where it is paused', async () => {
    await stores.cluster.goTo(4)
    await waitFor(() => expect(pill()).toBe('Review'))
    await stores.press('Replay')
    await waitFor(() => expect(moment()).toBeGreaterThan(4))
    await stores.press('Pause')
    await waitFor(() => expect(pill()).toBe('Review'))
    expect(moment()).not.toBeNull()
  })

  it('forks from the moment that is shown', async () => {
    await stores.cluster.goTo(12)
    await waitFor(() => expect(pill()).toBe('Review'))
    await stores.press('Fork here')
    await waitFor(() => expect(pill()).toBe('Paused'))
    await seesTexts('nav [aria-current]', ['fork 1'])
    expect(shownBranch(stores.debugStore.getState()).base).toBe(12)
  })

  it('comes nearer around the moment, and goes back to the whole run', async () => {
    await stores.cluster.goTo(20)
    expect(length()).toBeGreaterThan(40)
    await stores.press('Zoom in')
    /** The numbers of the axis with their positions. */
    const axis = () =>
      [...document.querySelectorAll('[role=slider] text')].map(
        (text) => `${text.textContent} ${text.parentElement?.getAttribute('transform')}`,
      )
    await waitFor(() => expect(axis().some((text) => text.startsWith('20'))).toBe(true))
    const near = axis()
    await stores.press('Zoom out')
    await waitFor(() => expect(axis()).not.toEqual(near))
  })

  it('goes where it is dragged, and back to the present at the end', async () => {
    await seesTexts('[data-axis] text', ['0 (0 s)', '10 (0.01 s)', '20 (0.03 s)'])
    fireEvent.pointerDown(sliderNow(), { clientX: 450 })
    await becomes(moment, 26)
    fireEvent.pointerMove(sliderNow(), { clientX: 700 })
    await becomes(moment, 52)
    fireEvent.pointerUp(sliderNow(), { clientX: 600 })
    await becomes(
      () => [moment(), length(), shown(), pill(), ...playhead()],
      [41, 74, 41, 'Review', 'translateX(602px)'],
    )
    fireEvent.pointerDown(sliderNow(), { clientX: 800, button: 2 })
    fireEvent.pointerUp(sliderNow(), { clientX: 800, button: 2 })
    await stores.cluster.settled()
    expect(moment()).toEqual(41)
    fireEvent.pointerDown(sliderNow(), { clientX: 600 })
    fireEvent.pointerMove(sliderNow(), { clientX: 897 })
    fireEvent.pointerUp(sliderNow(), { clientX: 897 })
    await becomes(() => [moment(), pill()], [null, 'Paused'])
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
    await seesTexts(hover, ['17, 0.03 s: S1 leads term 1'])
    fireEvent.pointerDown(sliderNow(), { clientX })
    fireEvent.pointerUp(sliderNow(), { clientX })
    await becomes(moment, leads)
    await seesTexts(hover, [])
  })

  it('has buttons for events and milestones, which are off at the ends', async () => {
    await becomes(disabled, ['Next milestone', 'Zoom out'])
    await stores.press('Previous milestone')
    await becomes(
      said,
      'Event 28 of 74: S1 knows that S3 has all entries up to index 1 (§5.3). S1 commits index 1: stored on 2 of 3 (§5.3).',
    )
    await stores.press('Previous event')
    await becomes(
      said,
      'Event 26 of 74: S3 appends 1 entry from S1: its log now ends at index 1 (§5.3).',
    )
    await stores.cluster.goTo(0)
    await becomes(disabled, ['Previous milestone', 'Previous event', 'Zoom out'])
    await stores.press('Next milestone')
    await becomes(
      said,
      'Event 9 of 74: S1 times out: it has not heard from a leader of term 0 (§5.2). S1 becomes a candidate in term 1 and votes for itself (§5.2).',
    )
    await stores.press('Back to the present')
    await becomes(moment, null)
  })

  it('goes back by Page Down and by Shift with an arrow, and leaves Ctrl to the browser', async () => {
    sliderNow().focus()
    await stores.user.keyboard('{PageDown}')
    await becomes(
      said,
      'Event 64 of 74: S2 hears from its leader S1: their logs match up to index 1 (§5.2).',
    )
    await stores.user.keyboard('{Control>}{Home}{/Control}{Shift>}{ArrowDown}{/Shift}')
    await becomes(
      said,
      'Event 28 of 74: S1 knows that S3 has all entries up to index 1 (§5.3). S1 commits index 1: stored on 2 of 3 (§5.3).',
    )
  })

  it('forgets a typed number on Escape, and goes nowhere for a word', async () => {
    const field = () => all('#go-to-event').map((input) => (input as HTMLInputElement).value)
    await stores.user.keyboard('g7{Escape}')
    await becomes(field, [String(length())])
    await stores.user.keyboard('x{Enter}')
    await stores.cluster.settled()
    expect(moment()).toBeNull()
  })

  it('changes the speed, and asks to play', async () => {
    const speed = '[aria-label=Speed] span'
    const before = stores.requests.length
    await seesTexts(speed, ['1/20×'])
    await stores.press('Slower')
    await seesTexts(speed, ['1/50×'])
    await stores.press('Faster')
    await stores.press('Play')
    expect(stores.requests.slice(before)).toEqual([
      { type: 'setSpeed', speed: 0.02 },
      { type: 'setSpeed', speed: 0.05 },
      { type: 'play' },
    ])
  })

  it('zooms in no further than to forty events', async () => {
    await stores.press('Zoom in')
    await becomes(disabled, ['Next milestone', 'Zoom in'])
    await seesTexts('[data-axis] text', ['20 (0.03 s)'])
    await stores.press('Zoom out')
    await becomes(disabled, ['Next milestone', 'Zoom out'])
  })
})

it('the time bar of a running cluster is live, and asks to pause', async () => {
  stores = await openApp('#/sandbox', { world: sampleWorld(), only: createElement(Transport) })
  await becomes(pill, 'Live')
  await stores.press('Pause')
  expect(stores.requests).toEqual([{ type: 'pause' }])
})

describe('the time bar of a run that is not the user’s own', () => {
  it('leads to its first error, and back to the user’s cluster', async () => {
    const scenario = `cluster S1 S2 S3
node S1 role=leader term=1 vote=S1 log=1 commit=1
node S2 term=1 vote=S1 log=1 commit=1
node S3 term=1 vote=S1
ready
crash S1
crash S2 erase
restart S2
timeout S3
settle`
    stores = await openApp('#/sandbox', { scenario, only: createElement(Transport) })
    stores.cluster.setBreakpoints([])
    await stores.cluster.goTo(1)
    await stores.press('First error')
    await becomes(said, 'Event 7 of 17: S2 restarts with term 0 and 0 entries on its disk.')
    await becomes(() => controls('First error'), [])
    expect(controls('Back to the lesson')).toEqual([])
    await stores.press('Back to my cluster')
    await becomes(() => shownBranch(stores.debugStore.getState()).name, 'main')
    await becomes(() => controls('Back to my cluster'), [])
  })
})

describe('the strip of a phone', () => {
  beforeEach(() => open(390, 844))

  it('has the ways out of the past at hand, and keeps the focus when they are gone', async () => {
    await stores.cluster.goTo(12)
    await becomes(() => controls('Fork here').length, 1)
    await stores.press('Back to the present')
    await waitFor(() => expect(pill()).toBe('Paused'))
    expect(document.activeElement?.getAttribute('aria-label')).toBe('Play')
    expect(controls('Fork here')).toEqual([])
  })

  it('says where the run is, and draws the term of its leader', async () => {
    const place = 'p:has([data-testid=playback])'
    await seesTexts(place, ['Paused event 74'])
    await becomes(
      () =>
        all('[role=slider] rect').map((bar) =>
          ['data-tint', 'x', 'width'].map((name) => bar.getAttribute(name)),
        ),
      [['1', '294.2', '605.8']],
    )
    await stores.cluster.goTo(12)
    await seesTexts(place, ['Review 12 of 74'])
    await becomes(
      () => all('[role=slider] > div').map(({ style }) => style.transform),
      ['translateX(207.7px)'],
    )
    await stores.press('Fork here')
    await seesTexts(place, ['Paused event 15, fork 1'])
    await seesTexts('#more-time', ['milestone 1/20× fork 1, event 15 events, all stored.'])
  })
})
