import { afterEach, expect, it } from 'vitest'

import { openLiveDisks } from '../../runtime/cluster/reload/live-disks'
import { openRealCluster, submit } from '../../runtime/cluster/testing/real-cluster'
import type { World } from '../../core/world/world'
import type { Debugger } from './debugger'
import { openDebugger } from './open-debugger'

const name = `start-${crypto.randomUUID()}`
const put = { type: 'put', key: 'x', value: '1', server: null, mode: null, as: null } as const
const get = { type: 'get', key: 'x', server: null, mode: null, as: null } as const

let debug: Debugger
let notices: string[]

async function open(): Promise<void> {
  notices = []
  debug = openDebugger(
    openRealCluster({
      cluster: name,
      storage: 'indexedDb',
      disks: await openLiveDisks(name),
    }),
  )
  let hasLeader = false
  debug.subscribe((event) => {
    if (event.type === 'notice' && hasLeader) notices.push(event.notice.text)
    if (event.type === 'records')
      hasLeader ||= Object.values(event.world.servers).some(
        ({ server }) => server?.raft.role.type === 'leader',
      )
  })
  // On a busy machine, the start can take longer than a client waits.
  await expect.poll(() => hasLeader).toBe(true)
}

afterEach(() => debug.close())

const isAnyStarting = ({ servers }: World) =>
  Object.values(servers).some(({ status }) => status === 'starting')

it('a fork of a moment before servers had read their disks begins when they have', async () => {
  await open()
  expect(await submit(debug, put)).toMatchObject({ type: 'done' })
  await debug.close()

  await open()
  expect(await debug.request(get)).toMatchObject({ type: 'done', reply: { value: '1' } })
  await debug.request({ type: 'pause' })
  await debug.goTo(1)
  const start = debug.state().moment?.world
  expect(start === undefined || isAnyStarting(start)).toBe(true)
  await debug.fork()
  expect(notices).toEqual([expect.stringMatching(/^The servers continue from event \d+, /)])
  expect(debug.state().branches).toHaveLength(2)
  await debug.request({ type: 'play' })
  expect(await debug.request(get)).toMatchObject({ type: 'done', reply: { value: '1' } })
  expect(await debug.verify()).toMatchObject({ divergence: null, violations: [] })
})
