import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import * as http from '../../../playground/api/http'
import { openApp, screen, sees } from '../../app/testing/open-app'
import { becomes, seesTexts, textsOf } from '../../app/testing/read-page'
import { HttpDialog } from './HttpDialog'

async function open() {
  const onClose = vi.fn<() => void>()
  const only = createElement(HttpDialog, { isOpen: true, onClose })
  const app = await openApp('#/sandbox', { header: plainHeader, only })
  await app.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 10; i++) await app.cluster.request({ type: 'step' })
  return { ...app, onClose }
}

const field = (label: string) => screen.getByLabelText<HTMLInputElement>(label)

describe('the HTTP console', () => {
  it('sends an example, shows the answer, and leads to the events that it caused', async () => {
    const { cluster, press, onClose, debugStore } = await open()
    // The real routes give up while time is paused, and a simulated cluster only moves by steps.
    const routes = vi.spyOn(http, 'createHttp').mockReturnValue(async (request) => {
      const value = await request.text()
      const put = cluster.request({
        type: 'put',
        key: 'x',
        value,
        server: null,
        mode: null,
        as: null,
      })
      for (let i = 0; i < 30; i++) await cluster.request({ type: 'step' })
      await put
      return new Response(`${request.method} ${new URL(request.url).pathname}`, { status: 201 })
    })
    onTestFinished(() => routes.mockRestore())
    await seesTexts('label', ['api/v1/'])
    expect(textsOf('ul button')[0]).toBe('GET kv/KEY Reads a value. ?consistency= ?server=')
    await press(/^PUT kv\/KEY/u)
    await press('Send')
    await seesTexts('[data-ok=true], pre', [
      '201 Done. The key was absent before.',
      'Content-Type: text/plain;charset=UTF-8 PUT /api/v1/kv/x',
    ])
    const rows = textsOf('ol li')
    expect([rows.length, rows[0], rows.at(-1)]).toEqual([
      18,
      '35 C1 asks the cluster: put x=1',
      '87 C1 gets the answer to “put x=1”: x=1',
    ])
    await press(/commits/u)
    expect(onClose).toHaveBeenCalledOnce()
    await becomes(() => debugStore.getState().moment?.event, 52)
  })

  it('sends a header with PUT, and refuses one that is malformed', async () => {
    const { user, press, requests } = await open()
    await user.selectOptions(await screen.findByLabelText('Method'), 'PUT')
    await user.type(field('Body'), '8')
    await user.type(field('Header'), 'If-Match{Enter}')
    await sees('A header is a name, a colon and plain letters, such as If-Match: "1".')
    await user.keyboard(': "7"')
    await press('Send')
    await seesTexts('[data-ok=false]', [
      '504 No answer came in time. A write may have happened, or may still happen.',
    ])
    expect(requests.at(-1)).toEqual({ type: 'cas', key: 'x', expected: '7', value: '8' })
  })
})
