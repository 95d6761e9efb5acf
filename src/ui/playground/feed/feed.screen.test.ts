import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { logIndex, serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import type { Selection } from '../../../playground/debug/recording/shared-run'
import { controls, openApp, sees } from '../../app/testing/open-app'
import { all, becomes, seesTexts, textsOf } from '../../app/testing/read-page'
import { EventsAt } from './EventsAt'
import { Feed } from './Feed'

const story = `cluster S1 S2 S3
timeout S1
settle
put c1.a x=1 @S1
settle
crash S3
restart S3`
const only = createElement(Feed)

describe('the list of events', () => {
  it('tells the run newest first, and opens an election to its votes', async () => {
    const app = await openApp('#/sandbox', { scenario: story, only })
    await seesTexts('li', [
      '26 S3 restarts with term 1 and 1 entry on its disk Why',
      '25 S3 crashes: its memory is lost, its disk stays',
      '23 S1 commits index 1: stored on 2 of 3 §5.3',
      '17 S1 adds index 1 to its log in term 1: put x=1 §5.3',
      '11 Election: S1 becomes the leader of term 1 Votes',
    ])
    await app.press('Votes')
    await seesTexts('li[data-nested=true]', [
      '11 S1 leads term 1 with 2 of 3 votes §5.2',
      '9 S3 votes for S1 in term 1: both logs end at (0, t0) §5.2, §5.4.1',
      '7 S2 votes for S1 in term 1: both logs end at (0, t0) §5.2, §5.4.1',
      '5 S1 becomes a candidate in term 1 and votes for itself §5.2',
    ])
    expect(textsOf('[aria-expanded=true]')).toEqual(['Votes'])
    await app.press('Votes')
    await seesTexts('li[data-nested=true]', [])
  })

  it('goes to the row that is pressed, dims later ones, and leads to why', async () => {
    const app = await openApp('#/sandbox', { scenario: story, only })
    await app.press(/S3 crashes/u)
    await seesTexts('li[aria-current=step]', [
      '25 S3 crashes: its memory is lost, its disk stays Why',
    ])
    await seesTexts('li[data-later=true]', ['26 S3 restarts with term 1 and 1 entry on its disk'])
    expect(textsOf('li > [tabindex="0"]')).toEqual([
      '25 S3 crashes: its memory is lost, its disk stays',
    ])
    await app.press('Why')
    await becomes(() => app.viewStore.getState().selection, { type: 'event', event: 25 })
    await seesTexts('li[data-selected=true]', [
      '25 S3 crashes: its memory is lost, its disk stays Why',
    ])
    app.viewStore.setState({ selection: { type: 'server', server: serverId('S3') } })
    await seesTexts('li[data-selected=true]', [
      '26 S3 restarts with term 1 and 1 entry on its disk',
      '25 S3 crashes: its memory is lost, its disk stays Why',
    ])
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

  it('lists every sentence under Details, also those after the shown moment', async () => {
    const app = await openApp('#/sandbox', { scenario: 'cluster S1 S2\ntimeout S1\nsettle', only })
    await app.press('Details')
    await seesTexts('li', [
      '8 S1 leads term 1 with 2 of 2 votes §5.2 Why',
      '8 S1 counts S2’s vote: 2 of 2 votes, needs 2 §5.2',
      '6 S2 votes for S1 in term 1: both logs end at (0, t0) §5.2, §5.4.1',
      '6 S2 moves to term 1 after a message from S1 §5.1',
      '4 S1 becomes a candidate in term 1 and votes for itself §5.2',
      '4 S1 times out: it has not heard from a leader of term 0 §5.2',
    ])
    const rows = textsOf('li > button:first-child')
    await app.press(/S2 votes/u)
    await seesTexts('li[aria-current=step]', [
      '6 S2 votes for S1 in term 1: both logs end at (0, t0) §5.2, §5.4.1 Why',
    ])
    await seesTexts('li > button:first-child', rows)
    expect(textsOf('[aria-pressed=true]')).toEqual(['Details'])
  })

  it('folds a long stretch of commands, and shows forty more rows at a time', async () => {
    const app = await openApp('#/sandbox', { header: { ...plainHeader, servers: [s1] }, only })
    await app.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    for (let i = 0; i < 30; i++) {
      const put = app.cluster.request({
        type: 'put',
        key: 'x',
        value: `${i}`,
        server: null,
        mode: null,
        as: null,
      })
      for (let k = 0; k < 6; k++) await app.cluster.request({ type: 'step' })
      await put
    }
    const fold = () => textsOf('li').filter((row) => row.endsWith('Show'))
    await becomes(
      () => [all('li').length, ...fold()],
      [10, '372 26 commands and 28 commits before Show'],
    )
    expect(controls('Show older')).toEqual([])
    await app.press('Show')
    await becomes(() => all('li').length, 40)
    await app.press('Show older')
    await becomes(() => [all('li').length, ...fold()], [63])
    expect(controls(/Show (older|later)/u)).toEqual([])
  })

  it('says when nothing has happened', async () => {
    await openApp('#/sandbox', { header: plainHeader, only })
    await sees('No commands, faults or elections yet.')
  })
})

describe('the events of a selection', () => {
  const open = (selection: Selection) =>
    openApp('#/sandbox', { scenario: story, only: createElement(EventsAt, { selection }) })

  it('leave out the name of a server, and lead to their event', async () => {
    const app = await open({ type: 'server', server: s2 })
    await seesTexts('h3, li', [
      'Events at S2',
      '19 appends 1 entry from S1: its log now ends at index 1 §5.3',
      '7 votes for S1 in term 1: both logs end at (0, t0) §5.2, §5.4.1',
      '7 moves to term 1 after a message from S1 §5.1',
    ])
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
    await seesTexts('h3, li', ['Events on S2–S1', '7 RequestVote from S1 to S2 is dropped by hand'])
  })

  it('are none for an entry that does not exist', async () => {
    await open({ type: 'entry', server: s1, index: logIndex(9) })
    await seesTexts('h3, p', ['Events at index 9', 'None recently.'])
  })
})
