import { expect, it } from 'vitest'

import { hasLesson, navigate, setPresenting, showMode } from './navigate'
import { debugPage, lessonPage } from '../../route'
import { createViewStore } from './selection-store'

it('returns to the last page of each mode, without its link', () => {
  const view = createViewStore({})
  navigate(view, { page: 'lesson', name: 'short', step: 2, solved: [1], moves: [] })
  navigate(view, debugPage('branches', '#/run?v=3'))
  expect(hasLesson(view.getState())).toBe(true)
  showMode(view, 'learn')
  expect(view.getState().route).toMatchObject({ name: 'short', step: 2, solved: [1] })
  navigate(view, lessonPage(null))
  expect(hasLesson(view.getState())).toBe(false)
  showMode(view, 'debug')
  expect(view.getState().route).toMatchObject(debugPage('branches'))
})

it('goes on presenting on the next page', () => {
  const view = createViewStore({})
  navigate(view, lessonPage('short'))
  setPresenting(view, true)
  navigate(view, lessonPage('long'))
  expect(view.getState().route.isPresenting).toBe(true)
})
