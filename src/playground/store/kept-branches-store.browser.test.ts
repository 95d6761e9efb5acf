import { afterEach, expect, it, vi } from 'vitest'

import { serverId } from '../../core/raft/index'
import { plainHeader } from '../../core/world/testing/header'
import { debugPage } from '../../route'
import { openIndexedDbBranches } from '../../runtime/adapters/branches-indexeddb'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { beforeReload } from '../debug/branches/branch-names'
import { maxEvents } from '../debug/branches/kept-branches'
import type { Branch } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { continueRun } from '../sharing/continue-run'
import { storyOf } from '../story/story'
import { keepAcrossReload, offerRuns } from './keep-across-reload'
import { startKeepingBranches } from './kept-branches-store'
import { reloadStore } from './reload-store'
import { createViewStore } from './selection-store'

afterEach(() => vi.restoreAllMocks())

function sentencesOf({ timeline }: Branch): string[] {
  return storyOf(timeline).map(({ sentence }) => sentence)
}

it('stores the whole story of a long run when its tab is hidden', async () => {
  const name = `hidden-${crypto.randomUUID()}`
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const own = () => cluster.state().branches[0] ?? expect.fail('there is a branch')
  const view = createViewStore({ route: { ...debugPage(), isPresenting: false } })
  await startKeepingBranches(cluster, name, () => false, keepAcrossReload(cluster, view, name))
  await cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
  // The page reads its earlier events with a module that is loaded on demand.
  await cluster.recording(Infinity)
  const store = await openIndexedDbBranches(name)
  for (let length = 1000; length <= 3 * maxEvents; length += 1000) {
    while (own().length < length) await cluster.request({ type: 'step' })
    expect(await store.list()).toEqual([])
  }
  await cluster.request({ type: 'crash', server: serverId('S3'), fault: null })

  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  document.dispatchEvent(new Event('visibilitychange'))
  await expect.poll(() => store.readLastRuns()).not.toBeNull()
  const later = openDebugger(openSimulatedCluster({ ...plainHeader, run: 'later' }))
  await startKeepingBranches(later, name, () => false, null)
  expect(await store.list()).toMatchObject([{ name: beforeReload }])
  const [kept = expect.fail('a run is stored')] = await store.list()
  await continueRun(later, { ...kept, text: (await store.read(kept.id)) ?? '' })
  const opened = later.state().branches[1] ?? expect.fail('the run has opened')
  expect(sentencesOf(opened)).toEqual(sentencesOf(own()))
  expect(sentencesOf(opened).join(' ')).toMatch(/S1.*S3/u)
})

it('offers a hidden tab’s branch with its breakpoints, although the branch is stored again later', async () => {
  const name = `hidden-${crypto.randomUUID()}`
  async function openTab(run: string) {
    const cluster = openDebugger(openSimulatedCluster({ ...plainHeader, run }))
    const view = createViewStore({ route: { ...debugPage(), isPresenting: false } })
    const reload = keepAcrossReload(cluster, view, name)
    return { cluster, flush: await startKeepingBranches(cluster, name, () => false, reload) }
  }
  const { cluster, flush } = await openTab('first')
  await cluster.request({ type: 'timeout', server: serverId('S1'), timer: 'election' })
  await cluster.fork()
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  document.dispatchEvent(new Event('visibilitychange'))
  await cluster.request({ type: 'step' })
  await flush()

  const { cluster: later } = await openTab('later')
  const offer = reloadStore.getState().offer ?? expect.fail('a run is offered')
  expect(offer.id).toBe(cluster.state().live)
  await continueRun(later, offer)
  expect(later.state().breakpoints).toMatchObject([{ breakpoint: { type: 'violation' } }])
})

it.each([
  { at: 1, offered: 'closed' },
  { at: 3, offered: 'own' },
])(
  'lists a closed tab’s branch to its end, and offers the newer run: $offered',
  async ({ at, offered }) => {
    const name = `closed-${crypto.randomUUID()}`
    const store = await openIndexedDbBranches(name)
    const branch = { id: 'closed', name: 'fork 1', length: 5, at: 0 }
    await store.put(branch, 'beginning', [])
    await store.putLastRuns(JSON.stringify([{ ...branch, length: 9, at: 2, text: 'whole' }]))
    const earlier = [{ id: 'own', name: beforeReload, length: 1, at, text: '' }]
    offerRuns(earlier)
    const cluster = openDebugger(openSimulatedCluster(plainHeader))
    await startKeepingBranches(cluster, name, () => false, { earlier, current: () => null })
    expect([reloadStore.getState().offer?.id, await store.read('closed')]).toEqual([
      offered,
      'whole',
    ])
  },
)

it('offers a closed tab’s branch that was only watched, but does not list it', async () => {
  const name = `watched-${crypto.randomUUID()}`
  const store = await openIndexedDbBranches(name)
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const view = createViewStore({ route: { ...debugPage(), isPresenting: false } })
  const { current } = keepAcrossReload(cluster, view, name)
  await cluster.request({ type: 'step' })
  await cluster.byLesson(() => cluster.fork())
  await store.putLastRuns(JSON.stringify(current()))
  const later = openDebugger(openSimulatedCluster({ ...plainHeader, run: 'later' }))
  await startKeepingBranches(later, name, () => false, { earlier: [], current: () => null })
  expect(reloadStore.getState().offer?.id).toBe(cluster.state().live)
  expect(await store.list()).toMatchObject([{ name: beforeReload }])
})
