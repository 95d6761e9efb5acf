import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'

import { beforeEach, describe, expect, it } from 'vitest'

import { hashText, worldHash } from '../../../core/world/hash'
import { plainHeader } from '../../../core/world/testing/header'
import type { KeptBranch } from '../../../runtime/adapters/branch-record'
import { openIndexedDbBranches } from '../../../runtime/adapters/branches-indexeddb'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { Debugger } from '../../debug/debugger'
import { openDebugger } from '../../debug/open-debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { branchOf, openSavedTab, type SavedTab } from '../../testing/saved-tab'
import { stubBrowser } from '../../testing/stub-browser'
import { openSaved } from './open-saved'

interface StoredPage {
  readonly branch: string
  readonly event: number
  readonly hash: string
}

/** What the release 4637d8b6 showed, and what it stored when its page ended. */
interface Case {
  readonly historyState: object
  readonly shown: StoredPage & {
    readonly mode: string
    readonly own: string
    readonly live: string
  }
  /** The last events of its branches, by name. */
  readonly ends?: Readonly<Record<string, StoredPage>>
  readonly storage: string
}

interface Stored {
  readonly localStorage: Readonly<Record<string, string>>
  readonly sessionStorage: Readonly<Record<string, string>>
  readonly branches: readonly KeptBranch[]
  readonly recordings: Readonly<Record<string, string>>
}

const cases: Readonly<Record<string, Case>> = JSON.parse(
  readFileSync('src/playground/testing/stored-4637d8b6.json', 'utf8'),
)
const caseOf = (name: string) => cases[name] ?? expect.fail(`no case ${name}`)
const [sessionKey, lastRunsKey] = ['raft-reload/main', 'last runs']

beforeEach(stubBrowser)

function storedIn({ storage }: Case): Stored {
  return JSON.parse(brotliDecompressSync(Buffer.from(storage, 'base64')).toString())
}

/** The same storage, with other last runs. */
function withLastRuns(stored: Stored, change: (run: LeftRun) => LeftRun): Stored {
  const json = JSON.stringify(JSON.parse(stored.sessionStorage[sessionKey] ?? '[]').map(change))
  const recordings = { ...stored.recordings, [lastRunsKey]: json }
  return { ...stored, sessionStorage: { [sessionKey]: json }, recordings }
}

/** Opens the sandbox in a browser that has this data. Its servers' disks are empty. */
async function openOn(stored: Stored, historyState: object): Promise<SavedTab> {
  for (const [key, value] of Object.entries(stored.localStorage)) localStorage.setItem(key, value)
  for (const [key, value] of Object.entries(stored.sessionStorage))
    sessionStorage.setItem(key, value)
  const store = await openIndexedDbBranches('main')
  for (const kept of stored.branches) await store.put(kept, stored.recordings[kept.id] ?? '', [])
  await store.putLastRuns(stored.recordings[lastRunsKey] ?? '[]')
  history.replaceState(historyState, '')
  return openSavedTab(openDebugger(openSimulatedCluster({ ...plainHeader, run: 'new' })), 'main')
}

async function expectWhole(cluster: Debugger, { branch, event, hash }: StoredPage): Promise<void> {
  expect(branchOf(cluster, branch)).toMatchObject({ earliest: 0, divergence: null })
  expect(hashText(worldHash(await cluster.worldAt(event, branch)))).toBe(hash)
}

/** Opens a branch from the list, unless the page has it already. */
async function openListed({ cluster, store }: SavedTab, id: string): Promise<void> {
  if (cluster.state().branches.some((branch) => branch.id === id)) return
  const kept = (await store.list()).find((each) => each.id === id) ?? expect.fail(`${id} is gone`)
  await openSaved(cluster, kept, (await store.read(id)) ?? '')
}

async function expectAsLeft(tab: SavedTab, { shown, ends = {} }: Case): Promise<void> {
  const { cluster, notices } = tab
  const moment = shown.mode === 'review' ? { branch: shown.branch, event: shown.event } : null
  expect(cluster.state()).toMatchObject({ shown: shown.branch, live: shown.live, moment })
  expect(branchOf(cluster, cluster.state().own).name).toBe('main')
  await expectWhole(cluster, shown)
  for (const [name, end] of Object.entries(ends)) {
    await openListed(tab, end.branch)
    await expectWhole(cluster, end)
    expect(branchOf(cluster, end.branch)).toMatchObject({ name, isNamed: name === 'my experiment' })
  }
  expect(notices()).toEqual([])
}

describe('what the release 4637d8b6 has stored', () => {
  const ofOwnCluster = ['ownCluster', 'sandboxFork', 'forkAtPastMoment', 'storedBranches']
  const ofSandbox = [...ofOwnCluster, 'demoWhatIf', 'lessonTryIt']

  it.each(ofSandbox)('opens as it was left after a reload: %s', async (name) => {
    const left = caseOf(name)
    const tab = await openOn(storedIn(left), left.historyState)
    // The others have no last run of the own cluster, because the user did nothing in it.
    expect(tab.cluster.state().own).toBe(ofOwnCluster.includes(name) ? left.shown.own : 'new')
    await expectAsLeft(tab, left)
  })

  it.each(ofSandbox)('opens as it was left in a new tab: %s', async (name) => {
    const left = caseOf(name)
    await expectAsLeft(await openOn({ ...storedIn(left), sessionStorage: {} }, {}), left)
  })

  it.each(ofSandbox)('opens as it was left if its last runs were long: %s', async (name) => {
    const left = caseOf(name)
    const stored = withLastRuns(storedIn(left), (run) => ({ ...run, id: `${run.id}-short` }))
    await expectAsLeft(await openOn(stored, left.historyState), left)
  })

  it('keeps the own run apart from a fork that was named “before reload”', async () => {
    const left = caseOf('forkAtPastMoment')
    const stored = withLastRuns(storedIn(left), (run) => ({ ...run, name: 'before reload' }))
    const { cluster } = await openOn(stored, left.historyState)
    expect(cluster.state()).toMatchObject({ own: left.shown.own, live: left.shown.live })
    for (const end of Object.values(left.ends ?? {})) await expectWhole(cluster, end)
  })

  it('replaces a stored branch by its longer last run', async () => {
    const left = caseOf('forkAtPastMoment')
    expect(storedIn(left).branches).toMatchObject([{ length: 108 }])
    const { hide, store } = await openOn(storedIn(left), left.historyState)
    hide()
    await expect.poll(async () => (await store.list())[0]?.length).toBeGreaterThanOrEqual(191)
  })

  it('keeps a demo out of the sandbox, although its stored copy still opens', async () => {
    const left = caseOf('demoAtLaterStep')
    const tab = await openOn(storedIn(left), left.historyState)
    expect(tab.cluster.state()).toMatchObject({ moment: null, branches: [{ id: 'new' }] })
    await openListed(tab, left.shown.branch)
    await expectWhole(tab.cluster, left.shown)
  })
})
