import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { controls, openApp, waitFor } from '../../app/testing/open-app'
import { all, attributesOf, becomes, one, textsOf } from '../../app/testing/read-page'
import { Stage } from '../stage/Stage'
import { inLesson, inScene } from '../../picture/testing/pictures'
import { SlideMessage } from '../../picture/message-card/SlideMessage'

/** S1 has sent x=3. S2 has all entries before it, and S3 has another term at index 2. */
const sent = `cluster S1 S2 S3
node S1 role=leader term=3 vote=S1 log=1:x~1,3:x~2 commit=1
node S2 term=3 vote=S1 log=1:x~1,3:x~2 commit=1
node S3 term=2 log=1:x~1,2:z~9 commit=1
ready
put A x=3 @S1
`

const cardLines = (card: string) =>
  textsOf(['p', 'dl', 'tr', '[data-lesson] > b'].map((part) => `${card} ${part}`).join(', '))

/** React Flow takes a pointer's press for the start of a drag, which needs a real window. So this only clicks. */
async function clickMessage(name: RegExp): Promise<void> {
  await waitFor(() => expect(controls(name)).toHaveLength(1))
  controls(name)[0]?.click()
}

it('a selected message has a card that compares it with its receiver, and can drop it', async () => {
  const card = '[aria-label="Selected message"]'
  const app = await openApp('#/sandbox', { scenario: sent, only: inScene(createElement(Stage)) })
  await clickMessage(/^AppendEntries, S1 to S2/u)
  await one(card)
  expect(cardLines(card)).toMatchInlineSnapshot(`
    [
      "AppendEntries S1 → S2",
      "term 3 leaderId S1 prevLogIndex 2 prevLogTerm 3 entries[] 1 entry leaderCommit 1 round 0",
      "index 2 3",
      "message term 3 prev term 3 x=3",
      "S2’s log term 3 x=2 none",
      "Match: S2 has term 3 at index 2 too.",
      "S2 would store index 3.",
      "Progress: 0.0 of 15.0 ms",
    ]
  `)
  expect(attributesOf(`${card} [data-good]`, 'data-good')).toEqual(['true', 'true', 'true'])
  await app.press('Close the card')
  await becomes(() => all(card), [])

  await clickMessage(/^AppendEntries, S1 to S3/u)
  await one(card)
  expect(cardLines(card).slice(2)).toMatchInlineSnapshot(`
    [
      "index 1 2 3",
      "message term 1 prev term 3 x=2 term 3 x=3",
      "S3’s log term 1 x=1 term 2 z=9 none",
      "Match: S3 has term 1 at index 1 too.",
      "S3 would delete its log from index 2 on and store entries 2 to 3.",
      "Progress: 0.0 of 17.7 ms",
    ]
  `)
  expect(attributesOf(`${card} [data-good]`, 'data-good')).toEqual(['true', 'true', 'true'])
  const [message] = attributesOf('[data-message][data-selected=true]', 'data-id')
  await app.press('Drop this message', await one(card))
  await becomes(() => app.requests, [{ type: 'drop', message }])
  await becomes(() => all(card), [])
})

it('a click beside a moving message pauses and opens its card, and Drop plays on', async () => {
  const app = await openApp('#/sandbox', {
    world: sampleWorld(),
    only: inScene(createElement(Stage)),
  })
  const message = await one('li:has(> [aria-label^="AppendEntries, S1 to S5"])')
  const ground = await one('[aria-label=Servers]')
  // The card's code is loaded after the stage.
  await waitFor(() => {
    const [x = NaN, y = NaN] = message.style.transform.match(/[\d.]+/gu)?.map(Number) ?? []
    const at = { clientX: x + 8, clientY: y, bubbles: true, detail: 1 }
    for (const type of app.requests.length === 0 ? ['pointerdown', 'pointerup', 'click'] : [])
      ground.dispatchEvent(new PointerEvent(type, at))
    expect(app.requests).toEqual([{ type: 'pause' }])
  })
  await app.press('Drop this message', await one('[aria-label="Selected message"]'))
  const drop = { type: 'drop', message: message.dataset['id'] }
  await becomes(() => app.requests.slice(1), [drop, { type: 'play' }])
})

describe('the message that a lesson looks at', () => {
  const card = '[aria-label="The message"]'
  const append = { type: 'message', code: 'AE', from: s1, to: s3 } as const

  async function linesAfter(lines: string, picture: Parameters<typeof inLesson>[0] = {}) {
    const message = createElement(SlideMessage, { isMoving: false })
    const only = inLesson({ look: append, ...picture }, message)
    await openApp('#/sandbox', { scenario: sent + lines, only: inScene(only) })
    await one(card)
    return cardLines(card)
  }

  it('draws no conclusion while the lesson asks', async () => {
    expect(await linesAfter('', { isAsking: true })).toMatchInlineSnapshot(`
      [
        "AppendEntries S1 → S3 in flight",
        "term 3 leaderId S1 prevLogIndex 1 prevLogTerm 1 entries[] 2 entries leaderCommit 1",
        "index 1 2 3",
        "message term 1 prev term 3 x=2 term 3 x=3",
        "S3’s log term 1 x=1 term 2 z=9 none",
      ]
    `)
    expect(all('[data-good]')).toEqual([])
  })

  it('is compared with the log from before, once it is delivered', async () => {
    const look = { ...append, to: s2 }
    expect(await linesAfter('deliver AE S1>S2', { look })).toMatchInlineSnapshot(`
      [
        "AppendEntries S1 → S2 delivered",
        "term 3 leaderId S1 prevLogIndex 2 prevLogTerm 3 entries[] 1 entry leaderCommit 1",
        "index 2 3",
        "message term 3 prev term 3 x=3",
        "S2 before term 3 x=2 none",
        "Match: S2 had term 3 at index 2 too.",
      ]
    `)
  })

  it('is compared with nothing if it was lost', async () => {
    expect(await linesAfter('drop AE S1>S3')).toMatchInlineSnapshot(`
      [
        "AppendEntries S1 → S3 no longer in flight",
        "S1 sends S3 the entries after index 1.",
        "term 3 leaderId S1 prevLogIndex 1 prevLogTerm 1 entries[] 2 entries leaderCommit 1",
        "index 1 2 3",
        "message term 1 prev term 3 x=2 term 3 x=3",
      ]
    `)
  })

  it('is not compared if its term was stale', async () => {
    const lines = await linesAfter('timeout S3 S3\ndeliver AE S1>S3')
    expect(lines.at(-1)).toBe('Old term: S3 was in term 4.')
    expect(all('[data-good]')).toEqual([])
  })

  it('compares the last entries of a candidate and a voter', async () => {
    const look = { type: 'message', code: 'RV', from: s3, to: s2 } as const
    expect(await linesAfter('timeout S3 S3\ndrop RV S3>S2 nth=1', { look })).toMatchInlineSnapshot(`
      [
        "RequestVote S3 → S2 in flight",
        "term 4 candidateId S3 lastLogIndex 2 lastLogTerm 2",
        "index 2",
        "S3’s last entry term 2",
        "S2’s last entry term 3 x=2",
        "S3’s log is less up-to-date: its last term is 2, and S2’s is 3.",
        "S2 would refuse.",
      ]
    `)
  })
})
