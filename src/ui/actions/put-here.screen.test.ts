import { expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { select } from '../../playground/store/selection-store'
import { openApp, sees } from '../app/testing/open-app'

const scenario = 'cluster S1 S2 S3\nready\ntimeout S1\nsettle\nput A x=1 @S1\nsettle\npart S1|S2,S3'

it('Put here writes a value that no log has, and says that it waits for a session', async () => {
  const { viewStore, press, clusterStore } = await openApp('#/sandbox', { scenario })
  for (const command of ['put x=2', 'put x=3']) {
    select(viewStore, { type: 'server', server: serverId('S1') })
    await press('Put here: S1')
    await sees(`${command} waits. Its client first needs a session`)
  }
  const clients = Object.values(clusterStore.getState().world?.clients ?? {})
  expect(clients).toMatchObject([{ session: null }])
})
