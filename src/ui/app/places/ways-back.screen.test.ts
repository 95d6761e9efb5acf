import { describe, expect, it, vi } from 'vitest'

import { serverId, type ServerId } from '../../../core/raft/index'
import { listedBranches } from '../../../playground/debug/branches/branch-list'
import { maxBranches } from '../../../playground/debug/branches/save-branch'
import { savedInEntry } from '../../../playground/store/address'
import { worldHash } from '../../../core/world/hash'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import { followShownRun } from '../../../playground/api/shown-run'
import { branchOf } from '../../../playground/testing/saved-tab'
import { withWhatIf } from '../../../route'
import { openIndexedDbBranches } from '../../../runtime/adapters/branches-indexeddb'
import { branchSubjectOf } from '../../actions/debugger-actions'
import { controls, sees, type OpenedApp } from '../testing/open-app'
import { arrivesAt, becomes, noticesOf, one, seesTexts, textsOf } from '../testing/read-page'
import {
  allWritten,
  follow,
  leave,
  raftStatesOf,
  reload,
  savedName,
  sharedLink,
  shown,
  visit,
} from '../testing/visits'

const [s1, s2] = [serverId('S1'), serverId('S2')]
const timeout = { type: 'timeout', server: s1, timer: 'election' } as const
const has = (name: string, count = 1) => becomes(() => controls(name).length, count)
const worldOf = ({ clusterStore }: OpenedApp) => clusterStore.getState().world ?? expect.fail()

/** Crashes S1 at a past event of the run that is shown. */
async function takeOver(app: OpenedApp, event: number): Promise<void> {
  await app.cluster.goTo(event)
  await app.cluster.request({ type: 'crash', server: s1, fault: null })
  await arrivesAt(/[?&]try=/u)
}

it.each([true, false])(
  'a reload in the past of a “what if” keeps whether only the move has paused time: %s',
  async (isPausedByMove) => {
    const app = await visit(sharedLink)
    await takeOver(app, 8)
    await app.cluster.goTo(8)
    // A simulated cluster's time never runs.
    if (isPausedByMove) app.cluster.markPausedByMove()
    const { cluster } = await reload(app)
    await becomes(() => cluster.state().moment?.event, 8)
    await allWritten()
    expect(cluster.state()).toMatchObject({ isPausedByMove })
  },
)

it('a link does not take over the running time of its “what if” after a reload', async () => {
  const app = await visit(sharedLink)
  await takeOver(app, 8)
  vi.spyOn(app.cluster, 'isPlaying').mockReturnValue(true)
  await app.press('Back to the link')
  await allWritten()
  expect(savedInEntry().moment).toMatchObject({ isPlaying: true })
  const { cluster } = await reload(app)
  await allWritten()
  expect(cluster.state()).toMatchObject({ moment: { event: 8 }, isPausedByMove: false })
})

it('has the same rows under Branches after a reload, and compares with a stored parent', async () => {
  const app = await visit('#/debug/branches')
  const crash = (server: ServerId) => app.cluster.request({ type: 'crash', server, fault: null })
  await app.cluster.request(timeout)
  const { length } = shown(app)
  await crash(s1)
  await app.cluster.goTo(length)
  await crash(s2)
  await becomes(() => app.cluster.state().own, shown(app).id)
  const parts = '[data-branch] > button > :not(time)'
  const rows = [
    'fork 1',
    'your run',
    'on screen',
    'Split off from “main” after the step “S1 asks for votes in term 1”.',
    'S1 asks for votes in term 1 · S2 crashes',
    'main',
    'Began when the sandbox started its servers.',
    'S1 asks for votes in term 1 · S1 crashes',
  ]
  await seesTexts(parts, rows)

  const later = await reload(app)
  await seesTexts(parts, rows)
  await later.press('Compare with main')
  await sees('Swap')
  await seesTexts(parts, rows)
})

it('names the step of a fork as it was told then, and tells a replay from a fork', async () => {
  const app = await visit('#/debug/branches')
  const crash = (server: ServerId) => app.cluster.request({ type: 'crash', server, fault: null })
  await crash(s1)
  const { length } = shown(app)
  // The story of main joins both crashes to one step.
  await crash(s2)
  await app.cluster.goTo(length)
  await app.cluster.request({ type: 'restart', server: s1 })
  await sees('Split off from “main” after the step “S1 crashes”.')
  await app.cluster.replayWithout(length + 1)
  await sees('A replay of “fork 1”, with one event left out or mended.')
})

it('keeps the address of a linked scenario that forks', async () => {
  const address = scenarioLink(
    'cluster S1 S2 S3\ntimeout S1\nmark asked\ncrash S1\nfork asked\ncrash S2',
  )
  const app = await visit(address)
  await becomes(() => scenarioRunStore.getState().run?.status, 'done')
  expect(shown(app)).toMatchObject({ origin: 'fork', beginning: { type: 'declared' } })
  expect(location.hash).toBe(address)
})

it('lists the branch that a “what if” has left after a reload, and no other demo’s', async () => {
  const app = await visit('#/demo/election')
  await takeOver(app, 5)
  await follow(app, '#/demo/write')
  await takeOver(app, 20)
  const left = shown(app)
  app.cluster.rename(left.id, 'keep me')
  await app.cluster.goTo(20, left.id)
  await app.cluster.request({ type: 'crash', server: s2, fault: null })
  await arrivesAt(new RegExp(`try=${encodeURIComponent(shown(app).id)}`, 'u'))
  const { name } = shown(app)

  const later = await reload(app)
  const names = () => listedBranches(later.cluster.state()).map((branch) => branch.name)
  await becomes(names, [name, 'keep me'])
  expect(branchOf(later.cluster, left.id).length).toBe(left.length)
})

it('says which “what if” has to go for a new one', async () => {
  const store = await openIndexedDbBranches(savedName, 'what-ifs')
  for (let i = 0; i < maxBranches; i++) {
    const at = new Date(2020, 0, i + 1, 9, 30).getTime()
    await store.put({ id: `old-${i}`, name: 'fork 1', isNamed: false, length: 1, at }, '', [])
  }
  store.close()
  const app = await visit('#/demo/write')
  await takeOver(app, 20)
  await follow(app, '#/sandbox')
  await sees(
    'The browser keeps 20 “what ifs” that you have not named, so it no longer stores the one of 1 Jan 2020, 09:30.',
  )
})

it('writes another run of a link into the history entry without a delay', async () => {
  const app = await visit('#/run?rule=oneVotePerTerm')
  const [first, second] = listedBranches(app.cluster.state())
  for (const [branch, { id }] of [...[first!, second!].entries(), [0, first!] as const]) {
    await app.cluster.goTo(5, id)
    expect(savedInEntry().moment).toMatchObject({ branch, past: { event: 5 } })
  }
})

describe('Copy to my sandbox', () => {
  it('makes a “what if” the user’s run, also after a reload, and keeps the former one', async () => {
    const app = await visit()
    await app.cluster.request(timeout)
    app.viewStore.setState({ stage: 'compare' })
    await follow(app, '#/demo/write')
    await has('Copy to my sandbox', 0)
    await takeOver(app, 20)
    const states = raftStatesOf(app)
    await app.press('Copy to my sandbox')
    await arrivesAt('#/sandbox')
    await becomes(() => shown(app).name, 'What if: A write')
    const { id } = shown(app)
    await becomes(app.cluster.state, expect.objectContaining({ own: id, live: id, moment: null }))
    expect(raftStatesOf(app)).toEqual(states)
    expect(app.viewStore.getState()).toMatchObject({
      route: { isPresenting: false },
      stage: 'ring',
    })
    await sees('Its former run, “main”, is kept under Branches.')

    const later = await reload(app)
    expect(shown(later)).toMatchObject({ name: 'What if: A write', earliest: 0 })
    expect(raftStatesOf(later)).toEqual(states)
    await follow(later, '#/debug/branches')
    await sees('A copy of a “what if”.')
    await sees(/main [\d:]+ Began when the sandbox started its servers. S1 asks for votes/u)
  })

  it('gives a second copy another name, and leaves the “what if” at its address', async () => {
    const app = await visit('#/demo/write')
    await takeOver(app, 20)
    const address = location.hash
    for (const name of ['What if: A write', 'What if: A write (2)']) {
      await app.press('Copy to my sandbox')
      await becomes(() => shown(app).name, name)
      await becomes(() => app.cluster.state().own, shown(app).id)
      await app.cluster.request({ type: 'restart', server: s1 })
      await follow(app, address)
      expect(worldOf(app).servers[s1]?.status).toBe('down')
    }
  })
})

describe('Back to the link', () => {
  it.each([
    ['at once', (app: OpenedApp) => Promise.resolve(app)],
    ['after a reload', reload],
  ])('shows its run where the user took over, %s', async (_, between) => {
    const first = await visit(sharedLink)
    const [address, { id, length }] = [location.hash, shown(first)]
    await has('Back to the link', 0)
    await first.cluster.goTo(12)
    const hash = worldHash(worldOf(first))
    await takeOver(first, 12)
    await sees('What if…')
    const app = await between(first)
    await app.press('Back to the link')
    await arrivesAt(address)
    await becomes(() => app.cluster.state().moment?.event, 12)
    expect(shown(app)).toMatchObject({ id, length })
    expect(worldHash(worldOf(app))).toBe(hash)
    await has('Back to the link', 0)
    await has('Copy to my sandbox', 0)
  })
})

describe('Back to my run', () => {
  it('leads from the future that an act has left to that act', async () => {
    const app = await visit()
    await app.cluster.request(timeout)
    const left = shown(app)
    await app.cluster.goTo(1)
    await app.cluster.request({ type: 'crash', server: s1, fault: null })
    const { id } = shown(app)
    await becomes(() => app.cluster.state().own, id)
    await has('Back to my run', 0)
    await app.cluster.goTo(left.length, left.id)
    await seesTexts('[data-testid=playback]', ['Recording main'])
    await app.press('Back to my run')
    await becomes(app.cluster.state, expect.objectContaining({ shown: id, moment: null }))
    expect(worldOf(app).servers[s1]?.status).toBe('down')
    await has('Back to my run', 0)
  })

  it('leads from a scenario to the run as it was left', async () => {
    const app = await visit('#/debug/scenario')
    await app.cluster.request(timeout)
    const [{ id }, states] = [shown(app), raftStatesOf(app)]
    await app.press('Run')
    await becomes(() => app.cluster.state().live === id, false)
    await app.press('Back to my run')
    await becomes(app.cluster.state, expect.objectContaining({ own: id, live: id, moment: null }))
    await has('Back to my run', 0)
    expect(raftStatesOf(app)).toEqual(states)
  })
})

describe('the address of a “what if” that this browser doesn’t have', () => {
  it.each([
    ['a demo', '#/demo/write'],
    ['a link', sharedLink],
    ['a lesson', '#/learn/commit/2'],
  ])('opens %s, and says why', async (_, source) => {
    const words = 'This browser doesn’t have that “what if”. To pass one on, use Share.'
    const app = await visit(withWhatIf(source, 'elsewhere'))
    await one('button[data-server]')
    expect(location.hash).not.toContain('try=')
    expect(location.hash.slice(0, 12)).toBe(source.slice(0, 12))
    expect(noticesOf(app)).toContain(words)
    await becomes(() => textsOf('[aria-label=Notices] p'), expect.arrayContaining([words]))
    await has('Copy to my sandbox', 0)
  })
})

it('lists the branches that a lesson’s “what if” continues', async () => {
  const text =
    'cluster S1 S2 S3\nmark a\nsay "One."\nfork a\ncrash S1\nsay "Two."\nfork a\nsay "Three."'
  const app = await visit(`${scenarioLink(text)}&step=end`)
  await one('[data-sentence][aria-busy=false]')
  await app.press('What if…')
  await app.press('Cut')
  await app.press('Split in two')
  await arrivesAt(/[?&]try=/u)
  await app.press('More', await one('[aria-label=Actions]'))
  await app.press('The whole run in detail')
  await app.press('Step')
  await app.press('Branches')
  await seesTexts('[data-branch] b', ['what if', 'another ending', 'A lesson'])
})

it('tells a branch’s preface before the first step of its story', async () => {
  const app = await visit()
  await app.cluster.request(timeout)
  app.cluster.label(app.cluster.state().own, { preface: 'The disks were newer.' })
  await becomes(() => textsOf('[aria-label=Story] > li')[0], 'The disks were newer.')
})

it('offers to compare a reopened “what if” with no hidden branch', async () => {
  const first = await visit('#/demo/write')
  await takeOver(first, 20)
  const { cluster } = await reload(first)
  expect(branchSubjectOf(cluster.state(), cluster.state().shown).otherId).toBeNull()
})

it('reopens a moment that counted as the present as the present', async () => {
  const first = await visit()
  await first.cluster.request(timeout)
  const event = shown(first).length
  await first.cluster.request({ type: 'step' })
  await first.cluster.pauseAt(event)
  const { cluster } = await reload(first)
  expect(cluster.state()).toMatchObject({ pausedAt: event, moment: { event } })
})

it('finds a “what if” in another tab, however soon its own was closed', async () => {
  const first = await visit('#/demo/write')
  await takeOver(first, 20)
  const address = location.hash
  await leave(first)
  await allWritten()
  sessionStorage.clear()
  const store = await openIndexedDbBranches(savedName, 'what-ifs')
  // A tab that is closed has no time for this write.
  const written = (await store.list()).map(({ id }) => id)
  await store.put({ id: 'other', name: 'other', length: 0, at: 0 }, '', written)
  store.close()
  expect(worldOf(await visit(address)).servers[s1]?.status).toBe('down')
})

it('gives a run that begins in a “what if” without an act an address too', async () => {
  const app = await visit('#/demo/write')
  await takeOver(app, 20)
  await app.cluster.load(worldOf(app))
  await arrivesAt(withWhatIf('#/demo/write/4', app.cluster.state().live))
})

it('names a link without a title, so that it can be told from the sandbox', async () => {
  await visit(sharedLink)
  await seesTexts('[data-link-title]', [expect.stringMatching(/^A shared run/u)])
})

it('drops nothing of a “what if” that has grown since its history entry was written', async () => {
  const first = await visit('#/demo/write')
  await takeOver(first, 20)
  const { id, length } = shown(first)
  await first.cluster.request({ type: 'step' })
  await first.cluster.pauseAt(length)
  await allWritten()
  const entry: unknown = history.state
  await first.cluster.backToPresent()
  await first.cluster.request({ type: 'crash', server: s2, fault: null })
  await leave(first)
  history.replaceState(entry, '')

  const { cluster } = await visit(null)
  expect(cluster.state().moment?.event).toBe(length)
  await cluster.request({ type: 'restart', server: s1 })
  const end = await cluster.worldAt(branchOf(cluster, id).length, id)
  expect(end.servers[s2]?.status).toBe('down')
})

it('keeps the order of a script’s calls that leave a “what if”', async () => {
  const app = await visit('#/demo/write')
  await takeOver(app, 20)
  const { raft } = followShownRun(app.places)
  const { cluster } = app.places.sandbox
  await Promise.all([raft.backToOwn(), raft.backToOwn(), raft.crash('S2')])
  const { own, branches } = cluster.state()
  const end = await cluster.worldAt(branchOf(cluster, own).length, own)
  expect([end.servers[s2]?.status, branches.length]).toEqual(['down', 1])
})
