import { describe, expect, it, vi } from 'vitest'

import { storageKeys, type StorageKey } from './keys'
import { openStored } from './stored'
import { jsonFile, openStoredWork } from './stored-work'
import { stubStorage } from './testing/fake-storage'

type KeyName = keyof typeof storageKeys
type ValueOf<Name extends KeyName> = Parameters<(typeof storageKeys)[Name]['merge']>[0]

interface Case<T> {
  /** A whole key, as the browser has it. Changing one loses what users have stored. */
  readonly key: string
  /** The key on the site `/preview/`, if it is another one. */
  readonly siteKey?: string
  /** What tab A writes, what tab B writes next without having heard of it, and what is stored then. */
  readonly a: T
  readonly b: T
  readonly merged: T
  /** For a value with independent parts: one with a damaged part, and what is read of it. */
  readonly partlyDamaged?: readonly [unknown, T]
}

function lastWriteWins<T>(a: T, b: T): Pick<Case<T>, 'a' | 'b' | 'merged'> {
  return { a, b, merged: b }
}

const site = '%2Fpreview%2F/'
const options = {
  electionTimeoutMin: 150_000,
  electionTimeoutMax: 300_000,
  heartbeatInterval: 50_000,
}
const settings = { servers: 5, spares: 0, options, rules: {} }
const code = { task: 'election', id: null, origin: 'own', text: 'a', savedAt: 1 } as const
const scenario = { name: 'mine', text: 'a', isTyped: true, drafts: [], savedAt: 1 }
const run = { id: 'r', name: 'main', length: 3, at: 1, text: 'a' }

/** A key without a case does not compile. */
const cases: { readonly [Name in KeyName]: Case<ValueOf<Name>> } = {
  view: {
    key: 'raft-view/view',
    siteKey: `raft-view/${site}view`,
    a: { theme: 'dark', mode: 'learn', fieldOfALaterRelease: 1 },
    b: { speech: 'off', mode: 'debug' },
    merged: { theme: 'dark', speech: 'off', mode: 'debug', fieldOfALaterRelease: 1 },
    partlyDamaged: [{ theme: 7, hasKeys: false }, { hasKeys: false }],
  },
  progress: {
    key: 'raft-progress/done',
    siteKey: `raft-progress/${site}done`,
    a: ['terms', 'test'],
    b: ['workshop/election', 'terms'],
    merged: ['terms', 'test', 'workshop/election'],
    partlyDamaged: [[{}, 'terms'], ['terms']],
  },
  lessonSteps: {
    key: 'raft-steps/stopped',
    siteKey: `raft-steps/${site}stopped`,
    a: { terms: 3, timing: 'crash' },
    b: { timing: 'sliders' },
    merged: { terms: 3, timing: 'sliders' },
    partlyDamaged: [{ terms: {}, timing: 'crash' }, { timing: 'crash' }],
  },
  grain: {
    key: 'raft-grain/chosen',
    siteKey: `raft-grain/${site}chosen`,
    ...lastWriteWins('substep', 'event'),
  },
  folds: {
    key: 'raft-folds/open',
    siteKey: `raft-folds/${site}open`,
    a: { faults: true, settings: true },
    b: { settings: false },
    merged: { faults: true, settings: false },
    partlyDamaged: [{ faults: 'yes', settings: true }, { settings: true }],
  },
  examAnswers: {
    key: 'raft-answers/7',
    a: { 'any-log': [2] },
    b: { 'practice-vote-1': [0, 3] },
    merged: { 'any-log': [2], 'practice-vote-1': [0, 3] },
    partlyDamaged: [{ 'any-log': 2, 'no-check': [1] }, { 'no-check': [1] }],
  },
  examWords: {
    key: 'raft-exam/7',
    a: { 'practice-majority-1': ['2'] },
    b: { 'practice-vote-1': ['S1', 'S4'] },
    merged: { 'practice-majority-1': ['2'], 'practice-vote-1': ['S1', 'S4'] },
    partlyDamaged: [{ 'any-log': 2, 'practice-vote-1': ['S1'] }, { 'practice-vote-1': ['S1'] }],
  },
  examSeed: { key: 'raft-exam/last', ...lastWriteWins(7, 8) },
  puzzleMoves: {
    key: 'raft-moves/elect-s2',
    ...lastWriteWins<ValueOf<'puzzleMoves'>>([{ type: 'pause' }], []),
  },
  puzzleSolution: {
    key: 'raft-solved/elect-s2',
    ...lastWriteWins<ValueOf<'puzzleSolution'>>([{ type: 'pause' }], []),
  },
  methodNotes: {
    key: 'raft-notes/many-votes',
    a: { promise: 'one vote', relies: 'a voter' },
    b: { relies: 'a candidate' },
    merged: { promise: 'one vote', relies: 'a candidate' },
    partlyDamaged: [{ promise: 7, relies: 'a voter' }, { relies: 'a voter' }],
  },
  workshopDrafts: {
    key: 'raft-workshop/election',
    ...lastWriteWins<ValueOf<'workshopDrafts'>>(code, { ...code, text: 'b' }),
    partlyDamaged: [
      { ...code, savedAt: 'today' },
      { ...code, savedAt: 0 },
    ],
  },
  traceMapping: { key: 'raft-trace/mapping', ...lastWriteWins('{"term":"t"}', '{"term":"u"}') },
  checkDrafts: { key: 'raft-check/pasted', ...lastWriteWins('a', 'b') },
  clusterSettings: {
    key: 'raft/main',
    siteKey: `raft/${site}main`,
    ...lastWriteWins(settings, { ...settings, servers: 3 }),
  },
  clusterUsedAt: {
    key: 'raft-used/main',
    siteKey: `raft-used/${site}main`,
    ...lastWriteWins(1, 2),
  },
  serverPositions: {
    key: 'raft-stage/main',
    siteKey: `raft-stage/${site}main`,
    ...lastWriteWins({ S1: { x: 0, y: 1 } }, {}),
    partlyDamaged: [{ S1: { x: 2, y: 0 }, S2: { x: 1, y: 0 } }, { S2: { x: 1, y: 0 } }],
  },
  branchName: {
    key: 'raft-branch/main',
    siteKey: `raft-branch/${site}main`,
    ...lastWriteWins('mine', 'ours'),
  },
  scenarioDrafts: {
    key: 'raft-scenario/main',
    siteKey: `raft-scenario/${site}main`,
    ...lastWriteWins(scenario, { ...scenario, text: 'b' }),
    partlyDamaged: [{ ...scenario, drafts: [1] }, scenario],
  },
  linkWords: {
    key: 'raft-share/7',
    siteKey: 'raft-share/7',
    ...lastWriteWins({ title: 'a', note: '' }, { title: 'b', note: 'c' }),
  },
  runsBeforeReload: {
    key: 'raft-reload/main',
    siteKey: `raft-reload/${site}main`,
    ...lastWriteWins([run], [{ ...run, text: 'b' }]),
    partlyDamaged: [[{ id: 'q' }, run], [run]],
  },
}

const rows = (Object.keys(storageKeys) as KeyName[]).map((id) => {
  const { key }: Case<unknown> = cases[id]
  const row = storageKeys[id] as StorageKey<unknown>
  return { ...(cases[id] as Case<unknown>), id, row, name: key.slice(key.indexOf('/') + 1) }
})

describe.each(rows.filter(({ row }) => row.area === 'local'))(
  '$id in two tabs',
  ({ row, name, a, b, merged }) => {
    const openTabs = () => [openStored(row), openStored(row)] as const

    it('a write is merged with what the other tab has stored', () => {
      stubStorage()
      const [tabA, tabB] = openTabs()
      expect(tabB.read(name)).toBeNull()
      tabA.write(name, a)
      tabB.write(name, b)
      expect([tabA.read(name), tabB.read(name)]).toEqual([merged, merged])
    })

    it('a tab hears of the other’s write and removal, until it unsubscribes', () => {
      const storage = stubStorage()
      const [tabA, tabB] = openTabs()
      const heard: unknown[] = []
      const unsubscribe = tabB.subscribe(() => heard.push(tabB.read(name)))
      tabA.write(name, a)
      localStorage.setItem('another-app/setting', '1')
      storage.deliverEvents()
      tabA.remove(name)
      storage.deliverEvents()
      unsubscribe()
      tabA.write(name, b)
      storage.deliverEvents()
      expect(heard).toEqual([a, null])
    })

    it('what one tab has removed does not come back with the other’s next write', () => {
      stubStorage()
      const [tabA, tabB] = openTabs()
      tabB.write(name, a)
      tabA.remove(name)
      tabB.write(name, b)
      expect(tabA.read(name)).toEqual(b)
    })
  },
)

describe.each(rows.filter(({ row }) => row.area === 'session'))(
  '$id in two tabs',
  ({ row, name, a, b }) => {
    it('each tab has its own', () => {
      const storage = stubStorage()
      const sessionA = storage.session
      openStored(row).write(name, a)
      storage.session = new Map()
      expect(openStored(row).read(name)).toBeNull()
      openStored(row).write(name, b)
      storage.session = sessionA
      expect(openStored(row).read(name)).toEqual(a)
    })
  },
)

describe.each(rows)('$id', ({ row, key, siteKey = key, name, a, b, merged, partlyDamaged }) => {
  it('keeps its key, also on a second site', () => {
    const storage = stubStorage()
    openStored(row).write(name, a)
    openStored(row, site).write(name, a)
    expect(new Set(storage[row.area].keys())).toEqual(new Set([key, siteKey]))
    expect([openStored(row).names(), openStored(row, site).names()]).toEqual([[name], [name]])
  })

  it.each(['full', 'blocked'] as const)(
    'as work, outlasts a storage that is %s for a while',
    (condition) => {
      const storage = stubStorage()
      const open = () => openStoredWork(row, { what: () => 'it', file: jsonFile })
      storage.condition = condition
      expect(open().write(name, a)).toBe(false)
      expect(open().read(name)).toEqual(a)
      storage.condition = 'working'
      expect(open().write(name, b)).toBe(true)
      expect(openStored(row).read(name)).toEqual(merged)
    },
  )

  it('is read as far as it is not damaged', () => {
    const items = stubStorage()[row.area]
    for (const text of ['{"cut off', 'true', 'null']) {
      items.set(key, text)
      expect(openStored(row).read(name)).toBeNull()
    }
    if (partlyDamaged === undefined) return
    items.set(key, JSON.stringify(partlyDamaged[0]))
    expect(openStored(row).read(name)).toEqual(partlyDamaged[1])
  })
})

it('a page that returns from the back/forward cache reads again', () => {
  stubStorage()
  const listener = vi.fn<() => void>()
  openStored(storageKeys.progress).subscribe(listener)
  for (const persisted of [false, true])
    dispatchEvent(Object.assign(new Event('pageshow'), { persisted }))
  expect(listener).toHaveBeenCalledOnce()
})
