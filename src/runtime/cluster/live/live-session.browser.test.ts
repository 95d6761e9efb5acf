import { afterEach, expect, it } from 'vitest'

import { decodeCommand } from '../../../core/kv/command'
import { entryAt, lastIndex, type ServerId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import type { Cluster } from '../cluster'
import { openRealCluster } from '../testing/real-cluster'

let cluster: Cluster

afterEach(() => cluster.close())

function until<T>(find: (world: World) => T | undefined): Promise<T> {
  return new Promise((resolve) => {
    const stop = cluster.subscribe((event) => {
      const found = event.type === 'records' ? find(event.world) : undefined
      if (found === undefined) return
      resolve(found)
      queueMicrotask(() => stop())
    })
  })
}

/** The last command in a server's log. */
function lastCommand({ servers }: World, id: ServerId) {
  const log = servers[id]?.server?.raft.log
  const entry = log === undefined ? undefined : entryAt(log, lastIndex(log))
  return entry?.type === 'command' ? decodeCommand(entry.command) : null
}

it('the first command to a leader that is cut off is in its log', async () => {
  cluster = openRealCluster()
  const leader = await until(({ servers, clients }) => {
    const hasSession = Object.values(clients).some(({ session }) => session !== null)
    const leading = Object.values(servers).find(({ server }) => server?.raft.role.type === 'leader')
    return hasSession ? leading?.id : undefined
  })
  const others = (['S1', 'S2', 'S3'] as ServerId[]).filter((id) => id !== leader)
  await cluster.request({ type: 'setOptions', options: { checkQuorum: false } })
  await cluster.request({ type: 'partition', groups: [[leader], others] })
  const written = until((world) => {
    const command = lastCommand(world, leader)
    return command?.type === 'operation' ? command.operation : undefined
  })
  const put = { type: 'put', key: 'x', value: '7', server: leader, mode: null, as: null } as const
  cluster.request(put).catch(() => undefined)
  expect(await written).toEqual({ type: 'put', key: 'x', value: '7' })
})
