import { expect, it } from 'vitest'

import { navigate, setPresenting } from './navigate'
import { debugPage, lessonPage } from '../../route'
import { createViewStore } from './selection-store'

it('remembers the lesson that was left, until the list of lessons is shown', () => {
  const view = createViewStore({})
  navigate(view, { page: 'lesson', name: 'short', step: 2, solved: [1], moves: [] })
  navigate(view, debugPage('branches', '#/run?v=3'))
  expect(view.getState().lastPages.learn).toMatchObject({ name: 'short', step: 2, solved: [1] })
  navigate(view, lessonPage(null))
  expect(view.getState().lastPages.learn).toEqual({ page: 'lessons' })
})

it('goes on presenting on the next page', () => {
  const view = createViewStore({})
  navigate(view, lessonPage('short'))
  setPresenting(view, true)
  navigate(view, lessonPage('long'))
  expect(view.getState().route.isPresenting).toBe(true)
})
