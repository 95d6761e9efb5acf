import { expect, it } from 'vitest'

import { openApp, sees, waitFor } from '../../app/testing/open-app'
import { one } from '../../app/testing/read-page'
import { openSlides, says } from '../../app/testing/slides'

it('a key crashes no server under a lesson’s sentence, until Inspect is open', async () => {
  const { user, press, requests } = await openSlides('#/learn/first-leader')
  const crashes = () => requests.filter(({ type }) => type === 'crash')
  await says(/./u)
  await user.keyboard('1c')
  await sees('This key would change the picture that the lesson describes.')
  expect(crashes()).toEqual([])
  await press('Inspect')
  await user.keyboard('c')
  await waitFor(() => expect(crashes()).toMatchObject([{ server: 'S1' }]))
})

it.each(['{Delete}', '{Enter}'])('%s without a selected message says why', async (key) => {
  const { user } = await openApp('#/sandbox')
  await one('#command-line')
  await user.keyboard(key)
  await sees('Select a message first.')
})
