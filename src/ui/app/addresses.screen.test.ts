import { expect, it } from 'vitest'

import { openApp, sees } from './testing/open-app'

it.each(['#/learn/figure-8?utm_source=x', '#/learn/figure-8.'])(
  '%s opens the lesson',
  async (address) => {
    const { viewStore } = await openApp(address)
    await sees('Glossary')
    expect(viewStore.getState().route).toMatchObject({ page: 'lesson', name: 'figure-8' })
  },
)

it('an address that names nothing gets a notice', async () => {
  await openApp('#/lern/figure-8')
  await sees('This address opens nothing')
})
