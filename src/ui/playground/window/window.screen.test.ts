import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { s2 } from '../../../core/server/testing/servers'
import { openApp } from '../../app/testing/open-app'
import { becomes, seesTexts, textsOf } from '../../app/testing/read-page'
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
      'x = 2',
      'y = 1',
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

  it('says so if the cluster has no such server', async () => {
    await openApp('#/sandbox', { only: createElement(ServerWindow, { id: serverId('S9') }) })
    await seesTexts('main', ['S9 is not in the cluster that runs now.'])
    await becomes(() => document.title, 'S9')
  })
})
