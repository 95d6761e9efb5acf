import { createElement, Profiler } from 'react'
import { describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { logIndex, serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { keptRun } from '../../../playground/debug/branches/branch-file'
import { shownBranch } from '../../../playground/store/debug-store'
import { openSaved } from '../../../playground/store/saved/open-saved'
import { withName } from '../../../runtime/adapters/branches-indexeddb'
import { encodeRunFile } from '../../../runtime/recording/run-file'
import type { Selection } from '../../../runtime/recording/shared-run'
import { openApp, sees, waitFor } from '../../app/testing/open-app'
import { drawn } from '../../app/testing/clock'
import { all, becomes, seesTexts, shownTexts, textsOf } from '../../app/testing/read-page'
import { EventsAt } from './EventsAt'
import { StoryList } from './StoryList'

const story = `cluster S1 S2 S3
timeout S1
settle
put c1.a x=1 @S1
settle
crash S3
restart S3`
const only = createElement(StoryList)

describe('the story', () => {
  it('tells the run oldest first, with the newest step marked', async () => {
    await openApp('#/sandbox', { scenario: story, only })
    expect(await shownTexts('li', 4)).toMatchInlineSnapshot(`
      [
        "S1 wins term 1 with 2 of 3 votes Votes",
        "put x=1 goes to S1, and is committed",
        "S3 crashes",
        "S3 restarts Why",
      ]
    `)
  })

  it('says that the start of a stored branch is gone, also above its later steps', async () => {
    const { cluster } = await openApp('#/sandbox', { header: plainHeader, only })
    await cluster.request({ type: 'timeout', server: s2, timer: 'election' })
    const { id, length } = shownBranch(cluster.state())
    const kept = withName({ id: 'old', name: 'old', at: 0, length }, null)
    const text = encodeRunFile(keptRun(await cluster.recording(length, id, 0), kept))
    await cluster.continueBranch(await openSaved(cluster, kept, text))
    const gone = `The story before event ${length} is no longer stored.`
    await sees(gone)
    await cluster.request({ type: 'crash', server: s1, fault: null })
    await becomes(() => textsOf('li').at(-1), 'S1 crashes Why')
    expect(textsOf('li')[0]).toBe(gone)
  })

  it('opens an election to its votes, and says why a candidate lost', async () => {
    const scenario = 'cluster S1 S2 S3\ntimeout S1\ntimeout S3\nsettle'
    const app = await openApp('#/sandbox', { scenario, only })
    await app.press('Votes')
    expect(await shownTexts('li p, tr', 5)).toMatchInlineSnapshot(`
      [
        "In term 1, S3 got 1 of 3: S1 had voted for itself; S2 had already voted for S1.",
        "term 1 for S1 for S3",
        "S1 ✓ yes ✕ voted for itself",
        "S2 ✓ yes ✕ voted for S1",
        "S3 ✕ voted for itself ✓ yes",
      ]
    `)
    expect(textsOf('[aria-expanded=true]')).toEqual(['Votes'])
    await app.press('Votes')
    await seesTexts('tr', [])
  })

  it('goes to the step that is pressed, dims later ones, and leads to why', async () => {
    const app = await openApp('#/sandbox', { scenario: story, only })
    await app.press('S3 crashes')
    await seesTexts('li[aria-current=step]', ['S3 crashes Why'])
    expect(app.debugStore.getState().moment?.event).toBe(25)
    await seesTexts('li[data-later=true]', ['S3 restarts'])
    expect(textsOf('li > [tabindex="0"]')).toEqual(['S3 crashes'])
    await app.press('Why')
    await becomes(() => app.viewStore.getState().selection, { type: 'event', event: 25 })
  })

  it('goes in detail to the last substep of an interrupted write', async () => {
    const scenario = `${story}\nput c1.b y=2 @S1\ndeliver AE S1>S2\ncrash S1`
    const app = await openApp('#/sandbox', { scenario, only })
    app.viewStore.setState({ grain: 'substep' })
    await drawn()
    await app.press('put y=2 goes to S1')
    expect(await shownTexts('li li[aria-current=step]', 1)).toMatchInlineSnapshot(`
      [
        "The followers store y=2",
      ]
    `)
  })

  it('lists in detail what follows a crash below the crash', async () => {
    const scenario = `${story}\nput c1.b y=2 @S1\ncrash S3\ndeliver AE S1>S2`
    const app = await openApp('#/sandbox', { scenario, only })
    app.viewStore.setState({ grain: 'substep' })
    await drawn()
    await app.press('put y=2 goes to S1')
    expect(await shownTexts('li[data-later=true]', 2)).toMatchInlineSnapshot(`
      [
        "S3 crashes",
        "The followers store y=2",
      ]
    `)
    await app.press('The followers store y=2')
    expect(await shownTexts('li[aria-current=step]', 1)).toMatchInlineSnapshot(`
      [
        "The followers store y=2 Why",
      ]
    `)
    await seesTexts('li[data-later=true]', [])
  })

  it('does not list a repair as a part of the crash that follows it', async () => {
    const scenario = `cluster S1 S2 S3
node S1 term=2 log=1,2
ready
timeout S1
deliver RV
deliver RVR
deliver AE S1>S2
crash S3`
    const app = await openApp('#/sandbox', { scenario, only })
    app.viewStore.setState({ grain: 'substep' })
    expect(await shownTexts('li', 3)).toMatchInlineSnapshot(`
      [
        "S1 wins term 3 with 2 of 3 votes Votes",
        "S2 refuses S1’s message",
        "S3 crashes Why",
      ]
    `)
  })

  it('is walked by the arrow keys, round its ends', async () => {
    const { user } = await openApp('#/sandbox', { scenario: story, only })
    await sees('Votes')
    const buttons = all('ol button')
    buttons[0]?.focus()
    await user.keyboard('{ArrowDown}')
    expect(document.activeElement).toBe(buttons[1])
    await user.keyboard('{ArrowUp}{ArrowUp}')
    expect(document.activeElement).toBe(buttons.at(-1))
  })

  it('does not render for heartbeats', async () => {
    let renders = 0
    const counted = createElement(Profiler, { id: 'story', onRender: () => renders++ }, only)
    const { cluster } = await openApp('#/sandbox', { scenario: story, only: counted })
    await sees('S3 restarts')
    const before = renders
    await cluster.request({ type: 'timeout', server: s1, timer: 'heartbeat' })
    for (let i = 0; i < 4; i++) await cluster.request({ type: 'step' })
    await drawn()
    expect(renders).toBe(before)
    await cluster.request({ type: 'crash', server: s2, fault: null })
    await sees('S2 crashes')
    expect(renders).toBeGreaterThan(before)
  })

  it('lists the events of a replay, which the page has not seen happen', async () => {
    const scenario = 'cluster S1 S2 S3\ncrash S3\ntimeout S1\nsettle'
    const app = await openApp('#/sandbox', { scenario, only })
    await app.press('Show every event')
    await sees('S3 crashes')
    const crash = app.clusterStore.getState().recent.find(({ record }) => record.type === 'crash')
    await app.cluster.replayWithout(crash?.event ?? NaN)
    const rows = () => textsOf('li').join('\n')
    await becomes(() => rows().includes('S3 crashes'), false)
    const election = /S1 times out[^]*S2 votes for S1[^]*S1 leads term 1/u
    await becomes(() => election.test(rows()), true)
    await app.press(/S2 votes/u)
    await seesTexts('li[aria-current=step]', [expect.stringContaining('S2 votes')])
    await becomes(() => election.test(rows()), true)
  })

  it('leads back to the first event of a long replay, and leaves no gap after an early one', async () => {
    const puts = Array.from({ length: 60 }, (_, i) => `put c1.k${i} x=${i} @S1\nsettle`)
    const scenario = ['cluster S1 S2 S3\ncrash S3\ntimeout S1\nsettle', ...puts].join('\n')
    const app = await openApp('#/sandbox', { scenario, only })
    const crash = app.clusterStore.getState().recent.find(({ record }) => record.type === 'crash')
    await app.cluster.replayWithout(crash?.event ?? NaN)
    await app.press('Show every event')
    const rows = () => textsOf('li').join('\n')
    await becomes(() => rows().includes('x=59'), true)
    await waitFor(async () => {
      if (textsOf('button').includes('Show older')) await app.press('Show older')
      expect(rows()).toContain('S1 times out')
    })
    await app.cluster.goTo(20)
    await becomes(() => /x=0\b[^]*x=1\b[^]*x=2\b/u.test(rows()), true)
    await app.press('Go on to later events')
    await becomes(() => (app.debugStore.getState().moment?.event ?? 0) > 200, true)
  })

  it('lists every event on request, also those after the shown moment', async () => {
    const app = await openApp('#/sandbox', { scenario: 'cluster S1 S2\ntimeout S1\nsettle', only })
    await app.press('Show every event')
    expect(await shownTexts('li', 6)).toMatchInlineSnapshot(`
      [
        "4 S1 times out §5.2",
        "4 S1 becomes a candidate in term 1 and votes for itself §5.2",
        "6 S2 moves to term 1 after a message from S1 §5.1",
        "6 S2 votes for S1 in term 1: both logs end at index 0 in term 0 §5.2, §5.4.1",
        "8 S1 counts S2’s vote: 2 of 2 votes, needs 2 §5.2",
        "8 S1 leads term 1 with 2 of 2 votes §5.2 Why",
      ]
    `)
    const rows = textsOf('li > button:first-child')
    await app.press(/S2 votes/u)
    expect(await shownTexts('li[aria-current=step]', 1)).toMatchInlineSnapshot(`
      [
        "6 S2 votes for S1 in term 1: both logs end at index 0 in term 0 §5.2, §5.4.1 Why",
      ]
    `)
    await seesTexts('li > button:first-child', rows)
    app.viewStore.setState({ selection: { type: 'server', server: serverId('S2') } })
    await becomes(() => all('li[data-selected=true]').length, 2)
    await app.press('Back to the story')
    await becomes(() => document.activeElement?.textContent, 'Show every event')
    expect(await shownTexts('li[data-later=true]', 1, '2 of 2')).toMatchInlineSnapshot(`
      [
        "S1 wins term 1 with 2 of 2 votes Votes",
      ]
    `)
  })

  it('says when nothing has happened', async () => {
    await openApp('#/sandbox', { header: plainHeader, only })
    await sees('Nothing has happened yet.')
  })
})

describe('the events of a selection', () => {
  const open = (selection: Selection) =>
    openApp('#/sandbox', { scenario: story, only: createElement(EventsAt, { selection }) })

  it('leave out the name of a server, and lead to their event', async () => {
    const app = await open({ type: 'server', server: s2 })
    expect(await shownTexts('h3, li', 4)).toMatchInlineSnapshot(`
      [
        "Events at S2",
        "19 appends 1 entry from S1: its log now ends at index 1 §5.3",
        "7 votes for S1 in term 1: both logs end at index 0 in term 0 §5.2, §5.4.1",
        "7 moves to term 1 after a message from S1 §5.1",
      ]
    `)
    await app.press(/votes for S1/u)
    await becomes(
      () => [app.debugStore.getState().moment?.event, app.viewStore.getState().selection],
      [7, { type: 'event', event: 7 }],
    )
  })

  it('are those of a link', async () => {
    const scenario = 'cluster S1 S2 S3\ntimeout S1\ndrop RV'
    const selection = { type: 'link', a: s2, b: s1 } as const
    await openApp('#/sandbox', { scenario, only: createElement(EventsAt, { selection }) })
    expect(await shownTexts('h3, li', 2)).toMatchInlineSnapshot(`
      [
        "Events on S2–S1",
        "7 RequestVote from S1 to S2 is dropped by hand",
      ]
    `)
  })

  it('are none for an entry that does not exist', async () => {
    await open({ type: 'entry', server: s1, index: logIndex(9) })
    await seesTexts('h3, p', ['Events at index 9', 'None recently.'])
  })
})
