import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { embedOptions } from '../embed/embed-options'
import { Embed } from '../embed/open-embed'
import { printedBy } from '../testing/browser-outputs'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, becomes, one, textsOf } from '../testing/read-page'
import { openSlides, says } from '../testing/slides'

const showsServers = (count: number) => becomes(() => all('button[data-server]').length, count)
const has = (name: string, count = 1) => becomes(() => controls(name).length, count)

async function tryLesson(): Promise<OpenedApp> {
  const app = await openSlides('#/learn/in-15-minutes/catch-up')
  await app.press('What if…')
  await has('Back to the lesson')
  return app
}

describe('a demo', () => {
  it('leads to its lesson, and an unknown one says so', async () => {
    const app = await openSlides('#/demo/write')
    await app.press('Lesson')
    await arrivesAt(/^#\/learn\/commit/u)
    await one('[data-sentence]')
    app.close()
    await openSlides('#/demo/nothing')
    await sees('There is no demo of this name')
  })

  it('has a handout with a picture for each slide', async () => {
    const { user } = await openSlides('#/demos')
    await sees('Handout')
    const sheet = await printedBy(() => user.click(controls('Handout')[2] ?? expect.fail()))
    expect(textOf(sheet)).toMatch(/^A write When is a write committed\?.*so S1 commits x=2/u)
    // The first picture is the cluster before the write.
    expect(all('li [data-server=S1][data-role]', sheet)).toHaveLength(6)
  })

  it.each([
    ['its whole run', '#/demo/lost-message?panel=story'],
    ['a frame', '?embed#/demo/lost-message?panel=story'],
  ])('in %s reaches the answer that ends a repair by Next', async (place, address) => {
    const only = createElement(Embed, embedOptions(new URL(address, location.origin)))
    const app = await openSlides(address, place === 'a frame' ? { only, isFrame: true } : {})
    const shows = (words: RegExp) =>
      waitFor(() => expect(textsOf('p:not([data-announcer] *)').join('\n')).toMatch(words))
    for (const words of [
      /begins to copy/u,
      /is dropped/u,
      /on disk, and tells/u,
      /so it commits/u,
      /no confirmation/u,
      /next messages/u,
      /S3 catches up/u,
    ]) {
      await shows(words)
      await app.press(/^Next/u)
    }
    await shows(/its log now matches/u)
  })

  it('has no way back to a lesson that was left before it', async () => {
    await tryLesson()
    location.replace('#/demo/write')
    await has('All demos')
    await has('Back to the lesson', 0)
  })
})

describe('the link Sandbox', () => {
  it('leads from a demo to the user’s cluster, also if a lesson’s servers came before', async () => {
    const app = await tryLesson()
    await app.press('Demos')
    await app.press(/A split vote/u)
    await showsServers(4)
    await app.press('All demos')
    await app.press('Sandbox')
    await showsServers(5)
    expect(app.viewStore.getState().route).toMatchObject({ page: 'sandbox', isPresenting: false })
  })

  it('leads from a “what if” to the user’s cluster, and its address leads back', async () => {
    const app = await openSlides('#/demo/split-vote')
    await app.press('What if…')
    await app.user.keyboard('3')
    await app.press('Crash')
    await app.press('Crash S3')
    await says(/^S3 crashes/u)
    await app.user.keyboard('p')
    const address = location.hash
    await app.press('Sandbox')
    await showsServers(5)
    expect(app.cluster.state().branches).toHaveLength(1)
    location.replace(address)
    await showsServers(4)
    await says(/^S3 crashes/u)
  })

  it('moves by step again after the whole run of a demo', async () => {
    const app = await openSlides('#/demo/split-vote?panel=story')
    const grain = () => textsOf('body *').filter((text) => text.endsWith('in detail'))
    await app.press('Stop presenting')
    await becomes(() => grain()[0], expect.stringMatching(/in detail$/u))
    await app.press('Sandbox')
    await becomes(() => textsOf('[aria-label="Move by"] [aria-pressed=true]'), ['Step'])
  })
})
