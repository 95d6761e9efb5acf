import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { select } from '../../../playground/store/selection-store'
import { controls, openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, seesTexts } from '../../app/testing/read-page'

const s7 = serverId('S7')

/** S1 has just won, and knows nothing about the other logs. */
const figure7 = `cluster S1 S2 S3 S4 S5 S6 S7
node S1 term=7 log=1,1,1,4,4,5,5,6,6,6
node S2 term=7 log=1,1,1,4,4,5,5,6,6
node S3 term=7 log=1,1,1,4
node S4 term=7 log=1,1,1,4,4,5,5,6,6,6,6
node S5 term=7 log=1,1,1,4,4,5,5,6,6,6,7,7
node S6 term=7 log=1,1,1,4,4,4,4
node S7 term=7 log=1,1,1,2,2,2,3,3,3,3,3
ready
timeout S1
deliver RV
deliver RVR`

const idle = 'cluster S1 S2 S3\ntimeout S1\nsettle\nhb S1\nsettle'

let app: OpenedApp

const textOf = (selector: string) => all(selector)[0]?.textContent ?? ''
const sentence = () => textOf('[data-testid=sentence]')
const shownEvent = () => app.clusterStore.getState().world?.count

async function open(scenario: string): Promise<void> {
  app = await openApp('#/debug', { scenario, size: { width: 1280, height: 720 } })
  await app.press('Message')
}

/** Presses an arrow, and returns the sentence at which it stops. */
async function press(key: 'ArrowRight' | 'ArrowLeft'): Promise<string> {
  const before = shownEvent()
  await app.user.keyboard(`{${key}}`)
  await app.cluster.settled()
  await waitFor(() => expect(shownEvent()).not.toBe(before))
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame)
  return sentence()
}

async function pressTimes(key: 'ArrowRight' | 'ArrowLeft', times: number): Promise<string[]> {
  const said = []
  for (let i = 0; i < times; i++) said.push(await press(key))
  return said
}

describe('moving by message', () => {
  it('repairs the last log of Figure 7 in about 20 presses, and goes the same way back', async () => {
    await open(figure7)
    select(app.viewStore, { type: 'server', server: s7 })
    const said: string[] = []
    while (said.length < 22 && said.at(-1)?.startsWith('S7 replaces 4 to 11') !== true) {
      said.push(await press('ArrowRight'))
      if (said.at(-1)?.startsWith('S1 goes back to index 8'))
        await waitFor(() => expect(textOf('#tab-panel')).toContain('nextIndex[S7]9 → 8'))
    }
    expect(said.at(-1)).toMatch(/^S7 replaces 4 to 11/u)
    expect(said.filter((text) => text.startsWith('S1 goes back'))).toHaveLength(7)
    expect(said.filter((text) => !text.includes('S7'))).toEqual([])
    expect(await pressTimes('ArrowLeft', said.length - 1)).toEqual(said.slice(0, -1).toReversed())
    expect(await pressTimes('ArrowRight', 3)).toEqual(said.slice(1, 4))
    expect(app.cluster.state().branches).toHaveLength(2)
    await seesTexts('[role=tab][aria-selected=true]', ['Step'])
  })

  it('draws the message that has arrived, and marks only what it compares and changes', async () => {
    await open(figure7)
    select(app.viewStore, { type: 'server', server: s7 })
    expect(await press('ArrowRight')).toMatch(/^S7 refuses S1’s entries: index 10/u)
    await becomes(() => attributesOf('td[aria-selected=true]', 'data-entry'), ['S1:10', 'S7:10'])
    await becomes(() => all('[data-arrow]').length, 1)
    await seesTexts('[data-testid=log-readout]', [
      'S7 11 entries, commit 0, ● matchIndex 0, ▲ nextIndex 11',
    ])
    // The election has changed every term, but that was before this message.
    await becomes(() => all('[data-field] > [data-changed=true]').length, 0)
  })

  it('draws no dropped message as delivered', async () => {
    await open(`${figure7}\ndrop AE S1>S7\ndeliver AE S1>S2`)
    expect(await press('ArrowLeft')).toMatch(/dropped/u)
    await becomes(() => all('td[aria-selected=true]').length, 0)
    await becomes(() => attributesOf('[data-arrow][data-to=S7]', 'data-arrow'), [])
  })

  it('stops at a command, its messages and a crash, and at no heartbeat', async () => {
    await open(
      `${idle}\nput A x=1 @S1\nsettle\nhb S1\nsettle\nhb S1\nsettle\ncrash S3\nhb S1\nsettle`,
    )
    expect((await pressTimes('ArrowLeft', 10)).toReversed()).toMatchInlineSnapshot(`
      [
        "S3 moves to term 1 after a message from S1 (§5.1). S3 votes for S1 in term 1: both logs end at index 0 in term 0 (§5.2, §5.4.1).",
        "S1 counts S2’s vote: 2 of 3 votes, needs 2 (§5.2). S1 leads term 1 with 2 of 3 votes (§5.2).",
        "S1 adds index 1 to its log in term 1: put x=1 (§5.3).",
        "S2 appends 1 entry from S1: its log now ends at index 1 (§5.3).",
        "S3 appends 1 entry from S1: its log now ends at index 1 (§5.3).",
        "S1 knows that S2 has all entries up to index 1 (§5.3). S1 commits index 1: stored on 2 of 3 (§5.3). S1 applies index 1: put x=1 (§5.3).",
        "S1 knows that S3 has all entries up to index 1 (§5.3).",
        "S2 learns from S1 that index 1 is committed (§5.3). S2 applies index 1: put x=1 (§5.3).",
        "S3 learns from S1 that index 1 is committed (§5.3). S3 applies index 1: put x=1 (§5.3).",
        "S3 crashes. 2 of 3 servers still run, which is a majority.",
      ]
    `)
  })

  it('follows a client’s command to its answer, and stops at a timeout', async () => {
    await open(idle)
    const before = shownEvent() ?? 0
    const put = { type: 'put', key: 'x', value: '1', server: s1, mode: null, as: null } as const
    let isAnswered = false
    void app.cluster.request(put).then(() => (isAnswered = true))
    await waitFor(() => expect(shownEvent()).toBeGreaterThan(before))
    for (let i = 0; i < 30 && !isAnswered; i++) await press('ArrowRight')
    expect(sentence()).toMatchInlineSnapshot(`"C1 gets the answer to “put x=1”: x=1."`)
    await app.cluster.request({ type: 'crash', server: s1, fault: null })
    expect((await pressTimes('ArrowRight', 6)).join(' ')).toMatch(/S\d times out/u)
    await app.cluster.goTo(before)
    await becomes(shownEvent, before)
    expect(await press('ArrowRight')).toMatchInlineSnapshot(`"C1 asks S1 only: put x=1."`)
  })

  it('follows one link until its chip is pressed', async () => {
    await open(idle)
    select(app.viewStore, { type: 'link', a: s1, b: s3 })
    await app.cluster.request({ type: 'timeout', server: s1, timer: 'heartbeat' })
    await app.cluster.request({ type: 'timeout', server: s3, timer: 'election' })
    expect(await pressTimes('ArrowRight', 3)).toMatchInlineSnapshot(`
      [
        "S1 steps down as leader: S3 is in term 2 (§5.1). S1 votes for S3 in term 2: both logs end at index 0 in term 0 (§5.2, §5.4.1).",
        "S3 refuses S1: term 1 is older than its term 2 (§5.1).",
        "S3 counts S1’s vote: 2 of 3 votes, needs 2 (§5.2). S3 leads term 2 with 2 of 3 votes (§5.2).",
      ]
    `)
    await app.press('only S1 and S3')
    await becomes(() => controls(/^only/u), [])
    expect(app.viewStore.getState().selection).toBeNull()
  })

  it('says so if only heartbeats follow', async () => {
    await open(idle)
    select(app.viewStore, { type: 'server', server: s2 })
    expect(await press('ArrowRight')).toMatch(/^No message to stop at: .* S1 leads/u)
    await becomes(() => all('[data-arrow]').length, 0)
  })
})
