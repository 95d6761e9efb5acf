import { afterEach, expect, it, vi } from 'vitest'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { plainHeader } from '../../core/world/testing/header'
import { followAddress, withSavedAnswers } from './address'
import { createClusterStore } from './cluster-store'
import { navigate, setPresenting } from './navigate'
import { debugPage, lessonPage } from '../../route'
import { createViewStore } from './selection-store'

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** A tab with a history in memory. `act` waits until the address is written. */
function openTab(fragment: string, saved: unknown = null) {
  const events = new EventTarget()
  const location = new URL(`https://example.org/${fragment}`)
  let entries = [{ href: location.href, state: saved }]
  let index = 0
  function go(by: number): void {
    index += by
    location.href = entries[index]?.href ?? 'https://example.org/elsewhere'
    events.dispatchEvent(new Event('popstate'))
  }
  vi.stubGlobal('location', location)
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  vi.stubGlobal('history', {
    get state() {
      return entries[index]?.state
    },
    pushState: (state: unknown, _: string, href = location.href) =>
      (entries = [...entries.slice(0, ++index), { href: (location.href = href), state }]),
    replaceState: (state: unknown, _: string, href: string) =>
      (entries[index] = { href: (location.href = href), state }),
    back: () => queueMicrotask(() => go(-1)),
  })
  const view = createViewStore({})
  followAddress(view, createClusterStore(openSimulatedCluster(plainHeader)))
  const act = async (action: () => void) => {
    action()
    await new Promise((resolve) => setImmediate(resolve))
    return view.getState()
  }
  const addresses = () => entries.map(({ href }) => href.slice('https://example.org/'.length))
  return { view, act, addresses, back: () => act(() => go(-1)), forward: () => act(() => go(1)) }
}

it('Back closes a dialog and leaves its page, and Forward opens it again', async () => {
  const { view, act, back, forward } = openTab('#/sandbox')
  await act(() => navigate(view, debugPage()))
  await act(() => view.setState({ dialog: 'help' }))
  expect(await back()).toMatchObject({ dialog: null, route: { page: 'debug' } })
  expect(await forward()).toMatchObject({ dialog: 'help', route: { page: 'debug' } })
})

it('a dialog that was closed costs no step back', async () => {
  const { view, act, back, addresses } = openTab('#/sandbox')
  await act(() => navigate(view, debugPage()))
  for (const dialog of ['help', null, 'share', null] as const)
    await act(() => view.setState({ dialog }))
  expect(addresses()).toHaveLength(3)
  expect(await back()).toMatchObject({ dialog: null, route: { page: 'sandbox' } })
})

it('a link from a dialog and the page that it opens share one entry', async () => {
  const { view, act, addresses } = openTab('#/sandbox')
  const link = '#/run?rule=rememberVote'
  await act(() => view.setState({ dialog: 'rules' }))
  await act(() => navigate(view, { page: 'link', kind: 'rule', link }))
  await act(() => navigate(view, debugPage('branches', link)))
  expect(addresses()).toEqual(['#/sandbox', link])
})

it('the steps of a lesson are one entry, which keeps the answers', async () => {
  const { view, act, back, addresses } = openTab('#/learn/figure-8')
  await act(() =>
    navigate(view, { page: 'lesson', name: 'figure-8', step: 'three', solved: ['two'], moves: [] }),
  )
  await act(() => setPresenting(view, true))
  await act(() => navigate(view, lessonPage('other')))
  expect(addresses()).toEqual(['?present=#/learn/figure-8/three', '?present=#/learn/other'])
  expect((await back()).route).toMatchObject({ name: 'figure-8', step: 'three', solved: ['two'] })
})

/** Makes the history throw, as WebKit's does after many writes. Returns a function that ends this, and lets time pass. */
function refuseWrites(): () => void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const refusals = (['pushState', 'replaceState'] as const).map((method) =>
    vi.spyOn(history, method).mockImplementation(() => {
      throw new DOMException('Too many writes.', 'SecurityError')
    }),
  )
  return () => {
    vi.advanceTimersByTime(5000)
    for (const refusal of refusals) refusal.mockRestore()
    vi.runAllTimers()
  }
}

it('writes that the browser refuses reach their own entries later', async () => {
  const { view, act, back, addresses } = openTab('#/learn/figure-8')
  const allowWrites = refuseWrites()
  await act(() =>
    navigate(view, { page: 'lesson', name: 'figure-8', step: 'three', solved: ['two'], moves: [] }),
  )
  await act(() => navigate(view, lessonPage('other')))
  await act(() => view.setState({ dialog: 'help' }))
  allowWrites()
  expect(addresses()).toEqual(['#/learn/figure-8/three', '#/learn/other', '#/learn/other'])
  await back()
  expect((await back()).route).toMatchObject({ name: 'figure-8', step: 'three', solved: ['two'] })
})

it('a refused write never reaches the entry that Back has led to', async () => {
  const { view, act, back, addresses } = openTab('#/sandbox')
  await act(() => navigate(view, lessonPage('figure-8')))
  const allowWrites = refuseWrites()
  await act(() => navigate(view, lessonPage('figure-8', 'three')))
  await back()
  allowWrites()
  expect(addresses()).toEqual(['#/sandbox', '#/learn/figure-8'])
})

it('reads the answers that an earlier version has saved', () => {
  const saved = { place: '#/learn/figure-8', solved: [4], moves: [] }
  expect(openTab('#/learn/figure-8/5', saved).view.getState().route).toMatchObject({
    step: 5,
    solved: [4],
  })
  const link = '#/scenario?text=x'
  openTab(`${link}&step=2`, { ...saved, place: `${link}&step=1` })
  expect(withSavedAnswers(lessonPage(link, 2))).toMatchObject({ solved: [4] })
})
