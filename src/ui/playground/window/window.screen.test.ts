import { createElement } from 'react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { Cluster } from '../../../runtime/cluster/cluster'
import * as windows from '../../../runtime/cluster/windows/open-window'
import * as switchboard from '../../../runtime/cluster/windows/switchboard'
import { controls, openApp } from '../../app/testing/open-app'
import { becomes, rowsOf, seesTexts, textsOf } from '../../app/testing/read-page'
import { openServerWindow } from './open-server-window'
import { ServerWindow } from './ServerWindow'

const scenario = `cluster S1 S2 S3
timeout S1
settle
put c1.a y=1 @S1
put c1.b x=2 @S1
settle
hb S1
settle
put c1.c z=3 @S1
deliver AE`

describe('the window of a server', () => {
  it('shows its role, numbers, last events and values, and restarts it after a crash', async () => {
    const only = createElement(ServerWindow, { id: s2 })
    const app = await openApp('#/sandbox', { scenario, only })
    await seesTexts('header, dl > div, main > ol > li, main > ul > li', [
      'S2 follower term 1',
      'voted for S1',
      'log ends at 3',
      'commit index 2',
      'appends 1 entry from S1: its log now ends at index 3',
      'applies 2 entries, index 1 to 2',
      'x=2',
      'y=1',
    ])
    expect(document.title).toBe('S2 follower')
    await app.cluster.request({ type: 'crash', server: s2, fault: null })
    await seesTexts('header, header + div, dl, main > ul', [
      'S2 crashed term 1',
      'The server has crashed. Its disk has term 1 and 3 entries. Restart',
    ])
    expect(document.title).toBe('S2 crashed')
    await app.press('Restart')
    expect(app.requests.at(-1)).toEqual({ type: 'restart', server: 'S2' })
    await becomes(() => textsOf('header'), ['S2 follower term 1'])
  })

  it('shows a value whole, in quotes if it has spaces', async () => {
    const only = createElement(ServerWindow, { id: s1 })
    const app = await openApp('#/sandbox', {
      scenario: 'cluster S1\ntimeout S1\nput A x=1 @S1',
      only,
    })
    const put = {
      type: 'put',
      key: 'x',
      value: 'longer than a sentence would show',
      mode: null,
    } as const
    await app.cluster.request({ ...put, server: s1, as: { client: 'A', serial: 2 } })
    await seesTexts('main > ul > li', ['x=“longer than a sentence would show”'])
  })

  it('says so if the cluster has no such server', async () => {
    await openApp('#/sandbox', { only: createElement(ServerWindow, { id: serverId('S9') }) })
    await seesTexts('main', ['S9 is not in the cluster that runs now.'])
    await becomes(() => document.title, 'S9')
  })
})

describe('the page of a server’s window', () => {
  it('says why its server does not run, until it has joined its cluster', async () => {
    const joined = vi.spyOn(windows, 'openWindow').mockResolvedValue()
    const able = vi.spyOn(switchboard, 'hasWindows', 'get').mockReturnValue(true)
    const root = document.body.appendChild(document.createElement('div'))
    onTestFinished(() => {
      joined.mockRestore()
      able.mockRestore()
      root.remove()
    })
    await openServerWindow(root, new URL('http://localhost/?cluster=talk&server=S4'))
    const [cluster, server, ports] = joined.mock.lastCall ?? []
    expect([cluster, server]).toEqual([expect.stringMatching(/talk$/u), 'S4'])
    const request = vi.fn<Cluster['request']>().mockResolvedValue({ type: 'accepted' })

    ports?.onState('alone', request)
    await seesTexts('h1, a', ['S4 waits for its cluster.', 'Open the cluster'])
    expect(rowsOf('a', 'href', 'target')).toEqual(['http://localhost/?cluster=talk | _blank'])
    ports?.onState('joined', request)
    ports?.onEvent({ type: 'world', world: sampleWorld(), isNewRun: true })
    await seesTexts('header', ['S4 crashed term 3'])
    controls('Restart')[0]?.click()
    await becomes(() => request.mock.calls, [[{ type: 'restart', server: 'S4' }]])
    ports?.onState('taken', request)
    await seesTexts('h1, a', ['S4 runs in another window.'])
    expect(document.title).toBe('S4 – Raft playground')
  })
})
