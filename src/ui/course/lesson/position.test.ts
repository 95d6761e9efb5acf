import { expect, it } from 'vitest'

import { readLesson } from '../../../course/lesson/course'
import { navigate } from '../../../playground/store/navigate'
import { ending, formatRoute, lessonPage, parseRoute, type LessonPage } from '../../../route'
import { createViewStore } from '../../../playground/store/selection-store'
import { positionIn } from './position'

const text = `cluster S1
say "Moved to the front."
step front was=3
say "New, and without a name."
say "Once the first."
step back was=1,2
say "Also new."`

function open(page: Partial<LessonPage> = {}) {
  const view = createViewStore({})
  navigate(view, { page: 'lesson', name: 'mine', step: null, solved: [], moves: [], ...page })
  return { view, position: positionIn(view, 'mine', readLesson({ name: 'mine', text })) }
}

it.each([
  [1, '#/learn/mine'],
  [2, '#/learn/mine/step_2'],
  [3, '#/learn/mine/back'],
  [4, '#/learn/mine/4'],
  [ending, '#/learn/mine/end'],
])('step %d has the address %s, which opens it', (step, address) => {
  const { view, position } = open()
  position.setState({ ...position.getState(), step })
  expect(formatRoute(view.getState().route)).toBe(address)
  const other = open()
  navigate(other.view, parseRoute(address) ?? expect.fail('no page'))
  expect(other.position.getState().step).toBe(step)
})

it('takes published numbers, in addresses and in saved answers, to the steps that claim them', () => {
  const { view, position } = open({ step: 1, solved: [3, 'gone'] })
  expect(position.getState()).toMatchObject({ step: 3, solved: [1] })
  position.setState({ ...position.getState(), solved: [1, 3] })
  expect(view.getState().route).toMatchObject({ step: 'back', solved: ['front', 'back'] })
})

it('keeps the position in a lesson apart from the lesson that is opened next', () => {
  const { view, position } = open({ step: 'back' })
  expect(position.getState().step).toBe(3)
  navigate(view, lessonPage('long', 7))
  position.setState({ ...position.getState(), step: 2 })
  expect(position.getState().step).toBe(3)
  expect(view.getState().route).toMatchObject({ name: 'long', step: 7 })
})
