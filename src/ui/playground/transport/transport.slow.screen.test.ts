import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { newWorld } from '../../../core/world/new-world'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { shownBranch } from '../../../playground/store/debug-store'
import { inDetail, storyOf } from '../../../playground/story/story'
import { useShortcuts } from '../../actions/use-shortcuts'
import { controls, openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, seesTexts, shownTexts } from '../../app/testing/read-page'
import { foldedPosition, foldsOf } from '../../controls/time/timeline-view'
import styles from '../../controls/time/Timeline.module.css'
import lineStyles from '../../controls/time/StepSlider.module.css'
import tooltipStyles from '../../controls/time/StepTooltip.module.css'
import { Transport } from './Transport'

let stores: OpenedApp

/** The time bar alone, with the page's keyboard shortcuts. */
function TimeBar() {
  useShortcuts()
  return createElement(Transport)
}

/** A run of three servers whose time is paused: S1 campaigns, wins and commits. */
async function open(width: number, height: number): Promise<void> {
  const only = createElement(TimeBar)
  stores = await openApp('#/sandbox', { header: plainHeader, size: { width, height }, only })
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
  await becomes(pill, 'paused')
}

async function openDetails(): Promise<void> {
  await open(1440, 900)
  await stores.press('More time controls')
  await becomes(() => slider()?.getAttribute('aria-valuenow'), String(length()))
}

const slider = () => document.querySelector<HTMLElement>('[aria-label=Timeline]')
const pill = () => attributesOf('[data-testid=playback]', 'data-state')[0]
const sentence = () => all('[data-testid=sentence]')[0]?.textContent
const story = () => storyOf(shownBranch(stores.debugStore.getState()).timeline)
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

describe('the time bar', () => {
  beforeEach(async () => {
    await open(1280, 720)
    await stores.cluster.request({ type: 'crash', server: s2, fault: null })
    await stores.cluster.request({ type: 'step' })
    await stores.cluster.request({ type: 'restart', server: s2 })
    for (let i = 0; i < 10; i++) await stores.cluster.request({ type: 'step' })
  })

  const eventOf = (i: number) => story().at(i)?.event

  it('has seven controls while the past is shown', async () => {
    await stores.cluster.goTo(12)
    await becomes(
      () => attributesOf('button, input, [role=slider]', 'aria-label'),
      [
        'Previous step',
        'Replay',
        'Next step',
        'Speed: 1/20×\nby step',
        'Live',
        'More time controls',
        'Steps of the story',
      ],
    )
  })

  it('moves by steps with its buttons and the arrows, and tells each one', async () => {
    await stores.user.keyboard('{Home}')
    await becomes(moment, 0)
    await stores.press('Next step')
    await becomes(() => [moment(), sentence()], [eventOf(0), story()[0]?.sentence])
    await stores.user.keyboard('{ArrowRight}')
    await becomes(() => [moment(), sentence()], [eventOf(1), story()[1]?.sentence])
    await stores.press('Previous step')
    await becomes(moment, eventOf(0))
  })

  it('moves by single events with Shift, and tells those', async () => {
    await stores.cluster.goTo(28)
    await stores.user.keyboard('{Shift>}{ArrowLeft}{/Shift}')
    await becomes(sentence, 'S3 appends 1 entry from S1: its log now ends at index 1 (§5.3).')
    await stores.user.keyboard('{Shift>}{ArrowRight}{/Shift}')
    await becomes(moment, 28)
  })

  it('has a dot for each step, which a click goes to', async () => {
    const dots = `.${lineStyles.dot}`
    await becomes(() => all(dots).length, story().length)
    const [line] = all('[role=slider]') as [HTMLElement]
    line.getBoundingClientRect = () => new DOMRect(0, 0, 900, 30)
    const clientX = Number.parseFloat(all(dots).at(-2)?.style.left ?? '') * 9 + 5
    fireEvent.pointerMove(line, { clientX, pointerType: 'mouse' })
    await seesTexts(`.${tooltipStyles.tooltip}`, [story().at(-2)?.title ?? ''])
    fireEvent.pointerDown(line, { clientX })
    fireEvent.pointerUp(line, { clientX })
    await becomes(moment, eventOf(-2))
    await becomes(() => attributesOf(dots, 'data-current').indexOf('true'), story().length - 2)
  })

  it('leads back by Live, and keeps the focus when that button is gone', async () => {
    await stores.cluster.goTo(12)
    await stores.press('Live')
    await becomes(pill, 'paused')
    expect([moment(), document.activeElement?.getAttribute('aria-label')]).toEqual([null, 'Play'])
  })

  it('leads to the present of a branch that the user has made, and no further', async () => {
    const { own: left } = stores.cluster.state()
    await stores.cluster.goTo(12)
    await stores.cluster.fork()
    const { live } = stores.cluster.state()
    await stores.cluster.goTo(10)
    await stores.press('Live')
    await seesTexts('[data-testid=playback]', ['Paused'])
    await stores.user.keyboard('l')
    expect(stores.cluster.state()).toMatchObject({ own: live, live, shown: live, moment: null })
    await stores.user.keyboard('b')
    await becomes(() => stores.cluster.state().shown, left)
    await seesTexts('[data-testid=playback]', ['Recording main'])
  })

  it('leaves out the introduction’s copy when B shows the next branch', async () => {
    const { cluster } = stores
    await cluster.byLesson(() => cluster.load(newWorld({ ...plainHeader, run: 'introduction' })))
    await cluster.backToOwn()
    await cluster.goTo(12)
    await cluster.fork()
    await cluster.goTo(12, cluster.state().branches[0]?.id)
    expect(cluster.state().branches.map(({ isWatched }) => isWatched === true)).toEqual([
      false,
      true,
      false,
    ])
    await stores.user.keyboard('b')
    await becomes(() => shownBranch(cluster.state()).name, 'fork 1')
  })

  it('says that it runs on, until Space stops it', async () => {
    const running = stores.cluster.runUntil({ type: 'role', server: s2, role: 'leader' })
    await new Promise<void>((resolve) => stores.cluster.watch(({ work }) => work && resolve()))
    fireEvent.keyDown(document.body, { key: ' ' })
    await running
    expect(stores.cluster.state().stop).toBeNull()
    stores.debugStore.setState({ work: { what: 'Running on', done: 0, of: null } })
    await seesTexts('[data-testid=playback]', ['Running on…'])
    expect(controls('Stop')).toHaveLength(1)
  })

  it('changes the speed, and asks to play', async () => {
    const before = stores.requests.length
    await stores.press('Speed: 1/20×\nby step')
    await stores.press('1/50×')
    await becomes(() => controls('Speed: 1/50×\nby step').length, 1)
    await stores.press('Play')
    expect(stores.requests.slice(before)).toEqual([
      { type: 'setSpeed', speed: 0.02 },
      { type: 'play' },
    ])
  })

  it('moves in the grain that is chosen, by buttons and keys', async () => {
    const story = storyOf(shownBranch(stores.cluster.state()).timeline)
    const [first, second] = inDetail(story)
    await stores.cluster.goTo(0)
    await stores.press('Speed: 1/20×\nby step')
    await stores.press('Move in detail')
    await stores.press('Next step')
    await seesTexts('[data-testid=sentence]', [first?.sentence ?? ''])
    await stores.user.keyboard('{ArrowRight}')
    await becomes(moment, second?.event)
    expect(second?.event).toBeLessThan(story[0]?.event ?? 0)
    await stores.press('Speed: 1/20×\nin detail')
    await stores.press('Move by step')
    await stores.press('Next step')
    await becomes(moment, story[0]?.event)
  })

  it('opens its details for a number that is written', async () => {
    await stores.user.keyboard('g')
    await waitFor(() => expect(document.activeElement?.id).toBe('go-to-event'))
    await stores.user.keyboard('5{Enter}')
    await waitFor(() => expect(moment()).toBe(5))
  })
})

describe('the details of the time bar', () => {
  beforeEach(openDetails)

  it('tell where the run is, and what happened there', async () => {
    await waitFor(() => expect(said()).toMatch(new RegExp(`^Event ${length()}: .+\\.$`)))
    expect(slider()?.getAttribute('aria-valuemax')).toBe(String(length()))
  })

  it('have a timeline with the keys of the page, which leaves Ctrl to the browser', async () => {
    sliderNow().focus()
    await stores.user.keyboard('{Home}')
    await becomes(moment, 0)
    await stores.user.keyboard('{ArrowRight}')
    await becomes(moment, story()[0]?.event)
    await stores.cluster.goTo(28)
    await stores.user.keyboard('{Control>}{Home}{/Control}{Shift>}{ArrowDown}{/Shift}')
    await becomes(moment, 26)
    await stores.user.keyboard('{End}')
    await becomes(moment, null)
  })

  it('select the shown event, and the selected event follows the time', async () => {
    const selected = () => {
      const { selection } = stores.viewStore.getState()
      return selection?.type === 'event' ? selection.event : null
    }
    await stores.cluster.goTo(12)
    await waitFor(() => expect(said()).toContain('Event 12:'))
    await stores.press('Inspect the event')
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

  it('plays the recording on to its end', async () => {
    const seen: number[] = []
    await stores.cluster.goTo(length() - 12)
    const stop = stores.cluster.watch(({ moment: at }) => {
      if (at !== null) seen.push(at.event)
    })
    await waitFor(() => expect(pill()).toBe('past'))
    await stores.press('Replay')
    await waitFor(() => expect(pill()).toBe('replaying'))
    await waitFor(() => expect(pill()).toBe('paused'))
    stop()
    expect(moment()).toBeNull()
    expect(seen).toEqual(seen.toSorted((a, b) => a - b))
    expect(new Set(seen).size).toBeGreaterThan(2)
  })

  it('a replay rests at a step for as long as its sentence takes to read', async () => {
    const [step = expect.fail('no step')] = story()
    await stores.cluster.goTo(step.event - 2)
    const shownAt = new Map<number | undefined, number>()
    const stop = stores.cluster.watch(({ moment: at }) => {
      if (!shownAt.has(at?.event)) shownAt.set(at?.event, performance.now())
    })
    await waitFor(() => expect(pill()).toBe('past'))
    await stores.press('Replay')
    await waitFor(() => expect(moment() ?? Infinity).toBeGreaterThan(step.event))
    stop()
    const leftAt = [...shownAt].find(([event = Infinity]) => event > step.event)?.[1] ?? 0
    expect(leftAt - (shownAt.get(step.event) ?? Infinity)).toBeGreaterThan(1500)
  })

  it('a replay stops where it is paused', async () => {
    await stores.cluster.goTo(4)
    await waitFor(() => expect(pill()).toBe('past'))
    await stores.press('Replay')
    await waitFor(() => expect(moment()).toBeGreaterThan(4))
    await stores.press('Pause')
    await waitFor(() => expect(pill()).toBe('past'))
    expect(moment()).not.toBeNull()
  })

  it('forks from the moment that is shown', async () => {
    await stores.cluster.goTo(12)
    await waitFor(() => expect(pill()).toBe('past'))
    await stores.press('Branch here')
    await waitFor(() => expect(pill()).toBe('paused'))
    await seesTexts('nav [aria-current]', ['fork 1'])
    expect(shownBranch(stores.debugStore.getState()).base).toBe(12)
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

  it('goes where it is dragged, and back to the present at the end', async () => {
    await seesTexts('[data-axis] text', ['0 (0 s)', '10 (0.01 s)', '20 (0.03 s)'])
    fireEvent.pointerDown(sliderNow(), { clientX: 450 })
    await becomes(moment, 26)
    fireEvent.pointerMove(sliderNow(), { clientX: 700 })
    await becomes(moment, 52)
    fireEvent.pointerUp(sliderNow(), { clientX: 600 })
    await becomes(
      () => [moment(), length(), shown(), pill(), ...playhead()],
      [41, 74, 41, 'past', 'translateX(602px)'],
    )
    fireEvent.pointerDown(sliderNow(), { clientX: 800, button: 2 })
    fireEvent.pointerUp(sliderNow(), { clientX: 800, button: 2 })
    await stores.cluster.settled()
    expect(moment()).toEqual(41)
    fireEvent.pointerDown(sliderNow(), { clientX: 600 })
    fireEvent.pointerMove(sliderNow(), { clientX: 897 })
    fireEvent.pointerUp(sliderNow(), { clientX: 897 })
    await becomes(() => [moment(), pill()], [null, 'paused'])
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

  it('have buttons for single events and the ends', async () => {
    await stores.cluster.goTo(28)
    await stores.press('Previous event')
    await becomes(said, 'Event 26: S3 appends 1 entry from S1: its log now ends at index 1 (§5.3).')
    await stores.press('Start of the run')
    await becomes(
      () => attributesOf('[aria-disabled=true]', 'aria-label'),
      ['Previous step', 'Previous event'],
    )
    await stores.press('End of the run')
    await becomes(moment, null)
  })

  it('forgets a typed number on Escape, but keeps a word, which leads nowhere', async () => {
    const field = () => all('#go-to-event').map((input) => (input as HTMLInputElement).value)
    all('#go-to-event')[0]?.focus()
    await stores.user.keyboard('7{Escape}')
    await becomes(field, [String(length())])
    all('#go-to-event')[0]?.focus()
    await stores.user.keyboard('x{Enter}')
    await stores.cluster.settled()
    expect(field()[0]).toContain('x')
    expect(moment()).toBeNull()
  })

  it('zooms in no further than to forty events', async () => {
    await stores.press('Zoom in')
    await becomes(disabled, ['Zoom in'])
    await seesTexts('[data-axis] text', ['20 (0.03 s)'])
    await stores.press('Zoom out')
    await becomes(disabled, ['Zoom out'])
  })
})

it('the time bar of a running cluster is live, and asks to pause', async () => {
  stores = await openApp('#/sandbox', { world: sampleWorld(), only: createElement(Transport) })
  await becomes(pill, 'playing')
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
    await stores.press('More time controls')
    await stores.press('First error')
    await becomes(moment, 7)
    await becomes(() => controls('First error'), [])
    expect(controls('Back to the lesson')).toEqual([])
    await stores.press('Live')
    await becomes(moment, null)
    await becomes(() => controls('Live'), [])
    await stores.press('Back to my run')
    await becomes(() => shownBranch(stores.debugStore.getState()).name, 'main')
    await becomes(() => controls('Back to my run'), [])
  })
})
