import { expect, it } from 'vitest'

import { navigate } from './navigate'
import { debugPage } from './route'
import { createViewStore } from './selection-store'
import { keepMoved, keepView, recallPage, recallView, type Memory } from './view-memory'

function memoryOf(kept: unknown): Memory {
  let value = kept
  return {
    load: () => value,
    save: (_, changed) => {
      value = changed
    },
  }
}

it('what was kept comes back', () => {
  const memory = memoryOf(null)
  const store = createViewStore(recallView(memory))
  const stop = keepView(store, memory)
  store.setState({ theme: 'dark', lessonsDone: ['figure-8'] })
  navigate(store, debugPage('branches'))
  stop()
  store.setState({ theme: 'light' })
  expect(recallView(memory)).toEqual({
    theme: 'dark',
    hasKeys: true,
    unfolded: [],
    speech: 'milestones',
    lessonsDone: ['figure-8'],
  })
  expect(recallPage(memory, true)).toEqual(debugPage())
})

it('progress in a lesson that was replaced counts for its replacement', () => {
  const memory = memoryOf({ lessonsDone: ['cap', 'terms', 'longest-log', 'failover'] })
  expect(recallView(memory).lessonsDone).toEqual(['minority-leader', 'terms', 'failover'])
})

it.each([
  { kept: null, isGreeted: true, page: 'intro' },
  { kept: null, isGreeted: false, page: 'sandbox' },
  { kept: { hasStarted: false, mode: 'sandbox' }, isGreeted: true, page: 'intro' },
  { kept: { hasStarted: true }, isGreeted: true, page: 'sandbox' },
  { kept: { hasStarted: true, mode: 'learn' }, isGreeted: true, page: 'lessons' },
])('a bare address opens $page after $kept', ({ kept, isGreeted, page }) => {
  expect(recallPage(memoryOf(kept), isGreeted)).toEqual({ page })
})

it.each([
  { kept: null, why: 'nothing was kept' },
  { kept: 'no settings', why: 'it cannot be read' },
  { kept: { theme: 'purple' }, why: 'it holds what we do not know' },
])('$why: the view starts fresh', ({ kept }) => {
  expect(recallView(memoryOf(kept))).toEqual({})
})

it('servers are where they were put', () => {
  const memory = memoryOf(null)
  const store = createViewStore({})
  keepMoved(store, memory, 'main')
  expect(store.getState().moved).toEqual({})
  store.setState({ moved: { S2: { x: 0.25, y: 1 } } })
  const later = createViewStore({})
  keepMoved(later, memory, 'main')
  expect(later.getState().moved).toEqual({ S2: { x: 0.25, y: 1 } })
})
