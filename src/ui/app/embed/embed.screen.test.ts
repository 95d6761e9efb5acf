import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { courseText } from '../../../course/lesson/course-text'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { describeStep } from '../../../core/explain/sentences'
import { storyOf } from '../../../playground/story/story'
import { makeDemoDeck } from '../../../playground/demos/demo-deck'
import { findDemo } from '../../../playground/demos/demos'
import { shownBranch } from '../../../playground/store/debug-store'
import partition from '../../../playground/testing/partition-demo.link.txt?raw'
import staleRead from '../../../playground/testing/stale-read.link.txt?raw'
import { replaceGlobal, controlScrolling } from '../testing/browser-outputs'
import { sees, textOf, waitFor, type openApp } from '../testing/open-app'
import { all, find, one, seesTexts } from '../testing/read-page'
import { clickStep, openSlides, says, shortLesson, stepRow } from '../testing/slides'
import { embedOptions } from './embed-options'
import type { FrameMessage } from './frame-messages'
import { Embed } from './open-embed'

const link = scenarioLink(shortLesson)
const election = 'cluster S1 S2 S3\ntimeout S2\nsettle'
const view = () => find('[data-slide] [data-view]').dataset['view']

/** Draws a frame, and stands in for the page around it. */
async function openFrame(address: string, options: Parameters<typeof openApp>[1] = {}) {
  const heard: FrameMessage[] = []
  const outer = { postMessage: (message: FrameMessage) => heard.push(message) }
  replaceGlobal('parent', outer)
  const only = createElement(Embed, embedOptions(new URL(address, location.origin)))
  const app = await openSlides(address, { ...options, only })
  return {
    ...app,
    heard,
    send: (data: unknown, source: unknown = outer) =>
      dispatchEvent(Object.assign(new Event('message'), { data, source })),
    reports: (message: object) => waitFor(() => expect(heard.at(-1)).toMatchObject(message)),
  }
}

describe('a lesson in a frame', () => {
  it('obeys the page around it, and reports its step', async () => {
    const frame = await openFrame(link)
    await says('All three wait.')
    expect(frame.heard).toContainEqual({ raft: 'ready' })
    await frame.reports({
      raft: 'state',
      step: 1,
      steps: 3,
      text: 'All three wait.',
      isPlaying: false,
    })
    expect(stepRow()).toBe('(Back) | Play | Next | (Replay) | 1 of 3 | Open in the playground')
    frame.send({ raft: 'next' })
    await frame.reports({
      step: 2,
      position: 2,
      positions: 3,
      name: 'asks',
      text: 'S1 asks in round 1.',
    })
    frame.send({ raft: 'goTo', step: 'down' })
    await frame.reports({ step: 3, text: 'S3 is down.' })
    frame.send({ raft: 'previous' })
    await frame.reports({ step: 2 })
    frame.send({ raft: 'goTo', step: 1 })
    await frame.reports({ step: 1, text: 'All three wait.' })
    await says('All three wait.')

    frame.send({ raft: 'goTo', step: 4 })
    await frame.reports({ raft: 'problem', text: 'There is no step 4, only 3.' })
    frame.send({ raft: 'goTo', step: 'gone' })
    await frame.reports({ raft: 'problem', text: 'There is no step “gone”.' })
    const before = frame.heard.length
    frame.send({ raft: 'next' }, window)
    expect(frame.heard).toHaveLength(before)
  })

  it('reaches every step of a reordered lesson by the number that it shows', async () => {
    const { steps } = readLesson({ name: 'figure-8', text: courseText('figure-8') ?? '' })
    const frame = await openFrame('?embed#/learn/figure-8')
    await frame.reports({ step: 1 })
    for (const [index, { name }] of steps.entries()) {
      const step = index + 1
      frame.send({ raft: 'goTo', step })
      await frame.reports({ step, steps: steps.length, position: step, name })
      expect(stepRow()).toContain(`| ${step} of ${steps.length} |`)
    }
  })

  it.each([
    [
      { raft: 'goTo', step: 2 },
      { raft: 'goTo', step: 'step_1' },
    ],
    [{ raft: 'next' }, { raft: 'previous' }],
  ])('shows a puzzle’s opening again after %o and %o', async (away, back) => {
    const frame = await openFrame('?embed#/learn/elect-s2')
    const moves = () => find('[data-moves]').dataset['moves']
    await sees('Time is paused.')
    await frame.user.selectOptions(find('select'), 'S1, follower')
    await frame.press('Time out S1')
    await waitFor(() => expect(moves()).toBe('1'))
    frame.send(away)
    await says(/^S2’s timer runs out/u)
    frame.send(back)
    await sees('Time is paused.')
    expect(moves()).toBe('0')
  })

  it('has the keys and the timeline of a lesson', async () => {
    const frame = await openFrame(link)
    await says('All three wait.')
    const presses = [
      ['End', 3],
      ['PageUp', 2],
      ['Home', 1],
      ['PageDown', 2],
      ['ArrowLeft', 1],
      ['ArrowRight', 2],
    ] as const
    for (const [key, step] of presses) {
      await frame.user.keyboard(`{${key}}`)
      await frame.reports({ step })
    }
    await says('S1 asks in round 1.')
    await frame.user.keyboard('k')
    await one('[data-sentence][aria-busy=true]')
    clickStep(1)
    await frame.reports({ step: 1 })
    // A key that is held would race past the questions.
    await frame.user.keyboard('{ArrowRight>5/}')
    await says('S1 asks in round 1.')
    await frame.reports({ step: 2 })
  })

  it.each(['?controls=off#/learn/first-leader', '#/learn/elect-s2'])(
    'has no timeline in %s, and no key goes on',
    async (address) => {
      const frame = await openFrame(address)
      await says(/./u)
      await frame.user.keyboard('{ArrowRight}{PageDown}{End}')
      expect(frame.viewStore.getState().route).toMatchObject({ step: null })
      expect(all('[role=slider]')).toEqual([])
    },
  )

  it('goes on by itself to the next step while it plays', async () => {
    const frame = await openFrame(link)
    await says('All three wait.')
    await frame.press('Play')
    await frame.reports({ step: 2, isPlaying: true })
  })

  it('plays by itself only while it is in view', async () => {
    const scrollTo = controlScrolling()
    const frame = await openFrame(`${link}&step=asks`)
    await says('S1 asks in round 1.')
    await frame.press('Play')
    await frame.reports({ isPlaying: true })
    await scrollTo(document.documentElement, false)
    await frame.reports({ isPlaying: false })
    await scrollTo(document.documentElement)
    await frame.reports({ isPlaying: true, step: 2 })
    await frame.press('Pause')
    await frame.reports({ isPlaying: false })
  })

  it.each([
    ['?view=ring', 'ring', 1],
    ['?view=logs&controls=off', 'logs', 0],
    ['?view=other&controls=on', 'both', 1],
  ])('with %s draws the view %s and %d row of buttons', async (query, drawn, rows) => {
    await openFrame(`${query}${link}`)
    await says('All three wait.')
    expect([view(), all('nav[aria-label=Steps]').length]).toEqual([drawn, rows])
  })

  it('shows one page at a time if it is small, and begins each step with its picture', async () => {
    const size = { width: 500, height: 250 }
    const page = () => [find('[data-size=frame]').dataset['page'], view()]
    const frame = await openFrame(`${link}&step=asks`, { size })
    await says('S1 asks in round 1.')
    expect(page()).toEqual(['Picture', 'ring'])
    await frame.press('Question')
    expect(page()).toEqual(['Question', 'ring'])
    await frame.press('Logs')
    expect(page()).toEqual(['Logs', 'logs'])
    await frame.press('Back')
    await says('All three wait.')
    expect(page()).toEqual(['Picture', 'ring'])
    frame.close()

    // Without buttons, no page could be turned.
    await openFrame(`?controls=off${link}&step=asks`, { size })
    await says('S1 asks in round 1.')
    expect(page()).toEqual([undefined, 'ring'])
  })

  it('says that there is no such lesson, to its reader and to the page around it', async () => {
    const frame = await openFrame('#/learn/paxos')
    await frame.reports({ raft: 'problem', text: 'There is no lesson “paxos”.' })
    expect(textOf()).toBe('There is no lesson “paxos”.')
  })

  it('shows the moves of a puzzle, and has nothing to play', async () => {
    await openFrame('#/learn/elect-s2')
    await sees('Your goal: Make S2 the leader.')
    expect(stepRow()).toBe('(Undo) | Start again | Hint | Open in the playground')
  })
})

describe('a demo in a frame', () => {
  async function openDemo(name: string, query = '') {
    const { deck } = await makeDemoDeck(findDemo(name) ?? expect.unreachable())
    const slides = deck.slides.map(({ sentence }, i) => ({ text: sentence, step: i + 1 }))
    return { slides, frame: await openFrame(`?embed&start=first#/demo/${name}${query}`) }
  }

  it('has the slides of its own page, and plays them by itself', async () => {
    const { slides, frame } = await openDemo('write')
    await frame.reports({ ...slides[0] })
    expect(stepRow()).toBe(`(Back) | Play | Next | 1 of ${slides.length} | Open in the playground`)
    await frame.press('Next')
    await frame.reports({ ...slides[1] })
    await frame.user.keyboard('{End}')
    await frame.reports({ ...slides.at(-1) })
    expect(location.hash).toBe(`#/demo/write/${slides.length}`)
    frame.send({ raft: 'play' })
    await frame.reports({ ...slides[0], isPlaying: true })
    frame.send({ raft: 'pause' })
    await frame.reports({ isPlaying: false })
  })

  it('has the same steps for the page around it, also in its second ending', async () => {
    const { slides, frame } = await openDemo('figure-8')
    const steps = slides.length
    for (const slide of slides) {
      await frame.reports({ ...slide, steps, position: slide.step, positions: steps })
      expect(stepRow()).toContain(`| ${slide.step} of ${steps} |`)
      frame.send({ raft: 'nextStep' })
    }
    frame.send({ raft: 'goTo', step: 1 })
    await frame.reports({ ...slides[0] })
    await says(slides[0]?.text ?? 'the question')
  })

  it('is a run without slides if its address names a panel', async () => {
    const { frame } = await openDemo('write', '?panel=story')
    await frame.reports({ raft: 'state' })
    const { substeps } = await makeDemoDeck(findDemo('write') ?? expect.unreachable())
    await frame.reports({ text: substeps[0]?.sentence })
    expect(stepRow()).toContain(`| 1 of ${substeps.length} |`)
  })
})

describe('a run in a frame', () => {
  const twoSteps = `${election}\ncrash S3`

  it('goes through its story with Back and Next, and so it does for the page around it', async () => {
    const frame = await openFrame('#/debug', { scenario: twoSteps })
    await frame.cluster.caughtUp()
    const [won, crashed] = storyOf(shownBranch(frame.cluster.state()).timeline)
    await waitFor(() =>
      expect(stepRow()).toBe('Back | Play | (Next) | 2 of 2 | Open in the playground'),
    )
    await frame.press('Back')
    await frame.reports({ storyStep: 1, storySteps: 2, step: won?.event, text: won?.sentence })
    await sees(won?.sentence ?? 'the election')
    expect(stepRow()).toMatch('(Back) | Play | Next | 1 of 2')
    await frame.press('Next')
    await frame.reports({ storyStep: 2, step: crashed?.event, text: crashed?.sentence })
    frame.send({ raft: 'previousStep' })
    await frame.reports({ storyStep: 1 })
    frame.send({ raft: 'nextStep' })
    await frame.reports({ storyStep: 2 })
    await frame.user.keyboard('{ArrowLeft}')
    await frame.reports({ storyStep: 1 })
    await frame.user.keyboard('{Home}')
    await frame.reports({ storyStep: 0 })
    await frame.user.keyboard('{PageDown}')
    await frame.reports({ storyStep: 1 })
    clickStep(2)
    await frame.reports({ storyStep: 2, step: crashed?.event })
  })

  it.each([
    { query: '?embed', isAtFirst: false },
    { query: '?embed&start=first', isAtFirst: true },
  ])('is first shown at its first step: $isAtFirst with $query', async ({ query, isAtFirst }) => {
    const frame = await openFrame(query + new URL(staleRead.trim(), location.origin).hash)
    await frame.reports({ raft: 'state' })
    const { length } = storyOf(shownBranch(frame.cluster.state()).timeline)
    expect(length).toBeGreaterThan(1)
    expect(frame.heard.find(({ raft }) => raft === 'state')).toMatchObject({
      storyStep: isAtFirst ? 1 : length,
    })
  })

  it.each([
    // A long word is said once for a server's messages.
    { query: '?embed', titles: ['RequestVote'] },
    { query: '?embed&look=sandbox', titles: ['vote?', 'vote?'] },
  ])('calls two requests $titles with $query', async ({ query, titles }) => {
    await openFrame(`${query}#/debug`, { scenario: 'cluster S1 S2 S3\ntimeout S2' })
    await seesTexts('[data-message] b', titles)
    expect(all('[data-arrow=head][data-from=S2]')).toHaveLength(2)
  })

  it('is only read, also if it looks like the sandbox', async () => {
    const scenario = 'cluster S1 S2 S3\ntimeout S2'
    const frame = await openFrame('?embed&look=sandbox#/debug', { scenario })
    await frame.user.click(await one('[data-message] button'))
    expect(textOf(await one('[aria-label="Selected message"]'))).not.toContain('Drop')
  })

  it('has the title of its link beside the verdict, and in no notice', async () => {
    const frame = await openFrame(`${scenarioLink(election)}&title=Hi&note=S2%20wins.`)
    await waitFor(() => expect(textOf(find('main [data-link-title]'))).toBe('Hi S2 wins.'))
    expect(frame.clusterStore.getState().notices).toEqual([])
  })

  it('goes from event to event for the page around it', async () => {
    const frame = await openFrame('#/debug', { scenario: election })
    await frame.cluster.caughtUp()
    const last = frame.clusterStore.getState().world?.count ?? 0
    await frame.reports({ step: last, steps: last })
    frame.send({ raft: 'previous' })
    await frame.reports({ step: last - 1, steps: last })
    frame.send({ raft: 'goTo', step: 1 })
    await frame.reports({ step: 1, storyStep: 0 })
    frame.send({ raft: 'next' })
    // Events 2 and 3 are only hashes, which `next` passes.
    await frame.reports({ step: 4, text: 'C1 arrives.' })
  })

  it('passes over a plain disk write, for the page around it as for a key', async () => {
    const frame = await openFrame(`?embed${new URL(partition.trim(), location.origin).hash}`)
    await frame.reports({ raft: 'state' })
    frame.send({ raft: 'goTo', step: 44 })
    await frame.reports({ step: 44 })
    frame.send({ raft: 'next' })
    await frame.reports({ step: 48 })
    frame.send({ raft: 'previous' })
    await frame.reports({ step: 44 })
    await frame.user.keyboard('{Shift>}{ArrowRight}{/Shift}')
    await frame.reports({ step: 48 })
  })

  it('tells the event to a page that goes to the event of a step', async () => {
    const frame = await openFrame('#/debug', { scenario: twoSteps })
    await frame.cluster.caughtUp()
    const [won] = storyOf(shownBranch(frame.cluster.state()).timeline)
    const event = won?.event ?? 0
    const [text] = (await frame.cluster.events(event, event)).map((step) => describeStep(step))
    expect(text).not.toBe(won?.sentence)
    frame.send({ raft: 'goTo', step: event })
    await frame.reports({ step: event, storyStep: 1, text })
  })

  it('crashes the leader of its own cluster, and restarts it', async () => {
    const frame = await openFrame('#/sandbox', { scenario: election })
    await sees('Nothing is saved')
    await frame.press('Crash S2')
    await frame.press('Restart S2')
    await frame.user.click(find('button[data-server=S3]'))
    await frame.press('Crash S3')
    await waitFor(() =>
      expect(frame.requests).toMatchObject([
        { type: 'crash', server: 'S2' },
        { type: 'restart', server: 'S2' },
        { type: 'crash', server: 'S3' },
      ]),
    )
  })
})
