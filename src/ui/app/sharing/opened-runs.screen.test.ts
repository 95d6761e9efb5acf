import { fireEvent } from '@testing-library/dom'
import { describe, expect, it } from 'vitest'

import { followShownRun } from '../../../playground/api/shown-run'
import staleLink from '../../../playground/testing/stale-read.link.txt?raw'
import staleFile from '../../../playground/testing/stale-read.raftrun.json?raw'
import { savedBy } from '../testing/browser-outputs'
import { sees, waitFor } from '../testing/open-app'
import { becomes, find, noticesOf, one, seesTexts, textsOf } from '../testing/read-page'
import { runFor } from '../testing/run-for'
import { openSlides } from '../testing/slides'

async function open(address: string) {
  const app = await openSlides(address)
  return Object.assign(app, { raft: followShownRun(app.places).raft })
}

/** The sandbox, in which S1 leads and own=1 is committed. */
async function openOwnRun() {
  const app = await open('#/sandbox')
  await app.raft.timeout('S1', 'election')
  await runFor(app, 100)
  const written = app.raft.ask.put('own', '1')
  await runFor(app, 500)
  expect(await written).toMatchObject({ type: 'done' })
  return app
}

/** Drops a file on the page, once it listens. */
async function drop(file: File): Promise<void> {
  const event = () =>
    Object.assign(new Event('drop', { bubbles: true, cancelable: true }), {
      dataTransfer: { types: ['Files'], files: [file] },
    })
  await waitFor(() => expect(fireEvent(document.body, event())).toBe(false))
}

const inReview = () => one('[data-testid=playback][data-state=past]')

describe('what can’t be opened whole says so in one sentence:', () => {
  async function ownLink(): Promise<string> {
    const sender = await openOwnRun()
    await sender.raft.goTo(60)
    const link = await sender.raft.address()
    sender.close()
    return new URL(link).hash
  }

  it('a link that is cut off, which opens as far as it goes', async () => {
    const link = await ownLink()
    await open(link.slice(0, link.length * 0.85))
    await inReview()
    await seesTexts('[data-kind=problem] p', [
      expect.stringMatching(/^This link is cut off after event \d+\.$/u),
    ])
  })

  it('a damaged link', async () => {
    const { press } = await open((await ownLink()).replace(/&d=..../u, '&d=____'))
    await seesTexts('h1', ['This link could not be opened.'])
    await sees(
      'This link is damaged or cut off: nothing of its run can be read.',
      find('[role=alert]'),
    )
    await press('Open the sandbox')
    await one('#command-line')
  })

  it.each([
    [
      'huge.raftrun.json',
      () => 'x'.repeat(60_000_000),
      'This file is too large: a recorded run has 50 MB at most.',
    ],
    [
      'package.json',
      () => '{"name":"raft"}',
      'This file is not a recorded run of this playground.',
    ],
  ])('the file %s', async (name, content, sentence) => {
    await open('#/sandbox')
    await drop(new File([content()], name))
    await seesTexts('[data-kind=problem] p', [sentence])
  })
})

describe('a saved file', () => {
  it('that a script has opened in the sandbox is shared alone', async () => {
    const app = await openOwnRun()
    await app.raft.open(staleFile)
    await app.press(/^View: /u)
    await app.press('Compare')
    await app.press('Share')
    await sees(
      /paused [\w ]+\. (.+) and main were recorded or stored separately, so only \1 is shared\./u,
    )
  })

  it('opens on a page of its own, and a script sees it beside the sandbox', async () => {
    const app = await openOwnRun()
    const names = () => app.raft.where().branches.map(({ name }) => name)
    await app.press('Share')
    const run = await savedBy(() => app.press('Download run'))
    const log = await savedBy(() => app.press('ShiViz log'))
    expect(await log.text()).toContain('S1 {"S1":1')
    const picture = await savedBy(() => app.press('Download as SVG'))
    expect(await picture.text()).toMatch(/^<svg /u)
    await app.user.upload(find('[aria-label="Run or scenario to open"]'), run)
    await inReview()
    expect(names()).toEqual(['main', 'opened 1'])

    const address = location.hash
    expect(address).toMatch(/^#\/run\?opened=/u)

    await drop(picture)
    await becomes(() => [address, '#/sandbox'].includes(location.hash), false)
    await inReview()
    expect(app.places.sandbox.cluster.state().branches).toHaveLength(1)
    expect(noticesOf(app)).toEqual([])
  })
})

it('Sandbox leads from a changed run that its link has opened to the user’s cluster', async () => {
  const app = await openOwnRun()
  const values = () => textsOf('[data-values]')[0]
  await becomes(values, 'own=1')
  location.replace(new URL(staleLink.trim(), location.href).hash)
  await inReview()
  await app.raft.crash('S3')
  await waitFor(() => expect(values()).toMatch(/^x=/u))
  await app.press('Sandbox')
  await becomes(values, 'own=1')
})

it('Back to my run leads from a script’s scenario to the user’s cluster', async () => {
  const app = await openOwnRun()
  const values = () => textsOf('[data-values]')[0]
  await app.raft.scenario('cluster S1\ntimeout S1\nput A x=1 @S1\nsettle')
  await becomes(values, 'x=1')
  await app.press('Back to my run')
  await becomes(values, 'own=1')
})

it.each([
  ['file', staleFile],
  ['link', staleLink],
])('a released recording of a stale read opens red, as a %s', async (_, text) => {
  const { raft } = await open('#/sandbox')
  await raft.open(text)
  await seesTexts('[data-testid=verdict-invariants][data-busy=false]', ['a read was wrong'])
  await one('[aria-label=Verdicts][data-replay=ok]')
})
