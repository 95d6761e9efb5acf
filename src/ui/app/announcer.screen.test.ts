import { createElement } from 'react'
import { expect, it, onTestFinished } from 'vitest'

import { s1 } from '../../core/server/testing/servers'
import { scenarioLink } from '../../playground/sharing/scenario-link'
import { addNotice, dismissNotices } from '../../playground/store/cluster-store'
import { speak } from '../../playground/store/spoken-store'
import { Sentence } from '../controls/time/TimeBar'
import { usePolled } from '../parts/use-polled'
import { StopBand } from '../playground/debugger/StopBand'
import { Announcer } from './Announcer'
import { embedOptions } from './embed/embed-options'
import { Embed } from './embed/open-embed'
import { Notices } from './Notices'
import { openApp, waitFor, type OpenedApp } from './testing/open-app'
import { all, becomes, find, one } from './testing/read-page'
import { openSlides, says, shortLesson } from './testing/slides'

const shown = () => find('[data-testid=sentence], [data-panel=narration] p').textContent

/** Lets the test's own clock run on, so that anything late would have been said. */
const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))

/** Records what a screen reader says: each new text of a live region, and a sentence that takes the focus. */
function listen(): readonly string[] {
  const heard: string[] = []
  const last = new Map<Element, string>()
  const observer = new MutationObserver(() => {
    for (const region of all('[role=status], [role=alert], [aria-live]')) {
      const text = region.closest('[inert]') === null ? region.textContent : ''
      if (text !== '' && text !== last.get(region)) heard.push(text)
      last.set(region, text)
    }
  })
  observer.observe(document.body, { subtree: true, childList: true, characterData: true })
  const onFocus = ({ target }: Event) => {
    if (target instanceof Element && target.matches('p')) heard.push(target.textContent)
  }
  document.addEventListener('focusin', onFocus)
  onTestFinished(() => {
    observer.disconnect()
    document.removeEventListener('focusin', onFocus)
  })
  return heard
}

/** Presses a key several times, and returns the sentence that is shown after each. */
async function walk({ user }: OpenedApp, key: string, times: number): Promise<string[]> {
  const sentences = []
  for (let i = 0; i < times; i++) {
    const before = shown()
    await user.keyboard(key)
    await waitFor(() => expect(shown()).not.toBe(before))
    await after(1500)
    sentences.push(shown())
  }
  return sentences
}

it('a screen reader hears each sentence of a demo once, while its steps are played', async () => {
  const heard = listen()
  const app = await openApp('#/demo/partition')
  await one('[data-testid=sentence]')
  await after(1500)
  const sentences = [shown(), ...(await walk(app, '{PageDown}', 3))]
  expect(heard).toEqual(sentences)
})

it('it hears each step of a lesson and its question once, and no news of the servers', async () => {
  const heard = listen()
  const app = await openSlides(scenarioLink(shortLesson))
  await says('All three wait.')
  const [first, second, third] = [shown(), ...(await walk(app, '{PageDown}', 2))]
  await app.press('Back')
  await after(1500)
  expect(heard).toEqual([first, second, 'Who wins?', third, 'Who runs?', second, 'Who wins?'])
  expect(second).toBe('S1 asks in round 1.')
  expect(third).toBe('Skipped: A writes x. S3 is down.')
})

it.each([scenarioLink(shortLesson), '?start=first#/demo/write'])(
  'a frame is silent until it is turned, and then says its sentence: %#',
  async (address) => {
    const heard = listen()
    const only = createElement(Embed, embedOptions(new URL(address, location.origin)))
    const app = await openSlides(address, { only })
    await waitFor(() => expect(shown()).not.toBe(''))
    await after(1500)
    const sentences = await walk(app, '{PageDown}', 2)
    expect(heard.filter((text) => !text.endsWith('?'))).toEqual(sentences)
  },
)

it('Check says its sentence in Present too', async () => {
  const app = await openSlides('#/trace/sample')
  await one('[data-testid=sentence]')
  await app.user.keyboard('p')
  await one('[data-presenting=true] [data-testid=sentence]')
  await after(1500)
  const heard = listen()
  const sentences = await walk(app, '{PageUp}', 1)
  expect(heard.slice(1)).toEqual(sentences)
})

it.each([
  ['milestones', 4],
  ['all', 10],
  ['off', 0],
] as const)('a sentence that changes all the time is no flood: %s', async (speech, times) => {
  function Running() {
    const count = usePolled<number>((before) => (before ?? 0) + 1, 100)
    return createElement(Sentence, { text: `x=${count} is committed.`, isRunning: true })
  }
  const heard = listen()
  const only = [Running, Announcer].map((part, key) => createElement(part, { key }))
  await openApp('#/sandbox', { only, view: { speech } })
  await after(9500)
  expect(heard).toHaveLength(times)
})

it('notices, stops and panels take turns, and only what is shown is said', async () => {
  const heard = listen()
  const only = [Notices, StopBand, Announcer].map((part, key) => createElement(part, { key }))
  const { clusterStore, debugStore } = await openApp('#/sandbox', { only })
  speak('Link copied')
  addNotice(clusterStore, 'The disk is full.')
  await becomes(() => heard, ['Link copied', 'The disk is full.'])
  const breakpoint = { type: 'role', server: s1, role: 'leader' } as const
  debugStore.setState({ stop: { event: 8, sentence: 'S1 wins', breakpoint } })
  await becomes(() => heard.at(-1), 'Paused at event 8: S1 wins.')
  addNotice(clusterStore, 'Later.')
  await becomes(() => heard.at(-1), 'Later.')
  dismissNotices(clusterStore, ({ text }) => text === 'Later.')
  await after(1500)
  expect(heard).toHaveLength(4)
})
