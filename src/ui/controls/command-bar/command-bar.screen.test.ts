import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { openApp, sees } from '../../app/testing/open-app'
import { attributesOf, becomes, one, seesTexts } from '../../app/testing/read-page'
import { CommandBar } from './CommandBar'

async function open() {
  const scenario = 'cluster S1 S2 S3\ntimeout S1\nsettle'
  const app = await openApp('#/debug', { scenario, only: createElement(CommandBar) })
  const field = (await one('input')) as HTMLInputElement
  field.focus()
  return { ...app, field }
}

describe('the command line', () => {
  it('sends its example while it is empty, and else what was typed', async () => {
    const { user, press, requests, field } = await open()
    expect(field.placeholder).toBe('put x=1')
    await press('Send')
    await user.type(field, 'get x local @S2{Enter}')
    expect(requests).toEqual([
      { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null },
      { type: 'get', key: 'x', server: 'S2', mode: 'local', as: null },
    ])
    expect(field.value).toBe('')
  })

  it('sends only the typed line for a double click', async () => {
    const { user, requests, field } = await open()
    await user.type(field, 'put y=7')
    await user.dblClick(await one('button[type=submit]'))
    await user.type(field, 'get y{Enter}')
    expect(requests).toMatchObject([{ type: 'put', key: 'y' }, { type: 'get' }])
  })

  it('asks the chosen server, unless the line names another', async () => {
    const { user, press, requests } = await open()
    await press('Send: to any')
    await seesTexts('[role=menu] button', ['Any server', 'S1 only', 'S2 only', 'S3 only'])
    await press('S3 only')
    await user.type(await one('input'), 'get a{Enter}get b @S1{Enter}')
    await press('Send: to S3')
    await press('Any server')
    await user.type(await one('input'), 'get c{Enter}')
    expect(requests).toMatchObject([{ server: 'S3' }, { server: 'S1' }, { server: null }])
  })

  it('keeps a wrong line and says why, until a right one is sent', async () => {
    const { user, requests, field } = await open()
    await user.keyboard('gett x{Enter}')
    await sees('Unknown command “gett”. Did you mean get?')
    expect([field.value, field.getAttribute('aria-invalid'), requests]).toEqual([
      'gett x',
      'true',
      [],
    ])
    await user.clear(field)
    await user.keyboard('get x{Enter}')
    await becomes(() => attributesOf('input', 'aria-invalid'), ['false'])
    await user.keyboard('get x @S9{Enter}')
    await seesTexts('#command-result', ['There is no server S9: this cluster has S1 to S3.'])
    expect(field.value).toBe('get x @S9')
  })

  it('brings back earlier lines by the arrow keys, each once', async () => {
    const { user, field } = await open()
    await user.keyboard('get a{Enter}get b{Enter}get a{Enter}')
    const lines = []
    for (const way of ['Up', 'Up', 'Up', 'Down', 'Down', 'Down', 'Up']) {
      await user.keyboard(`{Arrow${way}}`)
      lines.push(field.value)
    }
    expect(lines).toEqual(['get a', 'get b', 'get b', 'get a', '', '', 'get a'])
  })
})
