import { afterEach, expect, it } from 'vitest'

import { lessonStore, openLesson, positionIn } from './lesson-store'

afterEach(() => openLesson(null))

it('keeps the position in a lesson apart from the lesson that is opened next', () => {
  openLesson('short')
  const position = positionIn('short')
  position.setState({ step: 2 })
  expect(position.getState().step).toBe(2)
  openLesson('long', 7)
  position.setState({ step: 3 })
  expect([position.getState().step, lessonStore.getState().step]).toEqual([2, 7])
})
