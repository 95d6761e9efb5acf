import { expect, it } from 'vitest'

import { createViewStore } from './selection-store'
import { keepMoved, keepView, recallView } from './view-memory'
import type { Memory } from './view-memory'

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
  store.setState({ theme: 'dark', hasStarted: true, mode: 'debug', lessonsDone: ['figure-8'] })
  stop()
  store.setState({ theme: 'light' })
  expect(recallView(memory)).toEqual({
    theme: 'dark',
    hasKeys: true,
    unfolded: [],
    speech: 'milestones',
    hasStarted: true,
    mode: 'debug',
    lessonsDone: ['figure-8'],
  })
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
