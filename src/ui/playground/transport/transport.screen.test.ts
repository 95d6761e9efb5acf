import { fireEvent } from '@testing-library/dom'
import { createElement, type ReactNode } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { shownBranch } from '../../../playground/store/debug-store'
import { panelOf } from '../../../playground/store/navigate'
import { lookAtEvent } from '../../../playground/store/selection-store'
import { inDetail, storyOf } from '../../../playground/story/story'
import { useShortcuts } from '../../actions/use-shortcuts'
import { controls, openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, seesTexts } from '../../app/testing/read-page'
import lineStyles from '../../controls/time/StepSlider.module.css'
import tooltipStyles from '../../controls/time/StepTooltip.module.css'
import { BranchesSection } from '../debugger/BranchesSection'
import { Transport } from './Transport'

let stores: OpenedApp

/** The time bar alone, with the page's keyboard shortcuts. */
function TimeBar({ children }: { readonly children?: ReactNode }) {
  useShortcuts()
  return createElement('div', null, children, createElement(Transport))
}

/** A run of three servers whose time is paused: S1 campaigns, wins and commits. */
async function open(width: number, height: number, above?: ReactNode): Promise<void> {
  const only = createElement(TimeBar, null, above)
  stores = await openApp('#/sandbox', { header: plainHeader, size: { width, height }, only })
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
  await becomes(pill, 'paused')
}

const pill = () => attributesOf('[data-testid=playback]', 'data-state')[0]
const sentence = () => all('[data-testid=sentence]')[0]?.textContent
const story = () => storyOf(shownBranch(stores.debugStore.getState()).timeline)
const length = () => shownBranch(stores.debugStore.getState()).length
const moment = () => stores.debugStore.getState().moment?.event ?? null

describe('the time bar', () => {
  beforeEach(async () => {
    await open(1280, 720)
    await stores.cluster.request({ type: 'crash', server: s2, fault: null })
    await stores.cluster.request({ type: 'step' })
    await stores.cluster.request({ type: 'restart', server: s2 })
    for (let i = 0; i < 10; i++) await stores.cluster.request({ type: 'step' })
  })

  const eventOf = (i: number) => story().at(i)?.event

  it('has eight controls while the past is shown', async () => {
    await stores.cluster.goTo(12)
    await becomes(
      () =>
        all('button, input, [role=slider]').map(
          (each) => each.getAttribute('aria-label') ?? each.textContent,
        ),
      [
        'Previous step',
        'Replay',
        'Next step',
        'Step',
        'Message',
        'Speed: 1/20×',
        'Live',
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
    await stores.press('Speed: 1/20×')
    await stores.press('1/50×')
    await becomes(() => controls('Speed: 1/50×').length, 1)
    await stores.press('Play')
    expect(stores.requests.slice(before)).toEqual([
      { type: 'setSpeed', speed: 0.02 },
      { type: 'play' },
    ])
  })

  it('moves in detail where a link asks for that, until Step is pressed', async () => {
    const story = storyOf(shownBranch(stores.cluster.state()).timeline)
    const [first, second] = inDetail(story)
    await stores.cluster.goTo(0)
    stores.viewStore.setState({ grain: 'substep' })
    await stores.press('Next step')
    await seesTexts('[data-testid=sentence]', [first?.sentence ?? ''])
    await stores.user.keyboard('{ArrowRight}')
    await becomes(moment, second?.event)
    expect(second?.event).toBeLessThan(story[0]?.event ?? 0)
    expect(controls('Speed: 1/20×\nin detail')).toHaveLength(1)
    expect(all('[aria-pressed=true]')).toEqual([])
    await stores.press('Step')
    await stores.press('Next step')
    await becomes(moment, story[0]?.event)
  })
})

describe('the time bar of a short run', () => {
  beforeEach(() => open(1440, 900))

  it('has a line with the keys of the page, which leaves Ctrl to the browser', async () => {
    all('[role=slider]')[0]?.focus()
    await stores.user.keyboard('{Home}')
    await becomes(moment, 0)
    await becomes(() => attributesOf('[aria-disabled=true]', 'aria-label'), ['Previous step'])
    await stores.user.keyboard('{ArrowRight}')
    await becomes(moment, story()[0]?.event)
    await stores.cluster.goTo(28)
    await stores.user.keyboard('{Control>}{Home}{/Control}{Shift>}{ArrowDown}{/Shift}')
    await becomes(moment, 26)
    await stores.user.keyboard('{End}')
    await becomes(moment, null)
  })

  it('lets a selected event follow the time, and keeps any other selection', async () => {
    const selected = () => {
      const { selection } = stores.viewStore.getState()
      return selection?.type === 'event' ? selection.event : null
    }
    await stores.cluster.goTo(12)
    await becomes(pill, 'past')
    lookAtEvent(stores.viewStore, 12)
    await stores.user.keyboard('{Shift>}{ArrowRight}{/Shift}')
    await waitFor(() => expect(selected()).toBeGreaterThan(12))
    stores.viewStore.setState({ selection: { type: 'server', server: s1 } })
    await stores.user.keyboard('{Shift>}{ArrowLeft}{/Shift}')
    await waitFor(() => expect(moment()).toBe(12))
    expect(stores.viewStore.getState().selection).toEqual({ type: 'server', server: s1 })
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
})

describe('the row below the branches', () => {
  beforeEach(() => open(1440, 900, createElement(BranchesSection)))

  it('takes the number of an event after G', async () => {
    await stores.user.keyboard('g')
    await waitFor(() => expect(document.activeElement?.id).toBe('go-to-event'))
    expect(panelOf(stores.viewStore.getState().route)).toBe('branches')
    await stores.user.keyboard('5{Enter}')
    await waitFor(() => expect(moment()).toBe(5))
  })

  it('forks from the moment that is shown', async () => {
    await stores.cluster.goTo(12)
    await waitFor(() => expect(pill()).toBe('past'))
    await stores.press('Branch here')
    await waitFor(() => expect(pill()).toBe('paused'))
    expect(shownBranch(stores.debugStore.getState()).name).toBe('fork 1')
    expect(shownBranch(stores.debugStore.getState()).base).toBe(12)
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
    stores = await openApp('#/sandbox', {
      scenario,
      only: createElement(TimeBar, null, createElement(BranchesSection)),
    })
    stores.cluster.setBreakpoints([])
    await stores.cluster.goTo(1)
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
