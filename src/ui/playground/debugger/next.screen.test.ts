import { createElement } from 'react'
import { beforeEach, describe, expect, it } from 'vitest'
import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { NextSection } from './NextSection'
import { openApp, waitFor, type OpenedApp } from '../../app/testing/open-app'
import { all, seesTexts, textsOf } from '../../app/testing/read-page'

const s1 = serverId('S1')
let stores: OpenedApp

beforeEach(async () => {
  stores = await openApp('#/debug', { header: plainHeader, only: createElement(NextSection) })
  await waitFor(() => expect(rows()).toHaveLength(3))
})

const rows = () => all('ol > li > button')
const names = () => rows().map((row) => row.getAttribute('aria-label') ?? '')
const opened = () =>
  all('ol > li > button[aria-expanded="true"]').map((row) => row.getAttribute('aria-label'))
const actions = () => all('ol .btn').map(({ textContent }) => textContent)
const foreseen = () => all('ol p').map(({ textContent }) => textContent)
const isVote = (name: string) => name.startsWith('RequestVote')

function press(name: string): void {
  const found = all('button').find((each) =>
    (each.getAttribute('aria-label') ?? each.textContent).startsWith(name),
  )
  if (found === undefined) throw new Error(`no ${name}`)
  found.focus()
  found.click()
}

const campaign = () => stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
const world = () => stores.clusterStore.getState().world

describe('what can happen next', () => {
  it('is a row an event, and the first that can happen is open', () => {
    expect(names()[0]).toMatch(/^S\d times out, in \d+ milliseconds, the next step$/)
    expect(opened()).toEqual([names()[0]])
    expect(actions()).toEqual(['Time out'])
  })

  it('says beforehand what would come of the row that is open', async () => {
    await campaign()
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    const before = world()
    press('RequestVote, S1 to S3')
    await waitFor(() => expect(foreseen()[0]).toMatch(/^If delivered: S3 moves to term 1.*2 of 3/))
    expect(stores.viewStore.getState().selection).toMatchObject({ type: 'message' })
    expect(actions()).toEqual(['Deliver', 'Drop', 'Hold', 'Duplicate'])
    expect(world()).toBe(before)
    await stores.cluster.request({ type: 'cut', from: s1, to: serverId('S3') })
    const lost = 'If delivered: it is lost, because the link from S1 to S3 is cut.'
    await waitFor(() => expect(foreseen()).toEqual([lost]))
  })

  it('is carried out by its first action, and the focus goes on to the next', async () => {
    await campaign()
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    press('RequestVote, S1 to S2')
    await waitFor(() => expect(actions()).toContain('Deliver'))
    press('Deliver')
    await waitFor(() =>
      expect(names().some((name) => name.startsWith('vote, S2 to S1'))).toBe(true),
    )
    await waitFor(() => expect(document.activeElement?.classList.contains('ink')).toBe(true))
  })

  it('is grey with its reason while it is held, and can be released', async () => {
    await campaign()
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    press('RequestVote, S1 to S2')
    await waitFor(() => expect(actions()).toContain('Hold'))
    press('Hold')
    await waitFor(() =>
      expect(names()).toContain('RequestVote, S1 to S2, term 1, That message is held.'),
    )
    expect(actions()).toEqual(['Deliver', 'Drop', 'Release', 'Duplicate'])
    const [deliver] = all('ol .btn')
    expect(deliver).toMatchObject({ disabled: true })
    press('Release')
    await waitFor(() => expect(actions()).toContain('Hold'))
  })

  it('holds writes where disks write by hand, to be completed or lost', async () => {
    press('manual')
    await waitFor(() => expect(world()?.disk).toBe('hand'))
    await campaign()
    await waitFor(() => expect(opened()).toEqual(['S1’s write completes, now, the next step']))
    await waitFor(() =>
      expect(foreseen()).toEqual(['If it completes: S1 sends RequestVote to S2, S3.']),
    )
    press('Drop')
    await waitFor(() => expect(names()).toContain('S1 has crashed: no timer, no inbox'))
    expect(world()?.servers[s1]?.disk.currentTerm).toBe(0)
  })

  it('is a candidate’s write at a breakpoint, and after that its requests', async () => {
    await stores.cluster.runUntil({ type: 'role', server: null, role: 'leader' })
    await stores.cluster.runBackUntil({ type: 'role', server: serverId('S2'), role: 'candidate' })
    await waitFor(() => expect(opened()[0]).toMatch(/^S2’s write completes, now, the next step$/u))
    press('Complete')
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    press('RequestVote, S2 to S3')
    await waitFor(() => expect(actions()).toContain('Drop'))
  })

  it('says at event 0 that the servers are starting', async () => {
    await stores.cluster.goTo(0)
    await waitFor(() =>
      expect(names()).toEqual(['S1 is starting', 'S2 is starting', 'S3 is starting']),
    )
    await seesTexts('section > p', ['The servers are reading their disks.'])
  })

  it('folds messages to a crashed server away, and never takes one for the next step', async () => {
    await campaign()
    for (const id of ['S2', 'S3'])
      await stores.cluster.request({ type: 'crash', server: serverId(id), fault: null })
    await waitFor(() => expect(names()).toContain('S3 has crashed: no timer, no inbox'))
    expect(names().filter(isVote)).toEqual([])
    press('2 messages to crashed S2, S3')
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    expect(opened()).toEqual([expect.stringMatching(/^S1 times out.*the next step$/)])
  })

  it('folds heartbeats away, and begins with the conversation that is followed', async () => {
    await campaign()
    for (let i = 0; i < 30; i++) await stores.cluster.request({ type: 'step' })
    await stores.cluster.request({ type: 'timeout', server: s1, timer: 'heartbeat' })
    const heartbeats = () => names().filter((name) => name.startsWith('heartbeat'))
    await stores.press(/^\d heartbeats? (or|and) repl/u)
    await waitFor(() => expect(heartbeats().length).toBeGreaterThan(1))
    await stores.press(/^\d heartbeats? (or|and) repl/u)
    await waitFor(() => expect(heartbeats().length).toBeLessThan(2))
    for (const server of [serverId('S2'), serverId('S3')]) {
      stores.viewStore.setState({ grain: 'message', selection: { type: 'server', server } })
      await waitFor(() => expect(opened()).toEqual([expect.stringContaining(server)]))
      expect(opened()).toEqual([names()[0]])
    }
  })

  it('is of the moment that is shown, and what is done there goes on from there', async () => {
    const { cluster, debugStore } = stores
    await campaign()
    const end = world()?.count ?? 0
    await cluster.request({ type: 'advance', ms: 100 })
    await cluster.goTo(end)
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    await cluster.goTo(6)
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(0))
    press(names().find((name) => name.startsWith('S2 times out')) ?? 'no row')
    await waitFor(() => expect(opened()[0]).toMatch(/^S2/))
    press('Time out')
    await waitFor(() => expect(debugStore.getState().branches).toHaveLength(2))
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(2))
    expect(debugStore.getState().moment).toBeNull()
  })
})

describe('what a row asks of the cluster', () => {
  it('drops or duplicates its own message, and restarts a crashed server', async () => {
    await campaign()
    await stores.press(/^RequestVote, S1 to S3/u)
    await waitFor(() => expect(opened()[0]).toMatch(/^RequestVote, S1 to S3/u))
    await stores.press('Duplicate')
    await waitFor(() => expect(names().filter(isVote)).toHaveLength(3))
    await stores.press('Drop')
    await stores.cluster.request({ type: 'crash', server: s1, fault: null })
    await stores.press(/^S1 has crashed/u)
    await seesTexts('ol > li', [
      'RequestVote, S1 to S2, term 1',
      'RequestVote, S1 to S3, term 1',
      'S2 times out',
      'S3 times out',
      'S1 has crashed: no timer, no inbox Restart S1 has crashed: no timer, no inbox.',
    ])
    expect(stores.viewStore.getState().selection).toEqual({ type: 'server', server: 'S1' })
    await stores.press('Restart')
    expect(stores.requests.slice(1)).toEqual([
      { type: 'duplicate', message: 'S1.1/2.1+0' },
      { type: 'drop', message: 'S1.1/2.1+0' },
      { type: 'crash', server: 'S1', fault: null },
      { type: 'restart', server: 'S1' },
    ])
  })

  it('says what a step does now, and that acting in the past forks', async () => {
    await seesTexts('h2, section > p, [aria-pressed=true]', ['Next', 'automatic'])
    expect(names()).toEqual([
      'S2 times out, in 204 milliseconds, the next step',
      'S1 times out, in 212 milliseconds',
      'S3 times out, in 297 milliseconds',
    ])
    expect(textsOf('ol ~ button')).toEqual([])
    await campaign()
    await stores.cluster.goTo(6)
    await seesTexts('h2', ['Next acting here starts a new branch'])
  })

  it('offers only to pause while time runs', async () => {
    stores.close()
    const app = await openApp('#/debug', { world: sampleWorld(), only: createElement(NextSection) })
    await seesTexts('section', ['Next Pause the cluster to run its events one by one. Pause'])
    await app.press('Pause')
    expect(app.requests).toEqual([{ type: 'pause' }])
  })
})
