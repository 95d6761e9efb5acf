import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'

import { lastIndex } from '../../../core/raft/index'
import { openLiveDisks } from '../../../runtime/cluster/reload/live-disks'
import { defaultSettings, type ClusterSettings } from '../../../runtime/cluster/reload/settings'
import { openRealCluster, submit } from '../../../runtime/cluster/testing/real-cluster'
import type { Debugger } from '../../debug/debugger'
import { openDebugger } from '../../debug/open-debugger'
import { keptBranchesStore } from '../kept-branches-store'
import { openSaved } from './open-saved'
import { openSandboxStore } from './sandbox-store'
import { branchOf, endOf, openSavedTab, shownHash, type SavedTab } from '../../testing/saved-tab'

let name: string
let latest: Debugger
let settings: ClusterSettings | null

beforeEach(() => {
  name = `saved-${crypto.randomUUID()}`
  settings = null
})

afterEach(() => latest.close())

/** Real servers on the disks that the last page has left. */
async function openPage(): Promise<SavedTab> {
  const disks = await openLiveDisks(name)
  const stored = {
    ...(settings !== null && { settings }),
    saveSettings: (changed: ClusterSettings) => void (settings = changed),
  }
  latest = openDebugger(openRealCluster({ cluster: name, storage: 'indexedDb', disks, ...stored }))
  return openSavedTab(latest, name)
}

async function reload(tab: SavedTab): Promise<SavedTab> {
  await tab.leave()
  await tab.cluster.close()
  return openPage()
}

async function reopenAfterCrash(tab: SavedTab): Promise<SavedTab> {
  tab.crash()
  await tab.cluster.close()
  return openPage()
}

/** Repeats a write whose answer is late, as it may be on a busy machine. */
async function write(cluster: Debugger, value: string): Promise<void> {
  const put = { type: 'put', key: 'x', value, server: null, mode: null, as: null } as const
  await expect.poll(() => submit(cluster, put)).toMatchObject({ type: 'done' })
}

async function expectValue(cluster: Debugger, value: string): Promise<void> {
  await cluster.request({ type: 'play' })
  const read = { type: 'get', key: 'x', server: null, mode: null, as: null } as const
  await expect.poll(() => submit(cluster, read)).toMatchObject({ type: 'done', reply: { value } })
}

async function pause(cluster: Debugger): Promise<void> {
  await cluster.request({ type: 'pause' })
  await cluster.caughtUp()
}

it('a reload keeps the speed, and whether time runs', async () => {
  const first = await openPage()
  const { own } = first.cluster.state()
  await write(first.cluster, '1')
  await first.cluster.request({ type: 'setSpeed', speed: 0.5 })

  const second = await reload(first)
  expect(second.cluster.state()).toMatchObject({ own, live: own, moment: null, speed: 0.5 })
  await expect.poll(async () => (await endOf(second.cluster)).perMille).toBe(500)
  await pause(second.cluster)
  const hash = await shownHash(second.cluster)

  const { cluster } = await reload(second)
  await cluster.caughtUp()
  expect(cluster.state().branches).toMatchObject([{ id: own, name: 'main', divergence: null }])
  expect([cluster.isPlaying(), await shownHash(cluster)]).toEqual([false, hash])
  await expectValue(cluster, '1')
  expect((await endOf(cluster)).perMille).toBe(500)
})

it.each([true, false])(
  'a reload in the past keeps whether only the move has paused time: %s',
  async (isPausedByMove) => {
    const first = await openPage()
    await write(first.cluster, '1')
    if (!isPausedByMove) await pause(first.cluster)
    await first.cluster.move('previous')
    const event = first.cluster.state().moment?.event ?? expect.fail()
    const { cluster } = await reload(first)
    expect(cluster.state()).toMatchObject({ moment: { event }, isPausedByMove })
    expect(cluster.isPlaying()).toBe(false)
  },
)

it('a paused run keeps the speed that its page began with', async () => {
  const first = await openPage()
  await write(first.cluster, '1')
  const { perMille } = await endOf(first.cluster)
  await pause(first.cluster)
  const { cluster } = await reload(first)
  expect(cluster.state().speed).toBe(perMille / 1000)
})

it('a write that was acknowledged after the last recording survives a crash', async () => {
  const first = await openPage()
  await write(first.cluster, '1')
  const second = await reload(first)
  await write(second.cluster, '2')
  second.cluster.rename(second.cluster.state().own, 'mine')
  await write(second.cluster, '3')

  const { cluster, storedNames } = await reopenAfterCrash(second)
  expect(cluster.state().branches).toMatchObject([{ name: 'mine', isNamed: true }])
  expect(await storedNames()).toContain('mine, earlier')
  expect(branchOf(cluster).preface).toMatch(/newer than the recording/u)
  await expect.poll(() => cluster.isPlaying()).toBe(true)
  await expectValue(cluster, '3')
})

/** Leaves x=old future in the former own branch, and x=new future in the own one. */
async function actInPast({ cluster, followUser }: SavedTab): Promise<void> {
  await write(cluster, '1')
  const { length } = branchOf(cluster)
  await write(cluster, 'old future')
  await pause(cluster)
  await cluster.goTo(length)
  await cluster.fork()
  await followUser()
  await cluster.request({ type: 'play' })
  await write(cluster, 'new future')
}

it('an act in the past has the disks after a crash, and the old future is a stored branch', async () => {
  const first = await openPage()
  await actInPast(first)
  await expect.poll(() => first.cluster.branchDisks?.formers()).toEqual([])

  const { cluster, store } = await reopenAfterCrash(first)
  expect(branchOf(cluster).name).toBe('fork 1')
  await expectValue(cluster, 'new future')
  const old = (await store.list()).find((kept) => kept.name === 'main') ?? expect.fail()
  expect(await store.read(old.id)).toContain('old future')
})

function refuseRecordingsOf(id: string): void {
  const { put } = IDBObjectStore.prototype
  const refusal = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    ...given
  ) {
    if (this.name !== 'branches' || given[0].id !== id) return put.apply(this, given)
    throw new DOMException('The disk is full.', 'QuotaExceededError')
  })
  onTestFinished(() => refusal.mockRestore())
}

it.each([
  { hasLaterWrite: false, names: ['mine'] },
  { hasLaterWrite: true, names: ['mine', 'mine, earlier'] },
])(
  'an earlier recording of a former own branch stays, as $names',
  async ({ hasLaterWrite, names }) => {
    const first = await openPage()
    const { own } = first.cluster.state()
    await write(first.cluster, 'recorded')
    await expect
      .poll(
        async () =>
          new Set(
            Object.values((await endOf(first.cluster)).servers).map(({ disk }) =>
              lastIndex(disk.log),
            ),
          ).size,
      )
      .toBe(1)
    first.cluster.rename(own, 'mine')
    await expect.poll(first.storedNames).toEqual(['mine'])
    refuseRecordingsOf(own)
    if (hasLaterWrite) await write(first.cluster, 'later')
    await first.cluster.fork()
    await first.followUser()

    const { cluster } = await reopenAfterCrash(first)
    const store = await openSandboxStore(name, cluster.branchDisks)
    expect(typeof (await store.readContent(own))).toBe(hasLaterWrite ? 'object' : 'string')
    expect(
      (await store.list()).map((each) => each.name).filter((each) => each.startsWith('mine')),
    ).toEqual(names)
  },
)

it('a new cluster leaves a named branch with its last write', async () => {
  const { cluster, store, storedNames } = await openPage()
  const { own } = cluster.state()
  cluster.rename(own, 'mine')
  await expect.poll(storedNames).toEqual(['mine'])
  await write(cluster, 'the last one')
  await cluster.request({ type: 'newCluster', servers: 3 })
  expect(await store.read(own)).toContain('the last one')
})

it.each(['at once', 'after a reload'])(
  'a new cluster has what the user has set, and nothing of a scenario, %s',
  async (when) => {
    const first = await openPage()
    await write(first.cluster, '1')
    await first.cluster.request({ type: 'setOptions', options: { maxEntries: 7 } })
    await pause(first.cluster)
    await first.cluster.load(await endOf(first.cluster))
    // A scenario's `opt` lines.
    await first.cluster.requestLive({ type: 'setOptions', options: { noop: false, flow: false } })
    await first.cluster.requestLive({ type: 'setRule', rule: 'oneVotePerTerm', isOn: false })
    await first.cluster.request({ type: 'setOptions', options: { flow: false } })
    await first.followUser()
    await first.cluster.requestLive({ type: 'setOptions', options: { backtrack: 'naive' } })
    await first.cluster.request({ type: 'setRule', rule: 'rememberVote', isOn: false })

    const { cluster } = when === 'at once' ? first : await reload(first)
    expect((await endOf(cluster)).options).toMatchObject({ noop: false, backtrack: 'naive' })
    await cluster.request({ type: 'newCluster', servers: 3 })
    await cluster.caughtUp()
    const fresh = await endOf(cluster)
    expect(fresh.options).toEqual({ ...defaultSettings.options, maxEntries: 7, flow: false })
    expect(fresh.rules).toEqual({ ...defaultSettings.rules, rememberVote: false })
  },
)

it('a new cluster has a rule on whose switch a branch from the past has undone', async () => {
  const { cluster, followUser } = await openPage()
  await write(cluster, '1')
  await pause(cluster)
  const before = await endOf(cluster)
  await cluster.request({ type: 'setRule', rule: 'rememberVote', isOn: false })
  await cluster.load(before)
  await followUser()
  await cluster.request({ type: 'newCluster', servers: 3 })
  await cluster.caughtUp()
  expect((await endOf(cluster)).rules).toEqual(defaultSettings.rules)
})

it('an old future whose recording can’t be stored keeps its disks, and goes on from them', async () => {
  const first = await openPage()
  const { own } = first.cluster.state()
  refuseRecordingsOf(own)
  await actInPast(first)

  const { cluster, followUser } = await reopenAfterCrash(first)
  await expectValue(cluster, 'new future')
  const { branches, read } = keptBranchesStore.getState()
  const old = branches?.find(({ name }) => name === 'main') ?? expect.fail('it is listed')
  await openSaved(cluster, old, (await read(own)) ?? expect.fail('it is kept'))
  expect(branchOf(cluster)).toMatchObject({ id: own, divergence: null, violations: [] })
  await cluster.continueBranch(own)
  await followUser()
  await expectValue(cluster, 'old future')
  expect((await cluster.verify()).divergence).toBeNull()
})
