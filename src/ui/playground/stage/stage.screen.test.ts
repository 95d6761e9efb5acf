import { fireEvent } from '@testing-library/dom'
import { createElement, Fragment, type ReactNode } from 'react'
import { describe, expect, it } from 'vitest'

import { term } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { controls, openApp, waitFor } from '../../app/testing/open-app'
import {
  all,
  attributesOf,
  becomes,
  one,
  rowsOf,
  seesTexts,
  textsOf,
} from '../../app/testing/read-page'
import { StepContext } from '../../picture/layout/stage-context'
import { sceneOf } from '../../picture/scene/scene'
import { SceneProvider } from '../../picture/scene/SceneProvider'
import { SlidePicture } from '../../picture/slide/SlidePicture'
import {
  lessonSpec,
  ringAndRows,
  staleRead,
  threeInStep,
  inScene,
} from '../../picture/testing/pictures'
import { HeroStage } from '../../picture/stage/world/HeroStage'
import { PictureKey } from '../../picture/stage/world/PictureKey'
import { Rows } from '../screen/Rows'
import { Stage } from './Stage'

const stage = inScene(createElement(Fragment, null, ringAndRows, createElement(PictureKey)))
const slideOf = (picture: Parameters<typeof lessonSpec>[0], isRingAlone = false) =>
  createElement(SlidePicture, { spec: lessonSpec(picture), isRingAlone })

const words = () => textsOf('[data-words]')
const labels = () => textsOf('[data-label]')
const pressed = () => attributesOf('button[data-server][aria-pressed=true]', 'data-server')
const legend = () => textsOf('[aria-label=Legend] li')
const clients = () => rowsOf('[data-client]', 'aria-label', 'data-state')
const flights = '[aria-label="Messages in flight"] button'

/** React Flow takes a pointer's press for the start of a drag, which needs a real window. So this only clicks. */
function click(name: string | RegExp): void {
  controls(name)[0]?.click()
}

async function openStage(options: Parameters<typeof openApp>[1], only: ReactNode = stage) {
  const app = await openApp('#/sandbox', { ...options, only: inScene(only), header: emptyHeader })
  await one('button[data-server]')
  return app
}

describe('the stage', () => {
  it('shows roles, terms, timers, links and messages', async () => {
    const world = sampleWorld()
    const from = world.count
    const subject = { type: 'election', term: term(3), candidacies: [], from } as const
    const parts = [Stage, Rows, PictureKey].map((part) => createElement(part))
    const marked = createElement(StepContext, { value: { from, before: null, subject } }, ...parts)
    await openStage({}, createElement(SceneProvider, { value: sceneOf(world, []) }, marked))
    expect(rowsOf('button[data-server]', 'aria-label', 'data-role')).toMatchInlineSnapshot(`
      [
        "S1, leader, term 3, log ends at 12, commit 10 | leader",
        "S2, follower, term 4, log ends at 11, commit 9 | follower",
        "S3, candidate, term 4, 1 of 5 votes, log ends at 9, commit 8 | candidate",
        "S4, crashed, term 3, log ends at 10, commit 0 | down",
        "S5, follower, term 3, log ends at 11, commit 8 | follower",
      ]
    `)
    expect(words()).toMatchInlineSnapshot(`
      [
        "votes",
        "refused",
        "votes",
        "",
        "",
      ]
    `)
    expect(attributesOf('[data-shape]:has([class*=crown])', 'data-shape')).toEqual(['leader'])
    expect(textsOf('button[data-server] [data-shape]')).toMatchInlineSnapshot(`
      [
        "S1 term 3",
        "S2 term 4",
        "S3 term 4",
        "S4 crashed",
        "S5 term 3",
      ]
    `)
    expect(attributesOf('[data-timer]', 'data-timer')).toEqual(['S2', 'S3', 'S5'])
    expect(rowsOf('[data-link]:not([data-cut=ok])', 'data-link', 'data-cut'))
      .toMatchInlineSnapshot(`
      [
        "S1-S3 | cut",
        "S1-S4 | off",
        "S2-S4 | off",
        "S3-S4 | off",
        "S4-S5 | off",
      ]
    `)
    expect(attributesOf(flights, 'aria-label')).toMatchInlineSnapshot(`
      [
        "Heartbeat, S1 to S2, term 3",
        "RequestVote, S3 to S5, term 4, log ends at 9, term 3",
        "Client request, C1 to S1, y=8",
        "AppendEntries reply, S2 to S1, stored up to 11",
        "AppendEntries, S1 to S5, 4 entries",
      ]
    `)
    expect(textsOf(flights)).toMatchInlineSnapshot(`
      [
        "",
        "vote?",
        "y=8",
        "",
        "no-op 3 more",
      ]
    `)
    expect(legend()).toMatchInlineSnapshot(`
      [
        "election timer",
        "committed",
        "not known committed",
        "cut link",
      ]
    `)
  })

  it('draws busy links instead of messages at full speed', async () => {
    await openStage({ world: { ...sampleWorld(), perMille: 1000 } })
    await one('path[class*=busy]')
    expect(attributesOf(flights, 'aria-label')).toEqual([])
    // Four messages fly between servers, two of them between S1 and S2.
    expect(all('path[class*=busy]')).toHaveLength(3)
  })

  it('selects what is clicked, and lets go at the second click', async () => {
    const { viewStore } = await openStage({ scenario: `${threeInStep}put A x=2 @S1` })
    const selection = () => viewStore.getState().selection
    click(/^S2, /u)
    await becomes(pressed, ['S2'])
    click(/^S2, /u)
    expect(selection()).toBeNull()
    click('Link S1–S3')
    expect(selection()).toEqual({ type: 'link', a: 'S1', b: 'S3' })
    await seesTexts('[aria-label=Links] [aria-pressed=true]', ['Link S1–S3'])
    expect(attributesOf('[data-link]:has([data-hot=true])', 'data-link')).toEqual(['S1-S3'])
    fireEvent.click(await one('[data-link=S2-S3] > :last-child'))
    expect(selection()).toEqual({ type: 'link', a: 'S2', b: 'S3' })
    click(/^Client A/u)
    expect(selection()).toEqual({ type: 'client', client: 'A', serial: 1 })
    viewStore.setState({ marked: [{ type: 'server', server: s1 }] })
    await becomes(pressed, ['S1'])
  })

  it('moves a server by keys, and puts it back on the ring', async () => {
    const { user, viewStore } = await openStage({ scenario: threeInStep })
    const server = await one('button[data-server=S2]')
    const place = () =>
      attributesOf('[data-id=S2]', 'style')[0]?.match(/translate\((.*?)px, ?(.*?)px/u)
    const [, x, y] = (place() ?? []).map(Number)
    server.focus()
    await user.keyboard('wwa')
    const offset = () => [Number(place()?.[1]) - Number(x), Number(place()?.[2]) - Number(y)]
    await becomes(() => offset().map(Math.round), [-12, -24])
    click('Arrange as a ring')
    expect(viewStore.getState().moved).toEqual({})
  })

  it('says which way a link is cut, and shows faults where they act', async () => {
    const scenario = `${threeInStep}cut S1>S3 S3>S2\ndisk S2 full\nfreeze S3`
    const { cluster, press } = await openStage({ scenario })
    const rule = { lossPercent: 20, duplicatePercent: 0, delayMinMs: 10, delayMaxMs: 20 }
    await cluster.request({ type: 'link', which: { type: 'one', from: s1, to: s2 }, rule })
    await press('5 faults')
    expect(textsOf('[aria-label=Links] button')).toMatchInlineSnapshot(`
      [
        "Link S1–S2, 20 % dropped, to S2",
        "Link S1–S3, cut from S1 to S3",
        "Link S2–S3, cut from S3 to S2",
      ]
    `)
    expect(attributesOf('[data-link^=S]', 'data-cut')).toEqual(['lossy', 'there', 'back'])
    expect(textsOf('[role=menuitem]')).toMatchInlineSnapshot(`
      [
        "S1 → S3 cut Heal",
        "S3 → S2 cut Heal",
        "S1 → S2: 20 % dropped Heal",
        "S2 disk full Reset",
        "S3 frozen Thaw",
      ]
    `)
    expect(words()).toMatchInlineSnapshot(`
      [
        "",
        "disk full",
        "",
      ]
    `)
  })

  it('leaves every server in its seat when the sides of a partition are mixed', async () => {
    const seatsAfter = async (lines: string) => {
      await openStage({ scenario: `cluster S1 S2 S3 S4 S5\nready\n${lines}` })
      return attributesOf('.react-flow__node', 'style').slice(-5)
    }
    const seats = await seatsAfter('')
    expect(await seatsAfter('part S1,S3|S2,S4,S5')).toEqual(seats)
    expect(all('[data-divide]')).toHaveLength(1)
  })

  it('shows the sides of a partition, and marks a stale answer', async () => {
    await openStage({ scenario: `${staleRead}put C x=3 @S1\nput D x=4 @S2` })
    await one('[data-client][data-state=wrong]')
    expect(clients()).toMatchInlineSnapshot(`
      [
        "Client B, get x (local) at S3, x=1, stale | wrong",
        "Client C, put x=3 at S1, waits for S1 | waiting",
        "Client D, put x=4 at S2, ask S1 | failed",
      ]
    `)
    // A long answer may not fit its line.
    expect(attributesOf('[data-client=B] span', 'title')).toEqual(['x=1, stale'])
    expect(all('[data-divide]')).toHaveLength(1)
    expect(attributesOf('[data-link]', 'data-link')).toEqual(['S1-S2'])
    expect(attributesOf('button[data-fault]', 'aria-label')).toEqual(['partition S1 S2 | S3: heal'])
  })

  it('isolates a server with two clicks, and has its other actions behind More', async () => {
    await openStage({ scenario: threeInStep })
    const offered = '[aria-label=Selection] button'
    click(/^S2, /u)
    await seesTexts(offered, [
      'Crash',
      'Isolate',
      'Put here',
      'Get here',
      'Get from memory',
      'Time out',
      'More…',
    ])
    click('Isolate: S2')
    await one('[aria-label="partition S1 S3 | S2: heal"]')
    await seesTexts(offered, [])
    expect(pressed()).toEqual(['S2'])
    click(/^S2, /u)
    await seesTexts(offered, [
      'Crash',
      'Reconnect',
      'Move to the other side',
      'Put here',
      'Get here',
      'Get from memory',
      'Time out',
      'More…',
    ])
    click('More: S2')
    await one('[aria-label="Freeze: S2"]')
  })

  it('leaves what a crashed server can’t do out of its menu', async () => {
    await openStage({ world: sampleWorld() })
    click(/^S4, /u)
    await one('[aria-label="Restart: S4"]')
    click('More: S4')
    await one('[aria-label="Remove: S4"]')
    expect(controls('Make leader: S4')).toEqual([])
  })

  it('has a server’s menu behind it in the order of Tab, and closes it on a move in time', async () => {
    const { user, cluster } = await openApp('#/sandbox', { scenario: threeInStep, only: stage })
    const disc = await one('button[data-server=S2]')
    click(/^S2, /u)
    const first = await one('[aria-label="Crash: S2"]')
    disc.focus()
    await user.tab()
    expect(document.activeElement).toBe(first)
    await user.keyboard('{ArrowDown}')
    expect(document.activeElement).toBe(first.nextElementSibling)
    await user.keyboard('{ArrowUp}')
    await user.tab({ shift: true })
    expect(document.activeElement).toBe(disc)
    await cluster.move('previousStep')
    await seesTexts('[aria-label=Selection]', [])
    expect(pressed()).toEqual(['S2'])
  })

  it('enters a server’s menu by the down key, and returns to the server on Esc', async () => {
    const { user } = await openApp('#/sandbox', { scenario: threeInStep, only: stage })
    const disc = await one('button[data-server=S2]')
    click(/^S2, /u)
    const first = await one('[aria-label="Crash: S2"]')
    disc.focus()
    await user.keyboard('{ArrowDown}')
    expect(document.activeElement).toBe(first)
    await user.keyboard('{Escape}')
    expect(document.activeElement).toBe(disc)
  })

  it('names a link in its menu, closes that after an action, and opens it again', async () => {
    await openApp('#/sandbox', { scenario: threeInStep, only: stage })
    click(/^Link S1–S2/u)
    await seesTexts('[aria-label=Selection] > b', ['S1–S2'])
    click(/^Cut: this link/u)
    await seesTexts('[aria-label=Selection]', [])
    expect(document.activeElement?.textContent).toMatch(/^Link S1–S2/u)
    click(/^Link S1–S2/u)
    await seesTexts('[aria-label=Selection] > b', ['S1–S2'])
  })

  it('cuts one direction of a link from its menu', async () => {
    const app = await openApp('#/sandbox', { scenario: threeInStep, only: stage })
    click(/^Link S1–S2/u)
    await seesTexts('[aria-label=Selection] > b', ['S1–S2'])
    click(/^More: this link/u)
    await seesTexts('[aria-label^="Cut S"]', ['Cut S1 → S2', 'Cut S2 → S1'])
    click(/^Cut S2 → S1/u)
    await waitFor(() => expect(app.clusterStore.getState().world?.links.cuts).toEqual(['S2>S1']))
  })

  it('shows both majorities of joint consensus', async () => {
    await openStage({
      scenario: `${threeInStep.replace('\n', '\nspare S4\n')}joint S1 S1,S2,S3,S4`,
    })
    expect(textsOf('[aria-label="Joint consensus"] li')).toEqual([
      'old majority 2 of 3',
      'new majority 3 of 4',
    ])
  })
})

describe('the stage of a lesson', () => {
  const writing = `${threeInStep}put A x=2 @S1\ndeliver AE S1>S2`

  it('names its messages, and has a legend for the rest', async () => {
    await openStage({ scenario: writing }, slideOf({ show: ['copies', 'indexes'] }))
    await one(flights)
    await becomes(words, ['2 of 3 copies', '', ''])
    expect(textsOf(flights)).toMatchInlineSnapshot(`
      [
        "AppendEntries term 1 x=2",
        "reply term 1",
      ]
    `)
    expect(legend()).toMatchInlineSnapshot(`
      [
        "election timer",
        "committed",
        "not known committed",
        "matchIndex",
        "nextIndex",
      ]
    `)
  })

  it('has a word beside each server, where it has no rows', async () => {
    await openStage({ scenario: writing }, slideOf({ show: ['copies'], hide: ['logs'] }, true))
    expect(labels()).toEqual(['2 of 3', 'follower', 'follower'])
    expect(words()).toEqual([])
  })

  it('leaves out what has not been taught', async () => {
    const hide = ['roles', 'terms', 'timers', 'commit', 'links'] as const
    await openStage({ scenario: `${writing}\ncrash S2` }, slideOf({ hide }))
    await one(flights)
    expect(rowsOf('button[data-server]', 'aria-label', 'data-role')).toMatchInlineSnapshot(`
      [
        "S1 | follower",
        "S2, crashed | down",
        "S3 | follower",
      ]
    `)
    expect(textsOf(flights)).toMatchInlineSnapshot(`
      [
        "x=2",
        "reply",
      ]
    `)
    expect(all('[data-timer], [data-link], [aria-label=Links], button[data-fault]')).toEqual([])
    expect(textsOf('button[data-server] [data-shape]')).toEqual(['S1', 'S2 crashed', 'S3'])
    expect(legend()).toEqual([])
  })

  it('shows a lease and the promise behind it', async () => {
    const scenario = `${threeInStep.replace('\n', '\nopt sticky=true reads=lease\n')}hb S1\nsettle\nwait 40`
    await openStage({ scenario }, slideOf({ show: ['lease'] }))
    await becomes(words, ['lease 110 ms', 'no vote for 110 ms', 'no vote for 110 ms'])
    expect(attributesOf('[data-arc]', 'data-arc')).toEqual(['lease', 'time', 'time'])
    await becomes(() => attributesOf('[data-arc]', 'stroke-dasharray').includes('0 1'), false)
    expect(attributesOf('[data-arc]', 'stroke-dasharray')).toMatchInlineSnapshot(`
      [
        "0.733 1",
        "0.599 1",
        "0.516 1",
      ]
    `)
  })
})

it('the stage of the first page shows the last two entries of each server', async () => {
  const scenario = `${threeInStep}put A x=2 @S1\nsettle\nput B y=3 @S1`
  await openStage({ scenario }, createElement(HeroStage))
  expect(labels()).toMatchInlineSnapshot(`
    [
      "leader x=2 y=3",
      "follower x=1 x=2",
      "follower x=1 x=2",
    ]
  `)
  expect(attributesOf('[data-label] [data-committed]', 'data-committed')).toMatchInlineSnapshot(`
    [
      "true",
      "false",
      "true",
      "false",
      "true",
      "false",
    ]
  `)
  expect(textsOf(flights)).toEqual(['y=3', 'y=3'])
})

it('the stage of the first page shows no log until it has a command', async () => {
  const scenario = 'cluster S1 S2 S3\nready\ntimeout S1\nsettle'
  const { cluster } = await openStage({ scenario }, createElement(HeroStage))
  await becomes(labels, ['leader', 'follower', 'follower'])
  const put = { type: 'put', key: 'x', value: '1', server: s1, mode: null, as: null } as const
  cluster.request(put).catch(() => {})
  // The page's client opens its session first.
  await waitFor(async () => {
    await cluster.request({ type: 'step' })
    expect(labels()[0]).toBe('leader x=1')
  })
})
