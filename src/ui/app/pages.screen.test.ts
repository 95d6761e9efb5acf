import { describe, expect, it } from 'vitest'

import { openApp, sees, textOf } from './testing/open-app'

describe('an address opens its page', () => {
  it.each([
    ['#/sandbox', 'No leader. Writes have to wait.'],
    ['#/debug', 'The first event happens next.'],
    ['#/learn', 'Learn how Raft works'],
    ['#/learn/figure-8', 'When may a leader tell a client that its write is done?'],
    ['#/learn/test-5', 'The final test'],
    ['#/learn/workshop/fix', 'Repair 1: Nobody wins'],
    ['#/trace/sample', 'n1 votes for n3 in term 2, after voting for n2'],
    ['#/edit', 'Edit a lesson'],
  ])('%s shows “%s”', async (address, text) => {
    await openApp(address)
    await sees(text)
    expect(textOf()).not.toMatch(/could not be (shown|loaded)/u)
  })

  it('a link leads to another page', async () => {
    const app = await openApp('#/learn/workshop')
    await app.press(/Learn/u)
    await sees('Learn how Raft works')
    expect(location.hash).toBe('#/learn')
  })

  it('the sandbox shows the cluster that is open, and crashes its leader', async () => {
    const app = await openApp('#/sandbox', { scenario: 'cluster S1 S2 S3\ntimeout S2\nsettle' })
    await app.press('Crash')
    await app.press('Crash leader')
    expect(app.requests).toMatchObject([{ type: 'crash', server: 'S2' }])
    await sees('2 of 3 running')
  })
})
