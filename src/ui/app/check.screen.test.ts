import { expect, it } from 'vitest'

import { openApp, sees, textOf, waitFor } from './testing/open-app'
import { one } from './testing/read-page'

it('Check has a sample of a trace', async () => {
  const app = await openApp('#/check')
  await app.press('Try a sample trace')
  await sees('n1 votes for n3 in term 2, after voting for n2')
})

it('Check has a sample of a history', async () => {
  const app = await openApp('#/check')
  await app.press('Try a sample history')
  await sees(
    'process 2 read register=1 (line 10) after process 0 read register=2',
    await one('dialog[open]'),
  )
})

it.each([
  [
    '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value nil}',
    /1 call: 1 succeeded/u,
  ],
  ['{"ev":"start","nodes":["a","b","c"]}\n{"ev":"crash","node":"a"}', /a crashes/u],
  ['Dear diary', /Cannot be judged/u],
])('Check reads the pasted text %j', async (text, verdict) => {
  const { user, press } = await openApp('#/check')
  await user.click(await one('textarea'))
  await user.paste(text)
  await press('Check the text')
  await waitFor(() => expect(textOf()).toMatch(verdict))
})
