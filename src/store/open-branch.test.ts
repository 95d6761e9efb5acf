import { afterEach, expect, it, vi } from 'vitest'

import { openSimulatedCluster } from '../cluster/simulated/simulated-cluster'
import { openDebugger } from '../debug/open-debugger'
import { scenarioRun } from '../debug/testing/shared-runs'
import { plainHeader } from '../world/testing/header'
import { createClusterStore } from './cluster-store'
import { keepOpenBranch } from './open-branch'
import { scenarioRunStore } from './scenario-run-store'
import { createViewStore } from './selection-store'

afterEach(() => {
  // The debounced save must not outlive its page.
  for (const { value } of vi.mocked(setTimeout).mock.results) clearTimeout(value)
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  scenarioRunStore.setState(scenarioRunStore.getInitialState())
})

/** A page that shows the run of a link. `pushed` has the addresses of new history entries. */
async function openLink(hash: string) {
  const pushed: string[] = []
  vi.spyOn(globalThis, 'setTimeout')
  vi.stubGlobal('location', { hash })
  vi.stubGlobal('history', {
    state: { place: '#/debug' },
    replaceState() {},
    pushState: (_state: unknown, _title: string, address: string) => pushed.push(address),
  })
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const view = createViewStore({ mode: 'debug' })
  await keepOpenBranch(cluster, view, createClusterStore(cluster), async () => {})
  await cluster.open(await scenarioRun('src/scenario/lessons/01-first-leader.raft'))
  await cluster.goTo(5)
  return { cluster, pushed }
}

it('a fork leaves the address of its link, once', async () => {
  const { cluster, pushed } = await openLink('#/run?v=3')
  expect(pushed).toEqual([])
  await cluster.fork()
  await cluster.goTo(4)
  expect(pushed).toEqual(['#/debug'])
})

it('a fork that a linked scenario makes keeps the link', async () => {
  const { cluster, pushed } = await openLink('#/scenario?text=')
  scenarioRunStore.setState({ run: { status: 'running', next: 1, lines: [], failures: [] } })
  await cluster.fork()
  expect(pushed).toEqual([])
})
