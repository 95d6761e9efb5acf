import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { keptRun } from '../../../playground/debug/branches/branch-file'
import { maxBranches } from '../../../playground/debug/branches/save-branch'
import { demos, type Demo } from '../../../playground/demos/demos'
import { makeDemoDeck } from '../../../playground/demos/demo-deck'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import { ruleLink } from '../../../route'
import { openIndexedDbBranches, type Shelf } from '../../../runtime/adapters/branches-indexeddb'
import { databaseName } from '../../../runtime/adapters/disk/database-indexeddb'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { encodeRunFile } from '../../../runtime/recording/run-file'
import type { OpenedApp } from '../testing/open-app'
import { arrivesAt, becomes, noticesOf, one } from '../testing/read-page'
import {
  allWritten,
  follow,
  leave,
  openFile,
  raftStatesOf,
  reload,
  savedName,
  sharedFile,
  sharedLink,
  shown,
  visit,
} from '../testing/visits'

/* These tests read the databases themselves. */

const timeout = { type: 'timeout', server: serverId('S1'), timer: 'election' } as const
const crash = { type: 'crash', server: serverId('S1'), fault: null } as const

type Opener = (app: OpenedApp) => Promise<unknown>

const runs: readonly [string, Opener][] = [
  ['a demo', (app) => follow(app, '#/demo/write')],
  ['a link', (app) => follow(app, sharedLink)],
  ['a file', (app) => openFile(app, sharedFile)],
]

interface Stored {
  readonly names: readonly string[]
  readonly recordings: Readonly<Record<string, string>>
}

/** Every row of a database. */
async function stored(shelf: Shelf = 'branches'): Promise<Stored> {
  await allWritten()
  const database = await resultOf(indexedDB.open(databaseName(savedName, shelf)))
  const table = (name: string) => database.transaction(name).objectStore(name)
  const rows: { id: string; name?: string }[] = await resultOf(table('branches').getAll())
  const keys = (await resultOf(table('recordings').getAllKeys())) as string[]
  const texts = await resultOf(table('recordings').getAll())
  database.close()
  const all = keys.map((key, i): [string, string] => [key, texts[i]])
  const given = Object.fromEntries(all)
  const recordings = Object.fromEntries(all.filter(([key]) => !key.startsWith('name of ')))
  const names = rows.map(
    ({ id, name }): string => JSON.parse(given[`name of ${id}`] ?? '{}').name ?? name,
  )
  return { names: names.toSorted(), recordings }
}

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(request.error))
  })
}

async function openStoredBranch(app: OpenedApp, name: string): Promise<void> {
  await follow(app, '#/debug/branches')
  await app.press(new RegExp(`^${name.replaceAll(/[()]/gu, '\\$&')} \\d`, 'u'))
  await app.press('Show end')
  await becomes(() => shown(app).name, name)
}

/** Each fork becomes the user's run. The branch that it leaves is stored. */
async function fork({ cluster }: OpenedApp, times: number): Promise<void> {
  for (let i = 0; i < times; i++) {
    await cluster.request(timeout)
    await cluster.fork()
    await becomes(() => cluster.state().own, cluster.state().live)
  }
}

/** The branches that so many forks leave behind. */
function leftBy(forks: number): readonly string[] {
  return Array.from({ length: forks }, (_, i) => (i === 0 ? 'main' : `fork ${i}`))
}

/** Fills every place: the oldest branch has a name, and the others are plain forks. */
async function fillPlaces(): Promise<void> {
  const app = await visit()
  app.cluster.rename(app.cluster.state().live, 'my lecture')
  await fork(app, maxBranches + 1)
  await leave(app)
}

describe('the sandbox’s database stays as it was', () => {
  const takingOver = ([name, open]: [string, Opener]): [string, Opener] => [
    `a “what if” of ${name}`,
    async (app) => {
      await open(app)
      await app.cluster.goTo(shown(app).length - 5)
      await app.cluster.request(crash)
      await arrivesAt(/[?&]try=/u)
      app.cluster.rename(shown(app).id, 'mine')
    },
  ]

  it.each<[string, Opener]>([
    ...runs,
    ...runs.map(takingOver),
    ['a rule’s run', (app) => follow(app, ruleLink('rememberVote'))],
    [
      'a linked scenario',
      async (app) => {
        await follow(app, '#/scenario?text=cluster+S1+S2+S3%0Atimeout+S1%0Asettle')
        await becomes(() => scenarioRunStore.getState().run?.status, 'done')
      },
    ],
    [
      'a lesson',
      async (app) => {
        await follow(app, '#/learn/commit/2')
        await one('button[data-server]')
      },
    ],
  ])('after %s', async (_, watch) => {
    await fillPlaces()
    const app = await visit()
    const before = await stored()
    const [{ id }, states] = [shown(app), raftStatesOf(app)]
    expect(before.names).toHaveLength(maxBranches + 1)
    expect(before.names).toContain('my lecture')
    for (let i = 0; i < 2; i++) await watch(app)
    expect(app.cluster).not.toBe(app.places.sandbox.cluster)
    await leave(app)
    const later = await visit()
    expect([shown(later).id, raftStatesOf(later)]).toEqual([id, states])
    // The sandbox saves its own run again once it is reopened.
    const recordings = { ...before.recordings, 'last runs': expect.stringContaining(id) }
    expect(await stored()).toEqual({ ...before, recordings })
  })

  it('after the first page, even if the visitor acts in it', async () => {
    const app = await visit()
    await app.cluster.request(crash)
    const { own } = app.cluster.state()
    await follow(app, '#/intro')
    expect(app.cluster).not.toBe(app.places.sandbox.cluster)
    await app.cluster.request(crash)
    const { names, recordings } = await stored()
    expect([names, Object.keys(recordings)]).toEqual([[], ['last runs']])
    expect(JSON.parse(recordings['last runs'] ?? '')).toMatchObject([{ id: own, isOwn: true }])
    expect(app.places.sandbox.cluster.state().own).toBe(own)
  })
})

describe('a reload reopens a page’s run at its moment', () => {
  it.each(runs)('%s', async (_, open) => {
    const app = await visit()
    await open(app)
    await app.cluster.goTo(12)
    const { id, length } = shown(app)
    const later = await reload(await reload(app))
    expect(later.cluster.state().moment).toMatchObject({ branch: id, event: 12 })
    expect(shown(later).length).toBe(length)
    expect((await stored()).names).toEqual([])
  })

  it.each(runs)('a “what if” of %s, with its whole story', async (_, open) => {
    const app = await visit()
    await open(app)
    await app.cluster.goTo(shown(app).length - 5)
    await app.cluster.request(crash)
    await arrivesAt(/[?&]try=/u)
    const [address, { id, name }, states] = [location.hash, shown(app), raftStatesOf(app)]
    const later = await reload(await reload(app))
    await arrivesAt(address)
    expect(shown(later)).toMatchObject({ id, earliest: 0, divergence: null })
    expect(raftStatesOf(later)).toEqual(states)
    expect(later.cluster.state()).toMatchObject({ live: id, moment: null })
    expect((await stored('what-ifs')).names).toEqual([name])
    expect((await stored()).names).toEqual([])
  })

  it('a shorter file of a stored branch, which stays whole', async () => {
    const first = await visit()
    first.cluster.rename(shown(first).id, 'my lecture')
    const { id } = shown(first)
    await fork(first, 1)
    const length = first.cluster.state().branches[0]?.length
    const part = keptRun(await first.cluster.recording(2, id), { id, name: 'a part' })
    await openFile(first, encodeRunFile(part))
    const later = await reload(first)
    expect(shown(later)).toMatchObject({ name: 'a part', length: 2 })
    expect((await stored('files')).names).toEqual(['run.raftrun.json'])
    await openStoredBranch(later, 'my lecture')
    expect(shown(await reload(later))).toMatchObject({ name: 'my lecture', length })
  })
})

describe('the sandbox’s stored branches', () => {
  it('lose the oldest one without a name first, and a notice names it', async () => {
    await fillPlaces()
    const app = await visit()
    await fork(app, 1)
    const { names } = await stored()
    expect(names).toHaveLength(maxBranches + 1)
    expect(names).toContain('my lecture')
    expect(names).not.toContain('fork 1')
    expect(noticesOf(app)).toContain(
      'The browser keeps 20 branches that you have not named, so it no longer stores “fork 1”.',
    )
  })

  it('count as recent when they are opened, and are stored once if they are renamed', async () => {
    await fillPlaces()
    const app = await visit()
    await openStoredBranch(app, 'fork 1')
    await allWritten()
    await app.press('Back to my run')
    await fork(app, 1)
    expect((await stored()).names).toContain('fork 1')
    await openStoredBranch(app, 'my lecture')
    app.cluster.rename(shown(app).id, 'my talk')
    expect((await stored()).names.filter((name) => name.startsWith('my'))).toEqual(['my talk'])
  })
})

describe('demos that an earlier release has stored', () => {
  /** Stores a demo as release 4637d8b6 did: its first opening has no numbers. */
  async function storeDemo(demo: Demo, opening: number, given?: string): Promise<void> {
    const { run } = await makeDemoDeck(demo)
    const id = `demo-${demo.name}${opening === 1 ? '' : `.${opening}`}`
    const name = given ?? `${demo.title}${opening === 1 ? '' : ` (${opening})`}`
    const row = { id, name, length: run.records.length }
    const store = await openIndexedDbBranches(savedName)
    await store.put({ ...row, at: Date.now() }, encodeRunFile(keptRun(run, row)), [])
    store.close()
  }

  const write = demos.find(({ name }) => name === 'write') ?? expect.fail()
  const released = demos.filter(({ name }) => !['who-can-win', 'log-repair'].includes(name))

  it.each<[string, readonly (readonly [Demo, number])[]]>([
    ['the first ten', released.slice(0, 10).map((demo) => [demo, 1])],
    ['the last ten', released.slice(-10).map((demo) => [demo, 1])],
    ['one, ten times', Array.from({ length: 10 }, (_, i) => [write, i + 1])],
  ])('give way to every fork: %s', async (_, openings) => {
    for (const [demo, opening] of openings) await storeDemo(demo, opening)
    await fork(await visit(), maxBranches)
    expect((await stored()).names).toEqual(leftBy(maxBranches).toSorted())
  })

  it('go before an older one that the user has named, and still open until then', async () => {
    await storeDemo(write, 1, 'my demo')
    await afterMs(1)
    for (let opening = 2; opening <= 10; opening++) await storeDemo(write, opening)
    const app = await visit()
    await openStoredBranch(app, 'A write (10)')
    expect(shown(app).length).toBe((await makeDemoDeck(write)).run.records.length)
    await app.press('Back to my run')
    await fork(app, maxBranches)
    expect((await stored()).names).toEqual([...leftBy(maxBranches), 'my demo'].toSorted())
  })
})
