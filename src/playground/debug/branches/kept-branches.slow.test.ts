import { beforeEach, describe, expect, it, vi } from 'vitest'

import type { BranchStore, KeptBranch } from '../../../runtime/adapters/branches-indexeddb'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { patiently } from '../../../core/lib/testing/patiently'
import { serverId } from '../../../core/raft/index'
import { hashText, worldHash } from '../../../core/world/hash'
import { newWorld } from '../../../core/world/new-world'
import { plainHeader } from '../../../core/world/testing/header'
import type { Debugger } from '../debugger'
import { openDebugger } from '../open-debugger'
import { continueRun } from '../../sharing/continue-run'
import { openFile } from '../../sharing/share-run'
import { keepBranches, keepOwnName, maxBranches, maxEvents, putBranch } from './kept-branches'

const s1 = serverId('S1')

/** The browser's storage. */
let files: Map<string, string>
let kept: readonly KeptBranch[]

const store: BranchStore = {
  list: async () => kept,
  async put(branch, text, deleted) {
    kept = [branch, ...kept.filter(({ id }) => ![branch.id, ...deleted].includes(id))]
    files.set(branch.id, text)
  },
  read: async (id) => files.get(id) ?? null,
  close: () => {},
}

let debug: Debugger
let flush: () => Promise<void>
let isLesson: boolean

/** Opens a page that may be killed. What it hasn't written by then is lost. */
function openPage(run: string): void {
  debug = openDebugger(openSimulatedCluster({ ...plainHeader, run }))
  flush = keepBranches(
    debug,
    store,
    () => {},
    () => isLesson,
  )
}

beforeEach(() => {
  files = new Map()
  kept = []
  isLesson = false
  openPage('first')
})

async function steps(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await debug.move('next')
}

async function openKept(): Promise<void> {
  const [branch] = kept
  const text = (await store.read(branch?.id ?? '')) ?? ''
  const opened = await openFile(new Blob([text]))
  if (opened.type === 'refused') throw new Error(opened.refusal)
  expect(opened.complaints).toEqual([])
  await debug.open(opened.run)
}

const shownHash = () => hashText(worldHash(debug.state().moment?.world ?? lastWorld()))
const lastWorld = () => {
  throw new Error('a moment is shown')
}

describe('a branch that is kept', () => {
  it('opens on a later page by its name, at its end, and servers go on from there', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await steps(15)
    await debug.goTo(10)
    await debug.fork()
    await steps(10)
    debug.rename(debug.state().live, 'a lost vote')
    const { length } = debug.state().branches[1] ?? {}
    await debug.goTo((length ?? 0) - 1)
    await debug.goTo(Infinity)
    await flush()
    expect(kept).toMatchObject([{ name: 'a lost vote', length }])

    openPage('second')
    await openKept()
    const { branches, moment } = debug.state()
    expect(branches.map(({ name }) => name)).toEqual(['main', 'a lost vote'])
    expect(moment).toMatchObject({ event: length, isEnd: true })
    await debug.fork()
    await steps(3)
    expect((await debug.verify()).divergence).toBeNull()
    // An opened branch is the same as before, not a new one.
    await flush()
    expect(kept.map(({ name }) => name).toSorted()).toEqual(['a lost vote', 'fork 1'])
  })

  it('is written when it is left, and the own cluster never is', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await steps(5)
    await flush()
    expect(kept).toEqual([])
    await debug.fork()
    await steps(4)
    const { length } = debug.state().branches[1] ?? {}
    await debug.backToOwn()
    await flush()
    expect(kept).toMatchObject([{ name: 'fork 1', length }])
  })

  it('is stored once, also if it was rewound', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await debug.fork()
    await steps(10)
    await flush()
    await debug.pauseAt((kept[0]?.length ?? 0) - 5)
    await steps(1)
    await flush()
    expect(kept).toMatchObject([{ id: debug.state().live, name: 'fork 1' }])
  })

  it('is stored once, also if it is continued while a lesson’s page is open', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await debug.fork()
    await steps(3)
    await flush()
    isLesson = true
    await debug.byLesson(() => debug.load(newWorld({ ...plainHeader, run: 'lesson' })))
    await debug.backToSandbox()
    await flush()
    expect(kept).toMatchObject([{ id: debug.state().live, name: 'fork 1' }])
  })

  it('is none of a lesson, until the learner goes on with it elsewhere', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await debug.fork()
    await steps(3)
    isLesson = true
    await steps(1)
    await debug.backToOwn()
    await debug.fork()
    await steps(3)
    await flush()
    expect(kept.map(({ name }) => name)).toEqual(['fork 1'])
    isLesson = false
    await steps(1)
    await flush()
    expect(kept.map(({ name }) => name)).toEqual(['fork 2', 'fork 1'])
  })

  it('is none that was only watched, even after its lesson is closed', async () => {
    const image = await debug.worldAt(1, debug.state().own)
    await debug.byLesson(() => debug.load(image))
    await debug.byLesson(() => steps(3))
    await flush()
    expect(kept).toEqual([])
    await steps(1)
    await flush()
    expect(kept).toHaveLength(1)
  })

  it('is written once in 5 seconds while it goes on, so that a killed page loses no more', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      await debug.request({ type: 'timeout', server: s1, timer: 'election' })
      await debug.fork()
      await patiently(() => expect(kept).toHaveLength(1))
      const [before] = kept
      await steps(20)
      await vi.advanceTimersByTimeAsync(4000)
      expect(kept).toEqual([before])
      await vi.advanceTimersByTimeAsync(1000)
      const { length } = debug.state().branches[1] ?? {}
      await patiently(() => expect(kept).toMatchObject([{ length }]))
    } finally {
      vi.useRealTimers()
    }
  })

  it('gives way to newer ones, but not one that a person named to one that nobody did', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await debug.fork()
    debug.rename(debug.state().live, 'mine')
    for (let i = 0; i <= maxBranches; i++) {
      await debug.fork()
      await steps(1)
    }
    await flush()
    const forks = Array.from({ length: maxBranches - 1 }, (_, i) => `fork ${maxBranches + 1 - i}`)
    expect(kept.map(({ name }) => name)).toEqual([...forks, 'mine'])
  })

  it('is not evicted by the copies of one that is continued after each reload', async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await debug.fork()
    await steps(2)
    await debug.fork()
    await flush()
    for (let i = 0; i < maxBranches; i++) {
      const [left = expect.unreachable()] = kept
      openPage(`page ${i}`)
      await continueRun(debug, { ...left, text: files.get(left.id) ?? '' })
      await steps(1)
      await flush()
    }
    expect(kept.map(({ name }) => name)).toEqual(['continued (2)', 'fork 2', 'fork 1'])
  })

  it.each(['chaos 7', 'entry 2 lost'])(
    'is not evicted by runs like “%s” if the user named it',
    async (name) => {
      await debug.request({ type: 'timeout', server: s1, timer: 'election' })
      for (let i = 0; i <= maxBranches + 1; i++) {
        await debug.fork()
        debug.rename(debug.state().live, i === 0 ? 'mine' : `${name} (${i})`)
        await flush()
      }
      expect(kept.map((branch) => branch.name)).toContain('mine')
    },
  )

  it(`has its last ${maxEvents} events, and the same state after them`, async () => {
    await debug.request({ type: 'timeout', server: s1, timer: 'election' })
    await steps(30)
    await debug.fork()
    while ((debug.state().branches[1]?.length ?? 0) <= maxEvents + 1100)
      await debug.request({ type: 'step' })
    const { length = 0 } = debug.state().branches[1] ?? {}
    await debug.goTo(length - 1)
    const before = shownHash()
    await flush()

    openPage('second')
    await openKept()
    const { earliest = 0, length: found } = debug.state().branches[1] ?? {}
    expect(found).toBe(length)
    expect(earliest).toBeGreaterThan(0)
    expect(length - earliest).toBeGreaterThanOrEqual(maxEvents)
    await debug.goTo(length - 1)
    expect(shownHash()).toBe(before)
  })
})

it('the own cluster’s branch has the name that it was given on an earlier page', () => {
  let name: unknown = null
  const open = (run: string) => {
    openPage(run)
    keepOwnName(debug, name, (own) => (name = own))
    return debug.state().branches[0]?.name
  }
  expect(open('first')).toBe('main')
  debug.rename('first', 'my experiment')
  expect(open('second')).toBe('my experiment')
  debug.rename('second', 'main')
  expect(open('third')).toBe('main')
})

it('a branch and its shortened copy count as one, and are evicted together', async () => {
  const mine = Array.from({ length: maxBranches }, (_, i) => `mine${i}`)
  const put = (id: string, name = id) => putBranch(store, { id, name, length: 1, at: 0 }, '')
  for (const id of ['mine0-short', ...mine, 'mine9-short']) await put(id)
  for (const id of ['a', 'b', 'c']) await put(id, 'before reload')
  const rest = [...mine.slice(1), 'mine9-short', 'a', 'b', 'c']
  expect(kept.map(({ id }) => id).toReversed()).toEqual(['mine0-short', 'mine0', ...rest])
  await put('new')
  expect(kept.map(({ id }) => id).toReversed()).toEqual([...rest, 'new'])
})
