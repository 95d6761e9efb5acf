import { expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import { toldCluster } from './testing/told-cluster'

const server = serverId('S1')

it.each([
  [{ type: 'skewClock', server, rate: 2 }, 'S1 has crashed.'],
  [{ type: 'disk', server, delayMs: 0, isFull: true }, 'S1 has crashed.'],
  [{ type: 'crash', server }, 'S1 has crashed.'],
  [{ type: 'freeze', server }, 'S1 has crashed.'],
  [{ type: 'snapshot', server }, 'S1 has crashed.'],
  [{ type: 'restart', server: 'S2' }, 'S2 is running.'],
  [{ type: 'setOptions', options: { electionTimeoutMin: 900_000 } }, 'must not exceed the maximum'],
  [{ type: 'setOptions', options: { heartbeatInterval: 200_000 } }, 'must be shorter'],
])('refuses %j and changes nothing', async (request, sentence) => {
  const { cluster, world } = toldCluster(plainHeader)
  await cluster.request({ type: 'crash', server, fault: null })
  const before = world()
  await expect(cluster.request(request as Request)).rejects.toThrow(sentence)
  expect(world()).toBe(before)
})
