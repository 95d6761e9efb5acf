import { expect, it } from 'vitest'

import { configurationOf, logAfter, logIndex, serverId, term } from '../raft/index'
import { configurationIn } from './queries'
import { sampleChange } from './testing/sample-change'

it('ignores the members of a leader once a log shows that it was replaced', () => {
  const sample = sampleChange()
  const id = serverId('S2')
  const slot = sample.servers[id] ?? expect.fail('no S2')
  const server = slot.server ?? expect.fail('S2 is down')
  const raft = {
    ...server.raft,
    log: logAfter(logIndex(99), term(9), []),
    configurations: [{ index: logIndex(0), configuration: configurationOf([id]) }],
  }
  const servers = { ...sample.servers, [id]: { ...slot, server: { ...server, raft } } }
  const world = { ...sample, servers }

  expect(configurationIn(world).voters).toEqual(['S2'])
})
