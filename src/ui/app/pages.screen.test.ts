import { describe, expect, it } from 'vitest'

import { openApp, sees, textOf } from './testing/open-app'
import { becomes } from './testing/read-page'

describe('an address opens its page', () => {
  it.each([
    ['#/sandbox', 'No leader. Writes have to wait.', 'Sandbox'],
    ['#/debug', 'S4 times out', 'Debug: next – Sandbox'],
    ['#/demo/election', 'An election', 'An election – Demos'],
    ['#/learn', 'Learn how Raft works', 'Learn'],
    [
      '#/learn/figure-8',
      'When may a leader tell a client that its write is done?',
      'Figure 8: when is a write done? – Learn',
    ],
    ['#/learn/test-5', 'The final test', 'Test 5 – Learn'],
    ['#/learn/workshop/fix', 'Repair 1: Nobody wins', 'Repair 1: Nobody wins – Lab'],
    ['#/trace/sample', 'n1 votes for n3 in term 2, after voting for n2', 'sample.jsonl – Lab'],
    ['#/edit', 'Edit a lesson', 'Edit a lesson – Learn'],
  ])('%s shows “%s” under the title “%s”', async (address, text, title) => {
    await openApp(address)
    await sees(text)
    expect(textOf()).not.toMatch(/could not be (shown|loaded)/u)
    await becomes(() => document.title, `${title} – Raft playground`)
  })

  it('a link leads to another page', async () => {
    const app = await openApp('#/learn/workshop')
    await app.press(/Learn/u)
    await sees('Learn how Raft works')
    expect(location.hash).toBe('#/learn')
    expect(document.title).toBe('Learn – Raft playground')
  })

  it('the sandbox shows the cluster that is open, and crashes its leader', async () => {
    const app = await openApp('#/sandbox', { scenario: 'cluster S1 S2 S3\ntimeout S2\nsettle' })
    await app.press('Crash')
    await app.press('Crash leader')
    expect(app.requests).toMatchObject([{ type: 'crash', server: 'S2' }])
    await sees('2 of 3 running')
  })
})
