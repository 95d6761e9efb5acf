import { createElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished, vi } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { shownBranch } from '../../../playground/store/debug-store'
import { storyOf } from '../../../playground/story/story'
import type { StoryStep } from '../../../playground/story/story-step'
import { extendTimeline, newTimeline } from '../../../playground/story/timeline/timeline'
import { linkedRun } from '../../../playground/testing/linked-run'
import { splitVote } from '../../actions/split-vote'
import { openApp } from '../../app/testing/open-app'
import { seesTexts } from '../../app/testing/read-page'
import { threeInStep } from '../../picture/testing/pictures'
import { Transport } from '../../playground/transport/Transport'
import { readingMs } from './shown-sentence'
import { recentSteps, useUnreadStep } from './use-unread-step'

function step(event: number, isUnderWay = false): StoryStep {
  const title = `Step ${event}`
  return { key: title, kind: 'election', from: event, event, title, sentence: title, isUnderWay }
}

const stepsAt = (...events: number[]) => events.map((event) => step(event))

function Turn({ steps, isRunning }: { steps: StoryStep[]; isRunning: boolean }) {
  const unread = useUnreadStep(steps, isRunning)
  return unread === null ? 'latest' : `${unread.sentence}, ${unread.stepsAgo} ago`
}

/** Both functions return whose turn it is afterwards. */
function openReader() {
  const box = document.createElement('div')
  const root = createRoot(box)
  onTestFinished(() => root.unmount())
  function show(steps: StoryStep[], isRunning = true) {
    flushSync(() => root.render(createElement(Turn, { steps, isRunning })))
    return box.textContent
  }
  function read(share = 1) {
    flushSync(() => void vi.advanceTimersByTime(share * readingMs('Step 1')))
    return box.textContent
  }
  show([])
  return { show, read }
}

it('gives each of several quick steps its time, in order', () => {
  const { show, read } = openReader()
  expect(show(stepsAt(1))).toBe('latest')
  expect(show(stepsAt(1, 2, 3))).toBe('Step 1, 2 ago')
  expect([read(0.5), read(0.5), read()]).toEqual(['Step 1, 2 ago', 'Step 2, 1 ago', 'latest'])
})

it('does not hold a step that was read, or one that is under way', () => {
  const { show, read } = openReader()
  show(stepsAt(1))
  read()
  expect(show([step(1), step(2, true), step(3)])).toBe('latest')
})

it('keeps a sentence until it is read, unless the next is about something else', () => {
  const { show, read } = openReader()
  const grown = (event: number) => ({ ...step(1), event, sentence: `More ${event}` })
  show(stepsAt(1))
  expect([show([grown(2)]), read(0.5), read(0.5)]).toEqual([
    'Step 1, 0 ago',
    'Step 1, 0 ago',
    'latest',
  ])
  expect(show([grown(3)])).toBe('More 2, 0 ago')
  expect(show([{ ...grown(4), title: 'Its outcome' }])).toBe('latest')
})

it('skips to the last three steps', () => {
  const { show, read } = openReader()
  show(stepsAt(1, 2, 3, 4, 5, 6))
  expect(read()).toBe('Step 4, 2 ago')
})

it('never skips the outcome of a command', () => {
  const { show, read } = openReader()
  show([...stepsAt(1, 2), { ...step(3), kind: 'outcome' }, ...stepsAt(4, 5, 6, 7)])
  expect([read(), read()]).toEqual(['Step 3, 4 ago', 'Step 5, 2 ago'])
})

it('tells the latest step in a pause, and after it', () => {
  const { show } = openReader()
  show(stepsAt(1, 2))
  expect([show(stepsAt(1, 2), false), show(stepsAt(1, 2))]).toEqual(['latest', 'latest'])
})

it('begins anew with a new cluster', () => {
  const { show } = openReader()
  show(stepsAt(9), false)
  show([])
  expect(show(stepsAt(1, 2))).toBe('Step 1, 1 ago')
})

it('lets no step wait from before the latest act or violation', async () => {
  const { first, steps } = await linkedRun('heal-and-violation')
  const timeline = steps
    .filter(({ event }) => event <= 760)
    .reduce(extendTimeline, newTimeline(first))
  expect(recentSteps(timeline).map(({ kind }) => kind)).toEqual(['repair', 'replacement'])
  const violations = [{ type: 'violation', event: 760, invariant: 'Log Matching' }] as const
  expect(recentSteps({ ...timeline, violations }).map(({ kind }) => kind)).toEqual(['violation'])
})

it('never returns to a step from before an act, also when an election absorbs a handover', async () => {
  const { first, steps } = await linkedRun('late-replies')
  let timeline = newTimeline(first)
  const starts = steps.map((each) => {
    timeline = extendTimeline(timeline, each)
    return recentSteps(timeline)[0]?.event ?? 0
  })
  expect(starts.filter((start, i) => start < (starts[i - 1] ?? 0))).toEqual([])
})

async function openRunningBar() {
  const scenario = threeInStep.replace('\n', '\nseed 4\n')
  const only = createElement(Transport)
  const { cluster, clusterStore } = await openApp('#/sandbox', { scenario, only })
  // A simulated cluster is always paused, so the page is told that it runs, and of no single event.
  clusterStore.subscribe(({ world }) => {
    if (world?.perMille === 0)
      clusterStore.setState({ world: { ...world, perMille: 1000 }, lately: [] })
  })
  return cluster
}

const sentence = '[data-testid=sentence]'

it('marks a sentence whose step has gone on, and then brings it up to date', async () => {
  const cluster = await openRunningBar()
  const append = { type: 'append', key: 'x', value: '1', server: s1, mode: null, as: null } as const
  cluster.request(append).catch(() => {})
  const latest = () => storyOf(shownBranch(cluster.state()).timeline).at(-1)?.sentence ?? ''
  async function stepUntil(words: string) {
    while (!latest().includes(words)) await cluster.request({ type: 'step' })
    return latest()
  }
  const committed = await stepUntil('so it is committed')
  await seesTexts(sentence, [committed])
  const answered = await stepUntil('The reply')
  await seesTexts(sentence, [`${committed} (a moment ago)`])
  await seesTexts(sentence, [answered])
})

it('marks an earlier step in the time bar, and then goes on to the latest', async () => {
  const cluster = await openRunningBar()
  await cluster.request({ type: 'crash', server: s1, fault: null })
  for (let i = 0; i < 40; i++) await cluster.request({ type: 'step' })
  await seesTexts(sentence, [expect.stringMatching(/S1 crashes.*\(1 step ago\)$/u)])
  await seesTexts(sentence, [expect.stringMatching(/^S[23] .*\.$/u)])
})

it('says one sentence while the vote is being split', async () => {
  const app = await openApp('#/sandbox', { scenario: threeInStep, only: createElement(Transport) })
  vi.spyOn(app.cluster, 'request').mockReturnValue(new Promise(() => {}))
  void splitVote(app)
  await seesTexts('[data-testid=sentence]', ['Crashing S1 to split the vote…'])
})
