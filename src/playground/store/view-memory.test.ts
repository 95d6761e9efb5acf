import { describe, expect, it } from 'vitest'

import { stubStorage } from '../../runtime/storage/testing/fake-storage'
import { navigate } from './navigate'
import { debugPage } from '../../route'
import { createViewStore, foldIds, type ViewStore } from './selection-store'
import { keepMoved, keepView, recallPage, recallView } from './view-memory'

function openTab(): ViewStore {
  const store = createViewStore(recallView(''))
  keepView(store, '')
  return store
}

function finish(tab: ViewStore, lesson: string): void {
  tab.setState(({ lessonsDone }) => ({ lessonsDone: [...lessonsDone, lesson] }))
}

it('what was kept comes back', () => {
  stubStorage()
  const tab = openTab()
  const view = {
    theme: 'dark',
    hasKeys: false,
    speech: 'all',
    grain: 'substep',
    unfolded: ['serverActions'],
    lessonsDone: ['figure-8'],
  } as const
  tab.setState(view)
  navigate(tab, debugPage('branches'))
  expect(recallView('')).toEqual(view)
  expect(recallPage('', true)).toEqual(debugPage())
})

it('a lesson that was finished before the storage was opened is kept beside the others', () => {
  stubStorage({ 'raft-progress/done': ['terms'], 'raft-folds/open': { serverActions: true } })
  const early = createViewStore({ lessonsDone: ['commit'] })
  keepView(early, '')
  const expected = { lessonsDone: ['terms', 'commit'], unfolded: ['serverActions'] }
  expect(early.getState()).toMatchObject(expected)
  expect(recallView('')).toMatchObject(expected)
})

it('progress in a lesson that was replaced counts for its replacement', () => {
  stubStorage({ 'raft-view/view': { lessonsDone: ['cap', 'terms', 'longest-log', 'failover'] } })
  expect(openTab().getState().lessonsDone).toEqual(['minority-leader', 'terms', 'failover'])
})

it.each([
  { kept: null, isGreeted: true, page: 'intro' },
  { kept: null, isGreeted: false, page: 'sandbox' },
  { kept: { hasStarted: false, mode: 'sandbox' }, isGreeted: true, page: 'intro' },
  { kept: { hasStarted: true }, isGreeted: true, page: 'sandbox' },
  { kept: { hasStarted: true, mode: 'learn' }, isGreeted: true, page: 'lessons' },
])('a bare address opens $page after $kept', ({ kept, isGreeted, page }) => {
  stubStorage({ 'raft-view/view': kept })
  expect(recallPage('', isGreeted)).toEqual({ page })
})

it.each([
  { kept: null, why: 'nothing was kept' },
  { kept: 'no settings', why: 'it cannot be read' },
  { kept: { theme: 'purple' }, why: 'it holds what we do not know' },
])('$why: the view starts fresh', ({ kept }) => {
  stubStorage({ 'raft-view/view': kept })
  expect(recallView('')).toEqual({ unfolded: [], lessonsDone: [] })
})

it('a damaged field or mark does not lose the others', () => {
  stubStorage({ 'raft-view/view': { theme: 'purple', hasKeys: false, lessonsDone: [7, 'terms'] } })
  expect(openTab().getState()).toMatchObject({
    theme: 'auto',
    hasKeys: false,
    lessonsDone: ['terms'],
  })
})

it('marks that a full storage refuses stay on the screen, and are stored with the next one', () => {
  const storage = stubStorage()
  const [a, b] = [openTab(), openTab()]
  b.setState({ theme: 'dark' })
  storage.condition = 'full'
  finish(a, 'terms')
  storage.deliverEvents()
  expect(a.getState().lessonsDone).toEqual(['terms'])
  storage.condition = 'working'
  finish(a, 'commit')
  expect(recallView('').lessonsDone).toEqual(['terms', 'commit'])
})

describe('two tabs', () => {
  it('a click in a tab that has missed a change does not undo it', () => {
    stubStorage()
    const [a, b] = [openTab(), openTab()]
    finish(b, 'one-server')
    b.setState({ theme: 'dark', unfolded: ['serverActions'] })
    navigate(a, debugPage())
    finish(a, 'terms')
    a.setState({ speech: 'off' })
    expect(recallView('')).toEqual({
      theme: 'dark',
      speech: 'off',
      unfolded: ['serverActions'],
      lessonsDone: ['one-server', 'terms'],
    })
  })

  it('a tab shows the other’s marks and theme, keeps its own folds, and writes nothing back', () => {
    const storage = stubStorage()
    const [a, b] = [openTab(), openTab()]
    navigate(b, debugPage())
    b.setState({ theme: 'dark', unfolded: ['serverActions'], lessonsDone: ['terms'] })
    const before = new Map(storage.local)
    storage.deliverEvents()
    expect(a.getState()).toMatchObject({ theme: 'dark', unfolded: [], lessonsDone: ['terms'] })
    expect(storage.local).toEqual(before)
  })

  it('a fold that one tab has closed is not opened again by the other', () => {
    stubStorage({ 'raft-view/view': { unfolded: ['More'] } })
    const [a, b] = [openTab(), openTab()]
    a.setState({ unfolded: [] })
    b.setState({ theme: 'dark', unfolded: ['serverActions'] })
    expect(recallView('').unfolded).toEqual([])
  })

  it('marks that were deleted with the site’s data do not come back', () => {
    const storage = stubStorage({ 'raft-progress/done': ['terms'] })
    const tab = openTab()
    storage.local.clear()
    finish(tab, 'commit')
    expect(recallView('').lessonsDone).toEqual(['commit'])
  })

  it('a tab of an earlier release adds its marks, and erases none', () => {
    const storage = stubStorage({ 'raft-view/view': { lessonsDone: ['terms'] } })
    const tab = openTab()
    finish(tab, 'commit')
    for (const lessonsDone of [['failover'], []]) {
      localStorage.setItem('raft-view/view', JSON.stringify({ theme: 'auto', lessonsDone }))
      storage.deliverEvents()
    }
    expect(tab.getState().lessonsDone).toEqual(['terms', 'commit', 'failover'])
    expect(recallView('').lessonsDone).toEqual(['terms', 'commit', 'failover'])
  })
})

describe('folds', () => {
  it('keep their ids', () => {
    expect(foldIds).toEqual(['serverActions'])
  })

  it('open by the title that an earlier release stored', () => {
    stubStorage({ 'raft-view/view': { unfolded: ['More faults', 'More'] } })
    expect(openTab().getState().unfolded).toEqual(['serverActions'])
  })

  it('that the screen no longer has are left out', () => {
    stubStorage({ 'raft-folds/open': { faults: true, settings: true, serverActions: true } })
    expect(openTab().getState().unfolded).toEqual(['serverActions'])
  })
})

it('servers are where they were put', () => {
  stubStorage()
  const store = createViewStore({})
  keepMoved(store, '', 'main')
  expect(store.getState().moved).toEqual({})
  store.setState({ moved: { S2: { x: 0.25, y: 1 } } })
  const later = createViewStore({})
  keepMoved(later, '', 'main')
  expect(later.getState().moved).toEqual({ S2: { x: 0.25, y: 1 } })
})
