import { createElement } from 'react'
import { expect, it } from 'vitest'
import { createStore } from 'zustand/vanilla'

import { openApp } from '../app/testing/open-app'
import { seesTexts } from '../app/testing/read-page'
import { useFrameStore } from './use-frame-store'

it('a store is drawn once for many changes, and still after one of two readers has gone', async () => {
  const store = createStore(() => ({ count: 0, hasSecond: true }))
  const drawn: number[] = []
  function Second() {
    return useFrameStore(store, ({ count }) => ` and ${count}`)
  }
  function First() {
    const { count, hasSecond } = useFrameStore(store, (state) => ({ ...state }))
    drawn.push(count)
    return createElement('p', null, count, hasSecond && createElement(Second))
  }
  await openApp('#/sandbox', { only: createElement(First) })
  await seesTexts('p', ['0 and 0'])
  for (const count of [1, 2, 3]) store.setState({ count })
  store.setState({ hasSecond: false })
  await seesTexts('p', ['3'])
  store.setState({ count: 4 })
  await seesTexts('p', ['4'])
  expect(drawn).toEqual([0, 3, 4])
})
