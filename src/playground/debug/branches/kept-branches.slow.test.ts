import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'

import { patiently } from '../../../core/lib/testing/patiently'
import { serverId } from '../../../core/raft/index'
import { worldHash } from '../../../core/world/hash'
import { plainHeader } from '../../../core/world/testing/header'
import type { BranchName, KeptBranch } from '../../../runtime/adapters/branch-record'
import { withName, type BranchStore } from '../../../runtime/adapters/branches-indexeddb'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { openFile } from '../../sharing/share-run'
import { storyOf } from '../../story/story'
import { lecture } from '../../testing/lecture'
import { branchOf, endOf } from '../../testing/saved-tab'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { keptRun, maxEvents, maxWholeRecords } from './branch-file'
import { keepBranches, type BranchKeeper } from './kept-branches'
import { maxBranches, putBranch } from './save-branch'

const [s1, s2, s3] = [serverId('S1'), serverId('S2'), serverId('S3')]

/** The browser's storage. */
let files: Map<string, string>
let names: Map<string, BranchName>
let kept: readonly KeptBranch[]

const store: BranchStore = {
  list: async () => kept,
  async put(branch, text, deleted) {
    const others = kept.filter(({ id }) => ![branch.id, ...deleted].includes(id))
    kept = [withName(branch, names.get(branch.id) ?? null), ...others]
    files.set(branch.id, text)
  },
  read: async (id) => files.get(id) ?? null,
  delete: () => expect.fail('nothing is deleted by itself'),
  async putName(name) {
    names.set(name.id, name)
    kept = kept.map((each) => withName(each, names.get(each.id) ?? null))
  },
  readName: async (id) => names.get(id) ?? null,
  close: () => {},
}

let debug: Debugger
let keeper: BranchKeeper

/** Opens a page that stores its forks and named branches. It may be killed, and what it hasn't written by then is lost. */
function openPage(run: string): void {
  debug = openDebugger(openSimulatedCluster({ ...plainHeader, run }))
  keeper = keepBranches(debug, store, {
    isKept: ({ origin, isNamed }) => origin === 'fork' || isNamed,
  })
}

beforeEach(() => {
  files = new Map()
  names = new Map()
  kept = []
  openPage('first')
})

// A write that is still due would reach the store of a later test.
afterEach(() => keeper.flush())

const timeOut = () => debug.request({ type: 'timeout', server: s1, timer: 'election' })
const keptNames = () => kept.map(({ name }) => name)
const sentences = () => storyOf(branchOf(debug).timeline).map(({ sentence }) => sentence)
const endHash = async () => worldHash(await endOf(debug))

async function steps(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await debug.move('next')
}

/** Opens the newest stored branch on a new page. */
async function reopen(): Promise<void> {
  await keeper.flush()
  openPage('second')
  const opened = await openFile(new Blob([(await store.read(kept[0]?.id ?? '')) ?? '']))
  if (opened.type === 'refused') throw new Error(opened.refusal)
  expect(opened.complaints).toEqual([])
  await debug.open(opened.run, { name: kept[0]?.name ?? '' })
}

describe('a branch that is kept', () => {
  it('opens on a later page by its name, at its end, and servers go on from there', async () => {
    await timeOut()
    await steps(15)
    await debug.goTo(10)
    await debug.fork()
    await steps(10)
    debug.rename(debug.state().live, 'a lost vote')
    const [{ length }, hash] = [branchOf(debug), await endHash()]

    await reopen()
    expect(kept).toMatchObject([{ name: 'a lost vote', isNamed: true, length }])
    expect(debug.state().branches.map(({ name }) => name)).toEqual(['main', 'a lost vote'])
    expect(debug.state().moment).toMatchObject({ event: length, isEnd: true })
    expect(await endHash()).toBe(hash)
    await debug.fork()
    await steps(3)
    expect((await debug.verify()).divergence).toBeNull()
  })

  it('is written at once when it is left', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      await timeOut()
      await debug.fork()
      await steps(4)
      const { length } = branchOf(debug)
      await debug.backToOwn()
      while (kept[0]?.length !== length) await new Promise(setImmediate)
      expect(keptNames()).toEqual(['fork 1'])
    } finally {
      vi.useRealTimers()
    }
  })

  it('is written again after a rewind, even if it has the same length as before', async () => {
    await timeOut()
    await debug.fork()
    await debug.request({ type: 'crash', server: s2, fault: null })
    await keeper.flush()
    const { id, base, length } = branchOf(debug)
    await debug.pauseAt(base)
    await debug.request({ type: 'crash', server: s3, fault: null })
    expect(branchOf(debug)).toMatchObject({ id, length })
    const hash = await endHash()
    await reopen()
    expect([kept.length, await endHash()]).toEqual([1, hash])
  })

  it('is written once in 5 seconds while it goes on, so that a killed page loses no more', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      await timeOut()
      await debug.fork()
      await keeper.flush()
      const [before] = kept
      await steps(20)
      await vi.advanceTimersByTimeAsync(4000)
      expect(kept).toEqual([before])
      await vi.advanceTimersByTimeAsync(1000)
      const { length } = branchOf(debug)
      await patiently(() => expect(kept).toMatchObject([{ length }]))
    } finally {
      vi.useRealTimers()
    }
  })

  it('does not replace another run that was opened with the same id', async () => {
    await timeOut()
    const run = keptRun(await debug.recording(Infinity), { id: 'link', name: 'link' })
    for (const name of ['first visit', 'second visit']) {
      openPage(name)
      debug.rename((await debug.open(run)).branch, name)
      await keeper.flush()
    }
    expect(keptNames()).toEqual(['second visit', 'first visit'])
  })
})

describe('a long branch', () => {
  it('keeps every step of a forked lecture', async () => {
    await debug.open(lecture(20))
    await debug.fork()
    await debug.request({ type: 'crash', server: s3, fault: null })
    expect(branchOf(debug).length).toBeGreaterThan(2 * maxEvents)
    const [told, { committed }] = [sentences(), await endOf(debug)]
    await reopen()
    expect(branchOf(debug)).toMatchObject({ earliest: 0, length: kept[0]?.length })
    expect(sentences()).toEqual(told)
    expect((await endOf(debug)).committed).toEqual(committed)
  })

  it(`keeps its last ${maxEvents} events if it is never quiet`, async () => {
    await debug.open(lecture(0.1, { frozenMinutes: 50 }))
    await debug.fork()
    const [{ length }, hash] = [branchOf(debug), await endHash()]
    expect(length).toBeGreaterThan(maxWholeRecords)
    await reopen()
    const { earliest, length: found } = branchOf(debug)
    expect([found, earliest > 0]).toEqual([length, true])
    expect(length - earliest).toBeGreaterThanOrEqual(maxEvents)
    expect(await endHash()).toBe(hash)
  })
})

describe('a full store', () => {
  const put = async (name: string, isNamed?: boolean, id = name) =>
    (await putBranch(store, { id, name, isNamed, length: 1, at: 0 }, '')).map((each) => each.name)

  async function fill(count = maxBranches): Promise<void> {
    for (let i = 0; i < count; i++) expect(await put(`run ${i}`, false)).toEqual([])
  }

  it('loses its oldest unnamed branch for a new one, and says so', async () => {
    await fill()
    expect(await put('new', false)).toEqual(['run 0'])
    expect(kept).toHaveLength(maxBranches)
  })

  it('loses nothing for a named branch, and never a named one', async () => {
    await fill()
    for (let i = 0; i <= maxBranches; i++) expect(await put(`mine ${i}`, true)).toEqual([])
    expect(await put('new', false)).toEqual(['run 0'])
    expect(kept).toHaveLength(2 * maxBranches + 1)
  })

  it('loses nothing when one of its branches is written again', async () => {
    await fill()
    expect(await put('run 5', false)).toEqual([])
    expect(kept).toHaveLength(maxBranches)
  })

  it.each(['before reload', 'continued', 'chaos 7', 'fork 3'])(
    'keeps a branch that the user has named “%s”',
    async (name) => {
      await put(name, true)
      await fill()
      expect(await put('new', false)).toEqual(['run 0'])
    },
  )

  it.each(['before reload', 'continued (2)', 'chaos 7', 'entry 2 lost', 'fork 3'])(
    'takes “%s” of an earlier release for unnamed',
    async (name) => {
      await put('my experiment')
      await put(name)
      await fill(maxBranches - 1)
      expect(await put('new', false)).toEqual([name])
    },
  )

  it('first loses a demo that an earlier release has stored, without a word', async () => {
    await put('fork 1')
    await put('A write', undefined, 'demo-write')
    await fill(maxBranches - 2)
    expect(await put('new', false)).toEqual([])
    expect(keptNames()).toContain('fork 1')
    expect(keptNames()).not.toContain('A write')
  })
})
