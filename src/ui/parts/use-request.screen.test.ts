import { createElement } from 'react'
import { expect, it } from 'vitest'

import { RequestError } from '../../core/lib/request-error'
import { addNotice, setRefusal } from '../../playground/store/cluster-store'
import { openApp } from '../app/testing/open-app'
import { becomes } from '../app/testing/read-page'
import { useRequest } from './use-request'

it('the notice of a refusal ends with the next attempt, and other notices stay', async () => {
  const refusals = ['Not yet.']
  async function attempt() {
    const refusal = refusals.pop()
    if (refusal !== undefined) throw new RequestError(refusal)
  }
  function Control() {
    const { run } = useRequest('notice')
    return createElement('button', { type: 'button', onClick: () => run(attempt) }, 'Try')
  }
  const { press, clusterStore } = await openApp('#/sandbox', { only: createElement(Control) })
  const notices = () => clusterStore.getState().notices.map(({ text }) => text)
  addNotice(clusterStore, 'The disk is full.')
  await press('Try')
  await becomes(notices, ['The disk is full.', 'Not yet.'])
  await press('Try')
  expect(notices()).toEqual(['The disk is full.'])
})

it.each([
  ['Play', [/^Play/u]],
  ['a new speed', [/^Speed/u, /real time/u]],
])('%s ends the notice of a refusal', async (_, controls) => {
  const { press, clusterStore } = await openApp('#/sandbox')
  setRefusal(clusterStore, 'Not yet.')
  const notices = () => clusterStore.getState().notices.map(({ text }) => text)
  expect(notices()).toContain('Not yet.')
  for (const control of controls) await press(control)
  expect(notices()).not.toContain('Not yet.')
})
