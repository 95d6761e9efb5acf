import { afterEach, expect, it, vi } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../debug/open-debugger'
import { scenarioRun } from '../testing/shared-runs'
import { plainHeader } from '../../core/world/testing/header'
import { savedInEntry } from './address'
import { createClusterStore } from './cluster-store'
import { lessonQueue } from './debug-store'
import { navigate } from './navigate'
import { keepOpenBranch } from './open-branch'
import { debugPage, formatRoute } from '../../route'
import { scenarioRunStore } from './scenario-run-store'
import { createViewStore } from './selection-store'

afterEach(() => {
  // The debounced save must not outlive its page.
  for (const { value } of vi.mocked(setTimeout).mock.results) clearTimeout(value)
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  scenarioRunStore.setState(scenarioRunStore.getInitialState())
})

/** A page that shows the run of a link. `goTo` moves to a history entry that has saved this branch. */
async function openLink(link: string) {
  const page = new EventTarget()
  const history = { state: {}, replaceState: (state: object) => void (history.state = state) }
  vi.spyOn(globalThis, 'setTimeout')
  vi.stubGlobal('location', {})
  vi.stubGlobal('history', history)
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  const cluster = openDebugger(openSimulatedCluster(plainHeader))
  const view = createViewStore({})
  navigate(view, { page: 'link', kind: 'run', link })
  await keepOpenBranch(cluster, view, createClusterStore(cluster), async () => {})
  await cluster.open(await scenarioRun('src/course/lessons/01-first-leader.raft'))
  await cluster.goTo(5)
  navigate(view, debugPage('next', link))
  function goTo(branch: { id: string; event: number } | null): void {
    history.state = { branch }
    navigate(view, { page: 'sandbox' })
    page.dispatchEvent(new Event('popstate'))
  }
  function type(): void {
    history.state = {}
    navigate(view, { page: 'sandbox' })
    page.dispatchEvent(Object.assign(new Event('popstate'), { state: null }))
  }
  return { cluster, view, goTo, type, address: () => formatRoute(view.getState().route) }
}

it('Back shows the own cluster again, and Forward the opened run', async () => {
  const { cluster, goTo } = await openLink('#/run?v=3')
  const { own, shown } = cluster.state()
  expect(savedInEntry().branch).toEqual({ id: shown, event: 5 })
  goTo(null)
  await expect.poll(() => cluster.state()).toMatchObject({ shown: own, moment: null })
  goTo({ id: shown, event: 5 })
  await expect.poll(() => cluster.state()).toMatchObject({ shown, moment: { event: 5 } })
})

it('a Back that has waited for a lesson leaves the run of a later link alone', async () => {
  const { cluster, view, goTo } = await openLink('#/run?v=3')
  const { shown } = cluster.state()
  goTo(null)
  navigate(view, debugPage('next', '#/run?v=3'))
  await lessonQueue(cluster).run(async () => {})
  expect(cluster.state().shown).toBe(shown)
})

it('a new address keeps the run that is shown', async () => {
  const { cluster, type } = await openLink('#/run?v=3')
  const { shown } = cluster.state()
  type()
  expect(savedInEntry().branch).toEqual({ id: shown, event: 5 })
})

it('a fork leaves the address of its link', async () => {
  const { cluster, address } = await openLink('#/run?v=3')
  expect(address()).toBe('#/run?v=3')
  await cluster.fork()
  await cluster.goTo(4)
  expect(address()).toBe('#/debug')
})

it('a fork that a linked scenario makes keeps the link', async () => {
  const { cluster, address } = await openLink('#/scenario?text=')
  scenarioRunStore.setState({
    run: { status: 'running', next: 1, lines: [], failures: [], hasExpectations: false },
  })
  await cluster.fork()
  expect(address()).toBe('#/scenario?text=')
})
