import { fireEvent } from '@testing-library/dom'
import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { embedOptions } from '../embed/embed-options'
import { Embed } from '../embed/open-embed'
import { printedBy } from '../testing/browser-outputs'
import { controls, sees, textOf, waitFor, type OpenedApp } from '../testing/open-app'
import { all, arrivesAt, becomes, one, seesTexts, textsOf } from '../testing/read-page'
import { openSlides } from '../testing/slides'

const showsServers = (count: number) => becomes(() => all('button[data-server]').length, count)
const has = (name: string, count = 1) => becomes(() => controls(name).length, count)
const tells = (words: RegExp) => seesTexts('[data-testid=sentence]', [expect.stringMatching(words)])

async function tryLesson(): Promise<OpenedApp> {
  const app = await openSlides('#/learn/in-15-minutes/catch-up')
  await app.press('Try it')
  await has('Back to the lesson')
  return app
}

describe('a demo', () => {
  it('leads to its lesson, and an unknown one says so', async () => {
    const app = await openSlides('#/demo/write')
    await app.press('Go deeper in the lesson')
    await arrivesAt(/^#\/learn\/commit/u)
    await one('[data-sentence]')
    app.close()
    await openSlides('#/demo/nothing')
    await sees('There is no demo of this name')
  })

  it('has a handout with a picture for each substep', async () => {
    const { user } = await openSlides('#/demos')
    await sees('Handout')
    const sheet = await printedBy(() => user.click(controls('Handout')[2] ?? expect.fail()))
    expect(textOf(sheet)).toMatch(/^A write When is a write committed\?.*so it commits the entry/u)
    // The first picture is the cluster before the write.
    expect(all('li [data-server=S1][data-role]', sheet)).toHaveLength(5)
  })

  it.each([
    ['the page', '#/demo/lost-message'],
    ['a frame', '?embed#/demo/lost-message'],
  ])('in %s reaches the answer that ends a repair by Next', async (place, address) => {
    const only = createElement(Embed, embedOptions(new URL(address, location.origin)))
    const app = await openSlides(address, place === 'a frame' ? { only } : {})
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
    await app.press('Stop presenting')
    await showsServers(4)
    await app.press('Sandbox')
    await showsServers(5)
  })

  it('leads from a “what if” to the user’s cluster, and its address leads back', async () => {
    const app = await openSlides('#/demo/split-vote')
    await tells(/^S1 and S3 time out/u)
    fireEvent.click(await one('button[data-server=S3]'))
    await app.press('Crash: S3')
    await tells(/^S3 crashes/u)
    await app.press('Stop presenting')
    const address = location.hash
    await app.press('Sandbox')
    await showsServers(5)
    expect(app.cluster.state().branches).toHaveLength(1)
    location.replace(address)
    await showsServers(4)
    await tells(/^S3 crashes/u)
  })

  it('moves by step again after a demo', async () => {
    const app = await openSlides('#/demo/split-vote')
    const grain = () => textsOf('body *').filter((text) => /(in detail|by step)$/u.test(text))
    await app.press('Stop presenting')
    await becomes(() => grain()[0], expect.stringMatching(/in detail$/u))
    await app.press('Sandbox')
    await becomes(() => grain()[0], expect.stringMatching(/by step$/u))
  })

  it('takes a lesson’s task away, which a fork keeps', async () => {
    const task =
      'Dismiss: Your turn. Send “put x=7”, then restart S1. When does its log get the write?'
    const app = await tryLesson()
    await has(task)
    await app.cluster.fork()
    await has(task)
    await app.press('Sandbox')
    await has(task, 0)
  })
})
