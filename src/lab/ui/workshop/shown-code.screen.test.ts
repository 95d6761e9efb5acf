import { expect, it } from 'vitest'

import { controls, openApp, sees, waitFor } from '../../../ui/app/testing/open-app'
import { all, one } from '../../../ui/app/testing/read-page'
import { packCode } from './code-transfer'
import { tasks } from './tasks'

it('a task shares the code in its editor, and not the sandbox', async () => {
  const [task = expect.fail('there is a task')] = tasks.filter(({ part }) => part === 'write')
  const address = `#/learn/workshop/${task.name}`
  const app = await openApp(address, { scenario: 'cluster S1 S2 S3\ntimeout S2\nsettle' })
  await sees(task.title)

  await app.user.keyboard('{Control>}k{/Control}')
  await waitFor(() =>
    expect(controls(/^Share, save and open…/u, all('dialog[open]')[0])).not.toEqual([]),
  )
  const search = await one('dialog[open]')
  expect(controls('Make it a lesson', search)).toEqual([])
  await app.press(/^Share, save and open…/u, search)
  const dialog = await one('dialog[open][aria-label=Share]')
  await sees('The link contains', dialog)
  const { hash } = new URL(((await one('dialog input[readonly]')) as HTMLInputElement).value)
  expect(hash).toBe(`${address}?code=${await packCode(task.code)}`)
  expect(controls('Save as a file', dialog)).toEqual([])
})
